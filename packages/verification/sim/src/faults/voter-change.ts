import { pick } from '../pick.ts';
import type { Fault } from './fault.ts';

/** A controller leaves the quorum and rejoins it with the same disk. */
export const voterChange: Fault = {
  kind: 'voter-change',
  strike({ world, random, budget, healLater }) {
    const nodeId = pick(random, world.controllers.keys());
    if (nodeId === undefined || !budget.takeController(nodeId, false)) return false;
    world.dismissed.add(nodeId);
    healLater(() => world.dismissed.delete(nodeId));
    return true;
  },
};
