import { MalformedBytesError, type Offset, RequestError, yieldToIo } from '@moldau/base';
import { type BatchHeader, isControl, splitBatches } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { type JobRecord, walkJobs } from './job-records.ts';

// Reads the ids of jobs from the log of a partition, or from its bucket.

/** Size of one read. Other work gets a turn between two reads. */
export const READ_BYTES: number = 128 * 1024;
/** Time limit of one call to the bucket. */
const BUCKET_MS = 8_000;

/** The offsets `[first, end)`. */
export interface OffsetRange {
  readonly first: Offset;
  readonly end: Offset;
}

/** Returns an offset below which all batches are older than this time. @throws RequestError */
export async function offsetSince(broker: BrokerView, partition: Partition, timeMs: number): Promise<Offset> {
  const { endOffset } = partition.log;
  const found = await fromHistory(broker, partition, () =>
    broker.reads.offsetForTimestamp(partition, Math.max(timeMs, 0), 0),
  );
  if (found === undefined) return endOffset;
  return found.kind === 'record' ? found.record.offset : found.header.baseOffset;
}

/** Like {@link readBatches}, and visits the jobs. @throws RequestError */
export function readJobs(
  broker: BrokerView,
  partition: Partition,
  range: OffsetRange,
  visit: (job: JobRecord, header: BatchHeader) => void,
): ReturnType<typeof readBatches> {
  return readBatches(broker, partition, range, (records, header) =>
    walkJobs(records, header, (job) => visit(job, header)),
  );
}

/**
 * Makes one read at the start of the range, and runs steps on the decompressed records of each batch. Returns the range
 * that it has covered, in whole batches.
 *
 * @throws RequestError
 */
export async function readBatches(
  broker: BrokerView,
  partition: Partition,
  range: OffsetRange,
  steps: (records: Uint8Array, header: BatchHeader) => Generator<void, void>,
): Promise<OffsetRange & { readonly bytes: number }> {
  const { history } = partition;
  const from = Math.max(range.first, history.knownStart());
  if (from >= range.end) return { ...range, bytes: 0 };
  const limits = { maxBytes: READ_BYTES, end: range.end, minOneBatch: true };
  const read = await fromHistory(broker, partition, () => broker.reads.readWithin(partition, from, limits));
  let { first } = range;
  for (const part of read.parts) {
    for (const { header, position } of splitBatches(part)) {
      first = Math.min(first, header.baseOffset);
      if (isControl(header) || header.recordCount === 0) continue;
      try {
        const walked = broker.batches.read(part.subarray(position), header, (records) => steps(records, header));
        if (walked instanceof Promise) await walked;
      } catch (error) {
        // A topic with queues accepts no such batch, so it has no accepted id. The members that get it report it.
        if (!(error instanceof MalformedBytesError)) throw error;
      }
    }
  }
  read.release();
  await yieldToIo(broker.timers);
  return { first, end: read.bytes === 0 ? range.end : read.nextOffset, bytes: read.bytes };
}

async function fromHistory<T>(broker: BrokerView, partition: Partition, ask: () => Promise<T>): Promise<T> {
  try {
    return await broker.reads.withBucketDeadline(partition, broker.clock.nowMs() + BUCKET_MS, ask);
  } catch (cause) {
    const { code, message } = broker.reads.fault(partition, cause);
    // Retention has overtaken the read. The next one begins at the new start of the log.
    throw new RequestError(code === 'OFFSET_OUT_OF_RANGE' ? 'OFFSET_NOT_AVAILABLE' : code, message, { cause });
  }
}
