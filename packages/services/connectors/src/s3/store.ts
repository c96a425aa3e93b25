import { RetriableError, type TaskContext } from '@moldau/connect';
import { type Bucket, type BucketOptions, type NewObject, S3Error } from '@moldau/s3';
import { connectionError } from '../services/connection.ts';

const TAKEN = 'Another upload took the name first.';

/** The bucket of a task. It replaces no object, and its errors say whether to try again. */
export class Store {
  readonly #context: TaskContext<unknown>;
  readonly #bucket: Bucket;
  readonly #host: string;
  /** What is known of If-None-Match in this store. */
  #condition: 'untried' | 'works' | 'absent';

  constructor(
    context: TaskContext<{ readonly 'enable.conditional.writes': boolean }>,
    bucket: Bucket,
    { url, region }: BucketOptions,
  ) {
    this.#context = context;
    this.#bucket = bucket;
    this.#host = url === undefined ? `S3 in ${region}` : new URL(url).host;
    this.#condition = context.config['enable.conditional.writes']
      ? url === undefined
        ? 'works'
        : 'untried'
      : 'absent';
  }

  /** Creates an object, unless its name exists. */
  async create(object: NewObject): Promise<void> {
    const ifAbsent = this.#condition !== 'absent';
    if (!ifAbsent && (await this.hasNames(object.name)))
      throw new RetriableError(`The object ${shownName(object.name)} exists. ${TAKEN}`);
    try {
      await this.#bucket.put(object, { ifAbsent });
    } catch (error) {
      if (this.#condition !== 'untried' || !(error instanceof S3Error) || error.status !== 501)
        throw this.#failureOf(error);
      this.#giveUpCondition();
      return await this.create(object);
    }
    if (this.#condition !== 'untried') return;
    // Only a store that ignores the header takes the object again. The others answer 412, or close the connection.
    this.#condition = 'works';
    const [again] = await Promise.allSettled([this.#bucket.put(object, { ifAbsent })]);
    if (again.status === 'fulfilled') this.#giveUpCondition();
  }

  /** Returns the metadata of an object that was just listed. */
  metadata(name: string): Promise<Readonly<Record<string, string>>> {
    return this.#bucket.metadata(name).catch((error: unknown) => {
      // The response to HEAD has no code. The object or the token may have expired since the listing.
      if (error instanceof S3Error && (error.status === 400 || error.status === 404))
        throw new RetriableError(
          `${error.message} If that lasts, check whether ${shownName(name)} needs s3.sse.customer.key.`,
        );
      throw this.#failureOf(error);
    });
  }

  async hasNames(prefix: string): Promise<boolean> {
    return !(await this.names({ prefix }).next()).done;
  }

  async *names(range: { readonly prefix: string; readonly after?: string }): AsyncGenerator<string> {
    try {
      yield* this.#bucket.names(range);
    } catch (error) {
      throw this.#failureOf(error);
    }
  }

  #giveUpCondition(): void {
    this.#condition = 'absent';
    this.#context.warn(
      'condition',
      'The store does not obey If-None-Match, so the task looks for each name before its upload. Two uploads of one name at ' +
        'the same time can lose or repeat records. To accept that, set enable.conditional.writes=false.',
    );
  }

  #failureOf(error: unknown): Error {
    if (!(error instanceof S3Error)) return connectionError(this.#host, error);
    const { message, status, isTransient } = error;
    if (status === 409 || status === 412) return new RetriableError(`${message} ${TAKEN}`);
    if (!isTransient) return new Error(`${message} ${adviceFor(status)}`);
    return new RetriableError(status === undefined ? `${message} ${adviceFor(status)}` : message);
  }
}

/** Returns the name of an object for a message. It has no folders, because those may be made of the values of fields. */
export function shownName(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}

function adviceFor(status: number | undefined): string {
  if (status === undefined) return 'Check the role of the worker, or set aws.access.key.id.';
  if (status === 404) return 'Create the bucket, or correct s3.bucket.name.';
  return status === 401 || status === 403
    ? 'Check the credentials, that they allow s3:PutObject, s3:GetObject and s3:ListBucket, and whether the bucket demands s3.ssea.name.'
    : 'Check s3.region, store.url, the credentials, and the settings of encryption, ACLs and tags.';
}
