import { assert } from '@moldau/base';
import type { RaftCore } from '../core.ts';
import { ANY_DIRECTORY, type Replica } from '../membership/replica.ts';
import type { Envelope, VoteRequest, VoteResponse } from '../messages.ts';
import { Votes } from '../quorum/votes.ts';
import { becomeLeader, onObserve } from './leader.ts';

/** Heartbeats that a candidate waits after it has met a rival. Either may still win with other votes in that time. */
const RIVAL_HEARTBEATS = 2;

/** Handles the election timeout of a follower, or of an undecided election. */
export function onElectionTimeout(core: RaftCore): void {
  assert(core.role.kind !== 'leader', 'a leader has no election timeout');
  // A voter may know only replicas that no longer exist, if its voter set dates from before a long absence.
  if (!core.isVoter || core.leader === undefined) lookForLeader(core);
  if (core.mayCampaign) becomeProspective(core);
  else core.becomeFollower(core.term);
}

/** The leader asked this voter to take over, so it skips the pre-vote. */
export function onTimeoutNow(core: RaftCore): void {
  if (core.role.kind === 'follower' && core.mayCampaign) {
    becomeCandidate(core, { transfer: true });
  }
}

/** Asks every known node for the leader, whatever its directory: this node's voter set may be outdated. */
function lookForLeader(core: RaftCore): void {
  const known = new Map([...core.config.contacts, ...core.voters.current].map((node) => [node.nodeId, node]));
  known.delete(core.config.self.nodeId);
  for (const node of known.values()) core.send({ ...node, directoryId: ANY_DIRECTORY }, { kind: 'observe' });
}

export function onLeaderHint(core: RaftCore, leader: Replica): void {
  if (core.leader === undefined && !core.isSelf(leader)) core.send(leader, { kind: 'observe' });
}

/**
 * Asks for pre-votes before the election. Otherwise a node that was cut off would return with a higher term and depose
 * a working leader (thesis, 9.6).
 */
function becomeProspective(core: RaftCore): void {
  const votes = new Votes();
  core.role = { kind: 'prospective', votes, electionDeadlineMs: core.randomElectionDeadlineMs() };
  requestVotes(core, { preVote: true, transfer: false });
  votes.record(core.keyOf(core.config.self), true);
  decide(core);
}

function becomeCandidate(core: RaftCore, options: { readonly transfer: boolean }): void {
  assert(core.mayCampaign, 'only voters campaign');
  core.incoming = undefined;
  core.setHardState({ term: core.term + 1, votedFor: core.config.self });
  core.role = { kind: 'candidate', votes: new Votes(), electionDeadlineMs: core.randomElectionDeadlineMs() };
  // Like all messages, these requests wait until the term and the own vote are on stable storage.
  requestVotes(core, { preVote: false, transfer: options.transfer });
}

/** Counts the own vote once it is on stable storage. */
export function countOwnVote(core: RaftCore): void {
  if (core.role.kind !== 'candidate' || !core.durability.hardStatePersisted) return;
  core.role.votes.record(core.keyOf(core.config.self), true);
  decide(core);
}

function requestVotes(core: RaftCore, kind: { readonly preVote: boolean; readonly transfer: boolean }): void {
  const { index: lastIndex, term: lastTerm } = core.log.last;
  const term = kind.preVote ? core.term + 1 : core.term;
  for (const voter of core.voters.current) {
    if (!core.isSelf(voter)) core.send(voter, { kind: 'voteRequest', ...kind, lastIndex, lastTerm }, term);
  }
}

/** Whether this node knows a working leader, which is a reason to deny a vote to another node. */
function hasLiveLeader(core: RaftCore): boolean {
  if (core.role.kind === 'leader') return true;
  if (core.role.kind !== 'follower' || core.role.leader === undefined) return false;
  return core.nowMs - core.role.leaderContactMs < core.config.limits.electionTimeoutMsMin + core.overloadMs;
}

/**
 * Answers a vote request. A node that is not a voter in its own log also votes, because the candidate's log may be
 * newer. The candidate decides which votes count.
 */
export function onVoteRequest(core: RaftCore, { from, term }: Envelope, request: VoteRequest): void {
  const { preVote } = request;
  if (!request.transfer && hasLiveLeader(core)) {
    // A vote request of a newer term is not even answered: its term must not depose the leader (thesis, 4.2.3).
    if (preVote || term <= core.term) core.send(from, { kind: 'voteResponse', preVote, granted: false });
    // A removed replica does not know of its removal yet. It learns of it by following as an observer.
    if (preVote && !core.voterKeys.includes(core.keyOf(from))) onObserve(core, from);
    return;
  }
  if (!preVote && term > core.term) core.becomeFollower(term);
  const { votedFor } = core;
  const free = preVote
    ? term > core.term
    : term === core.term && (votedFor === undefined || core.keyOf(votedFor) === core.keyOf(from));
  const last = core.log.last;
  const complete = request.lastTerm > last.term || (request.lastTerm === last.term && request.lastIndex >= last.index);
  const granted = free && complete && core.incoming?.state !== 'installing';
  if (granted && !preVote) {
    // A prospective node has not voted in this term, so it ends its pre-vote round and votes.
    if (core.role.kind === 'prospective') core.becomeFollower(core.term);
    assert(core.role.kind === 'follower' || core.isSelf(from), 'only followers vote for other replicas');
    core.setHardState({ term, votedFor: { nodeId: from.nodeId, directoryId: from.directoryId } });
    if (core.role.kind === 'follower') core.role.electionDeadlineMs = core.randomElectionDeadlineMs() + core.overloadMs;
  }
  if (!preVote && term === core.term) onRival(core, from, request);
  // A pre-vote grant carries the requested term. A denial carries this node's term, which the candidate may not know
  // yet.
  core.send(from, { kind: 'voteResponse', preVote, granted }, granted ? term : core.term);
}

/**
 * Two candidates of one term may have split the vote, and a dead voter never tells them. The one with the more complete
 * log, or else the lower id, tries again early. The other keeps its timeout, so it does not depend on being heard.
 */
function onRival(core: RaftCore, rival: Replica, { lastTerm, lastIndex }: VoteRequest): void {
  const { role, log, config } = core;
  if (role.kind !== 'candidate') return;
  const lead = log.last.term - lastTerm || log.last.index - lastIndex || rival.nodeId - config.self.nodeId;
  if (lead <= 0) return;
  const soonMs = core.nowMs + RIVAL_HEARTBEATS * config.limits.heartbeatMs;
  role.electionDeadlineMs = Math.min(role.electionDeadlineMs, soonMs);
}

export function onVoteResponse(core: RaftCore, { from, term }: Envelope, response: VoteResponse): void {
  if (core.role.kind !== (response.preVote ? 'prospective' : 'candidate')) return;
  // A pre-vote for a term that has begun meanwhile does not count.
  if (response.preVote && response.granted && term !== core.term + 1) return;
  core.role.votes.record(core.keyOf(from), response.granted);
  decide(core);
}

function decide(core: RaftCore): void {
  if (core.role.kind !== 'prospective' && core.role.kind !== 'candidate') return;
  const outcome = core.role.votes.outcome(core.voterKeys);
  if (outcome === 'lost') core.becomeFollower(core.term);
  if (outcome !== 'won') return;
  if (core.role.kind === 'prospective') becomeCandidate(core, { transfer: false });
  else becomeLeader(core);
}
