import { DiskError, type Offset, RequestError } from '@moldau/base';
import { shareGroupConfig } from '@moldau/metadata';
import type { BrokerView, Partition } from '../broker-view.ts';
import { expectedDelayBytes, expectedRuns } from '../delays/delay-memory.ts';
import { LINK_BYTES } from '../order/key-order.ts';
import { readQueues, type StoredQueue } from './stored-queues.ts';

/** Longest time that producers wait for a measurement, from its start. A coordinator may hang. */
const WAIT_MS_MAX = 250;
/** Pause after a measurement for each run of its states, so that large states take a small share of the broker's time. */
const PAUSE_MS_PER_RUN = 0.05;
/** Pause after a measurement that got no states. */
const FAILED_PAUSE_MS = 250;

/** A declared queue with the size and the number of its unfinished jobs in one partition. */
export interface MeasuredQueue extends StoredQueue {
  readonly bytes: number;
  readonly count: number;
}

/** The result of a measurement: upper bounds for the queues of a partition, and the position of the log at that time. */
interface Measurement {
  readonly endOffset: Offset;
  readonly takenBytes: number;
  /** Size of the unfinished jobs of the largest queue. */
  readonly bytes: number;
  readonly runs: number;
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
    this.#measurement = { endOffset, takenBytes, bytes: endOffset === 0 ? 0 : Infinity, runs: 0, delayBytes: 0 };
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

  /** Whether a queue may have reached `queue.max.bytes` by now. */
  get mayBeFull(): boolean {
    const { log, config } = this.partition;
    return this.#measurement.bytes + log.takenBytes - this.#measurement.takenBytes >= config.queueBytesMax;
  }

  /** The queues that had reached `queue.max.bytes` at the last measurement. */
  get full(): MeasuredQueue[] {
    return this.queues.filter(({ bytes }) => bytes >= this.partition.config.queueBytesMax);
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

  /** Returns the number of runs that the largest queue would take with `more` records, if all were delayed. */
  runs(more: number): number {
    return this.#measurement.runs + expectedRuns(this.appended + more);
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
      this.queues = await Promise.all(stored.map((queue) => this.#measured(queue)));
    } catch (err) {
      // After these errors the replica is deleted, or offline with its directory.
      if (!(err instanceof DiskError || err instanceof RequestError)) throw err;
      logger.debug('the size of a declared queue is not available', { topic: this.partition.topic, err });
      return;
    }
    const measured = { endOffset, takenBytes, bytes: 0, runs: 0, delayBytes: 0 };
    for (const { groupId, jobs, bytes, count } of this.queues) {
      measured.bytes = Math.max(measured.bytes, bytes);
      measured.runs = Math.max(measured.runs, jobs.runs + expectedRuns(Math.min(count, endOffset - jobs.unreadFrom)));
      measured.delayBytes +=
        expectedDelayBytes({ runs: jobs.waitingRuns, records: count }) + count * this.#keyBytesOf([groupId]);
    }
    this.#measurement = measured;
    this.#keyBytes = this.#keyBytesOf(this.#groups);
  }

  #keyBytesOf(groups: readonly string[]): number {
    return (
      LINK_BYTES * groups.filter((groupId) => shareGroupConfig(this.#broker.image(), groupId).isOrderedByKey).length
    );
  }

  /**
   * Estimates the size of a queue's unfinished jobs. A backlog without finished records counts with its size, to within
   * 64 KiB and one batch. Jobs among finished records, in thinned segments or only in the bucket count with the mean size
   * of the records there.
   */
  async #measured(queue: StoredQueue): Promise<MeasuredQueue> {
    const { log, history } = this.partition;
    const { startOffset, endOffset } = log;
    const { manifest } = history;
    const { count } = queue.jobs;
    const meanBytes = manifest === undefined ? 0 : manifest.bytes / Math.max(1, manifest.end - manifest.start);
    const evicted = Math.round(meanBytes * count({ first: 0, end: startOffset }));
    const local = await log.bytesOf(({ first, end }) => count({ first: Math.max(first, startOffset), end }));
    const bytes = evicted + local;
    // A state does not tell which unread offsets have no record any more.
    return { ...queue, bytes, count: Math.min(count({ first: 0, end: endOffset }), bytes) };
  }
}
