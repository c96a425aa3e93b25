import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

interface Holder {
  readonly memberId: string;
  readonly isStatic: boolean;
}

/**
 * An owner that is not in the new generation was expelled: it lost its partitions and learns that later. By Kafka's
 * rules a static member that does not rejoin in time stays in the generation without having released anything. It is
 * not judged.
 */
export const handedOver: Invariant = {
  name: 'groups/handed-over',
  sentence:
    'A partition is assigned to another member only after its owner has released it, or when the owner is not in the new generation.',
  create() {
    const check = violationReporter(handedOver.name);
    const events = groupEvents();
    /** Maps `group partition` to the members that believe they own it. */
    const holders = new Map<string, Map<string, Holder>>();
    /** Maps `group generation` to its members. */
    const members = new Map<string, ReadonlySet<string>>();
    return ({ ghost }) => {
      for (const [, event] of events(ghost.groups)) {
        if (event.kind === 'began') members.set(`${event.group} ${event.generation}`, new Set(event.memberIds));
        if (event.kind === 'let-go') {
          for (const partition of event.partitions) holders.get(`${event.group} ${partition}`)?.delete(event.memberId);
        }
        if (event.kind !== 'assigned') continue;
        const { group, generation, memberId, instanceId, partitions } = event;
        const inGeneration = members.get(`${group} ${generation}`);
        for (const partition of partitions) {
          const known = holders.get(`${group} ${partition}`) ?? new Map<string, Holder>();
          holders.set(`${group} ${partition}`, known);
          for (const other of known.values()) {
            const keeps = other.memberId !== memberId && !other.isStatic && inGeneration?.has(other.memberId) === true;
            check(
              !keeps,
              () =>
                `${group} generation ${generation}: ${memberId} is assigned ${partition}, ${other.memberId} still reads it`,
            );
          }
          known.set(memberId, { memberId, isStatic: instanceId !== null });
        }
      }
    };
  },
};
