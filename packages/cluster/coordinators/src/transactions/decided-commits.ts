import type { LeaderEpoch, PartitionId, ProducerId } from '@moldau/base';
import type { TransactionShard } from './transaction-shard.ts';

/**
 * Tracks the commits that one broker's transaction coordinators had decided at one moment, until their markers are
 * written.
 */
export class DecidedCommits {
  readonly #watched: readonly { readonly shard: TransactionShard; readonly unmarked: (() => string[]) | undefined }[];

  constructor(shards: Iterable<TransactionShard>) {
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
  get coordinators(): { readonly partition: PartitionId; readonly leaderEpoch: LeaderEpoch }[] {
    return this.#watched.filter(isReady).map(({ shard: { partition, leaderEpoch } }) => ({ partition, leaderEpoch }));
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

function isReady({ shard, unmarked }: { readonly shard: TransactionShard; readonly unmarked: unknown }): boolean {
  return unmarked !== undefined && shard.fault === undefined;
}
