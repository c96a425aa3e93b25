import type { Checksum, LeaderEpoch, Offset } from '@moldau/base';
import {
  assignBatch,
  batchEndOffset,
  isControl,
  isTransactional,
  isValidTimestamp,
  markerBatch,
  markerIn,
  type RecordBatches,
  recordBatches,
} from '@moldau/records';
import type { Rejection } from './log-host.ts';
import { type ProducerState, TRANSACTIONS_MAX } from './producer-state.ts';

/** Returns why the batches of another cluster cannot continue the log; undefined when they can. Gaps are allowed. */
export function mirroredRejection(
  { bytes, batches }: RecordBatches,
  log: { readonly endOffset: Offset; readonly producers: ProducerState },
): Rejection | undefined {
  const reject = (message: string): Rejection => ({ kind: 'rejected', code: 'INVALID_RECORD', message });
  const open = new Set(log.producers.openTransactions.map(({ producerId }) => producerId));
  let { endOffset } = log;
  for (const { header, position } of batches) {
    const { baseOffset, producerId } = header;
    if (baseOffset < endOffset) return reject(`a batch at offset ${baseOffset} cannot follow offset ${endOffset}`);
    if (markerIn(bytes, header, position) !== undefined) open.delete(producerId);
    else if (isTransactional(header) && !isControl(header) && producerId >= 0) open.add(producerId);
    if (open.size > TRANSACTIONS_MAX) return reject(`a partition has at most ${TRANSACTIONS_MAX} open transactions`);
    endOffset = batchEndOffset(header);
  }
  return undefined;
}

/**
 * Gives the batches of another cluster this leader's epoch, and yields them in groups. The caller must append each
 * group before it takes the next one.
 *
 * A log finds its aborted transactions by offsets in their abort markers, which Kafka does not write. So an abort
 * marker without these offsets is replaced by one that has them. All other batches keep every byte of their checksummed
 * part.
 */
export function* mirroredRuns(
  { bytes, batches }: RecordBatches,
  log: { readonly leaderEpoch: LeaderEpoch; readonly producers: ProducerState; readonly checksum: Checksum },
): Generator<RecordBatches> {
  const { leaderEpoch, producers, checksum } = log;
  let start = 0;
  for (const { header, position } of batches) {
    const { baseOffset, producerId, producerEpoch, maxTimestamp } = header;
    assignBatch(bytes, position, { baseOffset, leaderEpoch });
    const marker = markerIn(bytes, header, position);
    if (marker?.outcome !== 'abort' || marker.transaction !== undefined) continue;
    if (position > start) yield recordBatches(bytes.subarray(start, position));
    start = position;
    const transaction = producers.transactionToEnd(producerId, baseOffset);
    if (transaction === undefined) continue;
    const timestampMs = isValidTimestamp(maxTimestamp) ? maxTimestamp : -1;
    const completed = markerBatch({ ...marker, transaction }, { producerId, producerEpoch }, timestampMs, checksum);
    assignBatch(completed, 0, { baseOffset, leaderEpoch });
    yield recordBatches(completed);
    start += header.sizeBytes;
  }
  if (start < bytes.length) yield recordBatches(bytes.subarray(start));
}
