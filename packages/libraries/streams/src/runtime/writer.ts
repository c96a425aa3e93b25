import { type AbortSignalLike, getOrCreate, present } from '@moldau/base';
import type {
  Consumer,
  DeliveryReport,
  OffsetAndMetadata,
  Producer,
  ProducerRecord,
  Transaction,
} from '@moldau/client';
import type { Context } from './context.ts';

/** Memory of a record besides its key and value. */
const RECORD_OVERHEAD_BYTES = 200;
/** Records of a transaction are invisible until its commit, which sends them at once. So they can wait for full batches. */
const LINGER_MS = { 'exactly-once': 100, 'at-least-once': 5 };
/** After this time without the cluster, the uncommitted work is discarded. It also bounds `close`. */
const DELIVERY_TIMEOUT_MS = 30_000;

/** The offsets of the records of one commit in a partition, and the epoch of the leader that has acknowledged the last. */
interface Written {
  readonly start: bigint;
  readonly end: bigint;
  readonly leaderEpoch: number;
}

/** By topic and partition. */
export type Ends = ReadonlyMap<string, ReadonlyMap<number, Written>>;

interface OpenTransaction {
  readonly transaction: Transaction;
  /** Resolving commits, rejecting aborts. */
  readonly outcome: PromiseWithResolvers<void>;
  readonly ended: Promise<void>;
}

/**
 * Sends the records of all tasks, and commits them with the offsets. Tasks only `add` to a backlog, so they can go on
 * while a commit is under way. `send` and `commit` must not overlap. After a failure of either, call `reset`.
 */
export class Writer {
  readonly #context: Context;
  #producer: Producer | undefined;
  #open: OpenTransaction | undefined;
  #topics: string[] = [];
  #records: ProducerRecord[] = [];
  #backlogBytes = 0;
  /** Dead letters in the backlog. */
  #letterCount = 0;
  #ends = new Map<string, Map<number, Written>>();

  constructor(context: Context) {
    this.#context = context;
  }

  get backlogBytes(): number {
    return this.#backlogBytes;
  }

  add(topic: string, record: ProducerRecord): void {
    if (topic === this.#context.plan.letterTopic.name) this.#letterCount++;
    this.#topics.push(topic);
    this.#records.push(record);
    this.#backlogBytes += RECORD_OVERHEAD_BYTES + (record.key?.length ?? 0) + (record.value?.length ?? 0);
  }

  /** Passes the backlog to the producer. Waits while its buffer is full. @throws MoldauError */
  async send(): Promise<void> {
    if (this.#records.length === 0) return;
    const [topics, records, letterCount] = [this.#topics, this.#records, this.#letterCount];
    this.#clear();
    if (letterCount > 0) await this.#context.plan.letterTopic.admit(letterCount);
    const sink = this.#isTransactional ? (await this.#begin()).transaction : present(this.#producer, 'a producer');
    for (let sent = enqueueFrom(0, sink, topics, records); sent < records.length; ) {
      await sink.ready();
      sent = enqueueFrom(sent, sink, topics, records);
    }
    this.#context.counters.sent += records.length;
  }

  /** Commits what was sent, but not the backlog. @throws MoldauError */
  async commit(consumer: Consumer, offsets: readonly OffsetAndMetadata[]): Promise<Ends> {
    if (this.#isTransactional) {
      const { transaction, outcome, ended } = await this.#begin();
      this.#open = undefined;
      transaction.commitOffsets(consumer, offsets).then(outcome.resolve, outcome.reject);
      // The flush sends the lingering records while the offsets are under way.
      await Promise.all([ended, present(this.#producer, 'a producer').flush()]);
    } else {
      await present(this.#producer, 'a producer').flush();
      await consumer.commit(offsets);
    }
    const ends = this.#ends;
    this.#ends = new Map();
    return ends;
  }

  /**
   * Discards all that is not committed, and starts a new producer. That also ends the transaction which a killed process
   * with the same state directory has left open.
   *
   * @throws MoldauError
   */
  async reset(signal: AbortSignalLike): Promise<void> {
    await this.close();
    const { settings, directory } = this.#context;
    const { applicationId, client, compression, guarantee, sessionTimeoutMs, commitIntervalMs } = settings;
    const transactional = {
      transactionalId: `${applicationId}-${directory.instanceId}`,
      transactionTimeoutMs: sessionTimeoutMs + commitIntervalMs,
    };
    this.#ends = new Map();
    this.#producer = client.producer({
      compression,
      onBadDelay: 'send',
      lingerMs: LINGER_MS[guarantee],
      deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
      onDelivery: (report) => this.#delivered(report),
      ...(this.#isTransactional && transactional),
    });
    if (this.#isTransactional) await this.#producer.transaction(() => undefined, { signal });
  }

  /** Fails the records that wait, and all later ones. It may overlap with the other calls. */
  async abandon(): Promise<void> {
    await this.#producer?.close({ drain: false });
  }

  /** Aborts the open transaction. */
  async close(): Promise<void> {
    const open = this.#open;
    this.#open = undefined;
    this.#clear();
    open?.outcome.reject(new Error('the transaction is given up'));
    await Promise.allSettled([open?.ended]);
    await this.#producer?.close({ drain: false });
    this.#producer = undefined;
  }

  get #isTransactional(): boolean {
    return this.#context.settings.guarantee === 'exactly-once';
  }

  #clear(): void {
    this.#topics = [];
    this.#records = [];
    this.#backlogBytes = 0;
    this.#letterCount = 0;
  }

  async #begin(): Promise<OpenTransaction> {
    if (this.#open !== undefined) return this.#open;
    const begun = Promise.withResolvers<Transaction>();
    const outcome = Promise.withResolvers<void>();
    const ended = present(this.#producer, 'a producer').transaction((transaction) => {
      begun.resolve(transaction);
      return outcome.promise;
    });
    ended.catch(begun.reject);
    this.#open = { transaction: await begun.promise, outcome, ended };
    return this.#open;
  }

  /** A batch without a known offset leaves the checkpoint behind. That is safe: a restore applies its records again. */
  #delivered({ topic, partition, baseOffset, recordCount, leaderEpoch, error }: DeliveryReport): void {
    if (error !== undefined || baseOffset < 0n) return;
    const ends = getOrCreate(this.#ends, topic, () => new Map<number, Written>());
    const end = baseOffset + BigInt(recordCount);
    const { start = baseOffset, end: lastEnd = 0n } = ends.get(partition) ?? {};
    if (end > lastEnd) ends.set(partition, { start, end, leaderEpoch });
  }
}

/** Returns the index of the first record that was rejected. */
function enqueueFrom(
  first: number,
  sink: Pick<Producer, 'enqueue'>,
  topics: readonly string[],
  records: readonly ProducerRecord[],
): number {
  let index = first;
  while (index < records.length && sink.enqueue(present(topics[index], 'a topic'), present(records[index], 'a record')))
    index++;
  return index;
}
