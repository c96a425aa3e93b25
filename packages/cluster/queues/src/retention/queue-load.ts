import { DiskError, type Offset, RequestError } from '@moldau/base';
import { shareGroupConfig } from '@moldau/metadata';
import type { BrokerView, Partition } from '../broker-view.ts';
import { expectedDelayBytes, expectedRuns } from '../delays/delay-memory.ts';
import { LINK_BYTES } from '../order/key-order.ts';
import { queueStart } from '../state/declared-queues.ts';
import { JobSizes, type JobsSize } from './job-sizes.ts';
import { readQueues, type StoredQueue } from './stored-queues.ts';
import type { Range, UnfinishedJobs } from './unfinished-jobs.ts';

/** Longest time that producers wait for a measurement, from its start. A coordinator may hang. */
const WAIT_MS_MAX = 250;
/** Pause after a measurement for each run of its states, so that large states take a small share of the broker's time. */
const PAUSE_MS_PER_RUN = 0.05;
/** Pause after a measurement that got no states. */
const FAILED_PAUSE_MS = 250;
/** Share of its limit from which the jobs of a queue are read. Below it, an estimate from the indexes is enough. */
const READ_FROM_SHARE = 0.5;
/** Number of unfinished offsets from which a queue with neighbours is read, because they count towards the limits of delays. */
const READ_FROM_COUNT = 50_000;
/** Maximum size of the new records that one measurement reads, for all queues together. */
const READ_BYTES_MAX = 16 * 1024 * 1024;

/** A declared queue with the size and the number of its unfinished jobs in one partition, without its history. */
export interface MeasuredQueue extends StoredQueue, JobsSize {
  /** The part of `bytes` that was read from the log. The rest is an estimate, for which no job is refused. */
  readonly provenBytes: number;
  /** False while more of the log remains to be read. */
  readonly isComplete: boolean;
}

/** The result of a measurement: what all queues of a partition take, and the position of the log at that time. */
interface Measurement {
  readonly endOffset: Offset;
  readonly takenBytes: number;
  /** Memory that all queues together would take if all their unfinished jobs were delayed. */
  readonly delayBytes: number;
}

/**
 * The unfinished jobs of a partition's declared queues, during one leadership and for one list of queues. Between two
 * measurements, every appended record counts as unfinished. That upper bound costs a producer a few additions.
 */
export class QueueLoad {
  readonly partition: Partition;
  /** The result of the last measurement; empty before the first. */
  queues: readonly MeasuredQueue[] = [];
  readonly #broker: BrokerView;
  readonly #role: Partition['role'];
  readonly #sizes = new Map<string, JobSizes>();
  #groups: readonly string[];
  #measurement: Measurement;
  /** Memory of one job's key, in all queues that had an order at the last measurement. */
  #keyBytes: number;
  #running: Promise<void> | undefined;
  #pauseEndMs = Number.NEGATIVE_INFINITY;

  constructor(broker: BrokerView, partition: Partition) {
    this.#broker = broker;
    this.partition = partition;
    this.#role = partition.role;
    this.#groups = partition.config.queueGroups;
    this.#keyBytes = this.#keyBytesOf(this.#groups);
    const { endOffset, takenBytes } = partition.log;
    this.#measurement = { endOffset, takenBytes, delayBytes: 0 };
  }

