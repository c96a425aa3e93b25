import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder, isControl, recordBatches, splitBatches } from '@moldau/records';
import type { AppendResult, PartitionLog, ReadResult } from '../../src/index.ts';
import { type LogWorld, recordsOf } from '../log-world.ts';

export interface Sender {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Returns a batch with one record of a producer's transaction. */
export function transactionalBatch(
  sender: Sender,
  baseSequence: number,
  value: string,
  options: { readonly key?: string; readonly transactional?: boolean } = {},
): Uint8Array {
  const builder = new BatchBuilder({
    producer: { ...sender, baseSequence },
    transactional: options.transactional ?? true,
  });
  const key = options.key === undefined ? null : utf8Encode(options.key);
  builder.append({ key, value: utf8Encode(value), headers: [] }, 1_000);
  return builder.finish(pureChecksum);
}

export function send(log: PartitionLog, sender: Sender, baseSequence: number, value = 'x'): AppendResult {
  return log.appendAsLeader(recordBatches(transactionalBatch(sender, baseSequence, value)), log.epochs.latest);
}

/** Ends the transaction with a marker of the next producer epoch. */
export function endTransaction(
  log: PartitionLog,
  { producerId, producerEpoch }: Sender,
  outcome: 'abort' | 'commit',
  coordinatorEpoch = 0,
): AppendResult {
  const producer = { producerId, producerEpoch: producerEpoch + 1 };
  return log.endTransaction({ producer, outcome, coordinatorEpoch, raisesEpoch: true }, log.epochs.latest);
}

/** Reads up to the last stable offset as a consumer with `read_committed` does, and returns the values of the records. */
export async function committed(world: LogWorld, log: PartitionLog, maxBytes = 400): Promise<string[]> {
  const values: string[] = [];
  const end = log.lastStableOffset;
  for (let from = log.startOffset; from < end; ) {
    const limits = { maxBytes, end, minOneBatch: true, withAborted: true };
    const read = await world.settle(Promise.resolve(log.read(from, limits)));
    if (read.nextOffset === from) break;
    values.push(...committedOf(read, from));
    from = read.nextOffset;
  }
  return values;
}

/** Filters records by the rules of a Kafka consumer. */
function committedOf({ parts, aborted = [] }: ReadResult, from: number): string[] {
  const waiting = [...aborted].sort((left, right) => left.firstOffset - right.firstOffset);
  const skipped = new Set<number>();
  const values: string[] = [];
  for (const part of parts) {
    for (const { header, position } of splitBatches(part)) {
      for (; waiting[0] !== undefined && waiting[0].firstOffset <= header.baseOffset + header.lastOffsetDelta; )
        skipped.add(waiting.shift()?.producerId ?? -1);
      if (isControl(header)) skipped.delete(header.producerId);
      else if (!skipped.has(header.producerId)) {
        const records = recordsOf(part.slice(position, position + header.sizeBytes));
        values.push(...records.filter(({ offset }) => offset >= from).map(({ value }) => value));
      }
    }
  }
  return values;
}
