import type { Offset } from '@moldau/base';
import { DamagedBlob } from '../../formats/bucket.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import type { LedManifest } from '../../uploads/led-manifest.ts';
import { withTruncation } from '../../uploads/tree/truncation.ts';

/**
 * Waits for the uploads that a restore point needs. {@link mark} records a partition's high watermark, and the
 * partition's result is the first manifest that includes all records below it. Until then, local compaction stays below
 * the last stable offset at the time of `mark`. Compaction of the bucket has not passed that offset in the resulting
 * manifest either.
 */
export class PointUploads {
  /**
   * For each finished partition, its manifest with the offset at which the restore point ends it, or the reason why the
   * restore point leaves the partition out.
   */
  readonly results: Map<LedManifest, PartitionManifest | string> = new Map();
  readonly #truncations = new Map<LedManifest, Offset>();
  readonly #keepsStarts: () => boolean;

  /**
   * @param keepsStarts returns whether the broker has kept all log start offsets unchanged since the high watermarks
   * were recorded
   */
  constructor(keepsStarts: () => boolean = () => true) {
    this.#keepsStarts = keepsStarts;
  }

  /** The partitions whose upload the restore point still waits for, and that this broker still leads. */
  get pending(): LedManifest[] {
    return [...this.#truncations.keys()].filter((led) => led.isCurrent);
  }

  has(led: LedManifest): boolean {
    return this.#truncations.has(led) || this.results.has(led);
  }

  mark(led: LedManifest): void {
    const { log, highWatermark, lastStableOffset } = led.partition;
    this.#truncations.set(led, highWatermark);
    log.limitCompaction(lastStableOffset);
    this.changed(led);
  }

  /**
   * Checks whether the partition's manifest now has the records that the restore point needs, or the partition must be
   * left out. It must be called for every new manifest.
   */
  changed(led: LedManifest): void {
    const end = this.#truncations.get(led);
    if (end === undefined) return;
    if (led.partition.config.isCopyDisabled) this.#settle(led, 'its uploads are stopped');
    else if (!this.#keepsStarts())
      this.#settle(led, 'its upload was too slow, and a waiting deletion of records had to go ahead');
    else if (led.isMismatched) this.#settle(led, 'its log differs from the copy in the bucket');
    else if (led.isReady && led.manifest.end >= end) this.#settle(led, withTruncation(led.manifest, { end }));
    else if (recoversFromBucket(led)) this.#settle(led, withTruncation(led.manifest, { end: led.manifest.end }));
  }

  /** Leaves out the partitions that could delay the restore point for a long time. */
  leaveOutSlow(): void {
    for (const led of this.pending) {
      if (led.failure instanceof DamagedBlob || led.partition.log.damagedAt !== undefined)
        this.#settle(led, 'damage stops its uploads');
      else if (led.isRecoveringFromBucket) this.#settle(led, 'it is recovering from the bucket');
      else if (led.isReady && led.manifest.end < led.manifest.firstCopyEnd)
        this.#settle(led, 'the first upload of its records is not finished');
    }
  }

  /** Leaves the partition out of the restore point. @param reason a clause for users about the partition's topic */
  leaveOut(led: LedManifest, reason: string): void {
    this.#settle(led, reason);
  }

  /**
   * Closes this object, and returns a new one for high watermarks that are recorded later. The partitions that this
   * object has left out stay left out.
   */
  again(keepsStarts: () => boolean): PointUploads {
    const next = new PointUploads(keepsStarts);
    for (const [led, result] of this.results) if (typeof result === 'string') next.results.set(led, result);
    this.close();
    return next;
  }

  close(): void {
    for (const led of this.#truncations.keys()) led.partition.log.limitCompaction(undefined);
    this.#truncations.clear();
    this.results.clear();
  }

  #settle(led: LedManifest, result: PartitionManifest | string): void {
    this.results.set(led, result);
    this.#truncations.delete(led);
    led.partition.log.limitCompaction(undefined);
  }
}

/**
 * Whether the partition serves nobody until it has exactly the records of its manifest. That is so for a new fork, for
 * example.
 */
function recoversFromBucket({ isRecoveringFromBucket, isOpen, manifest, partition }: LedManifest): boolean {
  return (
    isRecoveringFromBucket && isOpen && (manifest.truncation !== undefined || partition.log.endOffset < manifest.end)
  );
}
