import {
  type Clock,
  counter,
  gauge,
  type MetricSample,
  type Offset,
  present,
  RequestError,
  WorkQueues,
} from '@moldau/base';
import type { JobIdCheck } from '@moldau/proto';
import { type BatchHeader, isAppendTime, isTransactional, QUEUE_FULL, type RecordBatches } from '@moldau/records';
import type { BrokerView, Partition, PartitionLeader, ProduceRejection } from '../broker-view.ts';
import { earlierJobs, type FateSource, freedAmong } from './freed-ids.ts';
import type { AcceptedJob } from './id-index.ts';
import { BrokerIdMemory } from './id-memory.ts';
import { IdRules } from './id-rules.ts';
import { IdWindow, type SentJob } from './id-window.ts';
import { sentJobs } from './sent-jobs.ts';
import { type OffsetRange, offsetSince, readJobs } from './stored-jobs.ts';

// The duplicates are removed from a batch with ids before it is appended (docs/design/queues.md#ids):
//
//   read its ids ──> load the index, once for each leadership ──> decide ──> remove duplicates ──> append, enter the ids
//
// A partition does this for one batch at a time, so a decision still holds when its batch is appended. The usual batch is
// small, uncompressed and without duplicates, and needs no promise.

const LEADER_CHANGED: ProduceRejection = {
  kind: 'rejected',
  code: 'NOT_LEADER_OR_FOLLOWER',
  message: 'the leader changed before the batch was appended',
};
/** After a greater jump of the wall clock, the index is loaded again: it has forgotten and dated ids by another time. */
const CLOCK_JUMP_MS_MAX = 60_000;
const NO_DUPLICATES: JobIdCheck = { duplicates: [], unknown: [] };

/** The broker's outcome for a batch that the log has. The check of the ids adds its result. */
interface Appended {
  readonly kind: 'done' | 'waits';
  readonly baseOffset: Offset;
  readonly jobIds?: JobIdCheck | undefined;
}

type Outcome<A> = A | ProduceRejection;

/** Valid batches of a producer in which at least one record has an id. */
interface JobBatch<A = Appended> {
  readonly partition: Partition;
  readonly records: RecordBatches;
  /** Appends synchronously or not at all. `timeMs` becomes the append time of the records. */
  readonly append: (records: RecordBatches, timeMs?: number) => Outcome<A> | Promise<Outcome<A>>;
}

/** The ids of a partition during one leadership, in which its log only grows. */
interface LedWindow {
  readonly leader: PartitionLeader;
  readonly window: IdWindow;
  readonly rules: IdRules;
  /** The part of the log that the index lacks; undefined until it is known. */
  unread: OffsetRange | undefined;
  /** The difference between the wall clock and the monotonic clock when the index was begun. */
  readonly clockOffsetMs: number;
  /** Whether the index has loaded a job that is neither too old nor from the future. */
  hasPresentJob: boolean;
}

interface Decision {
  readonly jobs: readonly SentJob[];
  readonly fresh: readonly SentJob[];
  readonly timeMs: number;
}

/** Drops the jobs whose ids were accepted before, in the partitions that this broker leads. */
export class JobDeduplication {
  readonly #broker: BrokerView;
  readonly #memory: BrokerIdMemory;
  readonly #fates: FateSource;
  readonly #led = new Map<Partition, LedWindow>();
  readonly #batches = new WorkQueues<Partition>();
  #duplicates = 0;
  #refused = 0;

  constructor(broker: BrokerView, bytesMax: number, fates: FateSource) {
    this.#broker = broker;
    this.#memory = new BrokerIdMemory(bytesMax);
    this.#fates = fates;
  }

  /**
   * Appends a small, uncompressed batch without duplicates. Returns undefined, and has done nothing, if the batch needs
   * {@link appendLater}.
   */
  appendAtOnce<A extends Appended>(batch: JobBatch<A>): Outcome<A> | Promise<Outcome<A>> | undefined {
    const broker = this.#broker;
    const { partition, records } = batch;
    const led = this.#led.get(partition);
    if (
      led === undefined ||
      !isCurrent(partition, led, broker.clock) ||
      !isLoaded(led) ||
      this.#batches.isBusy(partition)
    )
      return undefined;
    const header = headerOf(batch);
    if (records.batches.length > 1 || !broker.batches.isReadAtOnce(header) || !isNext(batch)) return undefined;
    const jobs = broker.batches.read(records.bytes, header, (plain) => sentJobs(plain, header, led.window));
    if (!Array.isArray(jobs) || jobs.length === 0) return undefined;
    const timeMs = broker.clock.wallMs();
    const fresh = led.window.newJobs(jobs, timeMs);
    return fresh.length < jobs.length ? undefined : this.#append(batch, led.window, { jobs, fresh, timeMs });
  }

