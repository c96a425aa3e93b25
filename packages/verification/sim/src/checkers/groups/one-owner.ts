import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const oneOwner: Invariant = {
  name: 'groups/one-owner',
  // Limits of the check: a member that was silent for its session timeout, or has not released a partition or got no
  // response in its rebalance timeout, is not judged until its next response; answers do not count while a deposed
  // coordinator may give them.
  sentence:
    'With server-side assignment, a partition has one owner at any time. A member owns a partition from the response that assigns it until the member releases it, or may have been removed for its silence.',
  create() {
    const check = violationReporter(oneOwner.name);
    const events = groupEvents();
    /** Maps `group partition` to its owners, and to the time at which each of them may have been removed. */
    const owners = new Map<string, Map<string, number>>();
    return ({ ghost }) => {
      for (const [, event] of events(ghost.groups)) {
        if (event.kind === 'let-go') {
          for (const partition of event.partitions) owners.get(`${event.group} ${partition}`)?.delete(event.memberId);
        }
        if (event.kind === 'heartbeat') {
          for (const partition of event.partitions) {
            const known = owners.get(`${event.group} ${partition}`);
            if (known !== undefined && event.untilMs < (known.get(event.memberId) ?? 0))
              known.set(event.memberId, event.untilMs);
          }
        }
        if (event.kind !== 'owns') continue;
        const { group, memberId, partitions, atMs, untilMs } = event;
        for (const partition of partitions) {
          const known = owners.get(`${group} ${partition}`) ?? new Map<string, number>();
          owners.set(`${group} ${partition}`, known);
          for (const [other, endMs] of known) {
            const isShared = other !== memberId && atMs < endMs && atMs < untilMs;
            check(!isShared, () => `${group}: ${partition} is assigned to ${memberId}, ${other} still owns it`);
          }
          known.set(memberId, untilMs);
        }
      }
    };
  },
};
