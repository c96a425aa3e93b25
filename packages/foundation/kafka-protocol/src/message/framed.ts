import { assert, pooledBytes } from '@moldau/base';
import { WireWriter } from '../codec/wire-writer.ts';

const SIZE_BYTES = 4;
/** Enough for the response to a Produce request for a few partitions. */
const FIRST_BYTES = 256;

/** Encodes a message with its size in front. Returns parts to write one after the other. */
export function framed(write: (writer: WireWriter) => void): Uint8Array[] {
  const writer = new WireWriter(pooledBytes(FIRST_BYTES));
  writer.int32(0);
  write(writer);
  const size = writer.size - SIZE_BYTES;
  assert(size < 2 ** 31, 'the size of a message must fit 31 bits', { size });
  writer.patchUint32(0, size);
  return writer.parts();
}
