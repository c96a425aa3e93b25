import { type LeaderEpoch, NO_PRODUCER_ID, type Offset } from '@moldau/base';
import { assignBatch, type BatchAt, batchEndOffset } from '@moldau/records';
import { FRAME_PAYLOAD_BYTES_MAX } from '../journal/frame.ts';
import { APPEND_PREFIX_BYTES } from '../journal/partition-frames.ts';
import type { Rejection } from './log-host.ts';

export const CLOSED_MESSAGE = 'this replica was deleted or closed on this broker; refresh the metadata';

/**
 * Returns why a leader's log rejects these batches, apart from checks of producer state; undefined when it accepts
 * them.
 */
export function leaderRejection(
  bytes: Uint8Array,
  batches: readonly BatchAt[],
  log: { readonly isClosed: boolean; readonly damagedAt: Offset | undefined; readonly endOffset: Offset },
): Rejection | undefined {
  const reject = (code: Rejection['code'], message: string): Rejection => ({ kind: 'rejected', code, message });
  if (log.isClosed) return reject('NOT_LEADER_OR_FOLLOWER', CLOSED_MESSAGE);
  if (log.damagedAt !== undefined) {
    return reject(
      'KAFKA_STORAGE_ERROR',
      `this replica is read-only, because its disk has lost records from offset ${log.damagedAt} on; see npx moldau why`,
    );
  }
  if (bytes.length > FRAME_PAYLOAD_BYTES_MAX - APPEND_PREFIX_BYTES) {
    return reject('MESSAGE_TOO_LARGE', `an append of ${bytes.length} bytes is too large; send smaller batches`);
  }
  const count = batches.reduce((sum, { header }) => sum + header.lastOffsetDelta + 1, 0);
  if (!Number.isSafeInteger(log.endOffset + count)) {
    return reject('INVALID_RECORD', `the partition has no offsets left after ${log.endOffset}`);
  }
  if (batches.length > 1 && batches.some(({ header }) => header.producerId !== NO_PRODUCER_ID)) {
    return reject('INVALID_RECORD', 'an idempotent producer must send one batch per partition at a time');
  }
  return undefined;
}

/** Returns why a leader's batches do not continue a follower's log; undefined when they do. Gaps are allowed. */
export function followerFault(
  batches: readonly BatchAt[],
  log: { readonly offset: Offset; readonly epoch: LeaderEpoch },
): string | undefined {
  let { offset, epoch } = log;
  for (const { header } of batches) {
    if (header.baseOffset < offset || header.leaderEpoch < epoch) {
      const found = `a batch at offset ${header.baseOffset}, epoch ${header.leaderEpoch}`;
      return `${found} cannot follow offset ${offset}, epoch ${epoch}`;
    }
    offset = batchEndOffset(header);
    epoch = header.leaderEpoch;
  }
  return undefined;
}

/**
 * Returns the bytes, or a copy if they are a view of a buffer that is more than twice as large. The batches of one
 * message share a buffer. A log that kept a view would keep the whole buffer in memory, but count only the batch. A
 * copy of 100 KiB takes about 20 µs.
 */
export function copyIfOversized(bytes: Uint8Array): Uint8Array {
  return bytes.buffer.byteLength > bytes.length * 2 ? bytes.slice() : bytes;
}

/** Writes consecutive offsets and the leader epoch into the batches. */
export function assignBatches(
  bytes: Uint8Array,
  batches: readonly BatchAt[],
  from: { readonly baseOffset: Offset; readonly leaderEpoch: LeaderEpoch },
): BatchAt[] {
  const { leaderEpoch } = from;
  let { baseOffset } = from;
  return batches.map(({ header, position }) => {
    assignBatch(bytes, position, { baseOffset, leaderEpoch });
    const assigned = { header: { ...header, baseOffset, leaderEpoch }, position };
    baseOffset += header.lastOffsetDelta + 1;
    return assigned;
  });
}

/** Returns the end offset of the last batch, or `from` when there are none. */
export function endOf(batches: readonly BatchAt[], from: Offset): Offset {
  const last = batches.at(-1);
  return last === undefined ? from : batchEndOffset(last.header);
}
