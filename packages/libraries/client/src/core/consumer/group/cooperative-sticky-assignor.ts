import { partitionKey } from '../../base/partition-name.ts';
import type { Assignor, GroupAssignment, MemberView } from './assignor.ts';
import { stickyAssignment } from './sticky-assignment.ts';

/**
 * Balances the partitions with as few moves as possible. A move takes two generations (KIP-429): in the first, the old
 * reader gives the partition up; in the second, which follows at once, the new reader gets it. All other partitions are
 * read without interruption.
 */
export const cooperativeStickyAssignor: Assignor = {
  name: 'cooperative-sticky',
  isCooperative: true,
  // The same format as Kafka's: the generation in 32 bits. Subscriptions from version 2 on have a field for it and do
  // not need it here.
  userData(generation) {
    const bytes = new Uint8Array(4);
    new DataView(bytes.buffer).setInt32(0, generation);
    return bytes;
  },
  assign(members, counts) {
    return withoutWhatIsHeld(members, stickyAssignment(members, counts));
  },
};

/** Returns the generation from a member's user data, or -1 if the data has another format. */
export function generationOfUserData(bytes: Uint8Array | null): number {
  if (bytes?.length !== 4) return -1;
  return new DataView(bytes.buffer, bytes.byteOffset, 4).getInt32(0);
}

/** Removes partitions that another member may still read. */
function withoutWhatIsHeld(members: readonly MemberView[], target: GroupAssignment): GroupAssignment {
  const holders = new Map<string, Set<string>>();
  for (const { memberId, owned } of members) {
    for (const each of owned) {
      const key = partitionKey(each);
      holders.set(key, (holders.get(key) ?? new Set()).add(memberId));
    }
  }
  return new Map(
    [...target].map(([memberId, partitions]) => [
      memberId,
      partitions.filter((each) => {
        const held = holders.get(partitionKey(each));
        return held === undefined || [...held].every((holder) => holder === memberId);
      }),
    ]),
  );
}
