import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const sharedUntilAcknowledged: Invariant = {
  name: 'groups/shared-until-acknowledged',
  // Limits of the check: a delivery count may fall if the leader fails before the end of a lock is stored.
  sentence:
    'A share group never delivers a record again after its acceptance or rejection was confirmed. After a confirmed release, its delivery count is higher.',
  create() {
    const check = violationReporter(sharedUntilAcknowledged.name);
    const events = groupEvents();
    /** Maps `group partition offset` to the event that confirmed the end of the record. */
    const done = new Map<string, number>();
    /** Maps `group partition offset` to the last confirmed release. */
    const released = new Map<string, { readonly index: number; readonly deliveryCount: number }>();
    return ({ ghost }) => {
      for (const [index, event] of events(ghost.groups)) {
        if (event.kind !== 'confirmed' && event.kind !== 'delivered') continue;
        for (const { offset, deliveryCount } of event.records) {
          const place = `${event.group} ${event.partition} ${offset}`;
          if (event.kind === 'delivered') {
            const [end, release] = [done.get(place), released.get(place)];
            check(
              end === undefined || event.asked <= end,
              () => `${place} is delivered again, delivery ${deliveryCount}, after it was acknowledged`,
            );
            check(
              release === undefined || event.asked <= release.index || deliveryCount > release.deliveryCount,
              () => `${place}: delivery ${deliveryCount} follows delivery ${release?.deliveryCount}`,
            );
          } else if (event.outcome === 'done') done.set(place, index);
          else if (deliveryCount >= (released.get(place)?.deliveryCount ?? 0))
            released.set(place, { index, deliveryCount });
        }
      }
    };
  },
};
