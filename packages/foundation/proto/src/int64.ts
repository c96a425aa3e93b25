import { assert, MalformedBytesError } from '@moldau/base';
import protobuf from 'protobufjs/minimal.js';
import type { WireReader, WireWriter } from './codec.ts';

// protobufjs returns Long objects and silently writes a bigint as 0. Moldau represents a 64-bit number as a safe
// integer, which this file guarantees: without Long, protobufjs computes a plain number, which is exact up to 2^53 and
// never a safe integer above. So a value that would be rounded is detected here.
protobuf.util.Long = undefined as unknown as typeof protobuf.util.Long;
protobuf.configure();

/** @throws MalformedBytesError when the value is not a safe integer */
export function int64Read(reader: WireReader): number {
  const value = reader.int64() as unknown as number;
  if (!Number.isSafeInteger(value)) throw new MalformedBytesError('a 64-bit number does not fit 53 bits');
  return value;
}

export function int64Write(writer: WireWriter, value: number): void {
  assert(Number.isSafeInteger(value), 'the value of a 64-bit field must be a safe integer', { value });
  writer.int64(value);
}
