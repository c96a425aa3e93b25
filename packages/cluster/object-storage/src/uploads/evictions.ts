/**
 * Eviction deletes local records that the bucket has. It does so only after their copy was read back from the bucket.
 */
import type { Offset } from '@moldau/base';
import { nameOf } from '../formats/object-key.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { inspect } from '../reads/inspection.ts';
import { Probe } from '../reads/probe.ts';
import { RemoteLog } from '../reads/remote-log.ts';
import { expected } from './failures.ts';
import { hasSameRecords, type LedManifest } from './led-manifest.ts';
import { COMMIT_ROUNDS } from './rounds.ts';
import type { TieringContext } from './tiering-context.ts';

/**
 * How many partitions at once have their copy in the bucket downloaded and checked, before their local records are
 * deleted.
 */
const READ_BACK_LANES = 4;
/**
 * How many extents of a partition are downloaded in advance while the check before an eviction reads the current one.
 */
const READ_BACK_AHEAD = 3;
/** After a request to the bucket has failed, the checks before evictions pause for this fraction of `roundMs`. */
const RETRY_SHARE = 1 / 4;

/**
 * A range of local records whose copy in the bucket was downloaded and found intact, and the names of that copy's
 * blobs.
 */
interface ReadBack {
  readonly manifest: PartitionManifest;
  readonly base: Offset;
  readonly end: Offset;
  readonly blobs: ReadonlySet<string>;
}

/**
 * Evicts local segments of the partitions that this broker leads. A partition goes through these states:
 *
 *     local retention would delete segments ──review──> queued ──readBack──> read ──evict──> deleted
 *
 * A read-back downloads and checks the segments' copy in the bucket. Its result serves one eviction, just before the
 * next round of uploads. It is forgotten after that, or when the leadership ends.
 */
export class Evictions {
  readonly #context: TieringContext;
  readonly #queue = new Set<LedManifest>();
  readonly #read = new Map<LedManifest, ReadBack>();
  /**
   * The partitions whose copy in the bucket was found damaged before an eviction. The copy is checked again when the
   * partition's manifest changes, or after `roundMs`.
   */
  readonly #stopped = new WeakMap<LedManifest, { readonly manifest: PartitionManifest; readonly untilMs: number }>();
  #retryMs = 0;

  constructor(context: TieringContext) {
    this.#context = context;
  }

  /** Queues the partitions with segments to evict. */
  review(leds: readonly LedManifest[]): void {
    const nowMs = this.#context.ports.clock.nowMs();
    for (const led of this.#queue) if (!led.isCurrent) this.#queue.delete(led);
    for (const led of this.#read.keys()) if (!led.isCurrent) this.#read.delete(led);
    for (const led of leds) {
      if (expiredEnd(led) <= led.partition.log.startOffset) continue;
      const stop = this.#stopped.get(led);
      const isStopped = stop !== undefined && nowMs < stop.untilMs && hasSameRecords(stop.manifest, led.manifest);
      if (!isStopped && !led.hasUnsavedRepair && !this.#read.has(led)) this.#queue.add(led);
    }
  }

  /**
   * Downloads and checks the bucket's copy of the records that the queued partitions want to evict, up to a limit of
   * bytes. Partitions with extents in the same object share its download.
   */
  async readBack(): Promise<void> {
    const { ports, bucket, limits, failures } = this.#context;
    if (this.#queue.size === 0 || ports.clock.nowMs() < this.#retryMs) return;
    using probe = new Probe(ports, bucket, limits);
    const budget = { bytes: COMMIT_ROUNDS * limits.roundBytes };
    const left = [...this.#queue].reverse();
    const lane = async (): Promise<void> => {
      for (let led = left.pop(); led !== undefined && budget.bytes > 0; led = left.pop()) {
        try {
          if (led.isReady) await this.#readOne(probe, led, budget);
        } catch (error) {
          failures.note('reads', error);
          budget.bytes = 0;
          this.#retryMs = ports.clock.nowMs() + RETRY_SHARE * limits.roundMs;
        }
        this.#queue.delete(led);
      }
    };
    await Promise.all(Array.from({ length: READ_BACK_LANES }, lane));
  }

  /**
   * Deletes the local records whose copy in the bucket {@link readBack} has checked. It must not run during a round of
   * uploads, which may be about to replace the checked blobs.
   */
  async evict(): Promise<void> {
    for (const [led, read] of this.#read) {
      const { manifest } = led;
      const end = await this.#unchangedEnd(manifest, read).catch((error: unknown) => {
        this.#context.failures.log(
          'local records are not deleted yet, because their copy in the bucket could not be checked',
          led.partition,
          expected(error).message,
        );
        return read.base;
      });
      this.#read.delete(led);
      const { log, history } = led.partition;
      const isSame = led.isReady && hasSameRecords(manifest, led.manifest) && read.base <= log.startOffset;
      if (isSame && !led.hasUnsavedRepair) history.evictBelow(expiredEnd(led, end));
    }
  }

  async #readOne(probe: Probe, led: LedManifest, budget: { bytes: number }): Promise<void> {
    const { ports, limits } = this.#context;
    const [{ manifest }, base] = [led, led.partition.log.startOffset];
    const range = { base, end: expiredEnd(led) };
    const blobs = new Set<string>();
    let [end, isSound] = [base, true];
    for await (const { at, next, loss, suspect } of inspect(probe, manifest, { range, ahead: READ_BACK_AHEAD })) {
      if (suspect !== undefined) led.suspect([suspect]);
      isSound &&= loss === undefined;
      if (isSound && at !== undefined) blobs.add(nameOf(at));
      if (isSound) end = Math.max(end, next);
      budget.bytes -= at?.bytes ?? 0;
      // Read at least one whole segment, even beyond the budget, because only whole segments can be evicted.
      if (!led.isReady || (budget.bytes <= 0 && (!isSound || expiredEnd(led, end) > base))) break;
    }
    if (!isSound) this.#stopped.set(led, { manifest, untilMs: ports.clock.nowMs() + limits.roundMs });
    this.#read.set(led, { manifest, base, end: Math.min(end, range.end), blobs });
  }

  /**
   * Returns the offset up to which the manifest still has the blobs that were read back. A merge or a compaction may
   * have replaced some meanwhile.
   */
  async #unchangedEnd(manifest: PartitionManifest, read: ReadBack): Promise<Offset> {
    if (hasSameRecords(manifest, read.manifest) || read.end <= read.base) return read.end;
    for await (const { at, base } of new RemoteLog(this.#context.cache, manifest).extents(
      read.base,
      ({ base }) => base < read.end,
    ))
      if (at === undefined || !read.blobs.has(nameOf(at))) return base;
    return Math.min(read.end, manifest.end);
  }
}

/**
 * Returns the local log start offset that local retention asks for. It never passes known damage, or the end of what a
 * saved manifest has.
 */
function expiredEnd({ bounds, unrepaired, partition: { log } }: LedManifest, end: Offset = Infinity): Offset {
  const damage = unrepaired.find((each) => each.end > log.startOffset);
  const endMax = Math.min(bounds.safeEnd, damage?.base ?? Infinity, end);
  // The bucket keeps the id window of a queue, so no record is too young to be evicted.
  return endMax <= log.startOffset ? log.startOffset : log.retainedFrom(log.config, endMax, -Infinity);
}
