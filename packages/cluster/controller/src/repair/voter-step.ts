/**
 * Decides how the vote of a controller passes to its new directory. Raft changes one voter at a time, so that takes four
 * entries of the log. Each follows from the log alone, and the next leader continues after any of them:
 *
 *     open the seat, and retire the old directory -> remove that voter -> add the new one -> close the seat
 *
 * Only an id that votes or has an open seat is repaired, so a new or removed controller stays an observer. A retired
 * directory is never chosen, so the vote cannot alternate between two.
 */
import type { DirectoryId, NodeId } from '@moldau/base';
import type { VoterSeatRecord } from '@moldau/proto';
import type { FollowerStatus, Replica } from '@moldau/raft';

/** A replica that runs is heard more often: without a leader it calls at each election timeout. */
export const RUNNING_SILENT_MS_MAX = 3_000;
/** Directories that a seat remembers. */
const RETIRED_MAX = 16;
/** More replacements within this time are no lost disks: processes take turns, or a directory is not kept. */
const RECENT_MINUTES = 10;
const RECENT_MAX = 3;

/** What the active controller knows about one controller id. */
export interface SeatFacts {
  readonly seat: VoterSeatRecord;
  readonly voter: Replica | undefined;
  readonly leaderId: NodeId;
  /** All replicas with this id, but for the leader itself. */
  readonly followers: readonly FollowerStatus[];
  /** The directory of the node that has just answered at the voter's address. */
  readonly answeringId: DirectoryId | undefined;
  /** Why no replacement may begin. */
  readonly hold: string | undefined;
  readonly wallMs: number;
}

/** Why a controller is not repaired now. */
export interface VoterWait {
  readonly kind: 'voter-emptied' | 'voter-duplicated';
  readonly cause: string;
  readonly nextStep: string;
}

export type VoterStep =
  | { readonly kind: 'write'; readonly seat: VoterSeatRecord }
  | { readonly kind: 'remove' | 'add'; readonly replica: Replica }
  | { readonly kind: 'wait'; readonly wait: VoterWait };

export const BY_ITSELF = 'none: the cluster makes it a voter by itself';

/** Returns undefined if there is nothing to repair. */
export function voterStep(facts: SeatFacts): VoterStep | undefined {
  const { seat, voter, followers } = facts;
  const isOpen = seat.openAddress !== '';
  if (voter === undefined && !isOpen) return undefined;
  const running = followers.filter(({ silentMs }) => silentMs < RUNNING_SILENT_MS_MAX);
  const voterRuns = seat.nodeId === facts.leaderId || running.some((each) => each.voter);
  if (isOpen && voter !== undefined && (voterRuns || voter.directoryId !== seat.retired.at(-1)?.directoryId))
    return { kind: 'write', seat: { ...seat, openAddress: '' } };

  const [successor, other] = running.filter((each) => !each.voter);
  if (successor === undefined) return voter === undefined ? { kind: 'wait', wait: vacancy(seat) } : undefined;
  const rival = voterRuns ? voter : other?.replica;
  const wait = rival === undefined ? obstacle(facts, successor) : rivalry([rival, successor.replica]);
  if (wait !== undefined) return { kind: 'wait', wait };
  if (voter === undefined) return { kind: 'add', replica: successor.replica };
  if (isOpen) return { kind: 'remove', replica: voter };
  return { kind: 'write', seat: { ...retire(seat, voter.directoryId, facts.wallMs), openAddress: voter.address } };
}

/** Returns the closed seat whose last retired directory is this one. */
export function retire(seat: VoterSeatRecord, directoryId: DirectoryId, wallMs: number): VoterSeatRecord {
  const earlier = seat.retired.filter((each) => each.directoryId !== directoryId);
  const retired = [...earlier, { directoryId, timeMs: Math.floor(wallMs) }].slice(-RETIRED_MAX);
  return { nodeId: seat.nodeId, openAddress: '', retired };
}

function obstacle(
  { seat, voter, answeringId, hold, wallMs }: SeatFacts,
  { replica, behindMs = Infinity }: FollowerStatus,
): VoterWait | undefined {
  const replace = `run \`moldau cluster quorum replace --id ${seat.nodeId}\``;
  if (seat.retired.some(({ directoryId }) => directoryId === replica.directoryId)) {
    return {
      kind: 'voter-duplicated',
      cause: `it runs with ${describe(replica)}, which was replaced earlier`,
      nextStep: `start it with its newer directory. If that one is lost, ${replace}`,
    };
  }
  const kind = 'voter-emptied';
  if (answeringId !== replica.directoryId) {
    return {
      kind,
      cause: `its new ${describe(replica)} does not answer at the voter's address, ${voter?.address ?? seat.openAddress}`,
      nextStep: `check its node.id and the network. If it has moved, ${replace}`,
    };
  }
  // A replacement that has removed the voter is always completed.
  if (voter !== undefined) {
    if (hold !== undefined) return { kind, cause: `it has a new directory, and ${hold}`, nextStep: replace };
    // A time far in the future comes from a clock that was wrong.
    const recent = seat.retired.filter(
      ({ directoryId, timeMs }) =>
        directoryId !== voter.directoryId && Math.abs(wallMs - timeMs) < RECENT_MINUTES * 60_000,
    );
    if (recent.length >= RECENT_MAX) {
      return {
        kind,
        cause: `it has a new directory again, after ${recent.length} replacements within ${RECENT_MINUTES} minutes`,
        nextStep: `check that its metadata.log.dir outlasts a restart, and that no other process has its id. Then wait, or ${replace}`,
      };
    }
  }
  if (behindMs < RUNNING_SILENT_MS_MAX) return undefined;
  return { kind, cause: `its new ${describe(replica)} still copies the metadata`, nextStep: BY_ITSELF };
}

function rivalry(replicas: readonly Replica[]): VoterWait {
  return {
    kind: 'voter-duplicated',
    cause: `two processes run, with ${replicas.map(describe).join(' and ')}`,
    nextStep: 'stop the one that `moldau cluster quorum` lists as an observer, or give it another node.id',
  };
}

function vacancy({ nodeId, retired }: VoterSeatRecord): VoterWait {
  return {
    kind: 'voter-emptied',
    cause: 'it fell silent while the vote passed to its new directory',
    nextStep: `start it. If it is gone for good, run \`moldau cluster quorum remove --id ${nodeId} --directory=${retired.at(-1)?.directoryId}\``,
  };
}

function describe({ directoryId, address }: Replica): string {
  return `directory ${directoryId} at ${address}`;
}
