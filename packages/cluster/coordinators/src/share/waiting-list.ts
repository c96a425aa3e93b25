import { ByteReader, ByteWriter, MalformedBytesError, type Offset } from '@moldau/base';

// The list of the records that wait in a `delayed` batch. Each range of offsets is two varlongs: its distance from the end
// of the range before it, or from offset 0, and its length. The list stays valid when its batch is cut at either end.

/** Maximum number of records that wait in one batch. A leader copies their offsets whenever it splits or joins one. */
export const WAITING_MAX = 1024;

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

export function isWaitingList(list: Uint8Array): boolean {
  try {
    decodeWaitingList(list, { first: 0, end: 0 });
    return true;
  } catch (error) {
    if (error instanceof MalformedBytesError) return false;
    throw error;
  }
}
