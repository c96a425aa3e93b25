import { type Compression, ExpansionError, MalformedBytesError, type Timers, yieldToIo } from '@moldau/base';
import type { Decoding } from './decoding.ts';
import { compressLz4, decompressLz4, lz4FrameForKafka } from './lz4.ts';
import { compressSnappy, decompressSnappy } from './snappy.ts';
import { zstdFrames } from './zstd-frames.ts';

/** Codecs of a batch, by Kafka's names. */
export type Codec = 'gzip' | 'snappy' | 'lz4' | 'zstd';

/** Codecs by their number in a batch's attributes. */
const CODECS: ReadonlyMap<number, Codec> = new Map([
  [1, 'gzip'],
  [2, 'snappy'],
  [3, 'lz4'],
  [4, 'zstd'],
]);

/** Returns undefined when the batch is not compressed. @throws MalformedBytesError for an unknown number */
export function codecOf(number: number): Codec | undefined {
  const codec = CODECS.get(number);
  if (codec === undefined && number !== 0) throw new MalformedBytesError(`there is no codec ${number}`);
  return codec;
}

/** Returns 0 for undefined. */
export function codecNumber(codec: Codec | undefined): number {
  for (const [number, each] of CODECS) if (each === codec) return number;
  return 0;
}

/** Ports for compression: threads for zlib's codecs, and turns of the event loop for the codecs in TypeScript. */
export interface CompressionPorts {
  readonly compression: Compression;
  readonly timers: Pick<Timers, 'afterPoll'>;
}

/** Levels at which Kafka compresses by default. Snappy has none. */
export const DEFAULT_LEVELS: Readonly<Record<Codec, number>> = { gzip: -1, snappy: 0, lz4: 9, zstd: 3 };

/**
 * Maximum size of any decompressed batch. Kafka has none, and one small batch could use up all memory. Leaders and
 * consumers have the same limit, so that consumers can read what leaders accept.
 */
export const DECOMPRESSED_BYTES_MAX: number = 256 * 1024 * 1024;

/** Compressed sizes that take less than 1 ms on the event loop. A thread would add a large share to that. */
const NATIVE_AT_ONCE_BYTES_MAX = { gzip: 32 * 1024, zstd: 128 * 1024 } as const;
/** Bytes copied in one step: about 1 ms. */
const JOIN_STEP_BYTES = 1024 * 1024;

/** Decompresses without blocking the event loop for more than a few ms. @throws MalformedBytesError, ExpansionError */
export function decompress(
  ports: CompressionPorts,
  codec: Codec,
  bytes: Uint8Array,
  decoding: Decoding = { bytesMax: DECOMPRESSED_BYTES_MAX },
): Promise<Uint8Array> {
  const { bytesMax } = decoding;
  switch (codec) {
    case 'gzip':
      return ports.compression.decompress(codec, bytes, bytesMax);
    case 'zstd':
      return decompressZstd(ports, bytes, bytesMax);
    case 'snappy':
      return inSteps(decompressSnappy(bytes, decoding), ports.timers);
    case 'lz4':
      return inSteps(decompressLz4(bytes, decoding, ports.compression.decodeLz4Block), ports.timers);
  }
}

/**
 * Decompresses on the event loop. Returns undefined if the result is too large, or if a thread is faster.
 *
 * @throws MalformedBytesError
 */
export function decompressAtOnce(
  compression: Compression,
  codec: Codec,
  bytes: Uint8Array,
  decoding: Decoding,
): Uint8Array | undefined {
  try {
    if (codec === 'snappy') return atOnce(decompressSnappy(bytes, decoding));
    if (codec === 'lz4') return atOnce(decompressLz4(bytes, decoding, compression.decodeLz4Block));
    if (bytes.length > NATIVE_AT_ONCE_BYTES_MAX[codec]) return undefined;
    const [first, second] = codec === 'zstd' ? zstdFrames(bytes) : [bytes];
    if (first === undefined || second !== undefined) return undefined;
    return compression.decompressAtOnce(codec, first, decoding.bytesMax);
  } catch (error) {
    if (error instanceof ExpansionError) return undefined;
    throw error;
  }
}

/** Returns the part of compressed records that Kafka's consumers read. @throws MalformedBytesError if they cannot */
export function partForKafka(codec: Codec | undefined, bytes: Uint8Array): Uint8Array {
  return codec === 'lz4' ? lz4FrameForKafka(bytes) : bytes;
}

async function decompressZstd(
  { compression, timers }: CompressionPorts,
  bytes: Uint8Array,
  bytesMax: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let leftBytes = bytesMax;
  for (const frame of zstdFrames(bytes)) {
    const part = await compression.decompress('zstd', frame, leftBytes);
    leftBytes -= part.length;
    // With no bytes left, the port still allows one.
    if (leftBytes < 0) throw new ExpansionError(bytesMax);
    parts.push(part);
  }
  const [only] = parts;
  return parts.length === 1 && only !== undefined ? only : inSteps(joinParts(parts, bytesMax - leftBytes), timers);
}

function* joinParts(parts: readonly Uint8Array[], sizeBytes: number): Generator<void, Uint8Array> {
  const bytes = new Uint8Array(sizeBytes);
  let position = 0;
  for (const part of parts) {
    for (let start = 0; start < part.length; start += JOIN_STEP_BYTES) {
      bytes.set(part.subarray(start, start + JOIN_STEP_BYTES), position + start);
      yield;
    }
    position += part.length;
  }
  return bytes;
}

/** Compresses without blocking the event loop for long. Snappy ignores the level. */
export function compress(ports: CompressionPorts, codec: Codec, bytes: Uint8Array, level: number): Promise<Uint8Array> {
  switch (codec) {
    case 'gzip':
    case 'zstd':
      return ports.compression.compress(codec, bytes, level);
    case 'snappy':
      return inSteps(compressSnappy(bytes), ports.timers);
    case 'lz4':
      return inSteps(compressLz4(bytes, level), ports.timers);
  }
}

/** Runs a generator, and lets the event loop do other work after each step. */
export async function inSteps<T>(steps: Generator<void, T>, timers: Pick<Timers, 'afterPoll'>): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    await yieldToIo(timers);
  }
}

/** Runs a generator to its end. */
export function atOnce<T>(steps: Generator<void, T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
