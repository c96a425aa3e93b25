import { MergedReport, OpenTransaction, type ReportedTask, WorkReport } from '@moldau/proto';
import { expect, test } from 'vitest';
import { DiskRules, type TopicOnDisk } from '../../src/problems/disk-rules.ts';
import { type QueueFacts, queueProblems } from '../../src/problems/queue-rules.ts';
import { transactionProblems } from '../../src/problems/transaction-rules.ts';
import {
  pausesCommits,
  runningWorkProblems,
  stoppedWorkProblems,
  type WorkSeries,
} from '../../src/problems/work-rules.ts';

const NOW_MS = 1_800_000_000_000;
const STEPS = { stepMs: 10_000, endMs: NOW_MS };
const MIB = 2 ** 20;

const steps = (at: (step: number) => number | undefined) => Array.from({ length: 70 }, (_, step) => at(step));
const flat = (value: number) => steps(() => value);
const told = (problems: readonly { kind: string; summary: string; cause: string }[]): string =>
  problems.map(({ kind, summary, cause }) => `${kind}: ${summary} <- ${cause}`).join('\n');
const NOTHING = /^$/;
const CONFIG = { deadLetterTopic: '', isPaused: false, rateLimit: 0, rateWindowMs: 60_000 };
const LIMITED = { ...CONFIG, rateLimit: 5 };
const IDLE = { waiting: flat(0), running: flat(0), oldestSeconds: flat(0), done: flat(0), failed: flat(0) };
const QUEUE = { ...STEPS, ...IDLE, name: 'q', topic: 't', normalMs: 120_000, config: CONFIG, rateLimited: flat(0) };
const AGING = { waiting: flat(50), oldestSeconds: steps((at) => at * 10) };

test.each<[string, Partial<QueueFacts>, RegExp]>([
  ['no worker', AGING, /^queue-aging: queue q has 50 jobs waiting, the oldest for 12 min <- no worker/],
  ['a pause', { ...AGING, config: { ...CONFIG, isPaused: true } }, /^queue-paused: .* <- the queue is paused/],
  [
    'a rate limit',
    { ...AGING, config: LIMITED, rateLimited: steps((at) => at % 3) },
    /^queue-rate-limited: .*only 5 jobs in/,
  ],
  ['a rate limit and no worker', { ...AGING, config: LIMITED }, /^queue-aging: .* <- no worker/],
  ['hanging workers', { ...AGING, running: flat(2) }, /have taken 2 jobs, and finish none/],
  ['slow workers', { ...AGING, done: flat(0.25) }, /only 15 jobs a minute/],
  ['one partition is left', { ...AGING, done: flat(100) }, /leave the oldest/],
  [
    'a poison job during a failover',
    { failed: steps((at) => (at === 50 ? undefined : at < 50 ? 7 : 8)) },
    /given up 1 job /,
  ],
  ['failures long ago', { failed: steps((at) => (at < 5 ? 0 : 7)) }, NOTHING],
  ['a reset', { failed: steps((at) => (at < 50 ? 7 : 0)) }, NOTHING],
  ['a burst that drains', { ...AGING, waiting: steps((at) => 800 - at * 10), done: flat(1) }, NOTHING],
  ['old timestamps', { waiting: flat(5), oldestSeconds: flat(9_000), done: flat(10) }, NOTHING],
  ['an old job has just come', { ...AGING, waiting: steps((at) => Number(at > 67)) }, NOTHING],
  ['abandoned', { ...AGING, oldestSeconds: flat(400_000) }, NOTHING],
  ['nightly', { ...AGING, normalMs: 90_000_000 }, NOTHING],
])('queue rules: %s', (_, given, expected) => {
  expect(told(queueProblems({ ...QUEUE, ...given }))).toMatch(expected);
});

test('queue rules: a pause names the command that ends it', () => {
  const [problem] = queueProblems({ ...QUEUE, ...AGING, config: { ...CONFIG, isPaused: true } });
  expect(problem?.nextStep).toContain('`moldau queue resume q`');
});

