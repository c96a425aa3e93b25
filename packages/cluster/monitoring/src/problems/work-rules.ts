/**
 * Finds the problems of connectors, streams applications and mirrors in their reports. The three are called "work"
 * here.
 */

import { counted, durationText, lagTrend, type SeriesSet, shortened, TREND_STEPS } from '@moldau/base';
import { MIRROR_SOURCE_TASK, problemOf } from '@moldau/metadata';
import type { ClusterProblem, MergedReport, ReportedTask, WorkReport } from '@moldau/proto';
import { growthOf, type Values } from './growth.ts';
import { letterTopicWord } from './letter-topic-word.ts';

/** It outlasts an election in a mirror's source. The normal wait is too long for an operator who must decide on a failover. */
const SOURCE_SILENT_MS = 5_000;

export interface WorkFacts extends Pick<MergedReport, 'kind' | 'isSilent' | 'heardMs'> {
  readonly work: WorkReport;
  readonly wallMs: number;
  readonly normalMs: number;
  /** The topics that it reads or writes, and that do not exist. */
  readonly missingTopics: readonly string[];
}

/** The recent history of one connector, streams application or mirror. */
export interface WorkSeries extends Pick<SeriesSet, 'stepMs' | 'endMs'> {
  readonly deadLetters: Values;
  readonly lateRecords: Values;
  readonly lag: Values;
  readonly recordsOut: Values;
}

/**
 * Whether a connector, application or mirror commits no offsets on purpose: it is paused, or holds records back. If one
 * of its tasks hangs meanwhile, that task is reported as waiting.
 */
export function pausesCommits({ work, isSilent }: MergedReport): boolean {
  return work !== undefined && (isPaused(work.tasks) || (work.isCollecting && !isSilent));
}

/**
 * Returns a problem if a connector, application or mirror has stopped: a task has failed or waits too long, a topic
 * is missing, or no report arrives.
 */
export function stoppedWorkProblems(facts: WorkFacts): ClusterProblem[] {
  const { kind, work, isSilent, heardMs, wallMs, normalMs, missingTopics } = facts;
  const { tasks, name } = work;
  const subject = { kind, name };
  const title = `${kind} ${shortened(name)}`;
  const inState = (wanted: string): ReportedTask[] =>
    tasks.filter(({ state }) => state === wanted).sort((left, right) => left.sinceMs - right.sinceMs);
  const about = (some: readonly ReportedTask[], verb: string): Partial<ClusterProblem> => ({
    subject,
    summary: `${title} ${verb}${some.length < tasks.length ? ` in ${some.length} of ${tasks.length} tasks` : ''}`,
    cause: some[0]?.reason ?? '',
    sinceMs: some[0]?.sinceMs,
    isSinceExact: true,
  });
  const failed = inState('failed');
  if (failed.length > 0)
    return [
      problemOf('task-failed', {
        ...about(failed, 'has failed'),
        nextStep: `fix the cause, then restart the ${kind}${kind === 'connector' ? ' on its page or with `moldau connect restart`' : ''}`,
      }),
    ];
  if (isSilent && !isPaused(tasks)) {
    const cause = 'its processes have crashed, hang, or cannot reach the brokers';
    const nextStep = `look in their logs, and start ${kind === 'connector' ? 'a Connect worker' : 'it'} again`;
    const summary = `${title} has stopped reporting to the brokers`;
    return [problemOf('worker-silent', { subject, summary, cause, nextStep, sinceMs: heardMs, isSinceExact: true })];
  }
  if (lacksTopic(facts))
    return [
      problemOf('task-waiting', {
        subject,
        isWarning: false,
        summary: `${title} is waiting for a topic that does not exist`,
        cause: `the topic ${missingTopics[0]} was deleted, or never created`,
        nextStep: `undelete or create the topic, or stop the ${kind}`,
        topics: missingTopics.slice(0, 1).map((topic) => ({ topic, partitions: [] })),
      }),
    ];
  const source = inState('waiting').find(({ id }) => kind === 'mirror' && id === MIRROR_SOURCE_TASK);
  if (source !== undefined && Number.isFinite(normalMs) && wallMs - source.sinceMs >= SOURCE_SILENT_MS)
    return [
      problemOf('task-waiting', {
        ...about([source], 'is waiting'),
        summary: `${title} is waiting for its source, and copies nothing`,
        nextStep: `check the source and the network to it. If it is gone, run \`moldau mirror failover ${shortened(name)} --force\``,
      }),
    ];
  const waiting = inState('waiting').filter(({ sinceMs }) => wallMs - sinceMs >= normalMs);
  const nextStep = 'check what it waits for; it continues by itself when that is available';
  return waiting.length === 0 ? [] : [problemOf('task-waiting', { ...about(waiting, 'is waiting'), nextStep })];
}

