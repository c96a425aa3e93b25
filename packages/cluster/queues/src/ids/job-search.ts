import {
  bytesEqual,
  gauge,
  type MetricSample,
  type Offset,
  partitionPoint,
  RequestError,
  WorkQueues,
} from '@moldau/base';
import { FoundJob } from '@moldau/proto';
import { xxhash32 } from '@moldau/records';
import type { BrokerView, LedPartition, Partition, PartitionLeader } from '../broker-view.ts';
import { type OffsetRange, offsetSince, READ_BYTES, readJobs } from './stored-jobs.ts';

// A search reads the log once, and keeps the sorted hashes of the ids of each read: a summary. Later searches read only
// what is new, and the ranges whose summary has their hash. Summaries are a cache, and producers never wait for them.

/** Memory of a summary in addition to its hashes. */
const SUMMARY_BYTES = 300;
/** Time without a search after which the summaries of a partition are dropped. */
const IDLE_MS = 3_600_000;
/** Maximum number of jobs in a result. An id occurs about once in each window. */
const FOUND_MAX = 1000;

interface Summary extends OffsetRange {
  readonly hashes: Int32Array;
}

interface SearchedLog {
  /** The leadership in which the summaries were made. Under another leader the log may have been truncated. */
  readonly leader: PartitionLeader;
  /** The summaries, sorted by offset and without overlaps. */
  summaries: Summary[];
  usedMs: number;
}

interface JobQuery {
  readonly id: Uint8Array;
  readonly group: Uint8Array;
  /** With it, jobs that have another key or none are left out. */
  readonly key?: Uint8Array | undefined;
  /** Jobs below this offset are wanted only within the window of ids. */
  readonly startOffset: Offset;
  readonly deadlineMs: number;
  /** Reads which jobs are unfinished. With it, no others are downloaded from the bucket, except within the window. */
  readonly unfinished?: () => Promise<{ spansIn(range: OffsetRange): Iterable<OffsetRange> }>;
}

/** Finds jobs by their ids in the partitions that this broker leads. */
export class JobSearch {
  readonly #broker: BrokerView;
  readonly #bytesMax: number;
  readonly #logs = new Map<Partition, SearchedLog>();
  readonly #searches = new WorkQueues<Partition>();
  #bytes = 0;

  constructor(broker: BrokerView, bytesMax: number) {
    this.#broker = broker;
    this.#bytesMax = bytesMax;
  }

