import type { GroupActivity } from '@moldau/coordinators';
import { expect, test } from 'vitest';
import { NO_RECORD } from '../../src/lag/lag-protocol.ts';
import type { CountedBacklog } from '../../src/problems/backlog-counts.ts';
import type { GroupFacts } from '../../src/problems/group-facts.ts';
import { GroupRules } from '../../src/problems/group-rules.ts';

const START_MS = 1_800_000_000_000;
const DAY = 86_400;
const memberOf = (topic: string) => ({
  clientId: 'app',
  clientHost: '/10.0.0.7',
  topics: [{ topic, partitions: [0, 1] }],
});
const AT_41 = { topic: 't', partition: 0, offset: 41 };
const SPENT = { handlerMs: 6_000, commitMs: 14_000, fetchMs: 20, otherMs: 0 };
const GONE = { members: [], emptyMs: 300_000 };

/** Partition 0 of `t` at one second. The group keeps up in partition 1. */
interface Moment extends Partial<Omit<GroupFacts, 'activity'>>, Partial<GroupActivity> {
  readonly offset: number;
  readonly end: number | undefined;
  readonly ageSeconds?: number;
  readonly timestampMs?: number;
  readonly start?: number;
  readonly expiringEnd?: number;
  readonly thinnedEnd?: number;
  readonly isAssumed?: boolean;
  readonly backlog?: CountedBacklog;
}

type Story = (second: number) => Moment;

function watch(story: Story, seconds: number) {
  const rules = new GroupRules();
  const alarms: number[] = [];
  for (let second = 0; second <= seconds; second += 10) {
    const { offset, end, ageSeconds = 1, ...given } = story(second);
    const wallMs = START_MS + second * 1000;
    const { timestampMs = end === offset ? NO_RECORD : wallMs - ageSeconds * 1000, isAssumed = false } = given;
    const positions = [
      {
        partition: 0,
        offset,
        lag: end === undefined ? undefined : end - offset,
        timestampMs,
        isAssumed,
        start: given.start,
        expiringEnd: given.expiringEnd,
        thinnedEnd: given.thinnedEnd,
        backlog: given.backlog,
      },
      { partition: 1, offset: second, lag: 0, timestampMs: NO_RECORD },
    ];
    rules.step({
      groupId: 'g',
      nowMs: second * 1000,
      wallMs,
      normalMs: 120_000,
      topics: new Map([['t', positions]]),
      rebalances: [],
      hasLeader: () => true,
      isMirrored: () => false,
      retentionMs: () => -1,
      activity: {
        members: [memberOf('t')],
        isRebalancing: false,
        generation: 9,
        emptyMs: undefined,
        commitAgeMs: () => 0,
        ...given,
      },
      ...given,
    });
    if (rules.problems.length > 0) alarms.push(second);
  }
  return { alarms, rules };
}

const floor = (second: number, step: number): number => second - (second % step);
const rebalancesAt = (seconds: readonly number[]) =>
  seconds.map((at) => ({ timeMs: START_MS + at * 1000, cause: 'a left' }));

