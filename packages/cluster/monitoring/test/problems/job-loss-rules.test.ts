import { QueueCounts, QueuePartition } from '@moldau/proto';
import { expect, test } from 'vitest';
import { JobLossRules } from '../../src/problems/job-loss-rules.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** The share group `q` in a partition of `t` at one check. Checks are an hour apart. */
interface Moment extends Partial<QueueCounts>, Partial<Pick<QueuePartition, 'groupId' | 'isDeclared'>> {
  readonly stored?: number;
  readonly isSilent?: boolean;
  readonly retentionMs?: number;
}

function told(moments: readonly Moment[]): string[] {
  const rules = new JobLossRules();
  for (const [hour, moment] of moments.entries()) {
    const { groupId = 'q', isDeclared = false, stored = 0, isSilent, retentionMs = 7 * DAY_MS, ...given } = moment;
    const counts = isSilent ? undefined : QueueCounts.create(given);
    rules.step({
      queues: [{ ...QueuePartition.create({ groupId, topic: 't', isDeclared, counts }), storedDeleted: stored }],
      nowMs: hour * HOUR_MS,
      wallMs: hour * HOUR_MS,
      configOf: () => ({ retentionMs, mirrorState: 'none' }),
    });
  }
  return rules.problems.map(({ summary, isWarning }) => `${summary}${isWarning ? '' : '!'}`);
}

const hours = (length: number, moment: Moment): Moment[] => Array.from({ length }, () => moment);
const LOST = 'queue q has lost up to 2 jobs of t';
const AT_RISK = 'queue q will soon lose jobs of t';
const STOPPED = { deleted: 5, stored: 3 };
const GONE_ON = { deleted: 5, stored: 5 };
const OLD = { waiting: 1, oldestMs: 6 * DAY_MS };

test.each<[string, Moment[], string[]]>([
  ['a stopped group, at the first check', [STOPPED], [`${LOST}!`]],
  ['a group that stays stopped', hours(50, STOPPED), [`${LOST}!`]],
  ['a leader that does not answer', [STOPPED, { isSilent: true }], [`${LOST}!`]],
  ['workers that have gone on', [STOPPED, ...hours(23, GONE_ON)], [LOST]],
  ['workers that went on a day ago', [STOPPED, ...hours(24, GONE_ON)], []],
  ['workers that are too slow', [{ deleted: 3, stored: 3 }, GONE_ON], [LOST]],
  ['an old loss, at the first check', [GONE_ON], []],
  ['offsets that were set', [STOPPED, { deleted: 0 }], []],
  ['a queue that is declared after its loss', [STOPPED, { ...GONE_ON, isDeclared: true }], [LOST]],
  ['a declared queue', [{ ...STOPPED, ...OLD, isDeclared: true }], []],
  ['a console consumer', [{ ...STOPPED, groupId: 'console-share-consumer' }], []],
  ['an old job', [OLD], [AT_RISK]],
  ['an old job without a limit of retention', [{ ...OLD, retentionMs: -1 }], []],
  ['a job with time left', [{ waiting: 1, oldestMs: 5 * DAY_MS }], []],
  ['a new job with an old timestamp', [{}, OLD], []],
  ['a delay beyond the retention', [{ delayed: 1, expiring: 1 }], [AT_RISK]],
])('lost jobs: %s', (_, moments, summaries) => {
  expect(told(moments)).toEqual(summaries);
});
