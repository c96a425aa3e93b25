/**
 * Confirms that this node still leads. A deposed leader may not know of its successor for seconds, because it was
 * stopped or cut off. Its writes do no harm, since they are never committed. Its responses without a write do: they may
 * return state that has changed since.
 *
 * A leader therefore confirms its leadership before such a response (ReadIndex; thesis, 6.4). Each append, heartbeats
 * included, carries a round number, and each acceptance returns it. A follower that returns the number in this term had
 * not voted in a later term when the round started. A majority of such followers proves that no other leader had been
 * elected by then. Round numbers only grow, so the next heartbeat replaces a lost one.
 */
import type { LeaderRole, RaftCore } from '../core.ts';
import type { Progress } from '../progress/progress.ts';
import { majorityIndex } from '../quorum/majority.ts';
import { reject, replicate } from './leader.ts';

export function confirmLeadership(core: RaftCore): void {
  const { role } = core;
  if (role.kind !== 'leader') {
    reject(core, 'not-leader', 'this node does not lead the quorum');
    return;
  }
  role.confirmRound += 1;
  core.outputs.push({ kind: 'confirming', round: role.confirmRound });
  replicate(core, role, { heartbeat: true });
  countConfirmations(core, role);
}

/** A follower has received this round and still follows. */
export function onConfirmation(core: RaftCore, role: LeaderRole, progress: Progress, round: number): void {
  progress.confirmedRound = Math.max(progress.confirmedRound, round);
  countConfirmations(core, role);
}

/** Counts voters as for a commit, including this node if it is one. */
function countConfirmations(core: RaftCore, role: LeaderRole): void {
  const round = majorityIndex(
    core.voters.current.map((voter) =>
      core.isSelf(voter) ? role.confirmRound : (role.progress.get(core.keyOf(voter))?.confirmedRound ?? 0),
    ),
  );
  if (round <= role.confirmedRound) return;
  role.confirmedRound = round;
  core.outputs.push({ kind: 'confirmed', round });
}
