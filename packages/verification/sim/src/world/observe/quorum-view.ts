import type { NodeId } from '@moldau/base';
import type { Controller } from '@moldau/controller';
import { PATIENCE_MS_MAX } from '@moldau/metadata';
import type { FollowerStatus } from '@moldau/raft';
import type { QuorumView } from '../../observation.ts';

/** Adds the last term, which shows whether the log was rewritten. */
export interface SeenQuorumView extends QuorumView {
  readonly lastTerm: number | undefined;
}

/** Returns the state of a running controller; undefined until it has joined a quorum. */
export function quorumView(nodeId: NodeId, life: number, controller: Controller): SeenQuorumView | undefined {
  const { machine, directoryId, image, patienceMs } = controller.inspect();
  if (machine === undefined) return undefined;
  const { role, term, commitIndex, persistedIndex, baseIndex, lastIndex, snapshot, voters, votersIndex } =
    machine.status;
  const excusedMs = patienceMs > 0 ? PATIENCE_MS_MAX : 0;
  return {
    nodeId,
    directoryId,
    life,
    role,
    term,
    commitIndex,
    persistedIndex,
    baseIndex,
    lastIndex,
    lastTerm: machine.termAt(lastIndex),
    snapshotIndex: snapshot?.index ?? 0,
    voters,
    votersIndex,
    majoritySilentMs: role === 'leader' ? majoritySilentMs(machine.followers(), voters.length) - excusedMs : 0,
    entryAt: (index) => machine.entryAt(index),
    termAt: (index) => machine.termAt(index),
    image,
  };
}

/** Returns the shortest time within which a majority has answered. The leader itself always counts as answering. */
function majoritySilentMs(followers: readonly FollowerStatus[], voterCount: number): number {
  const silences = followers.filter(({ voter }) => voter).map(({ silentMs }) => silentMs);
  const needed = Math.floor(voterCount / 2);
  return needed === 0 ? 0 : (silences.sort((left, right) => left - right)[needed - 1] ?? 0);
}

/**
 * Returns whether nothing visible has changed. A log with the same bounds may have been rewritten; its last term then
 * differs.
 */
export function sameQuorumView(left: SeenQuorumView, right: SeenQuorumView): boolean {
  return (
    left.life === right.life &&
    left.image === right.image &&
    left.role === right.role &&
    left.term === right.term &&
    left.commitIndex === right.commitIndex &&
    left.persistedIndex === right.persistedIndex &&
    left.baseIndex === right.baseIndex &&
    left.lastIndex === right.lastIndex &&
    left.snapshotIndex === right.snapshotIndex &&
    left.votersIndex === right.votersIndex &&
    left.lastTerm === right.lastTerm
  );
}
