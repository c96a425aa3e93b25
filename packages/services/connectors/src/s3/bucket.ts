import { createHash } from 'node:crypto';
import type { S3Client } from '@bradenmacdonald/s3-lite-client';
import { printable } from '@moldau/base';
import { RetriableError } from '@moldau/connect';
import { connectionError, within } from '../services/connection.ts';

type Library = typeof import('@bradenmacdonald/s3-lite-client');

export interface BucketOptions {
  readonly url: string;
  readonly name: string;
  readonly region: string;
  readonly isPathStyle: boolean;
  readonly accessKey: string;
  readonly secretKey: string;
  readonly sessionToken: string;
  readonly timeoutMs: number;
}

export type Metadata = Readonly<Record<`x-amz-meta-${string}`, string | undefined>>;

/** The calls to S3, with deadlines and with errors that say whether to try again. */
export class Bucket {
  readonly #library: Library;
  readonly #client: S3Client;
  readonly #options: BucketOptions;

  static async open(options: BucketOptions): Promise<Bucket> {
    return new Bucket(await import('@bradenmacdonald/s3-lite-client'), options);
  }

  private constructor(library: Library, options: BucketOptions) {
    const { url: endPoint, name: bucket, isPathStyle: pathStyle, region, accessKey, secretKey, sessionToken } = options;
    this.#library = library;
    this.#client = new library.S3Client({ endPoint, bucket, pathStyle, region, accessKey, secretKey, sessionToken });
    this.#options = options;
  }

  /** Creates an object in one request, unless its name exists. */
  async create(name: string, payload: Uint8Array<ArrayBuffer>, headers: Record<string, string>): Promise<void> {
    // Buckets with Object Lock require the checksum.
    const checksum = createHash('md5').update(payload).digest('base64');
    const all = new Headers({ ...headers, 'content-md5': checksum, 'if-none-match': '*' });
    await this.#call(this.#client.makeRequest({ method: 'PUT', objectName: name, headers: all, payload }));
  }

  async metadata(name: string): Promise<Metadata> {
    return (await this.#call(this.#client.statObject(name))).metadata;
  }

  /** Yields the names that begin with a prefix. */
  async *names(prefix: string): AsyncGenerator<string> {
    const objects = this.#client.listObjects({ prefix });
    for (let next = await this.#call(objects.next()); !next.done; next = await this.#call(objects.next()))
      yield next.value.key;
  }

  async #call<T>(request: Promise<T>): Promise<T> {
    const { url, name, timeoutMs } = this.#options;
    try {
      // The library cannot cancel. An upload that arrives late is harmless, because it replaces nothing.
      return await within(request, timeoutMs);
    } catch (error) {
      if (!(error instanceof this.#library.S3Errors.ServerError)) throw connectionError(new URL(url).host, error);
      const { statusCode: status, code } = error;
      // The text of an error can quote the access key and the token, so only its code is shown.
      const what = `S3 answered ${status} ${printable(code).slice(0, 60)} for the bucket ${name}.`;
      if (status === 409 || status === 412) throw new RetriableError(`${what} Another upload took the name first.`);
      if ((status >= 500 && status !== 501) || status === 408 || status === 429 || code === 'RequestTimeout')
        throw new RetriableError(what);
      throw new Error(`${what} ${adviceFor(status)}`);
    }
  }
}

function adviceFor(status: number): string {
  if (status === 404) return 'Create the bucket, or correct s3.bucket.name.';
  if (status === 501) return 'The store must accept uploads with If-None-Match.';
  return status === 401 || status === 403
    ? 'Check the credentials, and that they allow s3:PutObject, s3:GetObject and s3:ListBucket.'
    : 'Check s3.region, store.url and the credentials.';
}
