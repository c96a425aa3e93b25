import type { Offset, ProducerId } from '@moldau/base';
import type { TransactionCoordinator } from '@moldau/coordinators';
import { PointPartition } from '@moldau/proto';
import type { LedManifest } from '../../uploads/led-manifest.ts';

type Shard = NonNullable<ReturnType<TransactionCoordinator['shards']['get']>>;

/** The commits that the coordinators of one broker had decided at one moment. */
export class DecidedCommits {
  readonly #watched: readonly { readonly shard: Shard; readonly unmarked: (() => string[]) | undefined }[];

  constructor(shards: Iterable<Shard>) {
    // A shard that is still loading does not know its commits.
    this.#watched = [...shards].map((shard) => ({
      shard,
      unmarked: shard.fault === undefined ? shard.watchCommits() : undefined,
    }));
  }

  /** The name of a partition whose coordinator cannot answer for its commits. */
  get unready(): string | undefined {
    const shard = this.#watched.find((each) => !isReady(each))?.shard;
    return shard && `${shard.replica.topic}-${shard.partition}`;
  }

  /** The partitions of the other coordinators. */
  get coordinators(): PointPartition[] {
    return this.#watched
      .filter(isReady)
      .map(({ shard: { partition, leaderEpoch } }) => PointPartition.create({ partition, leaderEpoch }));
  }

  /** The topics in which one of their commits may still lack a marker. */
  get unmarkedTopics(): string[] {
    return [...new Set(this.#watched.filter(isReady).flatMap(({ unmarked }) => unmarked?.() ?? []))];
  }

  /** Returns their producers that have a transaction, or have had one within this time. */
  activeProducers(withinMs: number): ProducerId[] {
    return this.#watched.filter(isReady).flatMap(({ shard }) => shard.activeProducers(withinMs));
  }
}

function isReady({ shard, unmarked }: { readonly shard: Shard; readonly unmarked: unknown }): boolean {
  return unmarked !== undefined && shard.fault === undefined;
}

/**
 * Notes whose transactions were open in each partition between the hold and the mark. A coordinator that is not held can
 * split a transaction only among such partitions. If a marker precedes the hold, all records of its transaction precede all
 * marks, so each other partition has the marker too, or is noted. If the records follow the mark, the same is true in reverse.
 */
export class OpenProducers {
  readonly #heldAt: ReadonlyMap<LedManifest, Offset>;
  readonly #producers = new Map<LedManifest, readonly ProducerId[]>();

  /** Must be created at the hold. */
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

  /** Returns the partitions with a transaction of another producer than these. */
  withOthersThan(ids: readonly ProducerId[]): LedManifest[] {
    const held = new Set(ids);
    return [...this.#producers].flatMap(([led, open]) => (open.every((id) => held.has(id)) ? [] : led));
  }
}
