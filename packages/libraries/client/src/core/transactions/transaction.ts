import type { AbortSignalLike } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import type { OffsetAndMetadata } from '../cluster/coordinator/committed-offset.ts';
import type { TransactionFailures } from '../cluster/transaction-failures.ts';
import type { DelayOptions } from '../records/delay-options.ts';
import type { ProducerRecord, RecordMetadata } from '../records/record.ts';
import type { ByTopic, DeclaredTopic } from '../typed/typed-topic.ts';
import type { TransactionalIdentity } from './transactional-id.ts';

/** `unknown`: the commit was requested and not confirmed. */
export type TransactionOutcome = 'committed' | 'aborted' | 'unknown';

/** The view of a transaction that a consumer needs to commit offsets in it. */
export interface OffsetTransaction {
  readonly identity: TransactionalIdentity;
  /** Must be called before an offset is sent. The coordinator rejects the commit of a transaction that has sent nothing. */
  readonly begin: () => void;
  /** Must be called when a request with offsets gets no response. It must not become part of the next transaction. */
  readonly unanswered: () => void;
  /**
   * The listener is called before `producer.transaction(...)` returns or throws. After a failure it is called again, with
   * `aborted`, for each next transaction that cannot begin.
   */
  readonly onEnded: (listener: (outcome: TransactionOutcome) => void) => void;
  /** The failed transactions of the producer's client, which may not be the consumer's. */
  readonly failures: TransactionFailures;
  /** Asks the coordinator again to end the transaction. Resolves also if that fails. @throws MoldauError of the signal */
  readonly settle: (signal: AbortSignalLike) => Promise<void>;
}

/** A consumer whose group can commit offsets in a transaction. */
export interface OffsetCommitter {
  /** Called by {@link Transaction.commitOffsets}. */
  commitInTransaction(
    transaction: OffsetTransaction,
    offsets: readonly OffsetAndMetadata[] | undefined,
    options: { readonly signal: AbortSignalLike },
  ): Promise<void>;
}

/** Parts of the producer that a transaction uses. */
export interface TransactionParts<K, V> {
  readonly send: (
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
  ) => Promise<RecordMetadata>;
  readonly enqueue: (
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
  ) => boolean;
  readonly ready: () => Promise<void>;
  readonly failure: () => MoldauError | undefined;
  readonly commitOffsets: (
    consumer: OffsetCommitter,
    offsets: readonly OffsetAndMetadata[] | undefined,
  ) => Promise<void>;
}

/**
 * An open transaction, passed to the function of `producer.transaction(...)`. It can be used until that function
 * returns.
 */
export class Transaction<K = Uint8Array, V = Uint8Array> {
  readonly #parts: TransactionParts<K, V>;
  readonly #commits: Promise<void>[] = [];
  #hasEnded = false;

  /** @internal Programs call `producer.transaction()`. */
  constructor(parts: TransactionParts<K, V>) {
    this.#parts = parts;
  }

  /** The first failure, after which the transaction can only be aborted; undefined while it can be committed. */
  get failure(): MoldauError | undefined {
    return this.#parts.failure();
  }

  /**
   * Sends a record in the transaction. Resolves with its position when it is in the log; consumers get it after the
   * commit. Records that are not awaited are part of the transaction too.
   *
   * @throws MoldauError by rejection, like `producer.send`. The transaction can then only be aborted
   */
  send(topic: string, record: ProducerRecord<K, V>, options?: DelayOptions): Promise<RecordMetadata>;
  send<Key, Value>(
    topic: DeclaredTopic<Key, unknown, Value, unknown>,
    record: NoInfer<ProducerRecord<Key, Value>>,
    options?: DelayOptions,
  ): Promise<RecordMetadata>;
  send<Key, Value>(
    topic: ByTopic<Value, string, DeclaredTopic<Key, unknown, Value, unknown>>,
    record: NoInfer<ByTopic<Value, ProducerRecord<K, V>, ProducerRecord<Key, Value>>>,
    options?: DelayOptions,
  ): Promise<RecordMetadata>;
  send(topic: string | DeclaredTopic, record: ProducerRecord<K, V>, options?: DelayOptions): Promise<RecordMetadata> {
    if (this.#hasEnded) return Promise.reject(endedError());
    const sent = this.#parts.send(topic, record, options);
    // If the caller does not await the record, transaction() throws its error.
    sent.catch(() => undefined);
    return sent;
  }

  /**
   * Accepts a record for the transaction without a promise. Returns false if the buffer is full: then the record was not
   * accepted, and {@link ready} tells when to try again. If the record fails later, so does the transaction.
   *
   * @throws MoldauError like `producer.enqueue`, or an earlier failure. The transaction can then only be aborted
   */
  enqueue(topic: string, record: ProducerRecord<K, V>, options?: DelayOptions): boolean;
  enqueue<Key, Value>(
    topic: DeclaredTopic<Key, unknown, Value, unknown>,
    record: NoInfer<ProducerRecord<Key, Value>>,
    options?: DelayOptions,
  ): boolean;
  enqueue<Key, Value>(
    topic: ByTopic<Value, string, DeclaredTopic<Key, unknown, Value, unknown>>,
    record: NoInfer<ByTopic<Value, ProducerRecord<K, V>, ProducerRecord<Key, Value>>>,
    options?: DelayOptions,
  ): boolean;
  enqueue(topic: string | DeclaredTopic, record: ProducerRecord<K, V>, options?: DelayOptions): boolean {
    if (this.#hasEnded) throw endedError();
    return this.#parts.enqueue(topic, record, options);
  }

  /** Resolves when there is space for the record that {@link enqueue} rejected last. @throws MoldauError by rejection */
  ready(): Promise<void> {
    return this.#hasEnded ? Promise.reject(endedError()) : this.#parts.ready();
  }

  /**
   * Commits offsets of the consumer's group in the transaction: without `offsets`, those after all delivered records.
   * If the transaction fails and is not repeated, the loop gets these records again. With `offsets` the consumer
   * keeps its position. The consumer needs `autoCommit: false`.
   *
   * @throws MoldauError by rejection: UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION: the member has lost or given up a partition
   * of these records, so go on with the next record; INVALID_ARGUMENT. The transaction can then only be aborted
   */
  commitOffsets(consumer: OffsetCommitter, offsets?: readonly OffsetAndMetadata[]): Promise<void> {
    if (this.#hasEnded) return Promise.reject(endedError());
    const commit = this.#parts.commitOffsets(consumer, offsets);
    commit.catch(() => undefined);
    this.#commits.push(commit);
    return commit;
  }

  /** Accepts no more calls. Resolves when the offsets are stored. @throws MoldauError the first failed commit */
  async end(): Promise<void> {
    this.#hasEnded = true;
    await Promise.all(this.#commits);
  }
}

function endedError(): MoldauError {
  const message = 'the transaction has ended: await all its calls within the function of transaction()';
  return new MoldauError('INVALID_ARGUMENT', message);
}
