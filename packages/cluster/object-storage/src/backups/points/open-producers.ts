import type { Offset, ProducerId } from '@moldau/base';
import type { LedManifest } from '../../uploads/led-manifest.ts';

/**
 * Records which producers had an open transaction in each partition between two moments of a restore point: the *hold*,
 * when commits were paused, and the *mark*, when the partition's high watermark was taken.
 *
 * A transaction is split if the restore point has its commit marker in one partition, but not in another. Only a
 * coordinator that did not pause can cause that, and its producer is then recorded here. If the included marker
 * precedes the hold, all records of the transaction precede all marks, so the partition without the marker records the
 * producer. Otherwise the partition with the marker records it.
 */
export class OpenProducers {
  readonly #heldAt: ReadonlyMap<LedManifest, Offset>;
  readonly #producers = new Map<LedManifest, readonly ProducerId[]>();

  /** Create this object at the moment when the broker pauses transaction commits for the restore point. */
  constructor(leds: readonly LedManifest[]) {
    this.#heldAt = new Map(leds.map((led) => [led, led.partition.highWatermark]));
  }

  mark(led: LedManifest): void {
    const { log } = led.partition;
    if (led.isRecoveringFromBucket || !log.hasTransactions) return;
    const heldAt = this.#heldAt.get(led) ?? 0;
    const open = log.producers.filter(
      ({ producerId, transactionStart }) => transactionStart >= 0 || log.lastMarkerEnd(producerId) > heldAt,
    );
    this.#producers.set(
      led,
      open.map(({ producerId }) => producerId),
    );
  }

  /** Returns the partitions that had an open transaction of any producer other than these. */
  withOthersThan(ids: readonly ProducerId[]): LedManifest[] {
    const held = new Set(ids);
    return [...this.#producers].flatMap(([led, open]) => (open.every((id) => held.has(id)) ? [] : led));
  }
}
