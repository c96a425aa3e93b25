import type { LeaderRole, RaftCore } from '../core.ts';
import type { Replica, ReplicaKey } from '../membership/replica.ts';
import { encodeVoters, VOTERS_MAX } from '../membership/voter-set-codec.ts';
import { appendOwn, reject, trackVoters } from './leader.ts';

/**
 * Makes a caught-up observer a voter, or changes a voter's address. Only the address that the node itself advertises is
 * accepted: all voters would dial a mistyped one, and the next leader would know no other.
 */
export function addVoter(core: RaftCore, voter: Replica): void {
  const role = leaderReadyForChange(core);
  if (role === undefined) return;
  const { current } = core.voters;
  const sameNode = core.voterWithId(voter.nodeId);
  if (sameNode === undefined) {
    const { catchUpEntriesMax, checkQuorumMs } = core.config.limits;
    const progress = role.progress.get(core.keyOf(voter));
    const follows = progress !== undefined && core.nowMs - progress.contactMs < checkQuorumMs;
    const behind = core.log.lastIndex - (progress?.match ?? 0);
    if (!follows) {
      reject(core, 'not-caught-up', `node ${voter.nodeId} does not follow this leader: start it first`);
      return;
    }
    if (behind > catchUpEntriesMax) {
      reject(core, 'not-caught-up', `node ${voter.nodeId} is ${behind} entries behind: try again later`);
      return;
    }
    // A short log is no proof that the leader reaches the node.
    if (progress.match === 0) {
      reject(core, 'not-caught-up', `node ${voter.nodeId} has not received the log yet: check its advertised address`);
      return;
    }
    if (current.length >= VOTERS_MAX) {
      reject(core, 'too-many-voters', `the quorum already has ${VOTERS_MAX} voters, the maximum`);
      return;
    }
    if (hasAddress(core, role, voter)) changeTo(core, role, [...current, voter]);
    return;
  }
  if (core.keyOf(sameNode) !== core.keyOf(voter)) {
    const message = `node ${voter.nodeId} is a voter with directory ${sameNode.directoryId}: remove that voter first`;
    reject(core, 'duplicate-voter', message);
    return;
  }
  if (sameNode.address === voter.address) {
    reject(core, 'duplicate-voter', `node ${voter.nodeId} is already a voter at ${voter.address}`);
    return;
  }
  if (!hasAddress(core, role, voter)) return;
  changeTo(
    core,
    role,
    current.map((each) => (each === sameNode ? voter : each)),
  );
}

function hasAddress(core: RaftCore, role: LeaderRole, voter: Replica): boolean {
  const known = core.isSelf(voter) ? core.config.self : role.progress.get(core.keyOf(voter))?.replica;
  if (known?.address === voter.address) return true;
  reject(
    core,
    'wrong-address',
    `node ${voter.nodeId} advertises ${known?.address ?? 'no address'}, not ${voter.address}: use the advertised address, or correct the node's advertised listener`,
  );
  return false;
}

/**
 * Removes a voter. A leader that removes itself leads until that is committed, without counting itself (thesis, 4.2.2).
 */
export function removeVoter(core: RaftCore, voter: ReplicaKey): void {
  const role = leaderReadyForChange(core);
  if (role === undefined) return;
  const { current } = core.voters;
  const rest = current.filter((each) => core.keyOf(each) !== core.keyOf(voter));
  if (rest.length === current.length) {
    reject(core, 'voter-not-found', `node ${voter.nodeId} with directory ${voter.directoryId} is not a voter`);
    return;
  }
  if (rest.length === 0) {
    reject(core, 'last-voter', 'the only voter cannot be removed');
    return;
  }
  changeTo(core, role, rest);
}

/**
 * Returns the leader role if a voter change may begin. One change is open at a time, and only after an entry of the
 * leader's own term is committed: otherwise two leaders that each change the set they inherited could count disjoint
 * majorities (Ongaro's correction to the thesis, raft-dev, 2015).
 */
function leaderReadyForChange(core: RaftCore): LeaderRole | undefined {
  const { role } = core;
  if (role.kind !== 'leader') reject(core, 'not-leader', 'this node does not lead the quorum');
  else if (role.handover !== undefined) reject(core, 'transferring', 'leadership is being handed over');
  else if (core.commitIndex < role.termStartIndex) {
    reject(core, 'not-ready', 'this leader has just been elected: try again in a moment');
  } else if (core.commitIndex < core.voters.currentIndex) {
    reject(core, 'change-pending', 'another voter change is not committed yet: try again in a moment');
  } else return role;
  return undefined;
}

function changeTo(core: RaftCore, role: LeaderRole, voters: readonly Replica[]): void {
  const { index, term } = appendOwn(core, role, 'voters', encodeVoters(voters));
  trackVoters(core, role, index);
  core.outputs.push({ kind: 'proposed', index, term });
}
