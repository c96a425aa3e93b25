import { UNCOMPACTABLE_EVENT } from '@moldau/log';
import { awaitsFirstCompaction, type PartitionManifest } from '../formats/partition-manifest.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { hasSameRecords, type LedManifest } from './led-manifest.ts';
import type { ManifestChange } from './manifest-commits.ts';
import { newWriter } from './rounds.ts';
import { noteDamage, type TieringContext } from './tiering-context.ts';
import { type CompactionStep, compactionEnd, RemoteCompaction } from './tree/remote-compaction.ts';

/**
 * Compacts the bucket's copies of partitions one after the other, in steps between the rounds of uploads. Several small
 * partitions are compacted in one step, and their new extents share one object.
 */
export class Compactions {
  readonly #context: TieringContext;
  /**
   * The partitions that wait for compaction. Only the first partition can have a running compaction, so at most one map
   * of keys is in memory.
   */
  readonly #queue = new Set<LedManifest>();

  constructor(context: TieringContext) {
    this.#context = context;
  }

  /**
   * Queues the compacted partitions that are due to be checked for compaction. A partition is due once an hour, or once
   * in `max.compaction.lag.ms` if that is shorter, and whenever it has grown by the size of an extent.
   */
  consider(leds: readonly LedManifest[]): void {
    const { limits, ports } = this.#context;
    const wallMs = ports.clock.wallMs();
    for (const led of leds) {
      const { manifest, considered, config } = led;
      const dirtyStart = Math.max(manifest.start, manifest.compactedEnd);
      if (
        config.compaction === undefined ||
        manifest.stableEnd < manifest.firstCopyEnd ||
        (dirtyStart >= manifest.stableEnd && !led.areTombstonesDue)
      )
        continue;
      const periodMs = Math.min(limits.mergeMs, config.compaction.lagMsMax);
      const isDue =
        considered === undefined ||
        Math.floor(considered.wallMs / periodMs) !== Math.floor(wallMs / periodMs) ||
        manifest.bytes >= considered.bytes + limits.extentBytes;
      if (isDue) this.#queue.add(led);
    }
  }

  /** Returns whether the next step should follow at once: this one has got on, and eviction and refills still wait. */
  async step(): Promise<boolean> {
    for (const led of this.#queue) if (!led.isCurrent) this.#queue.delete(led);
    if (this.#queue.size === 0) return false;
    const { commits, limits, ports } = this.#context;
    const out = await newWriter(this.#context);
    const stepBytes = limits.roundBytes / 2;
    const budget = { bytes: stepBytes };
    const changes: ManifestChange[] = [];
    const ended: (readonly [LedManifest, RemoteCompaction])[] = [];
    for (const led of this.#queue) {
      if (budget.bytes <= 0 || out.hasFailed) break;
      const base = led.manifest;
      const next = await this.#stepOne(led, { out, budget }).catch((error: unknown) => {
        led.compaction = undefined;
        if (error instanceof DamagedRange) {
          noteDamage(this.#context, led, error);
          return base;
        }
        this.#context.failures.note('reads', error);
        // End this step, because in an outage every further partition would wait too.
        budget.bytes = 0;
        return undefined;
      });
      if (next !== undefined && next !== base) changes.push({ led, base, next });
      if (led.compaction?.isDone === false) break;
      const offset = led.compaction?.uncompactable;
      if (offset !== undefined)
        ports.logger.warn(UNCOMPACTABLE_EVENT, {
          topic: led.partition.topic,
          partition: led.partition.partition,
          offset,
        });
      if (led.compaction !== undefined) ended.push([led, led.compaction]);
      led.compaction = undefined;
      led.considered = next && { wallMs: ports.clock.wallMs(), bytes: next.bytes };
      this.#queue.delete(led);
    }
    const lost = new Set(changes.map(({ led }) => led));
    try {
      await out.finish();
      for (const led of await commits.commit(changes, out.generation)) lost.delete(led);
      for (const [led, { isPartial, isTombstoneLeft, datedEnd }] of ended.filter(([each]) => !lost.has(each))) {
        if (isTombstoneLeft !== undefined)
          led.tombstones.compacted(led.partition.log.ageNowMs, isTombstoneLeft, datedEnd);
        // Go on after the others have had their turn. Eviction and refills may be waiting for the rest.
        if (isPartial) this.#queue.add(led);
      }
    } finally {
      for (const led of lost) [led.compaction, led.considered] = [undefined, undefined];
    }
    return budget.bytes < stepBytes && [...this.#queue].some(({ manifest }) => awaitsFirstCompaction(manifest));
  }

  /**
   * Runs one step of a partition's compaction. Returns the next manifest, or undefined if the next round of uploads
   * should try again.
   */
  async #stepOne(
    led: LedManifest,
    shared: Pick<CompactionStep, 'out' | 'budget'>,
  ): Promise<PartitionManifest | undefined> {
    const { cache, ports } = this.#context;
    const { log } = led.partition;
    const { compaction } = led.config;
    if (compaction === undefined || !led.isCurrent || led.isMismatched) led.compaction = undefined;
    if (compaction === undefined || !led.isReady) return undefined;
    const [remote, nowMs] = [new RemoteLog(cache, led.manifest), log.ageNowMs];
    if (led.compaction === undefined) {
      const [ledMs, endMax] = [led.ledMs(ports.clock.nowMs()), led.partition.markedOffset];
      const dirtyEnd = await compactionEnd(remote, compaction, { nowMs, ledMs, endMax });
      const { areTombstonesDue } = led;
      const end = dirtyEnd ?? (areTombstonesDue ? remote.manifest.compactedEnd : undefined);
      if (end === undefined || end > endMax) return remote.manifest;
      if (!hasSameRecords(remote.manifest, led.manifest)) return undefined;
      led.compaction = new RemoteCompaction(ports, remote, end, { ...compaction, areTombstonesDue });
    }
    const [config, neededFrom] = [{ ...led.config, compaction }, led.partition.tombstonesNeededFrom()];
    const storesLossOffset = this.#context.storesLossOffset();
    const servedEnd = led.tombstones.servedEnd(compaction, nowMs);
    return await led.compaction.step(remote, {
      ...shared,
      log,
      config,
      nowMs,
      neededFrom,
      servedEnd,
      storesLossOffset,
    });
  }
}
