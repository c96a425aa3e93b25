/**
 * Finds the problems of queues, connectors, streams applications and mirrors. It needs only the series and the reports,
 * which are the same on every broker.
 */
import { counted, type Series, type SeriesMeasure, type SeriesSet } from '@moldau/base';
import { SHARE_STATE_TOPIC } from '@moldau/coordinators';
import { type ClusterImage, normalWaitMs, shareGroupConfig, topicByName } from '@moldau/metadata';
import type { ClusterProblem, MergedReport, UncheckedPart } from '@moldau/proto';
import type { SeriesView } from '../series/series-view.ts';
import { RECENT_STEPS, type Values } from './growth.ts';
import { queueProblems } from './queue-rules.ts';
import { runningWorkProblems, type WorkFacts } from './work-rules.ts';

/**
 * A queue that is missing from this many samples is no longer checked. It has been deleted, or its partitions have a
 * problem of their own.
 */
const ABSENT_STEPS = 3;

export const WORK_KINDS = ['connector', 'application', 'mirror'] as const;

export interface QueueFindings {
  readonly problems: readonly ClusterProblem[];
  readonly unchecked: readonly UncheckedPart[];
  readonly names: readonly string[];
}

export function queueFindings(view: SeriesView, image: ClusterImage): QueueFindings {
  const namesOf = (some: readonly Series[]): string[] => [...new Set(some.map(({ name }) => name))];
  const latest = view.read({ scope: 'queue', measures: ['oldestSeconds', 'failed'], steps: ABSENT_STEPS });
  if (latest.series.length === 0 && topicByName(image, SHARE_STATE_TOPIC) === undefined)
    return { problems: [], unchecked: [], names: [] };
  const isSuspect = ({ name, measure, values }: Series): boolean => {
    const valueMin = measure === 'failed' ? 1 : normalWaitMs(image, name) / 1000;
    return values.some((value = 0) => value >= valueMin);
  };
  const steps = RECENT_STEPS + 1;
  const names = namesOf(latest.series.filter(isSuspect));
  const history = names.length === 0 ? { ...latest, series: [] } : view.read({ scope: 'queue', names, steps });
  const sampled = view.read({ scope: 'cluster', measures: ['recordsIn'], steps }).series[0]?.values ?? [];
  const valuesOf = lookup(history);
  const problems = history.series.flatMap(({ name, topic, measure, values, atLeast }) => {
    if (measure !== 'waiting') return [];
    // Use the lower bound where the number of waiting jobs is unknown, because a large backlog is counted only in part.
    const waiting = values.map((count, index) => count ?? atLeast.get(index));
    const of = (wanted: SeriesMeasure): Values => valuesOf(name, topic, wanted);
    // A queue is new if it was missing from the two complete samples before its first one. Its count of failed jobs
    // then starts at 0, so that jobs that failed before its first sample are reported too.
    const first = waiting.findIndex((each) => each !== undefined);
    const isNew = sampled[first - 1] !== undefined && sampled[first - 2] !== undefined;
    return queueProblems({
      ...history,
      name,
      topic,
      normalMs: normalWaitMs(image, name),
      config: shareGroupConfig(image, name),
      waiting,
      isPartlyCounted: values[waiting.findLastIndex((each) => each !== undefined)] === undefined,
      running: of('running'),
      oldestSeconds: of('oldestSeconds'),
      done: of('done'),
      rateLimited: of('rateLimited'),
      failed: of('failed').map((level, index) => (isNew && index < first ? 0 : level)),
    });
  });
  const unknown = namesOf(
    latest.series.filter(({ measure, values }) => measure !== 'failed' && values.at(-1) === undefined),
  );
  const unchecked = [
    unknown.length > 0 && { part: counted(unknown.length, 'queue'), reason: 'the last count of jobs is incomplete' },
    latest.missing.length > 0 && { part: 'some queues', reason: 'not all brokers have counted their jobs' },
    latest.hasDropped && { part: 'further queues', reason: 'there are too many' },
  ];
  return { problems, unchecked: unchecked.filter((each) => each !== false), names: namesOf(latest.series) };
}

export function workFacts(reports: readonly MergedReport[], image: ClusterImage, wallMs: number): WorkFacts[] {
  return reports.flatMap(({ work, ...report }) => {
    if (work === undefined) return [];
    const missingTopics = [...work.reads, ...work.writes].filter((name) => topicByName(image, name) === undefined);
    return { ...report, work, wallMs, normalMs: normalWaitMs(image, work.groupId), missingTopics };
  });
}

export function workFindings(view: SeriesView, works: readonly WorkFacts[]): ClusterProblem[] {
  return WORK_KINDS.flatMap((scope) => {
    const history = view.read({ scope, steps: RECENT_STEPS });
    const valuesOf = lookup(history);
    return works.flatMap((facts) => {
      if (facts.kind !== scope) return [];
      const of = (measure: SeriesMeasure): Values => valuesOf(facts.work.name, '', measure);
      const losses = { deadLetters: of('deadLetters'), lateRecords: of('lateRecords') };
      return runningWorkProblems(facts, { ...history, ...losses, lag: of('lag'), recordsOut: of('recordsOut') });
    });
  });
}

function lookup({ series }: SeriesSet): (name: string, topic: string, measure: SeriesMeasure) => Values {
  const all = new Map(series.map(({ name, topic, measure, values }) => [`${measure} ${topic} ${name}`, values]));
  return (name, topic, measure) => all.get(`${measure} ${topic} ${name}`) ?? [];
}
