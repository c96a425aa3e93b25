import { type Offset, yieldToIo } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import { batchEndOffset, splitBatches } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { readBatch } from '../delays/read-batch.ts';
import type { Range, UnfinishedJobs } from './unfinished-jobs.ts';

// A state tells which offsets are unfinished, but neither their sizes nor whose jobs they are. So the log is read there,
// and the result is kept for each part. Jobs only get fewer, so a part is read again only if its state has changed and it
// had jobs.

/** Size of one read, and at first of a part. */
const READ_BYTES = 256 * 1024;
/** Number of parts above which their size doubles. They take about 100 bytes each. */
const PARTS_MAX = 4096;
/** Time for a read from object storage. */
const READ_MS_MAX = 5000;
/** Two counts of a state that differ by less are the same. They are sums of fractions. */
const ROUNDING = 1e-6;

/** The stored size and the number of some unfinished jobs. */
export interface JobsSize {
  readonly bytes: number;
  readonly count: number;
}

interface PartSize extends JobsSize {
  /** What {@link UnfinishedJobs.count} said of the part when it was read. */
  readonly stateCount: number;
  readonly readBytes: number;
}

interface Part extends Range {
  /** Undefined if the part was not read. */
  readonly size?: PartSize;
}

/** What is measured. Another value of a field needs a new {@link JobSizes}. */
export interface SizedQueue {
  readonly groupId: string;
  readonly stateEpoch: number | undefined;
  /** Earlier records do not count. */
  readonly historyEnd: Offset;
  readonly isCommittedOnly: boolean;
}

interface SizingLimits {
  readonly end: Offset;
  /** The size of jobs from which no further part needs to be read. */
  readonly enoughBytes: number;
  /** How much of the log may be read for new parts. As much again may be read for those that have changed. */
  readonly readBytesMax: number;
}

interface Sizing extends JobsSize {
  /** The ranges that the result leaves out. */
  readonly unread: readonly Range[];
  /** False if another call would learn more from the same state. */
  readonly isComplete: boolean;
}

/** Measures the unfinished jobs of one queue in one partition, during one leadership. */
export class JobSizes {
  readonly queue: SizedQueue;
  readonly #broker: BrokerView;
  readonly #partition: Partition;
  #parts: Part[] = [];
  #end: Offset;
  #partBytes = READ_BYTES;

  constructor(broker: BrokerView, partition: Partition, queue: SizedQueue) {
    this.#broker = broker;
    this.#partition = partition;
    this.queue = queue;
    this.#end = queue.historyEnd;
  }

