import type { TopicPartition } from './kafka-cluster.ts';

/** A member as the group leader sees it. */
export interface Subscriber {
  readonly memberId: string;
  /** Sort key among the members: the group instance id of a static member, otherwise the member id. */
  readonly rank: string;
  /** Partitions (`topic/partition`) that the member still reads. */
  readonly owned: ReadonlySet<string>;
}

export type Assignment = ReadonlyMap<string, readonly TopicPartition[]>;

/** Kafka's range assignor: each member gets a contiguous range of each topic's partitions. */
export function assignRanges(members: readonly Subscriber[], topics: ReadonlyMap<string, number>): Assignment {
  const sorted = inOrder(members);
  const assignment = new Map<string, TopicPartition[]>(members.map(({ memberId }) => [memberId, []]));
  for (const [topic, count] of topics) {
    const least = Math.floor(count / sorted.length);
    const more = count % sorted.length;
    let partition = 0;
    for (const [index, { memberId }] of sorted.entries()) {
      for (const end = partition + least + (index < more ? 1 : 0); partition < end; partition++) {
        assignment.get(memberId)?.push({ topic, partition });
      }
    }
  }
  return assignment;
}

/**
 * Kafka's cooperative-sticky assignor (KIP-429): each member keeps its partitions as far as the shares stay even. A
 * partition that has to move stays unassigned until its owner has released it and rejoined.
 */
export function assignCooperatively(members: readonly Subscriber[], topics: ReadonlyMap<string, number>): Assignment {
  const sorted = inOrder(members);
  const all = [...topics].flatMap(([topic, count]) => {
    return Array.from({ length: count }, (_, partition) => ({ topic, partition }));
  });
  const assignment = new Map<string, TopicPartition[]>(members.map(({ memberId }) => [memberId, []]));
  const sizeOf = (memberId: string): number => assignment.get(memberId)?.length ?? 0;
  const most = Math.ceil(all.length / members.length);
  const free: TopicPartition[] = [];
  for (const at of all) {
    const owners = sorted.filter(({ owned }) => owned.has(nameOf(at)));
    // A static member that has missed a generation may claim a partition that another member reads. Both must release it.
    const keeper = owners.length > 1 ? undefined : owners.find(({ memberId }) => sizeOf(memberId) < most);
    if (keeper !== undefined) assignment.get(keeper.memberId)?.push(at);
    // If it has an owner, the owner must release it first.
    else if (owners.length === 0) free.push(at);
  }
  for (const at of free) {
    const [least] = [...sorted].sort((left, right) => sizeOf(left.memberId) - sizeOf(right.memberId));
    if (least !== undefined) assignment.get(least.memberId)?.push(at);
  }
  return assignment;
}

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`;
}

function inOrder(members: readonly Subscriber[]): Subscriber[] {
  return [...members].sort((left, right) => (left.rank < right.rank ? -1 : left.rank > right.rank ? 1 : 0));
}
