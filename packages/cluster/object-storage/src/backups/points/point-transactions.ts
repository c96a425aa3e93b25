import type { Offset, ProducerId } from '@moldau/base';
import type { TransactionCoordinator } from '@moldau/coordinators';
import { PointPartition } from '@moldau/proto';
import type { LedManifest } from '../../uploads/led-manifest.ts';

type Shard = NonNullable<ReturnType<TransactionCoordinator['shards']['get']>>;

/**
 * Tracks the commits that one broker's transaction coordinators had decided at one moment, until their markers are
 * written.
 */
export class DecidedCommits {
  readonly #watched: readonly { readonly shard: Shard; readonly unmarked: (() => string[]) | undefined }[];

  constructor(shards: Iterable<Shard>) {
    // A coordinator that is still loading does not know yet which transactions it has decided to commit.
    this.#watched = [...shards].map((shard) => ({
      shard,
      unmarked: shard.fault === undefined ? shard.watchCommits() : undefined,
    }));
  }

  /**
   * The name of a partition of `__transaction_state` whose coordinator cannot report its commits; undefined if all can.
   */
  get unready(): string | undefined {
    const shard = this.#watched.find((each) => !isReady(each))?.shard;
    return shard && `${shard.replica.topic}-${shard.partition}`;
  }

  /** The partitions of `__transaction_state` whose coordinators can report their commits. */
  get coordinators(): PointPartition[] {
    return this.#watched
      .filter(isReady)
      .map(({ shard: { partition, leaderEpoch } }) => PointPartition.create({ partition, leaderEpoch }));
  }

  /**
   * The topics that may still lack the marker of a transaction whose commit was already decided when this object was
   * created.
   */
  get unmarkedTopics(): string[] {
    return [...new Set(this.#watched.filter(isReady).flatMap(({ unmarked }) => unmarked?.() ?? []))];
  }

  /**
   * Returns the producers that have a transaction at this broker's coordinators, or have had one in the last
   * `withinMs`.
   */
  activeProducers(withinMs: number): ProducerId[] {
    return this.#watched.filter(isReady).flatMap(({ shard }) => shard.activeProducers(withinMs));
  }
}

function isReady({ shard, unmarked }: { readonly shard: Shard; readonly unmarked: unknown }): boolean {
  return unmarked !== undefined && shard.fault === undefined;
}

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
