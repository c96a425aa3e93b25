import { someNames } from '../../cluster/some-names.ts';
import type { SyncProblem, SyncRound } from '../state-sync.ts';

export interface Problem {
  readonly text: string;
  readonly severity: SyncProblem['severity'];
}

/** A problem of a group or a queue. */
export interface GroupProblem extends Problem {
  readonly groupId: string;
  /** The partition, if the problem has one. */
  readonly at?: string;
}

/** Returns one problem for all partitions of a group that have the same. A group that stays holds up no failover. */
export function syncProblems(
  noun: 'group' | 'queue',
  problems: readonly GroupProblem[],
  { handover }: SyncRound,
): SyncProblem[] {
  return [...Map.groupBy(problems, ({ groupId, text }) => `${text} ${groupId}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ groupId, text, severity }): SyncProblem => {
      const places = same.flatMap(({ at }) => at ?? []);
      const message = `${noun} ${groupId}${places.length === 0 ? '' : ` in ${someNames(places)}`}: ${text}`;
      return { topic: '', message, severity: handover?.movesGroup(groupId) === false ? 'harmless' : severity };
    }),
  );
}

/** Whether this round copies the group for the last time. */
export function isLastRound({ handover }: SyncRound, groupId: string): boolean {
  return handover?.isFinal === true && handover.movesGroup(groupId);
}

/** Waits until the changed positions of these groups are not ahead of the consistent point. Returns a problem for each if they are. */
export async function aheadOfPoint({ awaitPoint }: SyncRound, groupIds: readonly string[]): Promise<GroupProblem[]> {
  const why = groupIds.length === 0 ? undefined : await awaitPoint(groupIds);
  const text = `its position is not copied, because ${why}`;
  return why === undefined ? [] : groupIds.map((groupId) => ({ groupId, text, severity: 'pending' }));
}
