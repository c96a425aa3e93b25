import type { NodeId } from '@moldau/base';
import type { LeaderRole, RaftCore } from '../core.ts';
import type { Progress } from '../progress/progress.ts';
import { reject, replicate } from './leader.ts';

/**
 * Transfers leadership to another voter (thesis, 3.10). Proposals are rejected until the successor has the whole log;
 * then it campaigns at once. If it has not taken over within an election timeout, this node continues to lead.
 */
export function beginHandover(core: RaftCore, to: NodeId | undefined): void {
  const { role } = core;
  if (role.kind !== 'leader') {
    reject(core, 'not-leader', 'this node does not lead the quorum');
    return;
  }
  const successor = successors(core, role).find(([, { replica }]) => to === undefined || replica.nodeId === to);
  if (successor === undefined) {
    const which = to === undefined ? 'no other voter is' : `node ${to} is not a voter, or not`;
    reject(core, 'voter-not-found', `${which} in contact with this leader, so leadership cannot be transferred`);
    return;
  }
  role.handover = { to: successor[0], deadlineMs: core.nowMs + core.config.limits.electionTimeoutMsMin };
  continueHandover(core, role);
}

/** Prepares a clean stop. */
export function resign(core: RaftCore): void {
  core.resigned = true;
  const { role } = core;
  if (role.kind === 'follower') return;
  if (role.kind === 'leader' && successors(core, role).length > 0) beginHandover(core, undefined);
  else core.becomeFollower(core.term);
}

/** Advances a handover of the leadership. Call this whenever the progress of a follower changes. */
export function continueHandover(core: RaftCore, role: LeaderRole): void {
  const progress = role.handover && role.progress.get(role.handover.to);
  if (progress?.match === core.log.lastIndex) core.send(progress.replica, { kind: 'timeoutNow' });
}

/**
 * When its own removal is committed, a leader announces that to the others, asks the voter with the longest log to take
 * over, and becomes a follower.
 */
export function stepDownWhenRemoved(core: RaftCore, role: LeaderRole): void {
  if (core.isVoter || core.commitIndex < core.voters.currentIndex) return;
  replicate(core, role, { heartbeat: false });
  const best = successors(core, role)[0];
  if (best !== undefined) core.send(best[1].replica, { kind: 'timeoutNow' });
  core.becomeFollower(core.term);
}

/**
 * Returns the other voters heard from recently, best successor first: the longest log and, if equal, the latest
 * contact. A dead successor would cost the cluster an election timeout of rejected proposals.
 */
function successors(core: RaftCore, role: LeaderRole): [string, Progress][] {
  const voters = core.voterKeys;
  const aliveMs = core.nowMs - core.config.limits.checkQuorumMs;
  const others = [...role.progress].filter(([key, { contactMs }]) => voters.includes(key) && contactMs > aliveMs);
  return others.sort(([, left], [, right]) => right.match - left.match || right.contactMs - left.contactMs);
}
