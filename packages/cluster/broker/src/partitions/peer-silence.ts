import type { NodeId } from '@moldau/base';
import { type BrokerState, type ClusterImage, countDomains, isActive, type PartitionState } from '@moldau/metadata';

/** What a broker without a lease hears of the other nodes. */
interface Contacts {
  /** The silent peers, and those that refuse connections. */
  readonly unreachableIds: readonly NodeId[];
  readonly silentIds: readonly NodeId[];
  readonly hasPeerWithController: boolean;
  /** Whether the controllers themselves suggest that none of them is active. */
  readonly seemsQuorumDown: boolean;
}

interface Cut {
  readonly silentIds: readonly NodeId[];
  readonly isCutOff: boolean;
}

const NO_CUT: Cut = { silentIds: [], isCutOff: false };

/**
 * What a broker without a lease concludes from its pings. A peer that is silent may be on the side of the controllers,
 * and may lead there. But no peer counts as silent if the quorum seems down, or if most of the cluster answers and lacks
 * a controller too. Clients that were sent away would then find no other leader.
 *
 * Both are guesses: a firewall refuses connections too, and a quorum may run beside few brokers. A wrong guess only
 * delays reads, but would lose acknowledged records. So writes depend on `isUnreachable`, which has no exceptions.
 */
export class PeerSilence {
  readonly #watchers = new Set<() => void>();
  #silentIds: ReadonlySet<NodeId> = new Set();
  #unreachableIds: ReadonlySet<NodeId> = new Set();
  #isCutOff = false;

  /** Whether so much of the cluster is silent that clients should get their metadata there. */
  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  get silentIds(): NodeId[] {
    return [...this.#silentIds];
  }

  /** Whether the lease has ended, and that peer answers no pings. */
  isUnreachable(brokerId: NodeId): boolean {
    return this.#unreachableIds.has(brokerId);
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

  /** Returns whether the cut has changed. @param contacts undefined while the lease runs */
  update(contacts: Contacts | undefined, brokers: ClusterImage['brokers']): boolean {
    this.#unreachableIds = new Set(contacts?.unreachableIds);
    const { silentIds, isCutOff } = contacts === undefined ? NO_CUT : findCut(contacts, brokers);
    const isSame = silentIds.length === this.#silentIds.size && silentIds.every((id) => this.isSilent(id));
    if (isSame && isCutOff === this.#isCutOff) return false;
    this.#silentIds = new Set(silentIds);
    this.#isCutOff = isCutOff;
    for (const changed of [...this.#watchers]) changed();
    return true;
  }
}

function findCut(
  { silentIds, seemsQuorumDown, hasPeerWithController }: Contacts,
  brokers: ClusterImage['brokers'],
): Cut {
  if (silentIds.length === 0) return NO_CUT;
  const all = [...brokers.values()].filter(isActive);
  const reached = all.filter(({ brokerId }) => !silentIds.includes(brokerId));
  // Zones count too, because one of three zones may have most of the brokers.
  const isCutOff = 2 * countDomains(reached) <= countDomains(all) || 2 * countRacks(reached) <= countRacks(all);
  return hasPeerWithController || (isCutOff && !seemsQuorumDown) ? { silentIds, isCutOff } : NO_CUT;
}

function countRacks(brokers: readonly BrokerState[]): number {
  return new Set(brokers.map(({ rack }) => rack)).size;
}
