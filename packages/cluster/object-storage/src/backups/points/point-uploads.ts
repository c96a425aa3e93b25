import type { Offset } from '@moldau/base';
import { DamagedBlob } from '../../formats/bucket.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import type { LedManifest } from '../../uploads/led-manifest.ts';
import { withTruncation } from '../../uploads/tree/truncation.ts';

/**
 * Finds, for each partition, the first head that reaches its high watermark of one moment. No compaction of the bucket has
 * passed the stable offset of that moment in such a head. The cleaner of the disk is kept below it until then.
 */
export class PointUploads {
  /** A head with its cut, or why there is none. */
  readonly results: Map<LedManifest, PartitionManifest | string> = new Map();
  readonly #truncations = new Map<LedManifest, Offset>();
  readonly #keepsStarts: () => boolean;

  /** @param keepsStarts whether no log start can have moved since the marks */
  constructor(keepsStarts: () => boolean = () => true) {
    this.#keepsStarts = keepsStarts;
  }

  /** The partitions without a result, unless their leadership has ended. */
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

  /** Must get every new head. */
  changed(led: LedManifest): void {
    const end = this.#truncations.get(led);
    if (end === undefined) return;
    if (led.partition.config.isCopyDisabled) this.#settle(led, 'its uploads are stopped');
    else if (!this.#keepsStarts()) this.#settle(led, 'its upload was too slow for a deletion of records that waited');
    else if (led.isMismatched) this.#settle(led, 'its log differs from the copy in the bucket');
    else if (led.isReady && led.manifest.end >= end) this.#settle(led, withTruncation(led.manifest, { end }));
    else if (recoversFromBucket(led)) this.#settle(led, withTruncation(led.manifest, { end: led.manifest.end }));
  }

  /** Gives up the partitions that could keep all others from a restore point for a long time. */
  leaveOutSlow(): void {
    for (const led of this.pending) {
      if (led.failure instanceof DamagedBlob || led.partition.log.damagedAt !== undefined)
        this.#settle(led, 'damage stops its uploads');
      else if (led.isRecoveringFromBucket) this.#settle(led, 'it is adopting its history');
      else if (led.isReady && led.manifest.end < led.manifest.firstCopyEnd)
        this.#settle(led, 'its first copy is not finished');
    }
  }

  /** @param reason a clause for users about the partition's topic */
  leaveOut(led: LedManifest, reason: string): void {
    this.#settle(led, reason);
  }

  /** Returns the uploads for a later moment. They leave out the same partitions. */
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

/** Whether the partition serves nobody until it has exactly the records of its head, as a new fork does. */
function recoversFromBucket({ isRecoveringFromBucket, isOpen, manifest, partition }: LedManifest): boolean {
  return (
    isRecoveringFromBucket && isOpen && (manifest.truncation !== undefined || partition.log.endOffset < manifest.end)
  );
}