  /** Returns the jobs from the query's start offset on, and those within the window, newest first. @throws RequestError */
  find(partition: LedPartition, query: JobQuery): Promise<FoundJob[]> {
    const broker = this.#broker;
    const { leader } = partition;
    return this.#searches.run(partition, async () => {
      checkLeader(partition, leader);
      checkDeadline(broker, query);
      let log = this.#logs.get(partition);
      if (log?.leader !== leader) {
        if (log !== undefined) this.#dropBelow(log, Infinity);
        log = { leader, summaries: [], usedMs: 0 };
        this.#logs.set(partition, log);
      }
      log.usedMs = broker.clock.nowMs();
      return await this.#search(partition, log, query);
    });
  }

  /** Frees the summaries that are of no more use. */
  sweep(nowMs: number): void {
    for (const [partition, log] of this.#logs) {
      if (this.#searches.isBusy(partition)) continue;
      const isOver = partition.leader !== log.leader || nowMs - log.usedMs > IDLE_MS;
      this.#dropBelow(log, isOver ? Infinity : (partition.history.startOffset ?? 0));
      if (isOver) this.#logs.delete(partition);
    }
  }

  *samples(): Iterable<MetricSample> {
    yield gauge('moldau_broker_job_search_bytes', 'Memory of the cache that finds jobs by their ids', this.#bytes);
  }

  async #search(partition: Partition, log: SearchedLog, query: JobQuery): Promise<FoundJob[]> {
    const broker = this.#broker;
    const { highWatermark, config, history } = partition;
    const windowStart = await offsetSince(broker, partition, broker.clock.wallMs() - config.jobIdWindowMs);
    const start = Math.max(Math.min(windowStart, query.startOffset), history.knownStart());
    const hash = xxhash32(query.id) | 0;
    const found: FoundJob[] = [];
    const evictedEnd = Math.min(windowStart, partition.log.startOffset);
    const open = start < evictedEnd ? await query.unfinished?.() : undefined;
    for (let first = start; first < highWatermark; ) {
      if (open !== undefined && first < evictedEnd) {
        const [span] = open.spansIn({ first, end: evictedEnd });
        first = span?.first ?? evictedEnd;
        if (span === undefined) continue;
      }
      const next = log.summaries[countBelow(log.summaries, first)];
      const summary = next !== undefined && next.first <= first ? next : undefined;
      if (summary !== undefined && !hasHash(summary, hash)) {
        first = summary.end;
        continue;
      }
      checkLeader(partition, log.leader);
      const hashes: number[] = [];
      const range = { first, end: summary?.end ?? next?.first ?? highWatermark };
      const read = await readJobs(broker, partition, range, ({ id, key, group = query.group, offsetDelta }, header) => {
        if (summary === undefined) hashes.push(xxhash32(id));
        const offset = header.baseOffset + offsetDelta;
        if (offset < start || !bytesEqual(id, query.id) || !bytesEqual(group, query.group)) return;
        if (query.key !== undefined && !(key !== undefined && bytesEqual(key, query.key))) return;
        if (found.push(FoundJob.create({ offset, timestampMs: header.maxTimestamp })) > FOUND_MAX) found.shift();
      });
      first = read.end;
      // A short end of the log is read again, or each search would leave a tiny summary.
      if (summary !== undefined || (read.end === highWatermark && read.bytes < READ_BYTES / 8)) continue;
      this.#keep(log, { first: read.first, end: read.end, hashes: Int32Array.from(hashes).sort() }, start);
      checkDeadline(broker, query);
    }
    checkLeader(partition, log.leader);
    return found.reverse();
  }

  /** Adds a summary. At the limit it first drops those that the search from `start` does not need. @throws RequestError */
  #keep(log: SearchedLog, summary: Summary, start: Offset): void {
    const fits = (): boolean => this.#bytes + sizeOf(summary) <= this.#bytesMax;
    if (!fits()) this.#dropBelow(log, start);
    for (const [partition, other] of this.#logs) {
      if (fits()) break;
      if (!this.#searches.isBusy(partition)) this.#dropBelow(other, Infinity);
    }
    if (!fits()) {
      const advice = 'name the job as @PARTITION:OFFSET, or raise queue.ids.max.bytes';
      throw new RequestError('POLICY_VIOLATION', `the queue has more ids than this broker can search: ${advice}`);
    }
    log.summaries.splice(countBelow(log.summaries, summary.first), 0, summary);
    this.#bytes += sizeOf(summary);
  }

  #dropBelow({ summaries }: SearchedLog, offset: Offset): void {
    for (const summary of summaries.splice(0, countBelow(summaries, offset))) this.#bytes -= sizeOf(summary);
  }
}

/**
 * Throws unless this leader's high watermark has reached its epoch. Before that, it could miss jobs that its
 * predecessor has acknowledged.
 */
function checkLeader(partition: Partition, leader: PartitionLeader): void {
  if (partition.leader === leader && leader.reachedEpochStart) return;
  throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leader of the partition has just changed; try again');
}

function checkDeadline({ clock }: BrokerView, { deadlineMs }: JobQuery): void {
  if (clock.nowMs() < deadlineMs) return;
  throw new RequestError('REQUEST_TIMED_OUT', 'the broker is still reading the ids of the queue; try again');
}

function sizeOf({ hashes }: Summary): number {
  return SUMMARY_BYTES + hashes.byteLength;
}

/** Returns the number of summaries that lie wholly below the offset. */
function countBelow(summaries: readonly Summary[], offset: Offset): number {
  return partitionPoint(summaries.length, (at) => (summaries[at]?.end ?? 0) <= offset);
}

function hasHash({ hashes }: Summary, hash: number): boolean {
  return hashes[partitionPoint(hashes.length, (at) => (hashes[at] ?? 0) < hash)] === hash;
}
