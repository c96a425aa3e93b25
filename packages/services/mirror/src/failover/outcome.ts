import { matchesPattern, movesAll } from '@moldau/metadata';
import type { MirrorMove, MirrorTarget } from '@moldau/proto';
import { type Call, failureOf } from '../cluster/call.ts';
import type { Runner } from '../link/move.ts';

/** An interrupted command must end soon. */
const LAST_LOOK_MS = 3_000;

export function isDecided({ phase, move: last, movedTopics, movedGroups }: MirrorTarget, move: MirrorMove): boolean {
  if (phase === 'taken-over' || (phase === 'opening' && movesAll(last))) return true;
  return (
    !movesAll(move) &&
    move.topics.every((topic) => matchesPattern(movedTopics, topic)) &&
    move.groups.every((group) => movedGroups.includes(group))
  );
}

/** Says what becomes of a failover whose command ends early. An error or an interruption alone suggests that nothing moves. */
export async function noteOutcome({ control, name, note }: Runner, move: MirrorMove, { signal }: Call): Promise<void> {
  const isInterrupted = signal?.aborted === true;
  if (!(isInterrupted || control.mayHaveBegun || control.isOwn)) return;
  const see = `see moldau mirror status ${name}`;
  try {
    // While this command hung, the operator may have forced the failover with another.
    if (isInterrupted) await control.refresh({ timeoutMs: LAST_LOOK_MS });
  } catch (error) {
    return note(`it is unknown whether the failover goes on (${failureOf(error, undefined).message}): ${see}`);
  }
  const { state, mayHaveBegun } = control;
  if (isDecided(state, move)) {
    if (state.phase === 'opening') note('the failover is already decided: a copier or the same command finishes it');
    else if (isInterrupted) note(`the failover has already happened: ${see}`);
  } else if (mayHaveBegun || state.phase === 'handing-over')
    note(`the failover may go on without this command: ${see}`);
  else if (isInterrupted) note('the failover is aborted, and has moved nothing');
}
