import { durationText, type NodeId } from '@moldau/base';
import { FULL_DISK_STEP, problemOf, REPORTED_STALL_MS, StallMeter } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { RaftLimits } from '@moldau/raft';

/**
 * Finds that the leader's disk keeps the quorum waiting: the other voters have committed entries that the leader cannot
 * apply, because it has not written them yet. If all disks are slow, the entries are committed late too. Pure.
 */
export class OwnDiskWatch {
  readonly #limits: RaftLimits;
  #meter = new StallMeter();
  #appliedIndex = 0;
  #tickedMs = Number.NEGATIVE_INFINITY;

  constructor(limits: RaftLimits) {
    this.#limits = limits;
  }

  /** Called at each deadline of a leader. Returns true, once, when the waits add up to an election timeout. */
  isStalled(now: Readonly<Record<'nowMs' | 'commitIndex' | 'appliedIndex' | 'patienceMs', number>>): boolean {
    const elapsedMs = Math.min(now.nowMs - this.#tickedMs, this.#limits.heartbeatMs);
    const stalledMsMax = this.#limits.electionTimeoutMsMin + now.patienceMs;
    if (now.appliedIndex > this.#appliedIndex) this.#meter.progressed();
    this.#appliedIndex = now.appliedIndex;
    this.#tickedMs = now.nowMs;
    this.#meter.tick(now.commitIndex > now.appliedIndex, { elapsedMs, limitMs: 2 * stalledMsMax });
    if (this.#meter.stalledMs < stalledMsMax) return false;
    this.#meter = new StallMeter();
    return true;
  }
}

/** Returns the problem of a voter whose write takes too long. To the leader, such a voter seems to be down. */
export function ownDiskProblems(
  { nodeId, directory }: { readonly nodeId: NodeId; readonly directory: string },
  { waitedMs, patienceMs, wallMs }: Readonly<Record<'waitedMs' | 'patienceMs' | 'wallMs', number>>,
): ClusterProblem[] {
  if (waitedMs < REPORTED_STALL_MS + patienceMs) return [];
  return [
    problemOf('voter-stalled', {
      summary: `the disk of controller ${nodeId} stalls`,
      cause: `its directory ${directory} has kept a write waiting for ${durationText(waitedMs)}`,
      sinceMs: Math.round(wallMs - waitedMs),
      nodeIds: [nodeId],
    }),
  ];
}

/** Returns the problem of a voter whose disk has no space left. */
export function fullDiskProblem(
  { nodeId, directory }: { readonly nodeId: NodeId; readonly directory: string },
  isWaiting: boolean,
): ClusterProblem {
  return problemOf('voter-stalled', {
    summary: `the disk of controller ${nodeId} is full`,
    cause: `writes to ${directory} ${isWaiting ? 'wait for space' : 'use up a small reserve'}`,
    nextStep: FULL_DISK_STEP,
    nodeIds: [nodeId],
  });
}
