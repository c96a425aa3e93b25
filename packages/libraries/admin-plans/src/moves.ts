import { type Admin, type MoldauError, PartialFailureError, type PartitionMove } from '@moldau/client';
import { REASSIGNMENT_RATE } from '@moldau/settings';
import type { Call } from './call.ts';

/** Moves in one request: well below the limit of the controller (100,000 replicas). */
const MOVES_PER_REQUEST_MAX = 1_000;

/** Starts or cancels moves, and reports each one that is refused. @throws an error that concerns all of them */
export async function alterMoves(
  admin: Admin,
  moves: readonly PartitionMove[],
  call: Call,
  onRefused: (partitionKey: string, error: MoldauError) => void,
): Promise<void> {
  for (let at = 0; at < moves.length; at += MOVES_PER_REQUEST_MAX) {
    try {
      await admin.alterPartitionReassignments(moves.slice(at, at + MOVES_PER_REQUEST_MAX), call);
    } catch (failure) {
      if (!(failure instanceof PartialFailureError)) throw failure;
      for (const { name, error } of failure.outcomes) if (error !== undefined) onRefused(name, error);
    }
  }
}

/** Limits all moves of the cluster; undefined removes the limit. @throws MoldauError */
export function setMoveRate(admin: Admin, bytesPerSecond: number | undefined, call: Call): Promise<void> {
  const value = bytesPerSecond === undefined ? undefined : String(bytesPerSecond);
  return admin.alterConfigs([{ type: 'cluster', name: '', setting: REASSIGNMENT_RATE, value }], call);
}
