import zlib from 'node:zlib';
import {
  type Compression,
  ExpansionError,
  isError,
  MalformedBytesError,
  type NativeCodec,
  Semaphore,
} from '@moldau/base';
import { decodeLz4Block } from './lz4-block.ts';

/**
 * zlib fills one chunk at a time, each in a task of its own, and copies them into one if there are several. A chunk of
 * this many times the compressed size holds most batches whole, which halves the processor time.
 */
const CHUNK_RATIO = 4;
/** Smallest chunk for a task in a thread: Node's default. */
const TASK_CHUNK_BYTES_MIN = 16 * 1024;
/** Smallest chunk on the event loop. Node takes it from a pool. */
const CHUNK_BYTES_MIN = 2 * 1024;

/**
 * To copy more chunks than this into one would block the event loop. Such bytes are decompressed again, into one chunk
 * of the largest size allowed. The system provides only the memory that is written.
 */
const JOINED_BYTES_MAX = 16 * 1024 * 1024;

/** Tasks in the thread pool, where a flush would wait behind them. The checks of produced batches take five at most. */
const TASKS_MAX = 8;
const tasks = new Semaphore(TASKS_MAX);

/** Codecs of Node's zlib, and blocks of LZ4 in WebAssembly. */
export const nodeCompression: Compression = {
  decodeLz4Block,

  async decompress(codec, bytes, bytesMax) {
    const limits = { bytesMax: Math.min(bytesMax, JOINED_BYTES_MAX), chunkBytesMin: TASK_CHUNK_BYTES_MIN };
    try {
      return await inThread(codec, bytes, limits);
    } catch (error) {
      if (!(error instanceof ExpansionError) || bytesMax === limits.bytesMax) throw error;
      // zlib begins another chunk when one is exactly full.
      return inThread(codec, bytes, { bytesMax, chunkBytesMin: bytesMax + 1 });
    }
  },

  decompressAtOnce(codec, bytes, bytesMax) {
    const options = optionsFor(bytes, { bytesMax, chunkBytesMin: CHUNK_BYTES_MIN });
    try {
      return codec === 'gzip' ? zlib.gunzipSync(bytes, options) : zlib.zstdDecompressSync(bytes, options);
    } catch (error) {
      throw isError(error) ? toMalformedError(codec, error, bytesMax) : error;
    }
  },

  compress(codec, bytes, level) {
    return inTurn((resolve, reject) => {
      const done = (error: Error | null, result: Uint8Array): void => {
        if (error === null) resolve(result);
        else reject(error);
      };
      if (codec === 'gzip') zlib.gzip(bytes, { level }, done);
      else {
        const params = { [zlib.constants.ZSTD_c_compressionLevel]: level };
        zlib.zstdCompress(bytes, { params, pledgedSrcSize: bytes.length }, done);
      }
    });
  },
};

interface Limits {
  readonly bytesMax: number;
  readonly chunkBytesMin: number;
}

function inTurn(
  start: (resolve: (bytes: Uint8Array) => void, reject: (error: Error) => void) => void,
): Promise<Uint8Array> {
  return tasks.run(() => new Promise(start));
}

function inThread(codec: NativeCodec, bytes: Uint8Array, limits: Limits): Promise<Uint8Array> {
  return inTurn((resolve, reject) => {
    const options = optionsFor(bytes, limits);
    const done = (error: Error | null, result: Uint8Array): void => {
      if (error === null) resolve(result);
      else reject(toMalformedError(codec, error, limits.bytesMax));
    };
    if (codec === 'gzip') zlib.gunzip(bytes, options, done);
    else zlib.zstdDecompress(bytes, options, done);
  });
}

function optionsFor(
  bytes: Uint8Array,
  { bytesMax, chunkBytesMin }: Limits,
): { readonly maxOutputLength: number; readonly chunkSize: number } {
  const chunkSize = Math.max(chunkBytesMin, Math.min(bytesMax, CHUNK_RATIO * bytes.length));
  return { maxOutputLength: Math.max(1, bytesMax), chunkSize };
}

function toMalformedError(codec: NativeCodec, error: NodeJS.ErrnoException, bytesMax: number): MalformedBytesError {
  if (error.code === 'ERR_BUFFER_TOO_LARGE') return new ExpansionError(bytesMax);
  return new MalformedBytesError(`${codec} cannot be decompressed: ${error.message}`, { cause: error });
}
