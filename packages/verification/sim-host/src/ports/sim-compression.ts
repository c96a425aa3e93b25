// biome-ignore lint/style/noRestrictedImports: uses Node's codecs, which give the same bytes for the same input
import { constants, gunzipSync, gzipSync, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import {
  type Compression,
  ExpansionError,
  MalformedBytesError,
  type NativeCodec,
  type Random,
  randomFraction,
  type Timers,
} from '@moldau/base';

/** Longest time that a task takes in Node's thread pool. A later task may finish first. */
const WORK_MS_MAX = 3;

/** Decompresses gzip outside of virtual time, for observers of a world. */
export function gunzipAtOnce(bytes: Uint8Array): Uint8Array {
  return gunzipSync(bytes);
}

/** The real codecs. A task completes after a time that depends on the seed. */
export class SimCompression implements Compression {
  readonly #timers: Timers;
  readonly #random: Random;

  constructor(timers: Timers, random: Random) {
    this.#timers = timers;
    this.#random = random;
  }

  decompress(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Promise<Uint8Array> {
    return this.#later(() => this.decompressAtOnce(codec, bytes, bytesMax));
  }

  decompressAtOnce(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Uint8Array {
    const options = { maxOutputLength: Math.max(1, bytesMax) };
    try {
      return codec === 'gzip' ? gunzipSync(bytes, options) : zstdDecompressSync(bytes, options);
    } catch (error) {
      if (error instanceof RangeError) throw new ExpansionError(bytesMax);
      throw new MalformedBytesError(`${codec} cannot be decompressed: ${String(error)}`, { cause: error });
    }
  }

  compress(codec: NativeCodec, bytes: Uint8Array, level: number): Promise<Uint8Array> {
    return this.#later(() => {
      if (codec === 'gzip') return gzipSync(bytes, { level });
      const params = { [constants.ZSTD_c_compressionLevel]: level };
      return zstdCompressSync(bytes, { params, pledgedSrcSize: bytes.length });
    });
  }

  #later(work: () => Uint8Array): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#timers.after(randomFraction(this.#random) * WORK_MS_MAX, () => {
        try {
          resolve(work());
        } catch (error) {
          reject(error);
        }
      });
    });
  }
}
