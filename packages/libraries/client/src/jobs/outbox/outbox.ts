import { getOrCreate } from '@moldau/base';
import { BATCH_HEADER_BYTES, JOB_ID, newJobStamp, partitionOfKey } from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import { DELAY_OPTIONS } from '../../core/producer/producer-options.ts';
import type { DelayOptions } from '../../core/records/delay-options.ts';
import {
  type EncodedRecord,
  type ProducerRecord,
  recordBytesMax,
  withHeaders,
  withOwnBytes,
} from '../../core/records/record.ts';
import { encodeTypedRecord } from '../../core/typed/typed-record.ts';
import { type DeclaredTopic, isDeclaredTopic, warnOfDefinition } from '../../core/typed/typed-topic.ts';
import { checkOptionNames, type DeclaredQueue } from '../queue/declared-queue.ts';
import { jobPartitionKey, jobRecord } from '../queue/job-record.ts';
import { JOB_OPTIONS, type JobOptions } from '../queue/queue-options.ts';
import { QueuePresence } from '../queue/queue-presence.ts';
import type { QueueParts } from '../queue/queue-setup.ts';
import { checkDelayHeaders, delayHeader, withDelay } from '../sending/delays.ts';
import { checkTransaction, insertEvent, type OutboxEvent, type SqlTransaction } from './insert-event.ts';
import { OUTBOX_ID, type OutboxTable } from './outbox-table.ts';
import { TopicLimits } from './topic-limits.ts';

/** Options of `client.outbox`. */
export interface OutboxOptions {
  /**
   * The table, as given to `moldau outbox create --table`: `TABLE` in the schema public, or `SCHEMA.TABLE`. Default
   * `moldau_outbox`.
   */
  readonly table?: string | undefined;
}

/** Objects that an outbox shares with its client. */
export interface OutboxContext extends QueueParts {
  /** Throws if the client cannot use this queue. */
  readonly checkQueue: (queue: DeclaredQueue) => void;
}

/** An encoded record, and where it goes. */
interface Draft {
  readonly topic: string;
  readonly limits: TopicLimits;
  readonly record: EncodedRecord;
  /**
   * Timestamp of the record. Default: the time of publishing.
   */
  readonly timestamp?: number | undefined;
}

/** Has the size of the header that the connector adds. */
const ID_HEADER = { name: OUTBOX_ID, value: new Uint8Array(36) };
const { signal: _signal, ...JOB_OPTION_NAMES } = JOB_OPTIONS.names;

/**
 * Writes records and jobs into a table of PostgreSQL, within a transaction of the caller. The connector of
 * `moldau outbox create` publishes them when it commits. Created by `client.outbox()`, and closed with its client.
 */
export class Outbox {
  readonly #context: OutboxContext;
  readonly #table: OutboxTable;
  /** The limits of each destination, by `topic NAME` or `queue NAME`. */
  readonly #limits = new Map<string, TopicLimits>();
  /** The last write of each transaction. Calls that are awaited together keep their order. */
  readonly #lastWrites = new WeakMap<SqlTransaction, Promise<void>>();
  #isClosed = false;

  constructor(context: OutboxContext, table: OutboxTable) {
    this.#context = context;
    this.#table = table;
  }

  /**
   * Writes the record that `producer.send` would send. Await it before COMMIT, and roll back if it rejects.
   *
   * @throws MoldauError by rejection: BAD_RECORD, INVALID_ARGUMENT, MESSAGE_TOO_LARGE, UNKNOWN_TOPIC_OR_PARTITION,
   * INCOMPATIBLE_SCHEMA, CLOSED; the error of the driver
   */
  async send<Key, Value>(
    transaction: SqlTransaction,
    topic: DeclaredTopic<Key, unknown, Value, unknown>,
    record: NoInfer<ProducerRecord<Key, Value>>,
    options: DelayOptions = {},
  ): Promise<void> {
    if (!isDeclaredTopic(topic))
      throw new MoldauError(
        'INVALID_ARGUMENT',
        'outbox.send takes a transaction and the result of defineTopic; sendJob takes a queue',
      );
    checkOptionNames('outbox.send', options, DELAY_OPTIONS);
    const encoded = this.#encode(topic, record, options);
    if (encoded.data.headers.some(({ name }) => name === JOB_ID))
      throw new MoldauError(
        'BAD_RECORD',
        `only a job may have the header ${JOB_ID}: leave it out, or use outbox.sendJob`,
      );
    const limits = this.#limitsOf(topic, undefined);
    await this.#write(transaction, { topic: topic.name, limits, record: encoded, timestamp: record.timestamp });
  }

