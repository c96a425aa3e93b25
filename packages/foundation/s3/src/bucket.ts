import { createHash } from 'node:crypto';
import type { ObjectCannedACL, S3, ServerSideEncryption } from '@aws-sdk/client-s3';
import { type CredentialOptions, credentialProvider } from './credentials.ts';
import { type Deadline, requestHandler } from './request-handler.ts';
import { rejectionOf, S3Error } from './s3-error.ts';

export interface BucketOptions extends Deadline {
  readonly name: string;
  readonly region: string;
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
      followRegionRedirects: true,
      credentials: await credentialProvider(options.credentials, shared),
      maxAttempts: 1,
      expectContinueHeader: false,
      // Many other stores reject the SDK's own checksums.
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
    });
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
  async *names({ prefix, after }: { readonly prefix: string; readonly after?: string }): AsyncGenerator<string> {
    let token: string | undefined;
    do {
      const from = token === undefined ? { StartAfter: after } : { ContinuationToken: token };
      const page = await this.#call(
        this.#client.listObjectsV2({ Bucket: this.#options.name, Prefix: prefix, ...from }),
      );
      for (const { Key } of page.Contents ?? []) if (Key !== undefined) yield Key;
      token = page.NextContinuationToken;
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
