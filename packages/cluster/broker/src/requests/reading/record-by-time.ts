import { DiskError, MalformedBytesError, type Offset, RequestError } from '@moldau/base';
import { type FoundByTimestamp, firstOf, type TimestampedOffset } from '@moldau/log';
import { batchEndOffset } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';
import { readFault } from './fetch.ts';

/**
 * Returns the first record with this timestamp or a later one, also from compressed batches. Undefined when there is
 * none. @throws RequestError
 */
export async function recordByTime(
  context: RequestContext,
  partition: Partition,
  timestampMs: number,
): Promise<TimestampedOffset | undefined> {
  for (let fromOffset: Offset = partition.history.knownStart(); ; ) {
    const found = await lookUp(context, partition, timestampMs, fromOffset);
    if (found === undefined) return undefined;
    if (found.kind === 'record') return found.record;
    const record = await openedAt(context, found, timestampMs, fromOffset);
    if (record !== undefined) return record;
    fromOffset = batchEndOffset(found.header);
  }
}

/**
 * Finds the record in a compressed batch. Undefined when all matches lie below `fromOffset`, because the log starts
 * within the batch.
 */
async function openedAt(
  { preparation }: RequestContext,
  { batch, header }: Extract<FoundByTimestamp, { kind: 'compressed' }>,
  timestampMs: number,
  fromOffset: Offset,
): Promise<TimestampedOffset | undefined> {
  let found: TimestampedOffset | undefined;
  let isBelow = false;
  try {
    await preparation.walk(batch, header, (record) => {
      if (record.timestampMs < timestampMs) return true;
      const offset = header.baseOffset + record.offsetDelta;
      if (offset >= fromOffset) found = { offset, timestampMs: record.timestampMs, leaderEpoch: header.leaderEpoch };
      else isBelow = true;
      return found === undefined;
    });
  } catch (error) {
    // The records are malformed and were never checked. The result is then the first offset of the batch, so that the
    // consumer skips no record.
    if (!(error instanceof MalformedBytesError)) throw error;
  }
  return found ?? (isBelow ? undefined : firstOf(header, fromOffset));
}

/**
 * Searches the log. A disk error takes the log offline; the client gets an error that leads it to another replica, if
 * there is one.
 */
async function lookUp(
  context: RequestContext,
  partition: Partition,
  timestampMs: number,
  fromOffset: Offset,
): Promise<FoundByTimestamp | undefined> {
  try {
    return await partition.history.offsetForTimestamp(context, timestampMs, fromOffset);
  } catch (error) {
    if (!(error instanceof DiskError || error instanceof RequestError)) throw error;
    const { code, message } = readFault(context, partition, error);
    throw new RequestError(code, message, { cause: error });
  }
}