test.each<[string, Story, string, string]>([
  [
    'one partition stands while nothing is written',
    () => ({ offset: 41, end: 50 }),
    'stalled',
    'consumer app on 10.0.0.7 is assigned partition t/0, and commits no new offsets for it',
  ],
  [
    'its consumer tells the record at which it hangs',
    (s) => ({ offset: 40, end: 50, members: [{ ...memberOf('t'), stuckAt: { ...AT_41, forMs: s * 1000 } }] }),
    'stalled',
    'consumer app on 10.0.0.7 is assigned partition t/0, and does not get past offset 41',
  ],
  ['it has no members', (s) => ({ offset: 0, end: s + 1, ...GONE }), 'stalled', 'no consumer runs'],
  [
    'its partition has lost its leader',
    (s) => ({ offset: 0, end: s < 30 ? 5 : undefined, hasLeader: () => s < 30 }),
    'stalled',
    'partition t/0 has no leader',
  ],
  [
    'it keeps rebalancing',
    () => ({ offset: 0, end: 5, rebalances: rebalancesAt([100, 250, 400]) }),
    'stalled',
    'keep joining and leaving, 3 times',
  ],
  [
    'it has rebalanced only while a clock was a day ahead',
    () => ({ offset: 0, end: 5, rebalances: rebalancesAt([86_500, 86_510, 86_520]) }),
    'stalled',
    'is assigned partition t/0',
  ],
  [
    'its members once joined together',
    () => ({ offset: 0, end: 5, rebalances: rebalancesAt([10, 11, 12]) }),
    'stalled',
    'is assigned partition t/0',
  ],
  ['it hangs before its first commit', () => ({ offset: 0, end: 5, isAssumed: true }), 'stalled', 'never committed'],
  ['it is too slow', (s) => ({ offset: s, end: 5 * s }), 'behind', 'more slowly'],
  ['its client reports no times', (s) => ({ offset: s, end: 5 * s }), 'behind', 'no report of where its time goes'],
  [
    'its consumer tells where its time goes',
    (s) => ({ offset: s, end: 5 * s, members: [{ ...memberOf('t'), timeSpent: SPENT }] }),
    'behind',
    'consumer app on 10.0.0.7 spends 70% of its time waiting for commits, 30% in its handler',
  ],
  [
    'its consumer stands in a commit',
    () => ({ offset: 41, end: 50, members: [{ ...memberOf('t'), timeSpent: SPENT }] }),
    'stalled',
    'commits no new offsets for it; it spends 70% of its time waiting for commits',
  ],
  ['it stays eight minutes behind', (s) => ({ offset: s, end: s + 480 }), 'behind', 'no faster'],
  ['it crawls while nothing is written', (s) => ({ offset: s, end: s === 0 ? 0 : 2_000 }), 'behind', 'needs 26 min'],
])('group rules: report within three minutes, and without a pause, when %s', (_, story, kind, cause) => {
  const { alarms, rules } = watch(story, 480);
  const [first = 0] = alarms;
  expect(first).toBeGreaterThanOrEqual(120);
  expect(first).toBeLessThanOrEqual(180);
  expect(alarms).toHaveLength((480 - first) / 10 + 1);
  expect(rules.problems).toMatchObject([
    { kind: `group-${kind}`, cause: expect.stringContaining(cause), topics: [{ topic: 't', partitions: [0] }] },
  ]);
  expect(rules.problems[0]?.sinceMs).toBeLessThanOrEqual(START_MS + 10_000);
});

test.each<[string, Story]>([
  ['a replay that catches up', (s) => ({ offset: 3 * s, end: 10_000 + s, ageSeconds: DAY })],
  ['a replay that commits once a minute', (s) => ({ offset: 3 * floor(s, 60), end: 10_000 + s, ageSeconds: DAY })],
  ['a reset to the start', (s) => ({ offset: s < 300 ? 10_000 + s : 3 * (s - 300), end: 10_000 + s, ageSeconds: DAY })],
  ['records with old timestamps', (s) => ({ offset: s, end: s + 3, ageSeconds: 365 * DAY })],
  [
    'an old record after a long silence',
    (s) => ({ offset: s < 950 ? 0 : 1, end: s < 900 ? 0 : 1, ageSeconds: DAY, commitAgeMs: () => DAY * 1000 }),
  ],
  ['a marker of a transaction', () => ({ offset: 9, end: 10, timestampMs: NO_RECORD })],
  ['commits once a minute', (s) => ({ offset: floor(s, 60), end: s + 5 })],
  [
    'a restart of its consumers',
    (s) => (s > 300 && s < 400 ? { offset: 300, end: s, ...GONE } : { offset: s, end: s }),
  ],
  ['a failover', (s) => ({ offset: s, end: s % 300 === 100 ? undefined : s + 2 })],
  [
    'an abandoned group',
    (s) => ({ offset: 0, end: s, members: [], emptyMs: 4 * DAY * 1000, commitAgeMs: () => 4 * DAY * 1000 }),
  ],
  ['the group of a console consumer', (s) => ({ offset: 0, end: s, ...GONE, groupId: 'console-consumer-4711' })],
  ['offsets that a mirror has copied', (s) => ({ offset: 0, end: s, members: [], isMirrored: () => true })],
  ['a topic that the group has left', (s) => ({ offset: 0, end: s, members: s < 600 ? [memberOf('other')] : [] })],
  ['a nightly job', (s) => ({ offset: 0, end: s, ...GONE, normalMs: 25 * 3_600_000 })],
])('group rules: raise no alarm for %s', (_, story) => {
  const { alarms, rules } = watch(story, 1_800);
  expect([alarms, rules.isUndecided]).toEqual([[], false]);
});

