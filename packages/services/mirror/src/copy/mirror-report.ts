import type { OwnReport } from '@moldau/client';
import type { MirrorLink } from '@moldau/proto';
import type { CopierState } from './link-run.ts';
import { lagRecords, lagSeconds } from './partition-lag.ts';

/** Problems of a mirror that the brokers learn. `moldau mirror status` shows the others. */
const REPORTED_PROBLEMS_MAX = 10;

/** Returns what a copier tells the brokers of the target. A topic with a problem is a task that waits. */
export function mirrorReport(link: MirrorLink, { progress, copiedRecords }: CopierState, nowMs: number): OwnReport {
  const { topics = [] } = progress ?? {};
  const problems = progress === undefined ? [] : [...progress.problems, ...progress.lateWrites];
  const partitions = topics.flatMap((each) => each.partitions);
  const reasons = new Map(problems.slice(0, REPORTED_PROBLEMS_MAX).map((it) => [it.topic || 'copier', it.message]));
  const waiting = [...reasons].map(([id, reason]) => ({ id, state: 'waiting' as const, reason }));
  const isActive = link.state === 'active';
  return {
    name: link.name,
    writes: topics.map(({ topic }) => topic),
    tasks:
      isActive && waiting.length > 0 ? waiting : [{ id: 'copier', state: isActive ? 'running' : 'paused', reason: '' }],
    recordsIn: copiedRecords,
    recordsOut: copiedRecords,
    lag: progress && partitions.reduce((sum, each) => sum + lagRecords(each), 0),
    lagSeconds: progress && Math.floor(partitions.reduce((most, each) => Math.max(most, lagSeconds(each, nowMs)), 0)),
  };
}
