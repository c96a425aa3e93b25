import { counted } from '@moldau/base';
import { type Admin, type MoldauError, PartialFailureError, type PartitionMove, partitionKey } from '@moldau/client';
import { REASSIGNMENT_RATE } from '@moldau/settings';
import type { Call } from './call.ts';
import type { PlannedMove } from './move-plans.ts';

/** Moves in one request: well below the limit of the controller (100,000 replicas). */
const MOVES_PER_REQUEST_MAX = 1_000;
/** Partitions that a warning names. It counts more. */
const NAMED_MAX = 3;

/** Returns the request for a move, which fails if the partition is no longer as the plan has found it. */
export function moveRequestOf({ topic, topicId, partition, from, to }: PlannedMove): PartitionMove {
  return { topic, partition, replicas: to, expectedTopicId: topicId, expectedReplicas: from };
}

/** Returns a sentence for each number of copies to which the moves reduce partitions. */
export function moveWarnings(moves: readonly PlannedMove[]): string[] {
  const reduced = moves.filter(({ from, to }) => to.length < from.length);
  return [...Map.groupBy(reduced, ({ to }) => to.length)].map(([copies, some]) => {
    const who = some.length > NAMED_MAX ? `${some.length} partitions` : some.map(partitionKey).join(', ');
    return copies === 1
      ? `only one copy of ${who} remains: its records cannot be used while that broker is down, and are lost with its disk`
      : `only ${copies} copies of ${who} remain, which is fewer than now`;
  });
}

/** Returns the sentences on what a cancellation does. @param moves from `planCancel` */
export function cancelEffect(moves: readonly PlannedMove[]): string {
  if (moves.length === 0) return 'none of these partitions is being reassigned';
  const copies = moves.reduce((sum, { removing }) => sum + removing.length, 0);
  const deleted =
    copies === 0 ? '' : `, and deletes ${counted(copies, 'new replica')} at once. Another move copies from the start`;
  return `this returns ${counted(moves.length, 'partition')} to the earlier replicas${deleted}`;
}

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
