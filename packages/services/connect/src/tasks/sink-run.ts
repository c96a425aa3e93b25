/**
 * One run of a sink task. The reader puts what the consumer delivers into a queue, and each `put` gets what has
 * gathered there, or a slice of it. The loop and the callbacks of rebalances take turns in calling the connector.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { present, Semaphore } from '@moldau/base';
import {
  type Consumer,
  LogTruncatedError,
  type Message,
  type MessageBatch,
  type PartitionName,
  PositionLostError,
  type Producer,
  partitionKey,
} from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import type { Origin, SinkRecord, StoredOffset } from '../data/record.ts';
import type { ConfigOf } from '../sdk/config.ts';
import type { SinkConnector, SinkTask } from '../sdk/connector.ts';
import { configOf } from '../sdk/parse-config.ts';
import { compilePattern } from '../sdk/pattern.ts';
import { workerTopics } from '../storage/topics.ts';
import { SINK_FIELDS } from '../worker/connector-settings.ts';
import { sinkGroup } from '../worker/validation.ts';
import { type Attempt, awaitEnd } from './attempt.ts';
import { BatchQueue } from './batch-queue.ts';
import type { Failure } from './error-policy.ts';
import { PutSlices } from './put-slices.ts';
import { isDependencyError } from './retries.ts';
import { commitMetadata, isByTask, startOf } from './stored-offsets.ts';

const QUEUE_BYTES_MAX = 2 * 1024 * 1024;
/** What a record counts in the queue besides its bytes. */
const OVERHEAD_BYTES = 1_000;
const HEARTBEAT_MS = 500;
/** Time until the task notices a new topic or partition. */
const METADATA_AGE_MS = 5_000;

/** Offsets of a partition from which the task has got records. */
interface Progress extends PartitionName {
  readonly end: bigint;
  readonly committed: bigint | undefined;
}

export class SinkRun {
  readonly #attempt: Attempt;
  readonly #connector: SinkConnector;
  readonly #settings: ConfigOf<typeof SINK_FIELDS>;
  readonly #consumer: Consumer;
  readonly #deadLetterProducer: Producer;
  readonly #queue = new BatchQueue<MessageBatch<Uint8Array, Uint8Array>>(QUEUE_BYTES_MAX);
  readonly #slices: PutSlices;
  readonly #calls = new Semaphore(1);
  readonly #owned = new Set<string>();
  /** The partitions for which the task has returned an offset of its own. */
  readonly #selfStored = new Set<string>();
  /** The offsets that a task with `forget` has stored. */
  readonly #storedEnds = new Map<string, bigint>();
  /** Its partitions for which no task has committed an offset. */
  readonly #unclaimed = new Set<string>();
  readonly #progress = new Map<string, Progress>();
  /** The first offset that was read of each partition since its assignment. */
  readonly #firsts = new Map<string, bigint>();
  /** The bytes of the records that the connector holds, for their dead letters. */
  readonly #originals = new WeakMap<Origin, Message>();
  /** The sends that are not acknowledged. One that has failed stays, so that every later wait fails too. */
  readonly #deadLetters = new Set<Promise<void>>();
  readonly #failures: unknown[] = [];
  #task: SinkTask | undefined;
  /** Present while the task has no partition. */
  #endIdleWait: (() => void) | undefined;

