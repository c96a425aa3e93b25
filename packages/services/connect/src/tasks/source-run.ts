/**
 * One run of a source task. The reader converts the batches of the connector into a queue. The writer sends all that has
 * gathered there without waiting for single records, and commits it with its offsets. Meanwhile the reader continues.
 */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { present, utf8Encode } from '@moldau/base';
import { MoldauError, type Producer, type ProducerRecord } from '@moldau/client';
import { stringifyJson } from '../data/json-writer.ts';
import type { ConnectRecord } from '../data/record.ts';
import type { ConfigOf } from '../sdk/config.ts';
import type { JsonObject, SourceBatch, SourceConnector } from '../sdk/connector.ts';
import { configOf } from '../sdk/parse-config.ts';
import { offsetKey } from '../storage/offset-store.ts';
import { logRecord } from '../storage/topic-log.ts';
import { workerTopics } from '../storage/topics.ts';
import { SOURCE_FIELDS } from '../worker/connector-settings.ts';
import { type Attempt, aborted, awaitEnd } from './attempt.ts';
import { BatchQueue } from './batch-queue.ts';
import { BatchTransactions } from './batch-transactions.ts';
import { isOutage, PartitionOutages } from './partition-outages.ts';
import type { OutgoingRecord } from './pipeline.ts';
import { BAD_RECORD, commitUnlessRefused, isRefusal, type RefusedRecords, sendEach } from './refusals.ts';
import { SourceTopics } from './source-topics.ts';

const QUEUE_BYTES_MAX = 4 * 1024 * 1024;
/** What a record or a batch counts in the queue besides its bytes. */
const OVERHEAD_BYTES = 400;
/** Time from the start of one commit to the next, unless the queue is full. It bounds the writes of offsets. */
const COMMIT_GAP_MS = 20;
/** A connector that never waits would keep timers and sockets from their turn. */
const TURN_MS_MAX = 5;

interface ReadyBatch {
  readonly records: readonly OutgoingRecord[];
  readonly offsets: readonly (readonly [key: string, record: ProducerRecord])[];
  readonly hasJobIds?: boolean | undefined;
  readonly partitionCount?: number | undefined;
  readonly onCommitted?: (() => void | Promise<void>) | undefined;
  readonly onRefused?: ((refused: RefusedRecords, areOthersStored: boolean) => void) | undefined;
}

export class SourceRun {
  readonly #attempt: Attempt;
  readonly #connector: SourceConnector;
  readonly #settings: ConfigOf<typeof SOURCE_FIELDS>;
  readonly #producer: Producer;
  /** For jobs with ids, and other records that each have their own outcome. It is created when the first one comes. */
  #jobProducer: Producer | undefined;
  readonly #queue = new BatchQueue<ReadyBatch>(QUEUE_BYTES_MAX);
  readonly #topics: SourceTopics;
  readonly #outages: PartitionOutages;
  readonly #transactions: BatchTransactions;

