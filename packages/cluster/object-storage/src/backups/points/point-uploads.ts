import type { Offset } from '@moldau/base';
import { DamagedBlob } from '../../formats/bucket.ts';
import type { Head } from '../../formats/partition-manifest.ts';
import type { LedHead } from '../../uploads/led-manifest.ts';
import { withCut } from '../../uploads/tree/truncation.ts';

/**
 * Finds, for each partition, the first head that reaches its high watermark of one moment. No compaction of the bucket has
 * passed the stable offset of that moment in such a head. The cleaner of the disk is kept below it until then.
 */
export class PointUploads {
  /** A head with its cut, or why there is none. */
  readonly results: Map<LedHead, Head | string> = new Map();
  readonly #cuts = new Map<LedHead, Offset>();
  readonly #keepsStarts: () => boolean;

  /** @param keepsStarts whether no log start can have moved since the marks */
  constructor(keepsStarts: () => boolean = () => true) {
    this.#keepsStarts = keepsStarts;
  }

  /** The partitions without a result, unless their leadership has ended. */
  get pending(): LedHead[] {
    return [...this.#cuts.keys()].filter((led) => led.isCurrent);
  }

  has(led: LedHead): boolean {
    return this.#cuts.has(led) || this.results.has(led);
  }

  mark(led: LedHead): void {
    const { log, highWatermark, lastStableOffset } = led.partition;
    this.#cuts.set(led, highWatermark);
    log.limitCompaction(lastStableOffset);
    this.changed(led);
  }

  /** Must get every new head. */
  changed(led: LedHead): void {
    const end = this.#cuts.get(led);
    if (end === undefined) return;
    if (led.partition.config.isCopyDisabled) this.#settle(led, 'its uploads are stopped');
    else if (!this.#keepsStarts()) this.#settle(led, 'its upload was too slow for a deletion of records that waited');
    else if (led.isMismatched) this.#settle(led, 'its log differs from the copy in the bucket');
    else if (led.isReady && led.head.end >= end) this.#settle(led, withCut(led.head, { end }));
    else if (adoptsHead(led)) this.#settle(led, withCut(led.head, { end: led.head.end }));
  }

  /** Gives up the partitions that could keep all others from a restore point for a long time. */
  leaveOutSlow(): void {
    for (const led of this.pending) {
      if (led.failure instanceof DamagedBlob || led.partition.log.damagedAt !== undefined)
        this.#settle(led, 'damage stops its uploads');
      else if (led.isAdopting) this.#settle(led, 'it is adopting its history');
      else if (led.isReady && led.head.end < led.head.firstCopyEnd) this.#settle(led, 'its first copy is not finished');
    }
  }

  /** @param reason a clause for users about the partition's topic */
  leaveOut(led: LedHead, reason: string): void {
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
    for (const led of this.#cuts.keys()) led.partition.log.limitCompaction(undefined);
    this.#cuts.clear();
    this.results.clear();
  }

  #settle(led: LedHead, result: Head | string): void {
    this.results.set(led, result);
    this.#cuts.delete(led);
    led.partition.log.limitCompaction(undefined);
  }
}

/** Whether the partition serves nobody until it has exactly the records of its head, as a new fork does. */
function adoptsHead({ isAdopting, isOpen, head, partition }: LedHead): boolean {
  return isAdopting && isOpen && (head.cut !== undefined || partition.log.endOffset < head.end);
}
