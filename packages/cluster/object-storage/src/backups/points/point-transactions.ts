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
    // A coordinator that is still loading does not know its commits.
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

  /** The topics in which one of the tracked commits may still lack its marker. */
  get unmarkedTopics(): string[] {
    return [...new Set(this.#watched.filter(isReady).flatMap(({ unmarked }) => unmarked?.() ?? []))];
  }

  /** Returns the producers of these coordinators that have a transaction, or have had one within this time. */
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
 * A coordinator that did not pause can split a transaction only among such partitions. If one marker precedes the hold,
 * all records of its transaction precede all marks, so every other partition either has its marker too or is recorded
 * here. If the records follow the mark, the same holds in reverse.
 */
export class OpenProducers {
  readonly #heldAt: ReadonlyMap<LedManifest, Offset>;
  readonly #producers = new Map<LedManifest, readonly ProducerId[]>();

  /** It must be created at the moment when commits are paused. */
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