  /**
   * Writes the job that `queue.send` would send. The first call sets the queue up. A delay counts from this call.
   *
   * @throws like {@link send} and `client.ensureQueue`
   */
  async sendJob<Key, Value>(
    transaction: SqlTransaction,
    queue: DeclaredQueue<Key, unknown, Value, unknown>,
    value: NoInfer<Value>,
    options: NoInfer<Omit<JobOptions<Key>, 'signal'>> = {},
  ): Promise<void> {
    this.#context.checkQueue(queue);
    checkOptionNames('outbox.sendJob', options, { ...JOB_OPTIONS, names: JOB_OPTION_NAMES });
    const stamp = newJobStamp(this.#context.source.ports.random);
    const record = this.#encode(queue.topic, jobRecord(queue, value, options, stamp), options);
    await this.#write(transaction, { topic: queue.topic.name, limits: this.#limitsOf(queue.topic, queue), record });
  }

  /** Accepts no more events. The client calls it when it closes. */
  close(): void {
    this.#isClosed = true;
    for (const limits of this.#limits.values()) limits.close();
  }

  #encode(topic: DeclaredTopic, record: ProducerRecord<unknown, unknown>, delay: DelayOptions): EncodedRecord {
    const { source, registrations } = this.#context;
    if (this.#isClosed) throw new MoldauError('CLOSED', 'the outbox is closed');
    const nowMs = jobTimeOf(source.ports).clock.wallMs();
    const encoded = withOwnBytes(encodeTypedRecord(topic, record, { registrations, nowMs }));
    if ('delay' in record || 'at' in record)
      throw new MoldauError(
        'INVALID_ARGUMENT',
        'delay and at are options, not fields of a record: pass them in the argument after the record',
      );
    const added = delayHeader(topic.name, delay, nowMs);
    if (added !== undefined) return withDelay(topic.name, encoded, added);
    checkDelayHeaders(topic.name, encoded.data.headers);
    return encoded;
  }

  #limitsOf(topic: DeclaredTopic, queue: DeclaredQueue | undefined): TopicLimits {
    const { source, admin } = this.#context;
    return getOrCreate(this.#limits, queue ? `queue ${queue.name}` : `topic ${topic.name}`, () => {
      warnOfDefinition(source.ports.logger, topic);
      return new TopicLimits({
        ports: source.ports,
        admin,
        topic,
        presence: queue && new QueuePresence(this.#context, queue),
      });
    });
  }

  async #write(transaction: SqlTransaction, draft: Draft): Promise<void> {
    checkTransaction(transaction);
    const { topic, record } = draft;
    const channel = this.#context.source.ports.tracing?.send;
    if (!channel?.hasSubscribers) return await this.#insertInOrder(transaction, draft);
    const traced = { topic, headers: [...record.data.headers], isTombstone: record.data.value === null };
    await channel.tracePromise(async () => {
      await this.#insertInOrder(transaction, { ...draft, record: withHeaders(topic, record, traced.headers) });
      return { partition: -1, offset: -1n, timestamp: record.timestamp };
    }, traced);
  }

  #insertInOrder(transaction: SqlTransaction, draft: Draft): Promise<void> {
    const insert = async (): Promise<void> => await insertEvent(transaction, this.#table, await eventOf(draft));
    // The caller of the earlier write gets its error.
    const written = this.#lastWrites.get(transaction)?.then(insert, insert) ?? insert();
    this.#lastWrites.set(transaction, written);
    return written;
  }
}

/**
 * Returns the row for a record. It refuses what the brokers would refuse, because a row that cannot be published holds
 * up the later ones of its key.
 */
async function eventOf({ topic, limits, record, timestamp }: Draft): Promise<OutboxEvent> {
  const fields = await record.pending;
  if (fields instanceof MoldauError) throw fields;
  const data = { ...record.data, ...fields };
  const { batchBytesMax, partitionCount, isCompacted, hasKeyIndex } = await limits.get();
  if (isCompacted && data.key === null)
    throw new MoldauError('BAD_RECORD', `topic ${topic} is compacted, so each event needs a key`, { topic });
  if (hasKeyIndex && record.partition !== undefined) {
    const message = `topic ${topic} has key.index, so the key of an event chooses its partition: leave out the partition`;
    throw new MoldauError('INVALID_ARGUMENT', message, { topic });
  }
  const bytes = BATCH_HEADER_BYTES + recordBytesMax({ ...data, headers: [...data.headers, ID_HEADER] });
  if (bytes > batchBytesMax) {
    const message = `an event of about ${bytes} bytes is too large for topic ${topic}, whose max.message.bytes is ${batchBytesMax}`;
    throw new MoldauError('MESSAGE_TOO_LARGE', message, { topic });
  }
  if (hasKeyIndex) return { ...data, topic, timestamp, partition: undefined };
  const partitionKey = limits.queue ? jobPartitionKey({ rules: limits.queue }, record) : record.partitionKey;
  return { ...data, topic, timestamp, partition: partitionOf(topic, { ...record, partitionKey }, partitionCount) };
}

/** Returns the partition of an event; undefined if the connector's producer is to choose it by the key. */
function partitionOf(
  topic: string,
  { partition, partitionKey }: EncodedRecord,
  count: number | undefined,
): number | undefined {
  if (partition === undefined && partitionKey === undefined) return undefined;
  if (count === undefined) {
    const message = `the number of partitions of topic ${topic} is unknown, because the cluster has not answered: declare partitions, so that the outbox works without the cluster`;
    throw new MoldauError('UNREACHABLE', message, { topic });
  }
  if (partition === undefined) return partitionKey && partitionOfKey(partitionKey, count);
  if (partition < count) return partition;
  throw new MoldauError('INVALID_ARGUMENT', `topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`, {
    topic,
    partition,
  });
}
