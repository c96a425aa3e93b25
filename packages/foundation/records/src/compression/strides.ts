/**
 * The fast loops of the decoders of LZ4 and snappy. Most literals and matches are short, and to copy a whole stride
 * anyway is faster than a loop over their bytes, whose end the processor cannot predict. Each loop goes on while its
 * input is short, valid, and far from all ends, and returns the position of the first other input.
 *
 * They share a file with their constants, because V8 does not treat an import as a constant.
 */
import type { GrowingBytes } from './growing-bytes.ts';

export const STRIDE_BYTES = 16;
/** A stride is copied in pieces of this size, so it may overlap with a source that lies at least so far back. */
const DISTANCE_MIN = 8;
/** Longest match in these loops: a multiple of a stride, and more than snappy has. */
const MATCH_BYTES_MAX = 128;
/** Longest literal of LZ4 whose length has one more byte. */
const LZ4_LITERAL_BYTES_MAX = 15 + 254;
/** Longest literal of snappy whose length fits its tag. */
const SNAPPY_LITERAL_BYTES_MAX = 60;

export interface Range {
  readonly start: number;
  readonly end: number;
}

/** @param room the range of `out` that matches may refer to, and that the block may fill */
export function lz4InStrides(view: DataView, start: number, end: number, out: GrowingBytes, room: Range): number {
  const target = out.view;
  const lastPosition = end - 2 * STRIDE_BYTES;
  const lastLength = Math.min(target.byteLength, room.end) - STRIDE_BYTES - MATCH_BYTES_MAX;
  const floor = room.start;
  let { length } = out;
  let position = start;
  while (position < lastPosition && length < lastLength) {
    const token = view.getUint8(position);
    let literals = token >>> 4;
    let from = position + 1;
    if (literals === 15) {
      literals += view.getUint8(from++);
      if (literals > LZ4_LITERAL_BYTES_MAX || from + literals >= lastPosition || length + literals >= lastLength) break;
    }
    let next = from + 2 + literals;
    const distance = view.getUint16(next - 2, true);
    const to = length + literals;
    let matchBytes = (token & 15) + 4;
    if ((token & 15) === 15) matchBytes += view.getUint8(next++);
    if (matchBytes > MATCH_BYTES_MAX || distance < DISTANCE_MIN || to - distance < floor) break;
    copyStride(view, from, target, length);
    for (let at = STRIDE_BYTES; at < literals; at += STRIDE_BYTES) copyStride(view, from + at, target, length + at);
    length = to + matchBytes;
    copyStride(target, to - distance, target, to);
    for (let at = to + STRIDE_BYTES; at < length; at += STRIDE_BYTES) copyStride(target, at - distance, target, at);
    position = next;
  }
  out.length = length;
  return position;
}

/** @param outStart the position in `out` at which the block begins */
export function snappyInStrides(
  view: DataView,
  start: number,
  end: number,
  out: GrowingBytes,
  outStart: number,
): number {
  const target = out.view;
  const lastPosition = end - SNAPPY_LITERAL_BYTES_MAX - STRIDE_BYTES;
  const lastLength = target.byteLength - MATCH_BYTES_MAX;
  let { length } = out;
  let position = start;
  while (position < lastPosition && length < lastLength) {
    const tag = view.getUint8(position);
    const kind = tag & 3;
    let count = (tag >>> 2) + 1;
    if (kind === 0) {
      if (count > SNAPPY_LITERAL_BYTES_MAX) break;
      for (let at = 0; at < count; at += STRIDE_BYTES) copyStride(view, position + 1 + at, target, length + at);
      position += 1 + count;
    } else {
      let distance = view.getUint16(position + 1, true);
      if (kind === 1) {
        count = ((tag >>> 2) & 7) + 4;
        distance = ((tag >>> 5) << 8) | (distance & 0xff);
      }
      if (kind === 3 || distance < DISTANCE_MIN || length - distance < outStart) break;
      for (let at = length; at < length + count; at += STRIDE_BYTES) copyStride(target, at - distance, target, at);
      position += 1 + kind;
    }
    length += count;
  }
  out.length = length;
  return position;
}

/** Copies a range for a compressor, and returns its end in `target`, where a further stride must fit. */
export function copyInStrides(source: DataView, start: number, end: number, target: DataView, to: number): number {
  const stridesEnd = Math.min(end, source.byteLength - STRIDE_BYTES);
  const shift = to - start;
  let from = start;
  for (; from < stridesEnd; from += STRIDE_BYTES) copyStride(source, from, target, from + shift);
  for (; from < end; from++) target.setUint8(from + shift, source.getUint8(from));
  return end + shift;
}

function copyStride(source: DataView, from: number, target: DataView, to: number): void {
  target.setBigInt64(to, source.getBigInt64(from, true), true);
  target.setBigInt64(to + 8, source.getBigInt64(from + 8, true), true);
}
