import { ExpansionError, release, Semaphore, yieldToIo } from '@moldau/base';
import { type Codec, type CompressionPorts, DECOMPRESSED_BYTES_MAX, decompress } from '@moldau/records';

/** Batches in the wide lane at the same time. More would not be faster, since all share the same threads. */
const WORKING_MAX = 4;
/** Decompressed size of a batch in the wide lane. Finding that one is larger takes about 20 ms. */
const WIDE_LANE_BYTES_MAX = 16 * 1024 * 1024;
/** Smaller results may lie in a pool of Node. A larger buffer holds nothing else, although it may be longer. */
const OWN_MEMORY_BYTES_MIN = 128 * 1024;

interface ClosedRecords {
  readonly codec: Codec | undefined;
  readonly records: Uint8Array;
  /** Set for records that are not stored yet: see Decoding. */
  readonly isStrict?: boolean;
}

/**
 * Limits the memory of decompressed records. The size of a batch is known only afterwards, so each batch begins in the
 * wide lane. One that outgrows it begins again in the narrow lane, one at a time, where it delays no ordinary batch.
 */
export class DecompressionLanes {
  readonly #ports: CompressionPorts;
  readonly #wide = new Semaphore(WORKING_MAX);
  readonly #narrow = new Semaphore(1);

  constructor(ports: CompressionPorts) {
    this.#ports = ports;
  }

  /** Calls `use` with the decompressed records, which it must not keep. @throws MalformedBytesError */
  async open<T>(
    { codec, records, isStrict = false }: ClosedRecords,
    use: (plain: Uint8Array) => Promise<T>,
  ): Promise<T> {
    const inLane = async (bytesMax: number): Promise<T> => {
      // Without a task for a thread, a long line of small batches would run within one turn.
      if (codec !== 'gzip' && codec !== 'zstd') await yieldToIo(this.#ports.timers);
      if (codec === undefined) return use(records);
      const plain = await decompress(this.#ports, codec, records, { bytesMax, isStrict });
      try {
        return await use(plain);
      } finally {
        releaseDecompressed(plain);
      }
    };
    try {
      return await this.#wide.run(() => inLane(WIDE_LANE_BYTES_MAX));
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      return this.#narrow.run(() => inLane(DECOMPRESSED_BYTES_MAX));
    }
  }
}

/** Frees records that a decoder has returned in memory of its own. */
export function releaseDecompressed({ buffer }: Uint8Array): void {
  if (buffer.byteLength >= OWN_MEMORY_BYTES_MIN) release(new Uint8Array(buffer));
}
