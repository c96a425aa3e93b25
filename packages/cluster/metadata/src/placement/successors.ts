import { type NodeId, present } from '@moldau/base';

interface Replica {
  readonly brokerId: NodeId;
  readonly rack: number;
  readonly host: number;
}

/**
 * Chooses the second replica of a topic's new partitions, which is elected when the leader fails. The followers of a
 * leader take turns. In the order of the ring, one neighbour would take over all its partitions and have twice the load.
 */
export class Successors {
  /** Partitions by their first two replicas. */
  readonly #counts = new Map<string, number>();
  readonly #chance: number;

  /** @param chance a random number in `[0, 1)` that decides ties, and so spreads topics with few partitions */
  constructor(existing: readonly (readonly NodeId[])[], chance: number) {
    this.#chance = chance;
    for (const ids of existing) this.#add(ids);
  }

  /** Returns the replicas of a new partition, with that follower second which is second to this leader least often. */
  order(replicas: readonly Replica[]): NodeId[] {
    const ids = replicas.map(({ brokerId }) => brokerId);
    const [leader, ...candidates] = ids.slice(0, interchangeable(replicas));
    if (leader === undefined || candidates.length === 0) return ids;
    const counts = candidates.map((id) => this.#counts.get(pairOf([leader, id])) ?? 0);
    const fewest = Math.min(...counts);
    const rarest = candidates.filter((_, index) => counts[index] === fewest);
    const successor = present(rarest[Math.floor(this.#chance * rarest.length)], 'a follower');
    const ordered = [leader, successor, ...ids.slice(1).filter((id) => id !== successor)];
    this.#add(ordered);
    return ordered;
  }

  #add(ids: readonly NodeId[]): void {
    const pair = pairOf(ids);
    this.#counts.set(pair, (this.#counts.get(pair) ?? 0) + 1);
  }
}

function pairOf([leader, successor]: readonly NodeId[]): string {
  return `${leader} ${successor}`;
}

/**
 * Returns how many of the first replicas may change places: their racks are all different or all the same, and so are
 * their hosts. A lower replication factor keeps the first replicas, so these must stay as far apart as they are.
 */
function interchangeable(replicas: readonly Replica[]): number {
  const racks = new Set<number>();
  const hosts = new Set<number>();
  for (const [index, { rack, host }] of replicas.entries()) {
    if ([racks.add(rack), hosts.add(host)].some(({ size }) => size > 1 && size <= index)) return index;
  }
  return replicas.length;
}
