import type { Offset } from '@moldau/base';
import type { PartitionReader } from '../fetch/partition-reader.ts';

/** Remembers what one loop over `Consumer.progress` has been told about each partition. */
export class ProgressTracker {
  readonly #reported = new Map<PartitionReader, { readonly position: Offset; readonly highWatermark: Offset }>();

  /** Returns a reader whose position or high watermark is news. A batch that is ready to be read reports them itself. */
  findUnreported(readers: readonly PartitionReader[]): PartitionReader | undefined {
    return readers.find((reader) => {
      if (reader.paused || !reader.hasPosition || (reader.isReady && !reader.isAtEnd)) return false;
      const reported = this.#reported.get(reader);
      return reported?.position !== reader.position || reported.highWatermark !== reader.highWatermark;
    });
  }

  markReported(reader: PartitionReader): void {
    this.#reported.set(reader, { position: reader.position, highWatermark: reader.highWatermark });
  }
}
