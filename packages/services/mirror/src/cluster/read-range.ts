import type { Client } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import { type BatchHeader, batchEndOffset, splitBatches } from '@moldau/records';
import { BatchReader } from './batch-reader.ts';
import { type Call, failureOf, withDeadline } from './call.ts';
import type { CopyPartition } from './mirror-calls.ts';
import { type Range, rangeOf } from './offset-range.ts';

const CREDIT_BYTES = 1024 * 1024;
/** A short range asks for less, because the leader does not know where it ends. */
const CREDIT_BYTES_PER_OFFSET = 16 * 1024;
const RETRY_MS = 200;
/** A leader that sends nothing for this long may have been replaced. */
const SILENCE_MS = 5_000;

export interface Batch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/**
 * Yields the batches that have offsets in the range, some at a time, through changes of the leader. Skips those that
 * are deleted meanwhile.
 *
 * @param call its time limits each wait for further batches
 * @throws MoldauError
 */
export async function* readRange(
  client: Client,
  at: CopyPartition,
  { start, end }: Range,
  call: Call,
): AsyncGenerator<Batch[]> {
  const parts = partsOf(client);
  const { clock, timers } = parts.ports;
  let offset = start;
  let deadlineMs = clock.nowMs() + call.timeoutMs;
  while (offset < end) {
    const reader = new BatchReader(parts);
    try {
      const creditBytes = Math.min(CREDIT_BYTES, (end - offset) * CREDIT_BYTES_PER_OFFSET);
      const subscription = reader.subscribe({ ...at, offset, creditBytes });
      while (offset < end) {
        const wait = { ...call, timeoutMs: SILENCE_MS };
        const { records } = await withDeadline(client, wait, (signal) => subscription.take(signal));
        const batches: Batch[] = [];
        for (const { header, position } of splitBatches(records)) {
          if (header.baseOffset < end)
            batches.push({ header, bytes: records.subarray(position, position + header.sizeBytes) });
          offset = batchEndOffset(header);
        }
        yield batches;
        subscription.done(records.length);
        if (records.length > 0) deadlineMs = clock.nowMs() + call.timeoutMs;
      }
    } catch (error) {
      const { retriable, code } = failureOf(error, call.signal);
      const first = code === 'OFFSET_OUT_OF_RANGE' ? (await rangeOf(client, at, call)).start : offset;
      if (first > offset) {
        offset = first;
        continue;
      }
      if (!(retriable || code === 'TIMED_OUT') || clock.nowMs() >= deadlineMs) throw error;
      parts.metadata.refreshSoon();
      await delay(timers, RETRY_MS, call.signal);
    } finally {
      reader.close();
    }
  }
}