const task = (state: string, ageMs = 600_000): ReportedTask => ({
  id: '0',
  state,
  sinceMs: NOW_MS - ageMs,
  reason: 'why',
});
test.each<[string, string, Partial<WorkReport>, boolean]>([
  ['a sink of it', 'connector', { reads: ['gone'] }, true],
  ['a sink with another topic', 'connector', { reads: ['gone', 'kept'] }, false],
  ['a source, which creates it', 'connector', { writes: ['gone'] }, false],
  ['an application with another topic', 'application', { reads: ['gone', 'kept'] }, true],
  ['a paused sink', 'connector', { reads: ['gone'], tasks: [task('paused')] }, false],
  ['a sink that has just started', 'connector', { reads: ['gone'], recordsIn: 0 }, false],
])('work rules: a missing topic and %s', (_, kind, given, stands) => {
  const work = WorkReport.create({ recordsIn: 1, tasks: [task('running', 0)], ...given });
  const times = { heardMs: NOW_MS, wallMs: NOW_MS, normalMs: 120_000 };
  const problems = stoppedWorkProblems({ kind, work, isSilent: false, missingTopics: ['gone'], ...times });
  expect(problems).toMatchObject(stands ? [{ isWarning: false, topics: [{ topic: 'gone' }] }] : []);
});

const LAGGING = { lag: 5_000, lagSeconds: 600 };

test.each<[string, Partial<WorkReport> & { isSilent?: true }, Partial<WorkSeries>, RegExp]>([
  ['a failed task', { tasks: [task('failed', 0), task('waiting')] }, {}, /^task-failed: .* in 1 of 2 tasks <- why$/],
  ['a long wait', { tasks: [task('waiting')] }, {}, /^task-waiting: .* <- why$/],
  ['a start', { tasks: [task('waiting', 30_000)] }, {}, NOTHING],
  ['silence', { tasks: [task('running')], isSilent: true }, {}, /^worker-silent/],
  ['a pause', { tasks: [task('paused')], isSilent: true, ...LAGGING }, { lag: flat(5_000) }, NOTHING],
  ['dead letters', {}, { deadLetters: steps((at) => (at === 60 ? 0.3 : 0)) }, /^dead-letters-growing: .* 3 records/],
  ['late records', {}, { lateRecords: flat(1) }, /^late-records-dropped: .* 600 late records/],
  [
    'a slow mirror',
    LAGGING,
    { lag: steps((at) => 4_000 + at), recordsOut: flat(5) },
    /^mirror-behind: .* 10 min behind/,
  ],
  ['a first copy', LAGGING, { lag: steps((at) => 9_000 - at * 50), recordsOut: flat(5) }, NOTHING],
  ['old timestamps', LAGGING, { lag: flat(5_000), recordsOut: flat(10_000) }, NOTHING],
])('work rules: %s', (_, { isSilent = false, ...work }, series, expected) => {
  const facts = {
    kind: 'mirror',
    work: WorkReport.create(work),
    isSilent,
    heardMs: NOW_MS,
    wallMs: NOW_MS,
    normalMs: 120_000,
    missingTopics: [],
  };
  const past = { ...STEPS, deadLetters: [], lateRecords: [], lag: [], recordsOut: [], ...series };
  expect(told([...stoppedWorkProblems(facts), ...runningWorkProblems(facts, past)])).toMatch(expected);
});

test.each([
  [['dlq.a'], 'dlq.a'],
  [['dlq.a', 'dlq.b'], 'DEAD_LETTER_TOPIC'],
  [['two words'], 'DEAD_LETTER_TOPIC'],
])('work rules: the advice for letters in %j lists %s', (deadLetterTopics, word) => {
  const work = WorkReport.create({ deadLetterTopics });
  const facts = { kind: 'connector', work, isSilent: false, heardMs: NOW_MS, wallMs: NOW_MS, normalMs: 120_000 };
  const past = { ...STEPS, deadLetters: flat(1), lateRecords: [], lag: [], recordsOut: [] };
  expect(runningWorkProblems({ ...facts, missingTopics: [] }, past)[0]?.nextStep).toContain(`dead-letter list ${word}`);
});

test('work rules: a sink that collects excuses its group, and one with a mere note does not', () => {
  const works = [true, false].map((isCollecting) => WorkReport.create({ tasks: [task('running')], isCollecting }));
  expect(works.map((work) => pausesCommits(MergedReport.create({ work })))).toEqual([true, false]);
});

