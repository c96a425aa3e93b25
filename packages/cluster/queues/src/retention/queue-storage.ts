import { counter, gauge, type MetricSample } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import type { UnfinishedRecords } from '@moldau/log';
import type { ClusterProblem } from '@moldau/proto';
import { QUEUE_FULL, type RecordBatches } from '@moldau/records';
import type { BrokerView, Partition, ProduceRejection } from '../broker-view.ts';
import { DelayMemory, isSmall } from '../delays/delay-memory.ts';
import { declaredPartitions } from '../state/declared-queues.ts';
import { RUNS_MAX } from '../state/share-partition.ts';
import { BatchJobs } from './batch-jobs.ts';
import { EndedJobs } from './ended-jobs.ts';
import { QueueLoad } from './queue-load.ts';
import {
  bucketProblems,
  delayRefusal,
  holdingProblems,
  type Refusal,
  refusalProblem,
  sizeRefusal,
} from './queue-refusals.ts';
import { retainUnfinished } from './queue-retention.ts';
import { readQueues } from './stored-queues.ts';
import { UnfinishedJobs, unfinishedOfAny } from './unfinished-jobs.ts';

/** Share of the memory for delayed records, and of a partition's runs, above which delayed jobs are refused. Retries need the rest. */
const DELAYED_SHARE_MAX = 0.75;
/** Interval of the measurements of partitions that get or refuse records. Others are measured with each check of retention. */
const MEASURE_MS = 2000;
/** Maximum number of partitions whose states a periodic task reads at the same time. */
const READS_MAX = 8;
/** Maximum number of records that the refusal of a batch names. */
const NAMED_RECORDS_MAX = 100;
/** Maximum number of problems of one broker. The metrics count all partitions. */
const PROBLEMS_MAX = 100;

interface FailedLimit {
  /** Returns why the queue takes no new jobs, if it keeps too many failed ones. */
  refusal(partition: Partition, groupId: string): Refusal | undefined;
}

/** The retention and the limits of the declared queues on one broker. See docs/design/queues.md#retention. */
export class QueueStorage {
  readonly #broker: BrokerView;
  readonly #failedJobs: FailedLimit;
  readonly #ended = new EndedJobs();
  readonly #loads = new Map<Partition, QueueLoad>();
  /** The memory that delayed records will take when workers have read all accepted jobs. */
  readonly #expected: DelayMemory;
  readonly #running = new Set<'retention' | 'measurement'>();
  #sweepMs = Number.NEGATIVE_INFINITY;
  #refusedBatches = 0;

  constructor(broker: BrokerView, delayedBytesMax: number, failedJobs: FailedLimit) {
    this.#failedJobs = failedJobs;
    this.#broker = broker;
    this.#expected = new DelayMemory(delayedBytesMax * DELAYED_SHARE_MAX);
  }

