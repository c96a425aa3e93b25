import { type Clock, utf8Encode } from '@moldau/base';
import { JOB_GROUP, JOB_ID, type RecordHeader } from '@moldau/records';
import { MoldauError } from '../errors.ts';
import { jobTimeOf } from '../ports.ts';
import { Producer } from '../producer/producer.ts';
import type { StartingWorkers } from '../producer/starting-workers.ts';
import { type EncodedRecord, headersOf } from '../record.ts';
import { checkOptionNames, type DeclaredQueue } from './declared-queue.ts';
import { checkJobId } from './job-ids.ts';
import { JOB_OPTIONS, type JobOptions, type SentJob } from './queue-options.ts';
import { QueuePresence } from './queue-presence.ts';
import type { QueueParts } from './queue-setup.ts';

/** Objects that a queue shares with its client. */
export interface QueueContext extends QueueParts {
  readonly startingWorkers: StartingWorkers;
  readonly onClosed: () => void;
}

/** Sends and manages the jobs of a declared queue. Created by `client.queue(...)`, and closed with its client. */
export class Queue<Key = string, Value = unknown> {
  readonly #context: QueueContext;
  readonly #declared: DeclaredQueue;
  readonly #presence: QueuePresence;
  readonly #producer: Producer;
  readonly #clock: Clock;
  /** Keeps a job from the other queues of a shared topic. */
  readonly #groupHeader: RecordHeader | undefined;

  constructor(context: QueueContext, declared: DeclaredQueue<Key, unknown, Value, unknown>) {
    const { source, registrations, startingWorkers } = context;
    const { name, topic } = declared;
    this.#context = context;
    this.#declared = declared;
    this.#presence = new QueuePresence(context, declared);
    this.#clock = jobTimeOf(source.ports).clock;
    this.#groupHeader = name === topic.name ? undefined : { name: JOB_GROUP, value: utf8Encode(name) };
    const asJob = (record: EncodedRecord): EncodedRecord => this.#asJob(record);
    const onClosed = (): void => this.#presence.close();
    this.#producer = new Producer({ ...source, registrations, startingWorkers, isKafka: false, asJob, onClosed }, {});
  }

  /**
   * Sends a job, and resolves when all in-sync replicas have it. The first call sets the queue up. The jobs of a partition
   * are stored in the order of the calls.
   *
   * @throws MoldauError by rejection: GROUP_ID_NOT_FOUND if the queue was deleted, and like `client.ensureQueue` and
   * `producer.send`
   */
  async send(value: Value, options: JobOptions<Key> = {}): Promise<SentJob> {
    const { name, topic } = this.#declared;
    checkOptionNames('queue.send', options, JOB_OPTIONS);
    if (value === null || value === undefined)
      throw new MoldauError('BAD_RECORD', `a job of queue ${name} needs a value, not ${value}`, { topic: topic.name });
    const { key, id, delay, at, signal } = options;
    const record = { key, value, headers: this.#headers(options) };
    const sent = await this.#producer.send(topic, record, signal ? { delay, at, signal } : { delay, at });
    const { partition, offset } = sent;
    return { id: id ?? `@${partition}:${offset}`, partition, offset, duplicate: sent.duplicate === true };
  }

  /** Accepts no more jobs, and delivers those that were sent, unless `drain` is false. The queue stays in the cluster. */
  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    await this.#producer.close(options);
    this.#context.onClosed();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #headers({ id, headers: given = [] }: JobOptions<Key>): readonly RecordHeader[] {
    // A handler may pass on the headers of its job. With their id or group the new job would never run.
    const headers = headersOf(this.#declared.topic.name, given).filter(
      ({ name }) => name !== JOB_ID && name !== JOB_GROUP,
    );
    if (this.#groupHeader !== undefined) headers.push(this.#groupHeader);
    if (id === undefined) return headers;
    checkJobId(id);
    return [...headers, { name: JOB_ID, value: utf8Encode(id) }];
  }

  /** During the setup a job is `pending` in the producer's buffer, which bounds the memory and keeps the order. */
  #asJob({ data, partition, partitionKey, bytesMax, pending }: EncodedRecord): EncodedRecord {
    // Each partition drops its own duplicates, so the id chooses the partition unless the order needs the key.
    const needsKey = data.key !== null && this.#declared.rules.orderBy === 'key';
    const id = needsKey ? undefined : data.headers.find(({ name }) => name === JOB_ID)?.value;
    return {
      data,
      timestamp: this.#clock.wallMs(),
      partition,
      partitionKey: id ?? partitionKey,
      bytesMax,
      pending: this.#presence.check()?.then((error) => error ?? pending ?? data) ?? pending,
    };
  }
}
