import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * An assignment is sent only after it was replicated, so this also holds across failovers. The simulated group leaders
 * assign each partition to one member. The two runs of a static member count as one member.
 */
export const oneAssignment: Invariant = {
  name: 'groups/one-assignment',
  sentence:
    'Within a generation of a group, each member gets one assignment, and no partition is assigned to two members.',
  create() {
    const check = violationReporter(oneAssignment.name);
    const events = groupEvents();
    const told = new Map<string, string>();
    const owners = new Map<string, string>();
    return ({ ghost }) => {
      for (const [, event] of events(ghost.groups)) {
        if (event.kind !== 'assigned') continue;
        const { group, generation, memberId, instanceId, partitions } = event;
        const member = instanceId ?? memberId;
        const name = `${group} generation ${generation}`;
        const text = [...partitions].sort().join(' ');
        const before = told.get(`${name} ${member}`);
        check(
          before === undefined || before === text,
          () => `${name}: ${member} was assigned ${before}, and then ${text}`,
        );
        told.set(`${name} ${member}`, text);
        for (const partition of partitions) {
          const owner = owners.get(`${name} ${partition}`);
          check(
            owner === undefined || owner === member,
            () => `${name}: ${partition} is assigned to ${owner} and ${member}`,
          );
          owners.set(`${name} ${partition}`, member);
        }
      }
    };
  },
};