  /** Whether the leader must ask for a {@link rejection} before it appends these records. The answer errs towards yes. */
  mayReject(partition: Partition, records: RecordBatches): boolean {
    if (partition.config.queueGroups.length === 0) return false;
    const [load, count] = [this.#loadOf(partition), countOf(records)];
    const isNearLimit = (group: string): boolean =>
      load.mayBeFull(group) || this.#delayLimit(load, group, count) !== undefined;
    return partition.config.queueGroups.some(isNearLimit) || this.#closed(load).length > 0;
  }

  /** Returns the rejection if one of these records would be a job of a queue that has no room for it. */
  async rejection(partition: Partition, records: RecordBatches): Promise<ProduceRejection | undefined> {
    const [load, count] = [this.#loadOf(partition), countOf(records)];
    const jobs = new BatchJobs(this.#broker, records);
    if (await this.#needsMeasurement(load, jobs, count)) await load.measure();
    const refused = await this.#refused(load, jobs, count);
    // Only a batch that the log would append is refused. A retry of an appended batch must get its offset.
    const isNew = records.batches.every(({ header }) => partition.log.isNextOfProducer(header, partition.foreignIdEnd));
    if (refused === undefined || !isNew || !load.isCurrent) return undefined;
    this.#refusedBatches += records.batches.length;
    const { summary, cause, nextStep, indexes } = refused;
    const message = `${QUEUE_FULL}${summary}, because ${cause}; ${nextStep}`;
    const rejection: ProduceRejection = { kind: 'rejected', code: 'POLICY_VIOLATION', message, isQueueFull: true };
    if (indexes.length === count) return rejection;
    // The producer may send the other records again.
    return { ...rejection, recordErrors: indexes.slice(0, NAMED_RECORDS_MAX).map((index) => ({ index, message })) };
  }

  /** Whether the batch has jobs for a queue that may have no room. Other senders wait for no measurement. */
  async #needsMeasurement(load: QueueLoad, jobs: BatchJobs, count: number): Promise<boolean> {
    for (const group of load.partition.config.queueGroups) {
      if (load.mayBeFull(group) && (await jobs.of(group)).all.length > 0) return true;
      if (this.#delayLimit(load, group, count) !== undefined && (await jobs.of(group)).delayed.length > 0) return true;
    }
    return false;
  }

  /** Returns the first refusal that concerns the batch, with the positions of its records. */
  async #refused(
    load: QueueLoad,
    jobs: BatchJobs,
    count: number,
  ): Promise<(Refusal & { readonly indexes: readonly number[] }) | undefined> {
    for (const refusal of this.#closed(load)) {
      const { all } = await jobs.of(refusal.groupId);
      const resent = refusal.takesResent && all.length > 0 ? await jobs.resent() : undefined;
      const indexes = all.filter((index) => resent?.has(index) !== true);
      if (indexes.length > 0) return { ...refusal, indexes };
    }
    for (const { groupId } of load.queues) {
      if (this.#delayLimit(load, groupId, count) === undefined) continue;
      const { delayed } = await jobs.of(groupId);
      const refusal = delayed.length > 0 ? this.#delayRefusal(load, groupId, delayed.length) : undefined;
      if (refusal !== undefined) return { ...refusal, indexes: delayed };
    }
    return undefined;
  }

  /** Returns the records of a replica that its declared queues still need; undefined if a state is not available. */
  async unfinishedIn(replica: Partition): Promise<Omit<UnfinishedRecords, 'confirm'> | undefined> {
    const queues = await readQueues(this.#broker, replica);
    return queues && unfinishedOfAny(this.#broker, queues);
  }

  /** Returns the records that a share group has not finished in a led partition. @throws RequestError */
  async unfinishedOf(key: SharePartitionKey): Promise<UnfinishedJobs> {
    const { leaderEpoch, history, highWatermark } = this.#broker.ledPartition(key);
    const state = await this.#broker.states.read(key, leaderEpoch, history.epochs.entries);
    return new UnfinishedJobs(state, { first: 0, end: highWatermark });
  }

  /** Begins a check of retention for this broker's replicas that have declared queues. */
  applyRetention(): void {
    const replicas = [...declaredPartitions(this.#broker.image())].flatMap(
      ({ key }) => this.#broker.partition(key.topicId, key.partition) ?? [],
    );
    const declared = [...new Set(replicas)].filter(({ config }) => config.queueGroups.length > 0);
    this.#forEach('retention', declared, async (partition) => {
      await retainUnfinished(this.#broker, partition, this.#ended);
      if (partition.leader !== undefined && partition.config.queueGroups.length > 0)
        await this.#loadOf(partition).measure();
    });
  }

  /**
   * Measures the partitions that get or refuse records. Must be called periodically.
   *
   * @param otherDelayBytes returns the memory of the delayed records of share groups that are not declared
   */
  sweep(otherDelayBytes: () => number): void {
    const nowMs = this.#broker.clock.nowMs();
    if (this.#loads.size === 0 || nowMs < this.#sweepMs + MEASURE_MS) return;
    this.#sweepMs = nowMs;
    this.#expected.set(this, otherDelayBytes());
    const busy = this.#current().filter(
      (load) =>
        this.#refusals(load).length > 0 || load.appended > 0 || load.queues.some(({ isComplete }) => !isComplete),
    );
    this.#forEach('measurement', busy, (load) => load.measure());
  }

  problems(): ClusterProblem[] {
    const loads = this.#current();
    const refusing = loads.flatMap((load) => this.#refusals(load).map((each) => refusalProblem(load.partition, each)));
    return [...refusing, ...loads.flatMap(holdingProblems), ...loads.flatMap(bucketProblems)].slice(0, PROBLEMS_MAX);
  }

  *samples(): Iterable<MetricSample> {
    let [bytes, ratio, refusing] = [0, 0, 0];
    for (const load of this.#current()) {
      bytes += Math.max(0, ...load.queues.map((queue) => queue.bytes));
      ratio = Math.max(ratio, ...load.queues.map((queue) => queue.bytes / load.bytesMax(queue.groupId)));
      if (this.#refusals(load).length > 0) refusing++;
    }
    const metrics = 'moldau_broker_queue';
    yield gauge(
      `${metrics}_unfinished_bytes`,
      'Estimated size of unfinished jobs, of the largest declared queue of each led partition',
      bytes,
    );
    yield gauge(
      `${metrics}_fullest_ratio`,
      'Share of its limit of bytes that the fullest queue uses in a led partition',
      ratio,
    );
    yield gauge(`${metrics}_refusing_partitions`, 'Partitions that refuse all jobs or delayed jobs', refusing);
    yield counter(
      `${metrics}_refused_batches_total`,
      'Batches that were refused because a declared queue was full',
      this.#refusedBatches,
    );
  }

  #loadOf(partition: Partition): QueueLoad {
    const known = this.#loads.get(partition);
    if (known?.isCurrent) return known;
    if (known !== undefined) this.#expected.set(known, 0);
    const load = new QueueLoad(this.#broker, partition);
    this.#loads.set(partition, load);
    return load;
  }

  /** Forgets the loads whose leadership or queues have changed, and returns the others. */
  #current(): QueueLoad[] {
    for (const [partition, load] of this.#loads) {
      if (load.isCurrent && partition.leader !== undefined) continue;
      this.#loads.delete(partition);
      this.#expected.set(load, 0);
    }
    return [...this.#loads.values()];
  }

  #refusals(load: QueueLoad): Refusal[] {
    // The limits do not apply to a mirror's writes, and its topic is read-only for producers.
    if (load.partition.config.mirrorState !== 'none') return [];
    const closed = this.#closed(load);
    const others = load.queues.filter((queue) => !closed.some(({ groupId }) => groupId === queue.groupId));
    return [...closed, ...others.flatMap(({ groupId }) => this.#delayRefusal(load, groupId, 1) ?? [])];
  }

  /** Returns the refusals of the queues that take no new jobs at all. */
  #closed(load: QueueLoad): Refusal[] {
    const { partition } = load;
    const ofFailed = partition.config.queues.flatMap(({ name }) => this.#failedJobs.refusal(partition, name) ?? []);
    return [...load.full.map((queue) => sizeRefusal(load, queue)), ...ofFailed];
  }

  #delayRefusal(load: QueueLoad, groupId: string, more: number): Refusal | undefined {
    const limit = this.#delayLimit(load, groupId, more);
    return limit && delayRefusal(load.partition, groupId, limit);
  }

  /** Notes what the partition is expected to take, and returns the limit that `more` delayed jobs may exceed. */
  #delayLimit(load: QueueLoad, groupId: string, more: number): 'runs' | 'memory' | undefined {
    if (this.#loads.get(load.partition) !== load) return undefined;
    const bytes = load.delayBytes(0);
    this.#expected.set(load, bytes);
    if (load.runs(groupId, more) >= RUNS_MAX * DELAYED_SHARE_MAX) return 'runs';
    if (!this.#expected.stopsReading(load, load.delayBytes(more) - bytes)) return undefined;
    // A queue with few jobs goes on beside a large one.
    return isSmall(load.delayBytesOf(groupId, load.appended + more)) ? undefined : 'memory';
  }

  /** Begins a task, unless its last run is still under way. */
  #forEach<T>(task: 'retention' | 'measurement', items: readonly T[], work: (item: T) => Promise<void>): void {
    if (items.length === 0 || this.#running.has(task)) return;
    this.#running.add(task);
    const left = items.values();
    const lane = async (): Promise<void> => {
      for (const item of left) await work(item);
    };
    Promise.all(Array.from({ length: READS_MAX }, lane)).then(
      () => this.#running.delete(task),
      this.#broker.stopProcess,
    );
  }
}

function countOf({ batches }: RecordBatches): number {
  let count = 0;
  for (const { header } of batches) count += header.recordCount;
  return count;
}