  constructor(attempt: Attempt, connector: SourceConnector) {
    const { config, transactionalId } = attempt.spec;
    this.#attempt = attempt;
    this.#connector = connector;
    this.#settings = configOf({ config: SOURCE_FIELDS }, config);
    this.#producer = this.#newProducer(transactionalId);
    this.#outages = new PartitionOutages(attempt);
    this.#transactions = new BatchTransactions(attempt, {
      owner: this.#producer,
      newProducer: (id) => this.#newProducer(id),
      outages: this.#outages,
    });
    this.#topics = new SourceTopics(attempt, {
      createsTopics: connector.createsTopics ?? true,
      groups: this.#settings['topic.creation.groups'],
    });
  }

  #newProducer(transactionalId: string | undefined): Producer {
    return this.#attempt.client.producer({
      onBadDelay: 'send',
      compression: this.#settings['producer.override.compression.type'],
      bufferBytesMax: this.#settings['producer.override.buffer.memory'],
      requestTimeoutMs: this.#settings['producer.override.request.timeout.ms'],
      deliveryTimeoutMs: this.#settings['producer.override.delivery.timeout.ms'],
      transactionTimeoutMs: this.#settings['producer.override.transaction.timeout.ms'],
      ...(transactionalId !== undefined && { transactionalId }),
    });
  }

  /** Resolves when the connector has ended or the task stops, and all that was read is committed. */
  async run(): Promise<void> {
    const { spec, link, context } = this.#attempt;
    const endWait = this.#beginWait('its offsets in the cluster');
    if (spec.transactionalId !== undefined) await this.#transactions.takeOver().catch(adviseWithoutTransactions);
    const offsets = new Map(
      (await link.offsets()).map((each) => [offsetKey(spec.connector, each.partition), each.offset]),
    );
    endWait();
    if (link.stop.aborted) return;
    this.#attempt.started();

    const failures: unknown[] = [];
    const close = (): void => this.#queue.close();
    link.stop.addEventListener('abort', close);
    const reading = this.#read((partition) => offsets.get(offsetKey(spec.connector, partition)) ?? undefined)
      .catch((error: unknown) => {
        if (context.signal.aborted) link.logger.debug('connect.source_aborted', { err: error });
        else failures.push(error);
      })
      .finally(close);
    await this.#write().catch((error: unknown) => failures.push(withTopic(error)));
    link.stop.removeEventListener('abort', close);
    close();
    this.#attempt.abort();
    await awaitEnd(this.#attempt, reading, failures[0]);
    if (failures.length > 0) throw failures[0];
  }

  async #read(offset: (partition: JsonObject) => JsonObject | undefined): Promise<void> {
    const { context } = this.#attempt;
    const reject = (input: Uint8Array | string, error: Error): void => this.#reject(input, error);
    let turnEndMs = 0;
    for await (const batch of this.#connector.poll({ ...context, offset, reject })) {
      await this.#convert(batch);
      await this.#queue.room();
      // To leave the loop ends the connector, whose `onCommitted` is still to be called.
      if (this.#queue.isClosed) return await aborted(context.signal);
      if (performance.now() < turnEndMs) continue;
      await nextTurn();
      turnEndMs = performance.now() + TURN_MS_MAX;
    }
  }

  async #convert(batch: SourceBatch): Promise<void> {
    const { spec, link, pipeline, errors } = this.#attempt;
    const records: OutgoingRecord[] = [];
    const letters: OutgoingRecord[] = [];
    const originals = batch.onRefused && new Map<OutgoingRecord, ConnectRecord>();
    link.counters.records_read += batch.records.length;
    await errors.each(batch.records, pipeline, {
      convert: (original) => pipeline.encode(original),
      onResult: (record, original) => {
        if (record === null) return;
        records.push(record);
        originals?.set(record, original);
      },
      onFailure: (content, step) => {
        const failure = { ...step, content };
        errors.note(failure);
        if (errors.deadLetterTopic === '') return;
        const { topic, key = null, value } = content;
        letters.push(errors.deadLetter({ value: utf8Encode(stringifyJson({ topic, key, value })) }, failure));
      },
    });
    if (letters.length > 0) this.#push({ records: letters, offsets: [] });
    const offsets = (batch.offsets ?? []).map(({ partition, offset }) => {
      const key = offsetKey(spec.connector, partition);
      return [key, logRecord(key, offset)] as const;
    });
    const { partitionCount, hasJobIds } = batch;
    const onRefused: ReadyBatch['onRefused'] =
      originals &&
      ((refused, areOthersStored) => {
        const entries = [...refused].map(
          ([record, error]) => [present(originals.get(record), 'a record of the batch'), error] as const,
        );
        batch.onRefused?.({ errors: new Map(entries), areOthersStored });
      });
    this.#push({ records, offsets, partitionCount, hasJobIds, onRefused, onCommitted: batch.onCommitted?.bind(batch) });
  }

  #push(batch: ReadyBatch): void {
    let bytes = OVERHEAD_BYTES * (1 + batch.records.length + batch.offsets.length);
    for (const { key, value, headers = [] } of batch.records) {
      bytes += (key?.length ?? 0) + (value?.length ?? 0);
      for (const header of headers) bytes += header.value?.length ?? 0;
    }
    this.#queue.push(batch, bytes);
  }

  #reject(input: Uint8Array | string, error: Error): void {
    const { errors } = this.#attempt;
    const failure = { stage: 'TASK_POLL', plugin: this.#connector.name, error, content: input } as const;
    errors.note(failure);
    if (errors.deadLetterTopic !== '') {
      const value = typeof input === 'string' ? utf8Encode(input) : new Uint8Array(input);
      this.#push({ records: [errors.deadLetter({ value }, failure)], offsets: [] });
    }
    if (!errors.isTolerant) throw error;
  }

  async #write(): Promise<void> {
    const queue = this.#queue;
    for (await queue.items(); !queue.isEmpty; await queue.items()) {
      const nextMs = performance.now() + COMMIT_GAP_MS;
      const batches = queue.take();
      if (batches.some(({ onRefused }) => onRefused !== undefined)) {
        for (const batch of batches) await (batch.onRefused ? this.#writeAlone(batch) : this.#writeTogether([batch]));
        continue;
      }
      await this.#writeTogether(batches);
      if (!queue.isFull && performance.now() < nextMs) await sleep(Math.max(nextMs - performance.now(), 0));
    }
  }

  async #writeTogether(batches: readonly ReadyBatch[]): Promise<void> {
    const records = batches.flatMap((batch) => batch.records);
    const offsets = [...new Map(batches.flatMap((batch) => batch.offsets)).values()];
    const endWait = this.#beginCommitWait(records);
    for (const { records: own, partitionCount } of batches)
      for (const topic of new Set(own.map((record) => record.topic))) await this.#topics.prepare(topic, partitionCount);
    const jobs = new Set(batches.flatMap((batch) => (batch.hasJobIds ? batch.records : [])));
    if (records.length + offsets.length > 0) await this.#commit(records, offsets, jobs);
    endWait();
    for (const { onCommitted } of batches) await onCommitted?.();
    // A source may commit an offset at each start. If that counted, the pause between its failures would never grow.
    if (records.length > 0) this.#attempt.progressed();
  }

  /** Commits a batch with `onRefused`, or tells the connector which records are in the way. */
  async #writeAlone(batch: ReadyBatch): Promise<void> {
    const { spec, link } = this.#attempt;
    const { records } = batch;
    const offsets = batch.offsets.map(([, offset]) => offset);
    const isAtomic = spec.transactionalId !== undefined && batch.hasJobIds !== true;
    const endWait = this.#beginCommitWait(records);
    let refused = new Map([...(await this.#withoutTopic(batch)), ...(await this.#outages.refusals(records))]);
    if (!isAtomic || records.length === 0) {
      const others = records.filter((record) => !refused.has(record));
      refused = new Map([...refused, ...(await this.#sendEach(others))]);
      this.#countWritten(records.filter((record) => !refused.has(record)));
      if (refused.size === 0) await this.#commit([], offsets, new Set());
    } else if (refused.size === 0) {
      refused = await commitUnlessRefused(this.#transactions, this.#outages, records, offsets);
      if (refused.size === 0) {
        this.#countWritten(records);
        link.counters.commits++;
      }
    }
    endWait();
    for (const [{ topic }, { code }] of refused) if (code === 'UNKNOWN_TOPIC_OR_PARTITION') this.#topics.forget(topic);
    link.counters.record_errors += refused.size;
    if (refused.size > 0) return batch.onRefused?.(refused, !isAtomic);
    await batch.onCommitted?.();
    this.#attempt.progressed();
  }

  #beginCommitWait({ length }: readonly OutgoingRecord[]): () => void {
    return this.#beginWait(`the cluster to commit ${length} records`);
  }

  #beginWait(what: string): () => void {
    return this.#attempt.link.notices.beginWait(() => what + this.#transactions.advice);
  }

  async #sendEach(records: readonly OutgoingRecord[]): Promise<RefusedRecords> {
    const producer = this.#plainProducer();
    const refused = await sendEach(producer, this.#outages, records);
    if ([...refused.values()].some(isOutage)) {
      // The producer would write those records when their partition returns, and the connector sends them too.
      this.#jobProducer = undefined;
      await producer.close({ drain: false });
    }
    return refused;
  }

  /** Prepares the topics of a batch, and returns the records whose topic cannot be used. */
  async #withoutTopic({ records, partitionCount }: ReadyBatch): Promise<RefusedRecords> {
    const refused: RefusedRecords = new Map();
    for (const topic of new Set(records.map((record) => record.topic))) {
      await this.#topics.prepare(topic, partitionCount).catch((error: unknown) => {
        if (!isRefusal(error)) throw error;
        for (const record of records) if (record.topic === topic) refused.set(record, error);
      });
    }
    return refused;
  }

  async #commit(
    records: readonly OutgoingRecord[],
    offsets: readonly ProducerRecord[],
    jobs: ReadonlySet<OutgoingRecord>,
  ): Promise<void> {
    const { spec, link, errors } = this.#attempt;
    const producer = this.#producer;
    const offsetsTopic = workerTopics(spec.groupId).offsets;
    const rejected = new Set<OutgoingRecord>();
    const letters: OutgoingRecord[] = [];
    await errors.admitLetters(records.filter(({ topic }) => topic === errors.deadLetterTopic).length);
    if (spec.transactionalId !== undefined) {
      await Promise.all([...jobs].map((job) => this.#plainProducer().send(job.topic, job)));
      const others = jobs.size > 0 ? records.filter((record) => !jobs.has(record)) : records;
      await producer.transaction(async (transaction) => {
        for (const record of others) while (!transaction.enqueue(record.topic, record)) await transaction.ready();
        for (const offset of offsets) while (!transaction.enqueue(offsetsTopic, offset)) await transaction.ready();
      });
    } else {
      const send = (record: OutgoingRecord): Promise<unknown> =>
        producer.send(record.topic, record).catch((error: unknown) => {
          letters.push(...this.#tolerate(record, error));
          rejected.add(record);
        });
      await Promise.all(records.map(send));
      await errors.admitLetters(letters.length);
      await Promise.all(letters.map(send));
      await Promise.all(offsets.map((offset) => producer.send(offsetsTopic, offset)));
    }
    this.#countWritten([...records.filter((record) => !rejected.has(record)), ...letters]);
    link.counters.commits++;
  }

  #countWritten(records: readonly OutgoingRecord[]): void {
    const { link, errors } = this.#attempt;
    for (const { topic } of records) {
      const isLetter = topic === errors.deadLetterTopic;
      link.counters[isLetter ? 'dead_letters' : 'records_written']++;
      if (!isLetter) link.topics.add(topic);
    }
  }

  /** Returns a producer without transactions. */
  #plainProducer(): Producer {
    this.#jobProducer ??= this.#newProducer(undefined);
    return this.#jobProducer;
  }

  /** Throws the error of a send, unless it concerns this record alone and errors are tolerated. Returns its dead letter, if any. */
  #tolerate(record: OutgoingRecord, error: unknown): OutgoingRecord[] {
    const { errors } = this.#attempt;
    if (!(error instanceof MoldauError && BAD_RECORD.has(error.code))) throw error;
    const failure = { stage: 'KAFKA_PRODUCE', plugin: this.#connector.name, error, content: record.value } as const;
    errors.note(failure);
    if (!errors.isTolerant || record.topic === errors.deadLetterTopic) throw error;
    return errors.deadLetterTopic === '' ? [] : [errors.deadLetter(record, failure)];
  }
}

/** The task never gives up exactly-once delivery by itself. @throws the error */
function adviseWithoutTransactions(error: unknown): never {
  if (!(error instanceof MoldauError && error.code === 'UNSUPPORTED_VERSION')) throw error;
  const message = `exactly-once delivery needs transactions. For delivery at least once, set exactly.once.support=disabled on the connector: ${error.message}`;
  throw new MoldauError(error.code, message);
}

/** Adds its topic to the rejection of a record, because the status of a task shows only the message. */
function withTopic(error: unknown): unknown {
  if (!(error instanceof MoldauError) || !BAD_RECORD.has(error.code) || error.topic === undefined) return error;
  const { code, topic, partition, retriable } = error;
  return new MoldauError(code, `topic ${topic}: ${error.message}`, { topic, partition, retriable, cause: error.cause });
}
