import { MalformedBytesError } from '../bytes/reader.ts';

/** Codecs that the runtime provides. The others are in `packages/foundation/records/src/compression`. */
export type NativeCodec = 'gzip' | 'zstd';

/** Compressed bytes that expand to more than the caller allows. */
export class ExpansionError extends MalformedBytesError {
  constructor(bytesMax: number) {
    super(`more than ${bytesMax} bytes when decompressed`);
  }
}

/**
 * A fast decoder of one independent block of LZ4. Its result is valid until the next call. It returns undefined for a
 * block that a strict decoder rejects or that has more than `bytesMax` bytes, and it may do so for any other.
 */
export type Lz4BlockDecoder = (block: Uint8Array, bytesMax: number) => Uint8Array | undefined;

/** Compresses and decompresses, off the event loop unless a method says otherwise. */
export interface Compression {
  /**
   * Decompresses all members of a gzip stream, or one frame of zstd; bytes after that frame are ignored.
   *
   * @throws MalformedBytesError when the bytes are not of the codec or are truncated; ExpansionError above `bytesMax`
   */
  decompress(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Promise<Uint8Array>;
  /** Decompresses on the event loop, for bytes so few that a thread would cost more than it saves. */
  decompressAtOnce(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Uint8Array;
  /** Runs on the event loop. Without it, and for each block that it leaves, the decoder in TypeScript runs. */
  readonly decodeLz4Block?: Lz4BlockDecoder;
  /** `level`: zlib's (-1 is its default, or 1 to 9) or zstd's (up to 22). */
  compress(codec: NativeCodec, bytes: Uint8Array, level: number): Promise<Uint8Array>;
}
