import type { NodeId } from '@moldau/base';
import { type BrokerState, type ClusterImage, countDomains, isActive, type PartitionState } from '@moldau/metadata';

/**
 * What a broker without a lease concludes from its pings. A peer that is silent may be on the side of the controllers,
 * and may lead there. If all peers answer, only the controllers are missing, and nothing changes.
 */
export class PeerSilence {
  readonly #watchers = new Set<() => void>();
  #silentIds: ReadonlySet<NodeId> = new Set();
  #isCutOff = false;

  /** Whether so much of the cluster is silent that clients should get their metadata there. */
  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  isSilent(brokerId: NodeId): boolean {
    return this.#silentIds.has(brokerId);
  }

  /** Whether the controllers can elect a replica of this partition that is silent. */
  hasSilentSuccessor({ isr, elr }: PartitionState): boolean {
    return this.#silentIds.size > 0 && [...isr, ...elr].some((id) => this.isSilent(id));
  }

  /** Whether the partition's leader is cut off together with this broker, or is this broker, and can be replaced. */
  doubtsLeader(state: PartitionState): boolean {
    return this.#isCutOff && !this.isSilent(state.leader) && this.hasSilentSuccessor(state);
  }

  /** Calls `changed` after each change of the silent peers. Returns a function that ends this. */
  watch(changed: () => void): () => void {
    this.#watchers.add(changed);
    return () => this.#watchers.delete(changed);
  }

  /** Returns whether the silent peers have changed. @param silentIds empty while the lease runs */
  update(silentIds: readonly NodeId[], brokers: ClusterImage['brokers']): boolean {
    if (silentIds.length === this.#silentIds.size && silentIds.every((id) => this.isSilent(id))) return false;
    this.#silentIds = new Set(silentIds);
    this.#isCutOff = silentIds.length > 0 && this.#reachesHalfAtMost(brokers);
    for (const changed of [...this.#watchers]) changed();
    return true;
  }

  /** Zones count too, because one of three zones may have most of the brokers. */
  #reachesHalfAtMost(brokers: ClusterImage['brokers']): boolean {
    const all = [...brokers.values()].filter(isActive);
    const reached = all.filter(({ brokerId }) => !this.isSilent(brokerId));
    return 2 * countDomains(reached) <= countDomains(all) || 2 * countRacks(reached) <= countRacks(all);
  }
}

function countRacks(brokers: readonly BrokerState[]): number {
  return new Set(brokers.map(({ rack }) => rack)).size;
}
