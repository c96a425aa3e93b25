import { createHash } from 'node:crypto';
import type { ListObjectsV2Output, ObjectCannedACL, S3, ServerSideEncryption } from '@aws-sdk/client-s3';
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

/** Rejections of a key that a tool may have replaced since it was read. */
const STALE_KEY_CODE = /^(ExpiredToken|TokenRefreshRequired|InvalidToken|InvalidAccessKeyId|SignatureDoesNotMatch)$/;

/**
 * The calls to one bucket. Each throws `S3Error` or the error of its connection. A call is repeated only once, with
 * credentials that were read anew, after the store has rejected the old ones.
 */
export class Bucket {
  #client: Promise<S3>;
  readonly #options: BucketOptions;

  /** Loads the SDK, and sends nothing. */
  static async open(options: BucketOptions): Promise<Bucket> {
    return new Bucket(await openClient(options), options);
  }

  private constructor(client: S3, options: BucketOptions) {
    this.#client = Promise.resolve(client);
    this.#options = options;
  }

  /** Writes an object in one request. With `ifAbsent` a taken name gives 412; other stores give 501, or ignore it. */
  async put(
    { name, bytes, type, metadata, tags }: NewObject,
    { ifAbsent }: { readonly ifAbsent: boolean },
  ): Promise<void> {
    await this.#call((client) =>
      client.putObject({
        Bucket: this.#options.name,
        Key: name,
        Body: bytes,
        ContentType: type,
        // Buckets with Object Lock require the checksum.
        ContentMD5: createHash('md5').update(bytes).digest('base64'),
        Metadata: metadata,
        Tagging: tags && String(new URLSearchParams(tags)),
        IfNoneMatch: ifAbsent ? '*' : undefined,
        ACL: this.#options.acl,
        ...this.#storeEncryption(),
        ...this.#customerKey(),
      }),
    );
  }

  /** Writes an object without MD5, which would hold up the event loop. Says whether the bucket keeps versions of it. */
  async putPlain(name: string, parts: readonly Uint8Array[]): Promise<{ readonly isVersioned: boolean }> {
    // The SDK passes a body on to the request handler, which sends parts without joining them.
    const body = { Body: parts as unknown as Uint8Array, ContentLength: byteLength(parts) };
    const { VersionId } = await this.#call((client) =>
      client.putObject({ Bucket: this.#options.name, Key: name, ...body, ...this.#storeEncryption() }),
    );
    // While versioning is suspended, the id is the word "null".
    return { isVersioned: Boolean(VersionId) && VersionId !== 'null' };
  }

  /** Reads what {@link putPlain} wrote. A range beyond the end is empty. */
  async get(name: string, range?: ObjectRange): Promise<Uint8Array> {
    const Range = range && `bytes=${range.position}-${range.position + range.bytes - 1}`;
    try {
      const { Body } = await this.#call((client) => client.getObject({ Bucket: this.#options.name, Key: name, Range }));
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
    await this.#call((client) => client.deleteObject({ Bucket: this.#options.name, Key: name })).catch(
      (error: unknown) => {
        if (!(error instanceof S3Error && error.code === 'NoSuchKey')) throw error;
      },
    );
  }

  async metadata(name: string): Promise<Readonly<Record<string, string>>> {
    const object = { Bucket: this.#options.name, Key: name };
    const key = this.#customerKey();
    const head = await this.#call((client) =>
      client.headObject({ ...object, ...key }).catch((error: unknown) => {
        // S3 rejects a key for an object that was written without one.
        if (key === undefined || rejectionOf(error)?.status !== 400) throw error;
        return client.headObject(object);
      }),
    );
    return head.Metadata ?? {};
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
      const page = await this.#call((client) =>
        client.listObjectsV2({ Bucket: this.#options.name, Prefix: prefix, MaxKeys: OBJECT_KEYS_MAX, ...from }),
      );
      const flaw = flawOf(page, { prefix, token });
      if (flaw !== undefined)
        throw new S3Error(`S3 sent an invalid listing of the bucket ${this.#options.name}: ${flaw}.`, {
          status: page.$metadata.httpStatusCode ?? 200,
          isTransient: true,
        });
      token = page.IsTruncated ? page.NextContinuationToken : undefined;
      yield { names: (page.Contents ?? []).flatMap(({ Key }) => Key ?? []), hasMore: token !== undefined };
    } while (token);
  }

  #customerKey(): { SSECustomerAlgorithm: string; SSECustomerKey: string } | undefined {
    const key = this.#options.encryption?.customerKey;
    return key === undefined ? undefined : { SSECustomerAlgorithm: 'AES256', SSECustomerKey: key };
  }

  #storeEncryption(): { ServerSideEncryption: ServerSideEncryption | undefined; SSEKMSKeyId: string | undefined } {
    const { encryption } = this.#options;
    return { ServerSideEncryption: encryption?.algorithm, SSEKMSKeyId: encryption?.kmsKeyId };
  }

  async #call<T>(send: (client: S3) => Promise<T>): Promise<T> {
    const used = this.#client;
    const sending = used.then(send).catch((error: unknown) => {
      const isFixed = typeof this.#options.credentials.source !== 'string';
      if (isFixed || !STALE_KEY_CODE.test(rejectionOf(error)?.code ?? '')) throw error;
      // A client keeps credentials without an expiry for ever. Concurrent calls share its successor.
      if (this.#client === used) this.#client = openClient(this.#options);
      return this.#client.then(send);
    });
    return await sending.catch((error: unknown) => {
      const rejection = rejectionOf(error);
      if (rejection === undefined) throw error;
      const { status, code, requestId } = rejection;
      const answer = status < 300 ? `${status} with an invalid body` : `${status} ${code}`;
      const request = requestId === undefined ? '' : ` (request ${requestId})`;
      throw new S3Error(`S3 answered ${answer} for the bucket ${this.#options.name}${request}.`, rejection);
    });
  }
}

/** Says why a page cannot be trusted. The SDK reads an empty body, or the page of a proxy, as a listing without objects. */
function flawOf(
  { IsTruncated, NextContinuationToken, KeyCount, Contents = [] }: ListObjectsV2Output,
  asked: { readonly prefix: string; readonly token: string | undefined },
): string | undefined {
  if (IsTruncated === undefined) return 'it does not say whether it is complete';
  if (IsTruncated && !NextContinuationToken) return 'it is incomplete, and has no token for the next page';
  if (IsTruncated && NextContinuationToken === asked.token) return 'its next page is the same page';
  if (KeyCount !== undefined && KeyCount > Contents.length) return `it counts ${KeyCount} objects, and has fewer`;
  if (!Contents.every(({ Key }) => Key?.startsWith(asked.prefix))) return 'it has an object outside the prefix';
  return undefined;
}

async function openClient(options: BucketOptions): Promise<S3> {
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
  return client;
}

async function sha256(parts: readonly Uint8Array[]): Promise<string> {
  const hash = createHash('sha256');
  for (const part of parts) await uploadTurns.inSlices(part, (slice) => hash.update(slice));
  return hash.digest('hex');
}
