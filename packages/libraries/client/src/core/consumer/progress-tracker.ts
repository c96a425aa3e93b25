import type { Offset } from '@moldau/base';
import type { PartitionReader } from './fetch/partition-reader.ts';

/** Remembers what one loop over `Consumer.progress` has been told about each partition. */
export class ProgressTracker {
  readonly #reported = new Map<PartitionReader, { readonly position: Offset; readonly highWatermark: Offset }>();
  /** Readers that the last scan has found, the next one last. One scan for each report would take quadratic time. */
  #found: PartitionReader[] = [];

  /** Finds the readers that have something to report, and returns the first one. */
  scan(readers: readonly PartitionReader[]): PartitionReader | undefined {
    this.#found = readers.filter((reader) => this.#isUnreported(reader)).reverse();
    return this.#found.pop();
  }

  /** Returns the next reader of the last scan that still has something to report. */
  nextFound(): PartitionReader | undefined {
    let reader = this.#found.pop();
    while (reader !== undefined && !this.#isUnreported(reader)) reader = this.#found.pop();
    return reader;
  }

  markReported(reader: PartitionReader): void {
    this.#reported.set(reader, { position: reader.position, highWatermark: reader.highWatermark });
  }

  /** Whether the position or the high watermark has moved. A batch that is ready to be read reports them itself. */
  #isUnreported(reader: PartitionReader): boolean {
    if (reader.paused || !reader.hasPosition || (reader.isReady && !reader.isAtEnd)) return false;
    const reported = this.#reported.get(reader);
    return reported?.position !== reader.position || reported.highWatermark !== reader.highWatermark;
  }
}
