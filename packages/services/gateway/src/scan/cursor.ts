/**
 * What a scan has left to read. The server keeps nothing, so any server can continue. The text is base64url of:
 *
 *     u8 order | u32 checksum of the topic's id | total | for each partition: number, start, length
 *     u32 checksum of all before it
 *
 * The numbers without a width are zigzag varints. A partition number is the difference to the one before, and a live scan
 * has the length -1. A start from 2^52 on does not fit a varint, and is written as the difference to 2^53, which is negative.
 */
import { ByteReader, ByteWriter, crc32c, MalformedBytesError } from '@moldau/base';
import { ORDERS, type ScanOrder } from './shapes.ts';

/** Offsets `[start, end)` of a partition. A live scan has the end `Infinity`. */
export interface Range {
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

export interface Cursor {
  readonly order: ScanOrder;
  /** Tells a topic from an earlier one of its name. */
  readonly topicChecksum: number;
  /** The number of offsets when the first request began; 0 for a live scan. */
  readonly total: number;
  /** Not empty ones, by ascending partition. */
  readonly ranges: readonly Range[];
}

const CHECKSUM_BYTES = 4;
const OFFSET_END = 2 ** 53;

export function cursorText({ order, topicChecksum, total, ranges }: Cursor): string {
  const writer = new ByteWriter().uint8(ORDERS.indexOf(order)).uint32(topicChecksum).varlong(total);
  let previous = -1;
  for (const { partition, start, end } of ranges) {
    writer.varlong(partition - previous).varlong(start < OFFSET_END / 2 ? start : start - OFFSET_END);
    writer.varlong(order === 'live' ? -1 : end - start);
    previous = partition;
  }
  const body = writer.finish();
  return Buffer.from(new ByteWriter().bytes(body).uint32(crc32c(body)).finish()).toString('base64url');
}

/** Returns undefined for a text that {@link cursorText} has not written. */
export function parseCursor(text: string): Cursor | undefined {
  const bytes = Buffer.from(text, 'base64url');
  const body = bytes.subarray(0, -CHECKSUM_BYTES);
  if (body.length === 0 || bytes.readUInt32BE(body.length) !== crc32c(body)) return undefined;
  try {
    return read(new ByteReader(body));
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}

function read(reader: ByteReader): Cursor | undefined {
  const order = ORDERS[reader.uint8()];
  const topicChecksum = reader.uint32();
  const total = reader.varlong();
  const ranges: Range[] = [];
  for (let partition = -1; reader.remaining > 0; ) {
    const [step, written, length] = [reader.varlong(), reader.varlong(), reader.varlong()];
    const start = written < 0 ? written + OFFSET_END : written;
    if (step < 1 || (order !== 'live' && length < 1)) return undefined;
    partition += step;
    ranges.push({ partition, start, end: order === 'live' ? Infinity : start + length });
  }
  return order === undefined ? undefined : { order, topicChecksum, total, ranges };
}

/** Returns the number of offsets in ranges that have an end. */
export function offsetCount(ranges: readonly Range[]): number {
  return ranges.reduce((sum, { start, end }) => (end === Infinity ? sum : sum + end - start), 0);
}