/** Each story gives the MiB of the topic `logs` and of foreign files at a step. A larger topic does not grow. */
test.each<[string, (step: number) => [number, number], Partial<TopicOnDisk['config']>, RegExp]>([
  ['a topic fills it', (at) => [at * 30, 0], {}, /full in about 3\d min <- topic logs takes .*180.0 MiB a minute/],
  ['a topic begins to fill it', (at) => [Math.max(0, at - 20) * 100, 0], {}, /full in about 11 min/],
  ['a topic fills it in hours', (at) => [at * 2, 0], {}, /full in about 9 h/],
  ['retention comes too late', (at) => [at * 30, 0], { localRetentionMs: 86_400_000 }, /topic logs/],
  ['another program fills it', (at) => [0, at * 30], {}, /files outside/],
  ['little is free', () => [0, 6_000], {}, /nearly full <- topic big/],
  ['nothing is free', () => [0, 7_000], {}, /is full/],
  [
    'saw teeth of retention by size',
    (at) => [1_000 + ((at * 30) % 1_000), 0],
    { localRetentionBytes: 1_000 * MIB },
    NOTHING,
  ],
  ['saw teeth of retention by age', (at) => [1_800 + ((at * 30) % 1_000), 0], { localRetentionMs: 600_000 }, NOTHING],
  ['eviction keeps up', (at) => [(at * 30) % 1_000, 0], { isTiered: true, localRetentionBytes: 0 }, NOTHING],
  ['eviction has stopped', (at) => [at * 30, 0], { isTiered: true, localRetentionBytes: 0 }, /full in.*topic logs/],
  ['one large write', (at) => [at < 100 ? 0 : 4_000, 0], {}, NOTHING],
  ['slow growth', (at) => [at / 10, 0], {}, NOTHING],
])('disk rules: %s', (_, story, retention, expected) => {
  const rules = new DiskRules();
  const config = {
    localRetentionBytes: -1,
    localRetentionMs: -1,
    segmentBytes: 1_000 * MIB,
    isTiered: false,
    ...retention,
  };
  for (let at = 0; at < 400 && rules.problem === undefined; at++) {
    const [logs, foreign] = story(at);
    const freeBytes = (7_000 - logs - foreign) * MIB;
    const topics = new Map(
      Object.entries({ big: 3_000, logs }).map(([name, size]) => [
        name,
        { bytes: size * MIB, copiedBytes: 0, partitions: [0], config },
      ]),
    );
    rules.step({
      ...STEPS,
      nodeId: 1,
      path: '/d',
      wallMs: NOW_MS,
      freeBytes,
      roomBytes: freeBytes,
      isWaitingForSpace: false,
      totalBytes: 10_000 * MIB,
      topics,
    });
  }
  expect(told(rules.problem ? [rules.problem] : [])).toMatch(expected);
});

test('disk rules: the copy of a reassignment makes no trend, and hides none', () => {
  const config = { localRetentionBytes: -1, localRetentionMs: -1, segmentBytes: 1_000 * MIB, isTiered: false };
  const problemWith = (producedMib: number): string => {
    const rules = new DiskRules();
    for (let at = 0; at < 60; at++) {
      const bytes = at * (30 + producedMib) * MIB;
      const freeBytes = 7_000 * MIB - bytes;
      const topics = new Map([['logs', { bytes, copiedBytes: at && 30 * MIB, partitions: [0], config }]]);
      const space = { freeBytes, roomBytes: freeBytes, totalBytes: 10_000 * MIB, isWaitingForSpace: false };
      rules.step({ ...STEPS, ...space, nodeId: 1, path: '/d', wallMs: NOW_MS, topics });
    }
    return told(rules.problem ? [rules.problem] : []);
  };
  expect(problemWith(0)).toMatch(NOTHING);
  expect(problemWith(30)).toMatch(/full in about .*180.0 MiB a minute/);
});

test.each<[string, Partial<OpenTransaction>, boolean, RegExp]>([
  ['its coordinator knows it', {}, true, /of shop .* its timeout is 15 min/],
  ['its markers wait', { isEnding: true }, true, /outcome is decided/],
  ['no coordinator knows it', { producerId: 8 }, true, /of producer 7 .* never time out/],
  ['its producer has gone on elsewhere', { topics: [] }, true, /never time out/],
  ['a coordinator is silent', { producerId: 8 }, false, /coordinators do not answer/],
])('transaction rules: %s', (_, given, isComplete, expected) => {
  const known = {
    transactionalId: 'shop',
    producerId: 7,
    timeoutMs: 900_000,
    topics: [{ topic: 't', partitions: [0] }],
  };
  const blocked = { topic: 't', partition: 0, offset: 3, producerId: 7, openMs: 200_000 };
  const transactions = [OpenTransaction.create({ ...known, ...given })];
  expect(told(transactionProblems([blocked], { transactions, isComplete }, NOW_MS))).toMatch(expected);
});