const counted = (records: number, countedEnd: number, more: Partial<CountedBacklog> = {}): CountedBacklog => {
  return { records, firstOffset: 41, countedEnd, stableEnd: 50, end: 50, isPending: false, ...more };
};

test.each<[string, Partial<Moment>, string, typeof AT_41 | undefined]>([
  ['the leader does not count', {}, 'with at most 10 records', undefined],
  ['the count has stopped early', { backlog: counted(2, 46) }, 'with at most 6 records', undefined],
  ['several records wait', { backlog: counted(4, 50) }, 'with 4 records', undefined],
  ['one record waits', { backlog: counted(1, 50) }, 'with 1 record', AT_41],
])('group rules: claim only what is known, and advise no skipping, when %s', (_, moment, count, record) => {
  const [problem] = watch(() => ({ offset: 40, end: 50, ...moment }), 180).rules.problems;
  expect(problem).toMatchObject({ summary: expect.stringContaining(count), record });
  expect(problem?.nextStep).not.toContain('past the record');
});

test('group rules: the wait for a transaction does not count against the consumer after its commit', () => {
  const open = counted(0, 41, { stableEnd: 41, end: 49 });
  const story: Story = (s) => ({ offset: 40, ...(s <= 300 ? { end: 49, backlog: open } : { end: 50 }) });
  expect(watch(story, 300).rules.problems).toMatchObject([{ kind: 'transaction-hanging', record: undefined }]);
  expect(watch(story, 400).rules.problems).toEqual([]);
});

test('group rules: a new coordinator is undecided at first, and then knows that a nightly job was missed', () => {
  const ageMs = 2 * DAY * 1000;
  const story: Story = () => ({
    offset: 0,
    end: 9,
    members: [],
    ageSeconds: 2 * DAY,
    commitAgeMs: () => ageMs,
    normalMs: 25 * 3_600_000,
  });
  expect(watch(story, 10).rules).toMatchObject({ problems: [], isUndecided: true });
  expect(watch(story, 20).rules.problems).toMatchObject([{ kind: 'group-stalled', sinceMs: START_MS - ageMs }]);
});

const idleFor = (days: number) => ({ members: [], emptyMs: days * DAY * 1000, commitAgeMs: () => days * DAY * 1000 });
const told = (all: readonly { readonly kind: string; readonly summary: string }[]): string[] =>
  all.flatMap(({ kind, summary }) => (kind === 'group-stalled' ? [] : summary));
const LOST_7 = 'group g has lost up to 7 records of t';
const AT_RISK = 'group g will soon lose records of t';
const TIERED = { offset: 3, end: 19, start: 0, ageSeconds: 6 * DAY, retentionMs: () => 7 * DAY * 1000 };