  /** Continues the measurement with a newer state. Calls must not overlap. */
  async measure(jobs: UnfinishedJobs, { end, enoughBytes, readBytesMax }: SizingLimits): Promise<Sizing> {
    const before: Part[] = [...this.#parts, { first: this.#end, end }];
    this.#parts = [];
    this.#end = Math.max(this.#end, end);
    const [forNew, forChanged] = [{ bytes: readBytesMax }, { bytes: readBytesMax }];
    let [bytes, count, isComplete] = [0, 0, true];
    for (const old of before) {
      if (jobs.count(old) === 0) continue;
      let parts = [old];
      if (old.size === undefined && bytes < enoughBytes) parts = await this.#readParts(jobs, old, forNew);
      else if (hasChanged(old, jobs) && forChanged.bytes > 0) parts = await this.#readAgain(jobs, old, forChanged);
      for (const part of parts) {
        this.#keep(part);
        isComplete &&= part.size !== undefined && !hasChanged(part, jobs);
        if (part.size === undefined) continue;
        const share = hasChanged(part, jobs) ? Math.min(1, jobs.count(part) / part.size.stateCount) : 1;
        bytes += share * part.size.bytes;
        count += share * part.size.count;
      }
    }
    if (this.#parts.length > PARTS_MAX) this.#partBytes *= 2;
    const unread = this.#parts.filter(({ size }) => size === undefined);
    return { bytes: Math.round(bytes), count: Math.round(count), unread, isComplete };
  }

  /** Adds the next part, and joins it with the last one if reading both again would be cheap or needless. */
  #keep(part: Part): void {
    const last = this.#parts.at(-1);
    const [left, right] = [last?.size, part.size];
    const both = { first: last?.first ?? part.first, end: part.end };
    if (last !== undefined && left === undefined && right === undefined) this.#parts.splice(-1, 1, both);
    else if (left && right && (left.count + right.count === 0 || left.readBytes + right.readBytes <= this.#partBytes))
      this.#parts.splice(-1, 1, { ...both, size: sumOf(left, right) });
    else this.#parts.push(part);
  }

  /** Reads a whole part, whatever the budget says. If that fails, its old size stays. */
  async #readAgain(jobs: UnfinishedJobs, old: Part, budget: { bytes: number }): Promise<Part[]> {
    const parts = await this.#readParts(jobs, old, { bytes: Infinity });
    for (const { size } of parts) budget.bytes -= size?.readBytes ?? budget.bytes;
    return parts.every(({ size }) => size !== undefined) ? parts : [old];
  }

  async #readParts(jobs: UnfinishedJobs, range: Range, budget: { bytes: number }): Promise<Part[]> {
    const { end } = range;
    const parts: Part[] = [];
    for (;;) {
      const [span] = jobs.spansIn({ first: parts.at(-1)?.end ?? range.first, end });
      if (span === undefined) return parts;
      const { first } = span;
      const read = budget.bytes > 0 ? await this.#read(first) : undefined;
      if (read === undefined) {
        // Without the bucket, the jobs on the disk still count.
        const { startOffset } = this.#partition.log;
        parts.push({ first, end: first < startOffset ? Math.min(startOffset, end) : end });
        continue;
      }
      const part = { first, end: read.bytes === 0 ? end : Math.min(read.nextOffset, end) };
      const size = await this.#sizeIn(read, jobs, part).finally(() => read.release());
      parts.push({ ...part, size: { ...size, stateCount: jobs.count(part), readBytes: read.bytes } });
      budget.bytes -= read.bytes;
      await yieldToIo(this.#broker.timers);
    }
  }

  /** Returns undefined if the records are not available now. */
  async #read(from: Offset): Promise<ReadResult | undefined> {
    const { reads, clock, logger } = this.#broker;
    const partition = this.#partition;
    const { history, log, leader, topic } = partition;
    if (leader === undefined || from >= log.endOffset) return undefined;
    if (history.isEvicted(from) && history.isUnavailable) return undefined;
    const limits = {
      maxBytes: READ_BYTES,
      end: log.endOffset,
      minOneBatch: true,
      withAborted: this.queue.isCommittedOnly,
    };
    try {
      const deadlineMs = clock.nowMs() + READ_MS_MAX;
      return await reads.withBucketDeadline(partition, deadlineMs, () => reads.readRemaining(partition, from, limits));
    } catch (error) {
      logger.debug('the size of some jobs is not available', { topic, from, code: reads.fault(partition, error).code });
      return undefined;
    }
  }

  /** Each job counts with its share of the stored, compressed batch. */
  async #sizeIn({ parts, aborted = [] }: ReadResult, jobs: UnfinishedJobs, range: Range): Promise<JobsSize> {
    const isUnfinished = jobs.tester();
    let [bytes, count] = [0, 0];
    for (const part of parts) {
      for (const batch of splitBatches(part)) {
        const { header } = batch;
        const [first, end] = [Math.max(range.first, header.baseOffset), Math.min(range.end, batchEndOffset(header))];
        if (jobs.count({ first, end }) === 0 || isAborted(header, aborted)) continue;
        await readBatch(this.#broker, part, batch, {
          group: this.queue.groupId,
          onRecord: (offset, due, share) => {
            if (offset < first || offset >= end || due === 'absent' || !isUnfinished(offset, due)) return;
            bytes += share * header.sizeBytes;
            count++;
          },
        });
      }
    }
    return { bytes, count };
  }
}

function hasChanged(part: Part, jobs: UnfinishedJobs): boolean {
  return part.size !== undefined && part.size.count > 0 && Math.abs(jobs.count(part) - part.size.stateCount) > ROUNDING;
}

function sumOf(left: PartSize, right: PartSize): PartSize {
  return {
    bytes: left.bytes + right.bytes,
    count: left.count + right.count,
    stateCount: left.stateCount + right.stateCount,
    readBytes: left.readBytes + right.readBytes,
  };
}
