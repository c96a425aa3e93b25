import { ByteReader, ByteWriter, MalformedBytesError, type Offset } from '@moldau/base';
import { DELIVERY_COUNT_MAX, type StateBatch } from './state-batch.ts';

// The list of the records that wait in a `delayed` batch. Each range of offsets is two varlongs: its distance from the end
// of the range before it, or from offset 0, and its length. The list stays valid when its batch is cut at either end.
//
// A retry list has two varlongs for each of these records: its delivery count, and its due time minus that of the record
// before it. A reader that ignores it still delivers every record, as if for the first time.

/** Maximum number of records that wait in one batch. A leader copies their offsets whenever it splits or joins one. */
export const WAITING_MAX = 1024;
/** Latest due time of a retry list, in the year 6429. It bounds the size of an entry. */
const DUE_MS_MAX = 2 ** 47;

/** The waiting records of a batch with retries, as arrays of the same length. */
interface ListedRetries {
  readonly offsets: readonly Offset[];
  readonly times: readonly number[];
  readonly deliveryCounts: readonly number[];
}

type Lists = Pick<StateBatch, 'waitingList' | 'retryList'>;

/** @param offsets in order */
export function encodeWaitingList(offsets: readonly Offset[]): Uint8Array {
  const writer = new ByteWriter(64);
  let end = 0;
  for (let at = 0; at < offsets.length; ) {
    const first = offsets[at] ?? 0;
    let length = 1;
    while (offsets[at + length] === first + length) length++;
    writer.varlong(first - end).varlong(length);
    end = first + length;
    at += length;
  }
  return writer.finish();
}

/** Returns the listed offsets of `[first, end)`, in order. @throws MalformedBytesError */
export function decodeWaitingList(
  list: Uint8Array,
  within: { readonly first: Offset; readonly end: Offset },
): Offset[] {
  const offsets: Offset[] = [];
  let [end, count] = [0, 0];
  for (const reader = new ByteReader(list); reader.remaining > 0; ) {
    const [distance, length] = [reader.varlong(), reader.varlong()];
    count += length;
    if (distance < 0 || length < 1 || count > WAITING_MAX)
      throw new MalformedBytesError('the list of waiting records is not in order, or too long');
    end += distance + length;
    for (let offset = Math.max(end - length, within.first); offset < Math.min(end, within.end); offset++)
      offsets.push(offset);
  }
  return offsets;
}

export function encodeRetryList({ times, deliveryCounts }: Omit<ListedRetries, 'offsets'>): Uint8Array {
  const writer = new ByteWriter(64 + 5 * times.length);
  let beforeMs = 0;
  for (const [index, timeMs] of times.entries()) {
    const dueMs = Math.min(Math.ceil(timeMs), DUE_MS_MAX);
    writer.varlong(deliveryCounts[index] ?? 0).varlong(dueMs - beforeMs);
    beforeMs = dueMs;
  }
  return writer.finish();
}

/** Returns the waiting records of a batch; undefined if it has no retry list. @throws MalformedBytesError */
export function decodeRetryList({
  first,
  end,
  waitingList,
  retryList,
}: Lists & Pick<StateBatch, 'first' | 'end'>): ListedRetries | undefined {
  if (waitingList === undefined || retryList === undefined) return undefined;
  const listed: Record<keyof ListedRetries, number[]> = { offsets: [], times: [], deliveryCounts: [] };
  const reader = new ByteReader(retryList);
  let dueMs = 0;
  for (const offset of decodeWaitingList(waitingList, { first: 0, end: Number.MAX_SAFE_INTEGER })) {
    const deliveryCount = reader.varlong();
    dueMs += reader.varlong();
    if (deliveryCount < 0 || deliveryCount > DELIVERY_COUNT_MAX || dueMs < 0 || dueMs > DUE_MS_MAX)
      throw new MalformedBytesError('the list of retries has an impossible delivery count or time');
    if (offset < first || offset >= end) continue;
    listed.offsets.push(offset);
    listed.times.push(dueMs);
    listed.deliveryCounts.push(deliveryCount);
  }
  if (reader.remaining > 0) throw new MalformedBytesError('the list of retries has more entries than records wait');
  return listed;
}

/** Whether a batch in this state may have these lists, and they can be read. */
export function areListsValid(state: string, { waitingList, retryList }: Lists): boolean {
  if (waitingList === undefined) return retryList === undefined;
  if (state !== 'delayed') return false;
  try {
    decodeWaitingList(waitingList, { first: 0, end: 0 });
    decodeRetryList({ first: 0, end: 0, waitingList, retryList });
    return true;
  } catch (error) {
    if (error instanceof MalformedBytesError) return false;
    throw error;
  }
}
