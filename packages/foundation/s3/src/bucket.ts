import { createHash } from 'node:crypto';
import type { ObjectCannedACL, S3, ServerSideEncryption } from '@aws-sdk/client-s3';
import { byteLength, OBJECT_KEYS_MAX, type ObjectRange } from '@moldau/base';
import { uploadTurns } from '@moldau/host/http';
import { type CredentialOptions, credentialProvider } from './credentials.ts';
import { type RequestLimits, requestHandler } from './request-handler.ts';
import { rejectionOf, S3Error } from './s3-error.ts';

export interface BucketOptions extends RequestLimits {
  readonly name: string;
  readonly region: string;
  /** Whether a wrong region is an error. Default: each request is sent again to the right one. */
  readonly isRegionExact?: boolean;
  /** Of another store than AWS. */
  readonly url?: string | undefined;
  /** Whether the name of the bucket is part of the path, and not of the host. */
  readonly isPathStyle: boolean;
  readonly credentials: CredentialOptions;
  /** Default: what the bucket does by itself. A customer's key has 32 bytes, in base64. */
  readonly encryption?:
    | { readonly algorithm: ServerSideEncryption; readonly kmsKeyId?: string | undefined; readonly customerKey?: never }
    | { readonly customerKey: string; readonly algorithm?: never; readonly kmsKeyId?: never }
    | undefined;
  readonly acl?: ObjectCannedACL | undefined;
}

export interface NewObject {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The media type. */
  readonly type: string;
  /** With names in lower case, without `x-amz-meta-`. */
  readonly metadata: Readonly<Record<string, string>>;
  readonly tags?: Readonly<Record<string, string>> | undefined;
}

type Listing = { readonly prefix: string; readonly after?: string };
type Page = { readonly names: string[]; readonly hasMore: boolean };

/** The calls to one bucket. Each throws `S3Error` or the error of its connection, and is not repeated. */
export class Bucket {
  readonly #client: S3;
  readonly #options: BucketOptions;

  /** Loads the SDK, and sends nothing. */
  static async open(options: BucketOptions): Promise<Bucket> {
    const sdk = await import('@aws-sdk/client-s3');
    const shared = { region: options.region, requestHandler: requestHandler(options) };
    const client = new sdk.S3({
      ...shared,
      ...(options.url !== undefined && { endpoint: options.url, useFipsEndpoint: false, useDualstackEndpoint: false }),
      // AWS_ENDPOINT_URL may be meant for another program.
      ignoreConfiguredEndpointUrls: true,
      forcePathStyle: options.isPathStyle,
      followRegionRedirects: options.isRegionExact !== true,
      credentials: await credentialProvider(options.credentials, shared),
      maxAttempts: 1,
      expectContinueHeader: false,
      // Many other stores reject the SDK's own checksums.
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
    });
    // The signature covers this hash, and the store checks it. The SDK would hold up the event loop with it.
    client.middlewareStack.add(
      (next) => async (call) => {
        const { body, headers } = call.request as {
          body?: Uint8Array | Uint8Array[] | string;
          headers: Record<string, string>;
        };
        if (typeof body === 'object') headers['x-amz-content-sha256'] = await sha256([body].flat());
        return await next(call);
      },
      { step: 'build' },
    );
    return new Bucket(client, options);
  }

