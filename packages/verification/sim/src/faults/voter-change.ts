import type { NodeId } from '@moldau/base';
import type { World } from '../world/world.ts';
import { type Fault, pick } from './fault.ts';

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

/** Returns the changes that bring the voter set to its target: controllers to add and to remove. */
export function voterRepairs(
  world: World,
): { readonly kind: 'add' | 'remove'; readonly nodeId: NodeId; readonly directoryId: string }[] {
  const { quorum } = world.watch.observation;
  const leader = quorum.find(({ role }) => role === 'leader');
  if (leader === undefined) return [];
  const repairs: ReturnType<typeof voterRepairs> = [];
  for (const { nodeId, directoryId } of leader.voters) {
    const own = quorum.find((view) => view.nodeId === nodeId);
    // The node now runs with another directory, so the voter's directory is gone for good.
    const isGone = own !== undefined && own.directoryId !== directoryId;
    if (isGone || world.dismissed.has(nodeId)) repairs.push({ kind: 'remove', nodeId, directoryId });
  }
  for (const { nodeId, directoryId } of quorum) {
    const isVoter = leader.voters.some((voter) => voter.nodeId === nodeId);
    if (!isVoter && !world.dismissed.has(nodeId)) repairs.push({ kind: 'add', nodeId, directoryId });
  }
  return repairs;
}