  constructor(attempt: Attempt, connector: SinkConnector) {
    const { client, spec } = attempt;
    this.#attempt = attempt;
    this.#connector = connector;
    this.#settings = configOf({ config: SINK_FIELDS }, spec.config);
    this.#slices = new PutSlices(this.#settings['consumer.override.max.poll.records']);
    this.#deadLetterProducer = client.producer({ onBadDelay: 'send' });
    this.#consumer = client.consumer({
      group: sinkGroup(spec.connector, spec.config),
      topics: this.#topics(),
      autoCommit: false,
      autoOffsetReset: this.#settings['consumer.override.auto.offset.reset'],
      isolation:
        this.#settings['consumer.override.isolation.level'] === 'read_committed'
          ? 'read-committed'
          : 'read-uncommitted',
      rack: this.#settings['consumer.override.client.rack'] || undefined,
      maxPollIntervalMs: this.#settings['consumer.override.max.poll.interval.ms'],
      sessionTimeoutMs: spec.sessionTimeoutMs,
      heartbeatIntervalMs: HEARTBEAT_MS,
      metadataMaxAgeMs: METADATA_AGE_MS,
      listener: {
        onAssigned: (partitions) => this.#call((task) => this.#assign(task, partitions)),
        onRevoked: (partitions) =>
          this.#call(async (task) => {
            await this.#commit(task);
            await this.#revoke(task, partitions);
          }),
        onLost: (partitions) => this.#call((task) => this.#revoke(task, partitions)),
      },
    });
  }

  /** Resolves when the task stops, and what the connector has made durable is committed. */
  async run(): Promise<void> {
    const { link, context } = this.#attempt;
    const opening = this.#connector.open({
      ...context,
      reject: (record, error) => this.#reject(record, error),
      flushDeadLetters: () => this.#awaitDeadLetters(),
    });
    const opened = await this.#waitFor('start', opening);
    this.#task = opened;
    this.#noteIdleness();
    this.#attempt.started();
    const close = (): void => this.#queue.close();
    link.stop.addEventListener('abort', close);
    const reading = this.#read().catch((error: unknown) => this.#fail(error));

    const intervalMs = this.#settings['offset.flush.interval.ms'];
    let commitAtMs = performance.now() + intervalMs;
    while (!link.stop.aborted && !this.#queue.isClosed) {
      await this.#call((task) => this.#put(task));
      if (performance.now() >= commitAtMs) {
        await this.#call((task) => this.#commit(task));
        commitAtMs = performance.now() + intervalMs;
      }
      await (this.#slices.isEmpty ? this.#queue.items(commitAtMs - performance.now()) : nextTurn());
    }
    link.stop.removeEventListener('abort', close);
    close();
    await this.#call(async (task) => {
      await this.#commit(task);
      this.#task = undefined;
    });
    this.#attempt.abort();
    const closeTask = async (): Promise<void> => await opened.close?.();
    await awaitEnd(
      this.#attempt,
      closeTask().catch((error: unknown) => this.#fail(error)),
      this.#failures[0],
    );
    await this.#consumer.close();
    await reading;
    if (this.#failures.length > 0) throw this.#failures[0];
  }

  #topics(): readonly string[] | ((topic: string) => boolean) {
    const { spec, errors } = this.#attempt;
    if (this.#settings.topics.length > 0) return this.#settings.topics;
    const pattern = compilePattern(this.#settings['topics.regex']);
    const excluded = [errors.deadLetterTopic, ...Object.values(workerTopics(spec.groupId))];
    return (topic) => !excluded.includes(topic) && pattern.matches(topic);
  }

  async #read(): Promise<void> {
    while (!this.#queue.isClosed) {
      try {
        return await this.#readBatches();
      } catch (error) {
        if (error instanceof PositionLostError && this.#isAtOwnOffset(placeOf(error))) {
          await this.#call((task) => this.#followGroup(task, error));
          continue;
        }
        if (!(error instanceof LogTruncatedError)) throw error;
        const { topic = '', partition = 0, divergentOffset: offset, isUpperBound } = error;
        await this.#call((task) => this.#rewind(task, { topic, partition, offset }, isUpperBound));
      }
    }
  }

  async #readBatches(): Promise<void> {
    for await (const batch of this.#consumer.batches()) {
      let bytes = 0;
      for (const { key, value, headers } of batch.messages) {
        bytes += OVERHEAD_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
        for (const header of headers) bytes += header.value?.length ?? 0;
      }
      const key = partitionKey(batch);
      if (this.#owned.has(key)) {
        if (!this.#firsts.has(key)) this.#firsts.set(key, batch.messages[0]?.offset ?? 0n);
        this.#queue.push(batch, bytes);
      }
      await this.#queue.room();
      if (this.#queue.isClosed) return;
    }
  }

  /** Makes one call to the connector at a time, and none after a failure. {@link run} throws the failure. */
  #call(work: (task: SinkTask) => Promise<void>): Promise<void> {
    return this.#calls.run(async () => {
      if (this.#task !== undefined) await work(this.#task).catch((error: unknown) => this.#fail(error));
    });
  }

  #waitFor<T>(action: string, call: T | Promise<T>): Promise<T> {
    return this.#attempt.link.notices.during(`${this.#connector.name} to ${action}`, call);
  }

  #noteIdleness(): void {
    const what = 'partitions: its topics do not exist, other tasks have them all, or the group is forming';
    this.#endIdleWait?.();
    this.#endIdleWait =
      this.#owned.size === 0 ? this.#attempt.link.notices.beginWait(what, { isIdle: true }) : undefined;
  }

  #fail(error: unknown): void {
    this.#failures.push(error);
    this.#task = undefined;
    this.#queue.close();
  }

  async #assign(task: SinkTask, partitions: readonly PartitionName[]): Promise<void> {
    for (const partition of partitions) this.#owned.add(partitionKey(partition));
    this.#noteIdleness();
    const cluster = task.assigned && (await this.#attempt.client.admin().describeCluster());
    const stored = (await this.#waitFor('take its partitions', task.assigned?.(partitions, cluster?.restoreId))) ?? [];
    const starts = task.assigned === undefined ? [] : await this.#reconcile(task, partitions, stored);
    const assigned = this.#assigned();
    const added = new Set(partitions.map(partitionKey).filter((key) => assigned.has(key)));
    for (const start of starts) if (added.has(partitionKey(start))) this.#seek(start);
  }

  /** Returns the stored offsets at which the task continues, and has it forget those that no longer count. */
  async #reconcile(
    task: SinkTask,
    partitions: readonly PartitionName[],
    stored: readonly StoredOffset[],
  ): Promise<readonly StoredOffset[]> {
    const canForget = task.forget !== undefined;
    const listed = await this.#consumer.committed(partitions);
    const commits = new Map(listed.map((each) => [partitionKey(each), each]));
    for (const key of partitions.map(partitionKey))
      if (canForget && !isByTask(commits.get(key))) this.#unclaimed.add(key);
    const found: Record<ReturnType<typeof startOf>, StoredOffset[]> = { stored: [], group: [], outdated: [] };
    for (const each of stored)
      found[startOf(each, commits.get(partitionKey(each)), { topicId: this.#topicIdOf(each.topic), canForget })].push(
        each,
      );
    if (found.outdated.length > 0) await this.#waitFor('forget its offsets', task.forget?.(found.outdated));
    for (const each of [...found.stored, ...found.group]) {
      this.#selfStored.add(partitionKey(each));
      if (canForget) this.#storedEnds.set(partitionKey(each), each.offset);
    }
    return found.stored;
  }

  #noteStored(records: readonly SinkRecord[]): void {
    for (const [at, { origin }] of records.entries()) {
      const next = records[at + 1]?.origin;
      if (next?.partition !== origin.partition || next.topic !== origin.topic)
        this.#storedEnds.set(partitionKey(origin), origin.offset + 1n);
    }
  }

  /** Commits where the task begins. After a crash the group would otherwise look as if it had been reset. */
  async #claim(records: readonly SinkRecord[]): Promise<void> {
    const firsts = records.map(({ origin }) => origin).filter((origin) => this.#unclaimed.delete(partitionKey(origin)));
    if (firsts.length > 0) await this.#commitOffsets(firsts);
  }

  #commitOffsets(offsets: readonly Origin[]): Promise<void> {
    const marked = offsets.map((each) => ({
      ...each,
      metadata: commitMetadata(this.#storedEnds.get(partitionKey(each)) ?? each.offset),
    }));
    return this.#attempt.link.notices.during('the cluster to commit offsets', this.#consumer.commit(marked));
  }

  #seek({ topic, partition, offset, epoch }: StoredOffset): void {
    if (epoch?.topicId === this.#topicIdOf(topic))
      this.#consumer.seek(topic, partition, offset, { leaderEpoch: epoch.leaderEpoch });
    // The offset of the group has an epoch, which a seek would discard.
    else if (this.#consumer.position(topic, partition) !== offset) this.#consumer.seek(topic, partition, offset);
  }

  #topicIdOf(topic: string): string {
    return partsOf(this.#attempt.client).metadata.topic(topic)?.topicId ?? '';
  }

  #isAtOwnOffset(partition: PartitionName): boolean {
    return this.#selfStored.has(partitionKey(partition)) && !this.#firsts.has(partitionKey(partition));
  }

  /**
   * The log lacks the offset that the task has stored itself. The group gets that offset, so that an operator can move it
   * as for any other sink. The task then goes on there.
   *
   * @throws the error, until then
   */
  async #followGroup(task: SinkTask, error: PositionLostError): Promise<void> {
    const at = placeOf(error);
    if (!this.#assigned().has(partitionKey(at))) return;
    const lost = present(this.#consumer.position(at.topic, at.partition), 'a lost position');
    const [commit] = await this.#consumer.committed([at]);
    const offset = commit?.offset ?? lost;
    const isMoved = !isByTask(commit) && (lost < error.nearestOffset ? offset > lost : offset < lost);
    if (!isMoved) {
      await this.#commitOffsets([{ ...at, offset: lost }]);
      throw error;
    }
    if (offset < lost) await this.#rewind(task, { ...at, offset }, false);
    else this.#consumer.seek(at.topic, at.partition, offset);
  }

  /** Gives a partition to the task anew, so that it gets the records that have replaced those from this offset on. */
  async #rewind(task: SinkTask, from: Origin, isUpperBound: boolean): Promise<void> {
    const { topic, partition } = from;
    const key = partitionKey(from);
    if (!this.#assigned().has(key)) return;
    const doubt = isUpperBound
      ? ' Records before that offset may differ too: compare them with what the sink has written.'
      : '';
    const loss = `Partition ${partition} of ${topic} has lost its records from offset ${from.offset} on, as in an unclean election or a restore.`;
    if (this.#selfStored.has(key) && task.truncated === undefined)
      throw new Error(
        `${loss} The connector stores its own offsets: set them back to ${from.offset}, and restart it.${doubt}`,
      );
    this.#attempt.context.warn(
      `truncated ${key}`,
      `${loss} The sink keeps what it has written of them, and continues with the new records.${doubt}`,
    );
    const progress = this.#progress.get(key);
    const durable =
      (task.flush === undefined ? progress?.end : progress?.committed) ?? this.#firsts.get(key) ?? from.offset;
    // biome-ignore lint/complexity/useMathMinMax: Math.min does not take a bigint
    const offset = durable < from.offset ? durable : from.offset;
    await this.#revoke(task, [{ topic, partition }]);
    await this.#waitFor('set its offset back', task.truncated?.(from));
    if (!this.#assigned().has(key)) return;
    this.#consumer.seek(topic, partition, offset);
    await this.#commitOffsets([{ topic, partition, offset }]);
    await this.#assign(task, [{ topic, partition }]);
  }

  async #revoke(task: SinkTask, partitions: readonly PartitionName[]): Promise<void> {
    for (const key of partitions.map(partitionKey)) {
      this.#owned.delete(key);
      this.#progress.delete(key);
      this.#firsts.delete(key);
      this.#selfStored.delete(key);
      this.#unclaimed.delete(key);
      this.#storedEnds.delete(key);
    }
    this.#queue.drop((batch) => !this.#owned.has(partitionKey(batch)));
    this.#slices.drop((slice) => !this.#owned.has(partitionKey(slice)));
    this.#noteIdleness();
    await task.revoked?.(partitions);
  }

  async #put(task: SinkTask): Promise<void> {
    const { link, pipeline, errors } = this.#attempt;
    const records: SinkRecord[] = [];
    let bad: { readonly origin: Origin; readonly cause: unknown } | undefined;
    for (const { topic, partition, messages, leaderEpoch = -1 } of this.#slices.next(() => this.#queue.take())) {
      const epoch = leaderEpoch < 0 ? undefined : { topicId: this.#topicIdOf(topic), leaderEpoch };
      let last: Message | undefined;
      let end = 0n;
      link.topics.add(topic);
      link.counters.records_read += messages.length;
      try {
        await errors.each(messages, pipeline, {
          convert: (message) => {
            last = message;
            return pipeline.decode(message, epoch);
          },
          onResult: (record, message) => {
            if (record === null) return;
            if (errors.deadLetterTopic !== '') this.#originals.set(record.origin, message);
            records.push(record);
          },
          onFailure: (message, step) =>
            this.#report(message, {
              ...step,
              content: message.value,
              origin: { topic, partition, offset: message.offset },
            }),
        });
        end = (last?.offset ?? 0n) + 1n;
      } catch (cause) {
        end = last?.offset ?? 0n;
        bad = { origin: { topic, partition, offset: end }, cause };
      }
      const key = partitionKey({ topic, partition });
      this.#progress.set(key, { topic, partition, end, committed: this.#progress.get(key)?.committed });
      if (bad !== undefined) break;
    }
    if (records.length > 0) {
      // A task that stores its own offsets passes the records that a converter or a transform has rejected.
      await this.#awaitDeadLetters();
      if (this.#unclaimed.size > 0) await this.#claim(records);
      const startMs = performance.now();
      await this.#waitFor(`write ${records.length} records`, task.put(records));
      if (task.forget !== undefined) this.#noteStored(records);
      this.#slices.measured({ records: records.length, elapsedMs: performance.now() - startMs });
      link.counters.records_written += records.length;
      // A sink that only buffers here has not reached its system yet, so its back-off must keep growing.
      if (task.flush === undefined) this.#attempt.progressed();
    }
    await this.#awaitDeadLetters();
    if (bad === undefined) return;
    // The committed offset then names the bad record, and an operator can move it on by one.
    await this.#commit(task);
    if (isDependencyError(bad.cause)) throw bad.cause;
    throw cannotPass(bad.origin, bad.cause);
  }

  async #commit(task: SinkTask): Promise<void> {
    const all = [...this.#progress.values()];
    const { notices } = this.#attempt.link;
    if (all.every(({ end, committed }) => end === committed)) {
      notices.isCollecting = false;
      return;
    }
    const ends = all.map(({ topic, partition, end }) => ({ topic, partition, offset: end }));
    const durable = (await this.#waitFor('flush', task.flush?.(ends))) ?? ends;
    notices.isCollecting = durable.some((each) => each.offset < (this.#progress.get(partitionKey(each))?.end ?? 0n));
    await this.#awaitDeadLetters();
    const assigned = this.#assigned();
    const offsets = durable.flatMap((each) => {
      const progress = this.#progress.get(partitionKey(each));
      if (progress === undefined || !assigned.has(partitionKey(each))) return [];
      // biome-ignore lint/complexity/useMathMinMax: Math.min does not take a bigint
      const offset = each.offset > progress.end ? progress.end : each.offset;
      return offset === progress.committed ? [] : [{ ...progress, offset }];
    });
    if (offsets.length === 0) return;
    await this.#commitOffsets(offsets);
    this.#attempt.progressed();
    for (const each of offsets) this.#progress.set(partitionKey(each), { ...each, committed: each.offset });
    this.#attempt.link.counters.commits++;
  }

  /** Returns the assigned partitions. The consumer may lose partitions during a call, before `onLost` has its turn. */
  #assigned(): ReadonlySet<string> {
    return new Set(this.#consumer.assignments().map(partitionKey));
  }

  #reject(record: SinkRecord, error: Error): void {
    const { origin, value: content } = record;
    const failure = { stage: 'TASK_PUT', plugin: this.#connector.name, error, content, origin } as const;
    this.#report(this.#originals.get(origin), failure);
    if (!this.#attempt.errors.isTolerant) throw cannotPass(origin, error);
  }

  #report(message: Message | undefined, failure: Failure): void {
    const { errors, link } = this.#attempt;
    errors.note(failure);
    if (errors.deadLetterTopic === '') return;
    if (message === undefined) throw new Error('reject needs a record with the `origin` object that put has received');
    const letter = errors.deadLetter(message, failure);
    const sent: Promise<void> = errors.admitLetters(1).then(async () => {
      await this.#deadLetterProducer.send(letter.topic, letter);
      link.counters.dead_letters++;
      this.#deadLetters.delete(sent);
    });
    sent.catch((error: unknown) => this.#fail(error));
    this.#deadLetters.add(sent);
  }

  /** Waits until the dead letters are acknowledged. No offset above them may be committed earlier. */
  async #awaitDeadLetters(): Promise<void> {
    while (this.#deadLetters.size > 0)
      await this.#attempt.link.notices.during('the cluster to take dead letters', Promise.all(this.#deadLetters));
  }
}

function placeOf({ topic = '', partition = 0 }: PositionLostError): PartitionName {
  return { topic, partition };
}

function cannotPass(origin: Origin, cause: unknown): Error {
  return new Error(`the task cannot pass offset ${origin.offset} of ${partitionKey(origin)}`, { cause });
}