/**
 * An application needs all its topics, and a sink one of them. Sources and mirrors create theirs. Work that has not read
 * a record yet may have started shortly before its topics.
 */
function lacksTopic({ kind, work: { tasks, reads, recordsIn }, missingTopics, wallMs, normalMs }: WorkFacts): boolean {
  const lacks =
    kind === 'application'
      ? missingTopics.length > 0
      : kind === 'connector' && reads.length > 0 && reads.every((topic) => missingTopics.includes(topic));
  return lacks && !isPaused(tasks) && (recordsIn > 0 || tasks.some(({ sinceMs }) => wallMs - sinceMs >= normalMs));
}

/**
 * Returns the problems of a running connector, application or mirror: dead letters, dropped late records, and a
 * mirror's lag.
 */
export function runningWorkProblems(facts: WorkFacts, series: WorkSeries): ClusterProblem[] {
  const { kind, work } = facts;
  const title = `${kind} ${shortened(work.name)}`;
  const growth = (rates: Values) =>
    growthOf(
      rates.map((rate = 0) => (rate * series.stepMs) / 1000),
      series,
    );
  const [dead, late] = [growth(series.deadLetters), growth(series.lateRecords)];
  const problems = [
    dead &&
      problemOf('dead-letters-growing', {
        summary: `${title} has recently sent ${counted(dead.count, 'record')} to its dead-letter topic`,
        cause: 'it could not read or process such a record',
        nextStep: `read the errors with \`moldau dead-letter list ${letterTopicWord(work.deadLetterTopics)}\`, and fix the producer or the reader`,
        sinceMs: dead.sinceMs,
        topics: work.deadLetterTopics.map((topic) => ({ topic, partitions: [] })),
      }),
    late &&
      problemOf('late-records-dropped', {
        summary: `${title} has dropped ${counted(late.count, 'late record')}`,
        cause: 'their time windows had closed before they arrived, or a join had no row of their time',
        nextStep: `see them with \`moldau dead-letter list ${letterTopicWord(work.deadLetterTopics)}\`; check the clocks and delays of the producers, or lengthen the grace period of the windows`,
        sinceMs: late.sinceMs,
      }),
    kind === 'mirror' ? laggingMirror(facts, series) : undefined,
  ];
  return problems.flatMap((each) => (each === undefined ? [] : { ...each, subject: { kind, name: work.name } }));
}

function laggingMirror({ work, normalMs, wallMs }: WorkFacts, series: WorkSeries): ClusterProblem | undefined {
  const { name, tasks, lag = 0, lagSeconds = 0 } = work;
  const direction = lagTrend(series.lag, series.stepMs)?.direction;
  // A new mirror is far behind at first. That is no problem while its lag falls.
  if (lagSeconds * 1000 < normalMs || isPaused(tasks) || (direction !== 'rising' && direction !== 'steady'))
    return undefined;
  const copied = series.recordsOut
    .slice(-TREND_STEPS)
    .reduce((sum: number, rate = 0) => sum + (rate * series.stepMs) / 1000, 0);
  // A small lag is no problem even if its records have old timestamps, because they are copied soon.
  if (series.lag.slice(-TREND_STEPS).includes(0) || lag < copied / 2) return undefined;
  return problemOf('mirror-behind', {
    summary: `mirror ${shortened(name)} is ${durationText(lagSeconds * 1000)} behind its source, with at most ${counted(lag, 'record')} waiting`,
    cause: copied === 0 ? 'it copies nothing' : 'it copies no faster than records arrive',
    nextStep: 'check its throttle and the network to the source; `moldau mirror status` shows each topic',
    sinceMs: Math.round(wallMs - lagSeconds * 1000),
  });
}

function isPaused(tasks: readonly ReportedTask[]): boolean {
  return tasks.length > 0 && tasks.every(({ state }) => state === 'paused');
}