test.each<[string, Story, string[]]>([
  ['a stopped group below the start', () => ({ offset: 3, end: 19, start: 10, ...idleFor(16) }), [LOST_7]],
  ['a group without a normal wait', () => ({ offset: 3, end: 19, start: 10, normalMs: Infinity }), [LOST_7]],
  ['a console consumer', () => ({ offset: 3, end: 19, start: 10, groupId: 'console-consumer-1' }), []],
  [
    'a stopped group near the start',
    () => ({ offset: 3, end: 19, start: 0, expiringEnd: 10, ...idleFor(6) }),
    [AT_RISK],
  ],
  ['a stopped group with time left', () => ({ offset: 10, end: 19, start: 0, expiringEnd: 10, ...idleFor(6) }), []],
  ['a replay that makes progress', (at) => ({ offset: at * 10, end: 900, start: 0, expiringEnd: 800 }), []],
  ['old records outside the segments', () => ({ ...TIERED, ...idleFor(6) }), [AT_RISK]],
  ['an import with old timestamps', () => ({ ...TIERED, ...idleFor(1) }), []],
  [
    'consumers that reset a lost position',
    (at) => (at < 20 ? { offset: 3, end: 19, start: 10, ...idleFor(16) } : { offset: 19, end: 19, start: 10 }),
    [LOST_7],
  ],
  [
    'a deletion and a reset between two checks',
    (at) =>
      at < 20 ? { offset: 3, end: 19, start: 0, expiringEnd: 10, ...idleFor(6) } : { offset: 19, end: 19, start: 10 },
    [LOST_7],
  ],
  ['an operator who accepts the loss', (at) => ({ offset: at < 20 ? 3 : 10, end: 19, start: 10, ...idleFor(16) }), []],
  ['a group that deletes what it has read', (at) => ({ offset: at, end: at + 5, start: at, expiringEnd: at }), []],
  [
    'holes that come before a group',
    (at) => ({ offset: 3, end: 19, start: 0, thinnedEnd: at < 20 ? 0 : 10 }),
    [LOST_7],
  ],
  ['holes that a new coordinator finds', () => ({ ...TIERED, thinnedEnd: 10, ...idleFor(16) }), [LOST_7]],
  ['holes that are older than the group', () => ({ offset: 3, end: 19, start: 0, thinnedEnd: 10 }), []],
  ['a replay of holes', (at) => ({ offset: at < 30 ? 19 : 3, end: 19, start: 0, thinnedEnd: at < 20 ? 0 : 10 }), []],
  [
    'consumers that pass over holes',
    (at) => ({ offset: at < 30 ? 3 : 19, end: 19, start: 0, thinnedEnd: at < 20 ? 0 : 10 }),
    [LOST_7],
  ],
  ['a deleted marker', (at) => ({ offset: 3, end: 4, start: at < 20 ? 0 : 4, timestampMs: NO_RECORD }), []],
  [
    'one offset that was deleted before the first check',
    () => ({ offset: 3, end: 4, start: 4, timestampMs: NO_RECORD }),
    ['group g has lost up to 1 record of t'],
  ],
  ['deleted aborted records', (at) => ({ offset: 3, end: 9, start: at < 20 ? 0 : 9, timestampMs: NO_RECORD }), []],
  [
    'one record that was seen waiting',
    (at) => ({ offset: 3, end: 4, ...(at < 20 ? { start: 0 } : { start: 4, timestampMs: NO_RECORD }) }),
    ['group g has lost up to 1 record of t'],
  ],
])('lost records: %s', (_, story, summaries) => {
  expect(told(watch(story, 40).rules.problems)).toEqual(summaries);
});

test('lost records: a loss that the consumers have skipped is a warning for a day', () => {
  const story: Story = (at) => ({ offset: at === 0 ? 3 : 19, end: 19, start: 10 });
  expect(watch(story, 10).rules.problems).toMatchObject([{ kind: 'group-lost-records', isWarning: true }]);
  expect(watch(story, DAY + 60).alarms.at(-1)).toBe(DAY);
});

test('lost records: a dormant group has only a note for those who ask, and a problem when it returns', () => {
  const dormant = { offset: 3, end: 19, start: 10, ...idleFor(40) };
  const { rules } = watch(() => dormant, 20);
  expect([rules.problems, rules.notes, told(rules.dormantNotes)]).toEqual([[], [], [LOST_7]]);
  const back = watch((at) => (at < 20 ? dormant : { offset: 19, end: 19, start: 10 }), 20);
  expect(told(back.rules.problems)).toEqual([LOST_7]);
});