  /** Whether the leadership and the list of queues are still those for which this object was made. */
  get isCurrent(): boolean {
    const { role, config } = this.partition;
    if (config.queueGroups !== this.#groups && config.queueGroups.join() === this.#groups.join())
      this.#groups = config.queueGroups;
    return role === this.#role && config.queueGroups === this.#groups;
  }

  /** The number of records that were appended since the last measurement. */
  get appended(): number {
    return this.partition.log.endOffset - this.#measurement.endOffset;
  }

  /** Returns the limit of a queue's unfinished jobs. */
  bytesMax(groupId: string): number {
    return this.partition.config.queues.find(({ name }) => name === groupId)?.maxBytes ?? Infinity;
  }

  /** Whether the queue may have reached its limit by now. */
  mayBeFull(groupId: string): boolean {
    const { endOffset, takenBytes } = this.#measurement;
    const bytes = this.#queue(groupId)?.bytes ?? (endOffset === 0 ? 0 : Infinity);
    return bytes + this.partition.log.takenBytes - takenBytes >= this.bytesMax(groupId);
  }

  /** The queues that had reached their limits at the last measurement. */
  get full(): MeasuredQueue[] {
    return this.queues.filter(({ groupId, provenBytes }) => provenBytes >= this.bytesMax(groupId));
  }

  /** Returns the memory that the queues would take with `more` records, if all their unfinished jobs were delayed. */
  delayBytes(more: number): number {
    const records = this.appended + more;
    return (
      this.#measurement.delayBytes +
      this.#groups.length * expectedDelayBytes({ runs: 0, records }) +
      this.#keyBytes * records
    );
  }

  /** Returns the same for one queue, with `more` records than it had at the last measurement. */
  delayBytesOf(groupId: string, more: number): number {
    const queue = this.#queue(groupId);
    const records = (queue?.count ?? 0) + more;
    return expectedDelayBytes({ runs: queue?.jobs.waitingRuns ?? 0, records }) + records * this.#keyBytesOf([groupId]);
  }

  /** Returns the number of runs that the queue would take with `more` records, if all were delayed. */
  runs(groupId: string, more: number): number {
    const queue = this.#queue(groupId);
    const unread = queue === undefined ? 0 : Math.min(queue.count, this.#measurement.endOffset - queue.jobs.unreadFrom);
    return (queue?.jobs.runs ?? 0) + expectedRuns(unread + this.appended + more);
  }

  #queue(groupId: string): MeasuredQueue | undefined {
    return this.queues.find((queue) => queue.groupId === groupId);
  }

  /** Measures the queues, unless that is under way or pauses. Resolves when it has ended, or takes too long. */
  measure(): Promise<void> {
    const { clock, timers, stopProcess } = this.#broker;
    if (this.#running === undefined && clock.nowMs() >= this.#pauseEndMs) {
      this.#running = new Promise((resolve) => {
        const timer = timers.after(WAIT_MS_MAX, resolve);
        this.#measure().then(() => {
          this.#running = undefined;
          timer.cancel();
          resolve();
        }, stopProcess);
      });
    }
    return this.#running ?? Promise.resolve();
  }

  async #measure(): Promise<void> {
    const { clock, logger } = this.#broker;
    const read = await readQueues(this.#broker, this.partition);
    // No job can finish without a coordinator, so the last states are still right.
    const stored = read ?? this.queues;
    const runs = stored.reduce((sum, { jobs }) => sum + jobs.runs, 0);
    this.#pauseEndMs = clock.nowMs() + (read === undefined ? FAILED_PAUSE_MS : Math.floor(runs * PAUSE_MS_PER_RUN));
    if (stored.length === 0 || !this.isCurrent) return;
    const { endOffset, takenBytes } = this.partition.log;
    try {
      const queues: MeasuredQueue[] = [];
      for (const queue of stored) queues.push(await this.#measured(queue, endOffset));
      this.queues = queues;
    } catch (err) {
      // After these errors the replica is deleted, or offline with its directory.
      if (!(err instanceof DiskError || err instanceof RequestError)) throw err;
      logger.debug('the size of a declared queue is not available', { topic: this.partition.topic, err });
      return;
    }
    const delayBytes = stored.reduce((sum, { groupId }) => sum + this.delayBytesOf(groupId, 0), 0);
    this.#measurement = { endOffset, takenBytes, delayBytes };
    this.#keyBytes = this.#keyBytesOf(this.#groups);
  }

  #keyBytesOf(groups: readonly string[]): number {
    return (
      LINK_BYTES * groups.filter((groupId) => shareGroupConfig(this.#broker.image(), groupId).isOrderedByKey).length
    );
  }

  async #measured(queue: StoredQueue, end: Offset): Promise<MeasuredQueue> {
    const { groupId, jobs } = queue;
    const sizes = this.#sizesOf(queue);
    const estimate = await this.#estimated(jobs, [{ first: sizes.queue.historyEnd, end }]);
    const enoughBytes = this.bytesMax(groupId);
    if (!this.#needsReading(estimate, enoughBytes)) return { ...queue, ...estimate, provenBytes: 0, isComplete: true };
    const readBytesMax = READ_BYTES_MAX / this.#groups.length;
    const { bytes, count, unread, isComplete } = await sizes.measure(jobs, { end, enoughBytes, readBytesMax });
    const rest = await this.#estimated(jobs, unread);
    return { ...queue, bytes: bytes + rest.bytes, count: count + rest.count, provenBytes: bytes, isComplete };
  }

  #needsReading({ bytes, count }: JobsSize, bytesMax: number): boolean {
    if (bytes >= bytesMax * READ_FROM_SHARE) return true;
    // The estimate cannot tell the jobs of neighbours apart. In thinned segments that can also make it too low.
    const isLarge = count >= READ_FROM_COUNT || this.partition.log.sizeBytes >= bytesMax * READ_FROM_SHARE;
    return this.#groups.length > 1 && isLarge;
  }

  #sizesOf({ groupId, stateEpoch }: StoredQueue): JobSizes {
    const { isCommittedOnly } = shareGroupConfig(this.#broker.image(), groupId);
    const queue = { groupId, stateEpoch, isCommittedOnly, historyEnd: queueStart(this.partition, groupId).historyEnd };
    const known = this.#sizes.get(groupId);
    if (known !== undefined && JSON.stringify(known.queue) === JSON.stringify(queue)) return known;
    const sizes = new JobSizes(this.#broker, this.partition, queue);
    this.#sizes.set(groupId, sizes);
    return sizes;
  }

  /**
   * Estimates the unfinished jobs of some ranges without reading them. A backlog without finished records counts with its
   * size, to within 64 KiB and one batch. Jobs among finished records, in thinned segments or only in the bucket count with
   * the mean size of the records there.
   */
  async #estimated(jobs: UnfinishedJobs, ranges: readonly Range[]): Promise<JobsSize> {
    if (ranges.length === 0 || !this.isCurrent) return { bytes: 0, count: 0 };
    const { log, history } = this.partition;
    const { startOffset, endOffset } = log;
    const { manifest } = history;
    const count = ({ first, end }: Range): number =>
      ranges.reduce(
        (sum, each) => sum + jobs.count({ first: Math.max(first, each.first), end: Math.min(end, each.end) }),
        0,
      );
    const meanBytes = manifest === undefined ? 0 : manifest.bytes / Math.max(1, manifest.end - manifest.start);
    const evicted = Math.round(meanBytes * count({ first: 0, end: startOffset }));
    const bytes =
      evicted + (await log.bytesOf(({ first, end }) => count({ first: Math.max(first, startOffset), end })));
    // A state does not tell which unread offsets have no record any more.
    return { bytes, count: Math.min(count({ first: 0, end: endOffset }), bytes) };
  }
}