  /** Appends any batch, after the earlier batches with ids of its partition. */
  appendLater<A extends Appended>(batch: JobBatch<A>): Promise<Outcome<A>> {
    const broker = this.#broker;
    const { partition, records } = batch;
    return this.#batches.run(partition, async (): Promise<Outcome<A>> => {
      if (records.batches.length > 1)
        return {
          kind: 'rejected',
          code: 'INVALID_RECORD',
          message: 'send jobs with ids in one batch per partition at a time',
        };
      if (partition.leader === undefined) return LEADER_CHANGED;
      const led = this.#open(partition, partition.leader);
      const { window } = led;
      const header = headerOf(batch);
      const jobs = await broker.batches.read(records.bytes, header, (plain) => sentJobs(plain, header, window));
      if (!Array.isArray(jobs)) return jobs;
      if (jobs.length === 0) return await batch.append(records);
      const fault = await load(broker, partition, led);
      if (partition.leader !== led.leader) return LEADER_CHANGED;
      if (fault !== undefined) return fault === 'full' ? this.#refuse(jobs) : fault;
      if (!isNext(batch)) {
        const outcome = await batch.append(records);
        return outcome.kind === 'rejected' ? outcome : { ...outcome, jobIds: window.answer(jobs, outcome.baseOffset) };
      }
      const freed = await this.#freed(batch, window, jobs);
      if ('kind' in freed) return freed;
      const timeMs = broker.clock.wallMs();
      const fresh = window.newJobs(jobs, timeMs, freed);
      const dropped = new Set(jobs.map(({ offsetDelta }) => offsetDelta));
      for (const { offsetDelta } of fresh) dropped.delete(offsetDelta);
      const kept = await broker.batches.without(records, dropped, partition.config);
      if ('kind' in kept) return kept;
      if (partition.leader !== led.leader) return LEADER_CHANGED;
      if (!isNext(batch))
        return broker.batches.tryAgain('its producer wrote another batch while this one was prepared');
      return await this.#append({ ...batch, records: kept }, window, { jobs, fresh, timeMs });
    });
  }

  /** Frees the ids that are too old, and those of partitions that this broker no longer leads. */
  sweep(wallMs: number): void {
    for (const [partition, led] of this.#led) {
      const isOver = !isCurrent(partition, led, this.#broker.clock) && !this.#batches.isBusy(partition);
      led.window.index.expire(isOver ? Infinity : led.window.keptSinceMs(wallMs));
      if (isOver) this.#led.delete(partition);
    }
  }

  *samples(): Iterable<MetricSample> {
    const name = 'moldau_broker_job';
    yield gauge(`${name}_ids_bytes`, 'Memory of the ids with which duplicate jobs are found', this.#memory.bytes);
    yield gauge(`${name}_ids_max_bytes`, 'Limit of the memory of the ids of jobs', this.#memory.bytesMax);
    yield counter(`${name}_ids_refused_total`, 'Jobs refused because the memory of ids was full', this.#refused);
    yield counter(`${name}_duplicates_total`, 'Jobs dropped because their id was accepted before', this.#duplicates);
  }

  /** Returns the offsets of the jobs whose ids the batch repeats, and which have freed them. */
  async #freed(batch: JobBatch, window: IdWindow, jobs: readonly SentJob[]): Promise<Set<Offset> | ProduceRejection> {
    const { batches } = this.#broker;
    if (jobs.every((job) => window.index.find(job) === undefined)) return new Set();
    const header = headerOf(batch);
    const earlier = await batches.read(batch.records.bytes, header, (plain) => earlierJobs(plain, header, window));
    try {
      return await freedAmong(this.#broker, earlier, batch.partition, this.#fates);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return batches.tryAgain(
        `it is unknown whether the earlier job with its id has failed or was cancelled (${error.message})`,
      );
    }
  }

  #open(partition: Partition, leader: PartitionLeader): LedWindow {
    const known = this.#led.get(partition);
    const { clock } = this.#broker;
    if (known !== undefined && isCurrent(partition, known, clock)) return known;
    known?.window.index.expire(Infinity);
    const rules = new IdRules(partition);
    const window = new IdWindow(rules, this.#memory.of(partition.topicId), this.#broker.random);
    const led = { leader, window, rules, unread: undefined, clockOffsetMs: clockOffsetMs(clock), hasPresentJob: false };
    this.#led.set(partition, led);
    return led;
  }

  /** Appends the next batch of its producer, which has no duplicates any more. */
  #append<A extends Appended>(
    batch: JobBatch<A>,
    window: IdWindow,
    { jobs, fresh, timeMs }: Decision,
  ): ReturnType<JobBatch<A>['append']> {
    if (!window.index.reserve(fresh.length)) return this.#refuse(fresh);
    const outcome = batch.append(batch.records, timeMs);
    if (outcome instanceof Promise || outcome.kind === 'rejected') return outcome;
    window.accept(fresh, { offset: outcome.baseOffset, timeMs });
    this.#duplicates += jobs.length - fresh.length;
    return { ...outcome, jobIds: fresh.length < jobs.length ? window.answer(jobs, outcome.baseOffset) : NO_DUPLICATES };
  }

  /** Returns the rejection for a full index. It names the jobs, so that the producer can send the other records again. */
  #refuse(jobs: readonly SentJob[]): ProduceRejection {
    this.#refused += jobs.length;
    const message = `${QUEUE_FULL}the ids of the topic's jobs fill their share of this broker's queue.ids.max.bytes of ${this.#memory.bytesMax}: raise it, shorten queue.id.window.ms of the topic, or send the job later`;
    const recordErrors = jobs.map(({ offsetDelta }) => ({ index: offsetDelta, message }));
    return { kind: 'rejected', code: 'POLICY_VIOLATION', message, recordErrors, isQueueFull: true };
  }
}

/** Enters the ids that the log had before this leadership. After a failure, the next call continues. */
async function load(
  broker: BrokerView,
  partition: Partition,
  led: LedWindow,
): Promise<ProduceRejection | 'full' | undefined> {
  const { window } = led;
  const wallMs = broker.clock.wallMs();
  const sinceMs = window.keptSinceMs(wallMs);
  try {
    led.unread ??= { end: partition.log.endOffset, first: await offsetSince(broker, partition, sinceMs) };
    while (!isLoaded(led) && partition.leader === led.leader) {
      const found: (readonly [SentJob, AcceptedJob])[] = [];
      let hasBegun = window.index.count > 0;
      const read: OffsetRange = await readJobs(broker, partition, led.unread, (job, header) => {
        // A batch whose ids were checked has its leader's time. The index has no gaps, also where that time goes back.
        if (job.isUnchecked || !isAppendTime(header) || isTransactional(header)) return;
        // A time in the future counts as the present, unless a later job shows that it is too old.
        const accepted = { offset: header.baseOffset + job.offsetDelta, timeMs: Math.min(header.maxTimestamp, wallMs) };
        if (accepted.timeMs >= sinceMs) {
          hasBegun = true;
          led.hasPresentJob ||= header.maxTimestamp <= wallMs;
        } else if (hasBegun && !led.hasPresentJob) {
          hasBegun = false;
          found.length = 0;
          window.index.expire(Infinity);
        }
        if (hasBegun) found.push([window.digest(job), accepted]);
      });
      if (!window.index.reserve(found.length)) return 'full';
      for (const [digest, accepted] of found) window.index.add(digest, accepted);
      led.unread = { first: read.end, end: led.unread.end };
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return broker.batches.tryAgain(`the ids of earlier jobs cannot be read (${error.message})`);
  }
}

/** Whether the index is still complete. A mirror appends without updating it, and other rules need other entries. */
function isCurrent(partition: Partition, led: LedWindow, clock: Clock): boolean {
  const { leader, config } = partition;
  if (Math.abs(clockOffsetMs(clock) - led.clockOffsetMs) > CLOCK_JUMP_MS_MAX) return false;
  return leader === led.leader && config.mirrorState === 'none' && led.rules.holdIn(partition);
}

function isLoaded({ unread }: LedWindow): boolean {
  return unread !== undefined && unread.first >= unread.end;
}

/** Whether the log would append the batch. It answers a retry, or a gap in the sequence, without an append. */
function isNext(batch: JobBatch): boolean {
  return batch.partition.log.isNextOfProducer(headerOf(batch), batch.partition.foreignIdEnd);
}

function clockOffsetMs(clock: Clock): number {
  return clock.wallMs() - clock.nowMs();
}

function headerOf({ records }: JobBatch): BatchHeader {
  return present(records.batches[0], 'a produced batch').header;
}