  private constructor(client: S3, options: BucketOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Writes an object in one request. With `ifAbsent` a taken name gives 412; other stores give 501, or ignore it. */
  async put(
    { name, bytes, type, metadata, tags }: NewObject,
    { ifAbsent }: { readonly ifAbsent: boolean },
  ): Promise<void> {
    const { encryption, acl } = this.#options;
    await this.#call(
      this.#client.putObject({
        Bucket: this.#options.name,
        Key: name,
        Body: bytes,
        ContentType: type,
        // Buckets with Object Lock require the checksum.
        ContentMD5: createHash('md5').update(bytes).digest('base64'),
        Metadata: metadata,
        Tagging: tags && String(new URLSearchParams(tags)),
        IfNoneMatch: ifAbsent ? '*' : undefined,
        ACL: acl,
        ServerSideEncryption: encryption?.algorithm,
        SSEKMSKeyId: encryption?.kmsKeyId,
        ...this.#customerKey(),
      }),
    );
  }

  /** Writes an object with the defaults of the bucket, and without MD5, which would hold up the event loop. */
  async putPlain(name: string, parts: readonly Uint8Array[]): Promise<void> {
    // The SDK passes a body on to the request handler, which sends parts without joining them.
    const body = { Body: parts as unknown as Uint8Array, ContentLength: byteLength(parts) };
    await this.#call(this.#client.putObject({ Bucket: this.#options.name, Key: name, ...body }));
  }

  /** Reads what {@link putPlain} wrote. A range beyond the end is empty. */
  async get(name: string, range?: ObjectRange): Promise<Uint8Array> {
    const Range = range && `bytes=${range.position}-${range.position + range.bytes - 1}`;
    try {
      const { Body } = await this.#call(this.#client.getObject({ Bucket: this.#options.name, Key: name, Range }));
      // The request handler gives the body as one chunk, which the SDK's own methods would copy twice.
      for await (const chunk of Body as AsyncIterable<Buffer>)
        return new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    } catch (error) {
      if (!(error instanceof S3Error && error.status === 416)) throw error;
    }
    return new Uint8Array();
  }

  /** A missing object counts as deleted, also in stores that report it. */
  async delete(name: string): Promise<void> {
    await this.#call(this.#client.deleteObject({ Bucket: this.#options.name, Key: name })).catch((error: unknown) => {
      if (!(error instanceof S3Error && error.code === 'NoSuchKey')) throw error;
    });
  }

  async metadata(name: string): Promise<Readonly<Record<string, string>>> {
    const object = { Bucket: this.#options.name, Key: name };
    const key = this.#customerKey();
    const head = this.#client.headObject({ ...object, ...key }).catch((error: unknown) => {
      // S3 rejects a key for an object that was written without one.
      if (key === undefined || rejectionOf(error)?.status !== 400) throw error;
      return this.#client.headObject(object);
    });
    return (await this.#call(head)).Metadata ?? {};
  }

  /** Yields the names that begin with a prefix, in the order of their bytes. */
  async *names(listing: Listing): AsyncGenerator<string> {
    for await (const { names } of this.#pages(listing)) yield* names;
  }

  /** Returns the first page of {@link names} that is not empty. */
  async page(listing: Listing): Promise<Page> {
    for await (const page of this.#pages(listing)) if (page.names.length > 0) return page;
    return { names: [], hasMore: false };
  }

  async *#pages({ prefix, after }: Listing): AsyncGenerator<Page> {
    let token: string | undefined;
    do {
      const from = token === undefined ? { StartAfter: after } : { ContinuationToken: token };
      const page = await this.#call(
        this.#client.listObjectsV2({ Bucket: this.#options.name, Prefix: prefix, MaxKeys: OBJECT_KEYS_MAX, ...from }),
      );
      token = page.NextContinuationToken;
      yield { names: (page.Contents ?? []).flatMap(({ Key }) => Key ?? []), hasMore: Boolean(token) };
    } while (token);
  }

  #customerKey(): { SSECustomerAlgorithm: string; SSECustomerKey: string } | undefined {
    const key = this.#options.encryption?.customerKey;
    return key === undefined ? undefined : { SSECustomerAlgorithm: 'AES256', SSECustomerKey: key };
  }

  #call<T>(request: Promise<T>): Promise<T> {
    return request.catch((error: unknown) => {
      const rejection = rejectionOf(error);
      if (rejection === undefined) throw error;
      throw new S3Error(
        `S3 answered ${rejection.status} ${rejection.code} for the bucket ${this.#options.name}.`,
        rejection,
      );
    });
  }
}

async function sha256(parts: readonly Uint8Array[]): Promise<string> {
  const hash = createHash('sha256');
  for (const part of parts) await uploadTurns.inSlices(part, (slice) => hash.update(slice));
  return hash.digest('hex');
}
