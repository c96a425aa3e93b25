import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { type GroupAssignment, inOrder, type MemberView, type PartitionCounts, wantedTopics } from './assignor.ts';

// Balance comes first, stickiness second. A partition moves only if its reader has at least two more than another
// member that could read it. So each move improves the balance, and the moves come to an end. All other partitions stay
// where they are.

/** Partitions of a member while the assignment is calculated. */
interface Share {
  readonly memberId: string;
  readonly topics: ReadonlySet<string>;
  /** Partitions by topic, in the order in which they were added. */
  readonly given: Map<string, number[]>;
  count: number;
}

/** Returns an assignment that is as balanced as the subscriptions allow, and moves as few partitions as possible. */
export function stickyAssignment(members: readonly MemberView[], counts: PartitionCounts): GroupAssignment {
  const shares = inOrder(members).map(
    ({ memberId, topics }): Share => ({ memberId, topics: new Set(topics), given: new Map(), count: 0 }),
  );
  const readers = new Map<string, readonly Share[]>();
  for (const topic of wantedTopics(members, counts)) {
    readers.set(
      topic,
      shares.filter((share) => share.topics.has(topic)),
    );
  }
  const owners = rightfulOwners(members, counts);
  const byId = new Map(shares.map((share) => [share.memberId, share]));
  const free: PartitionName[] = [];
  for (const topic of readers.keys()) {
    for (let partition = 0; partition < (counts.get(topic) ?? 0); partition++) {
      const owner = byId.get(owners.get(partitionKey({ topic, partition })) ?? '');
      if (owner === undefined) free.push({ topic, partition });
      else addPartition(owner, topic, partition);
    }
  }
  // Topics with few possible readers come first. The other topics then go to members that have fewer partitions.
  const narrow = (topic: string): number => readers.get(topic)?.length ?? 0;
  free.sort((left, right) => narrow(left.topic) - narrow(right.topic));
  for (const { topic, partition } of free) {
    const reader = smallestShare(readers.get(topic) ?? []);
    if (reader !== undefined) addPartition(reader, topic, partition);
  }
  balance(shares, readers);
  return new Map(shares.map((share) => [share.memberId, partitionsOf(share)]));
}

/**
 * Returns the owner of each claimed partition. If several members claim one, the member of the latest generation is the
 * owner. If two of them have that generation, the owner is empty.
 */
function rightfulOwners(members: readonly MemberView[], counts: PartitionCounts): ReadonlyMap<string, string> {
  const claims = new Map<string, { memberId: string; generation: number }>();
  for (const { memberId, owned, generation, topics } of inOrder(members)) {
    for (const { topic, partition } of owned) {
      if (!topics.includes(topic) || partition < 0 || partition >= (counts.get(topic) ?? 0)) continue;
      const key = partitionKey({ topic, partition });
      const claim = claims.get(key);
      if (claim === undefined || generation > claim.generation) claims.set(key, { memberId, generation });
      else if (generation === claim.generation && memberId !== claim.memberId) claim.memberId = '';
    }
  }
  return new Map([...claims].map(([key, { memberId }]) => [key, memberId]));
}

/**
 * Balances the assignment. Moves one partition at a time, from the member that has the most: several at once might have
 * to move back.
 */
function balance(shares: readonly Share[], readers: ReadonlyMap<string, readonly Share[]>): void {
  const richestFirst = [...shares];
  do richestFirst.sort((left, right) => right.count - left.count);
  while (richestFirst.some((share) => moveOnePartition(share, readers)));
}

/**
 * Moves one partition of this member to the member with the fewest among those that can read it. Returns false if no
 * move would improve the balance.
 */
function moveOnePartition(share: Share, readers: ReadonlyMap<string, readonly Share[]>): boolean {
  let best: { readonly topic: string; readonly to: Share } | undefined;
  for (const topic of share.given.keys()) {
    const to = smallestShare(readers.get(topic) ?? []);
    if (to !== undefined && to.count + 1 < share.count && to.count < (best?.to.count ?? Infinity)) best = { topic, to };
  }
  if (best === undefined) return false;
  const { topic, to } = best;
  const partitions = share.given.get(topic);
  const partition = partitions?.pop();
  if (partition === undefined) return false;
  if (partitions?.length === 0) share.given.delete(topic);
  share.count--;
  addPartition(to, topic, partition);
  return true;
}

function addPartition(share: Share, topic: string, partition: number): void {
  const partitions = share.given.get(topic);
  if (partitions === undefined) share.given.set(topic, [partition]);
  else partitions.push(partition);
  share.count++;
}

function smallestShare(shares: readonly Share[]): Share | undefined {
  let least: Share | undefined;
  for (const share of shares) if (least === undefined || share.count < least.count) least = share;
  return least;
}

function partitionsOf({ given }: Share): readonly PartitionName[] {
  return [...given]
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .flatMap(([topic, partitions]) =>
      [...partitions].sort((left, right) => left - right).map((partition) => ({ topic, partition })),
    );
}
