import { getOrCreate, utcText } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { closedSourceText, failoverProblems } from '@moldau/metadata';
import type { MirrorDifference, MirrorLink, MirrorProblem, MirrorProgress, MirrorRecord } from '@moldau/proto';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { isWorking, movedTopics } from '../cluster/link-scope.ts';
import { someNames } from '../cluster/some-names.ts';
import { ALL_TOPICS } from '../compare/recovery-points.ts';
import {
  type PartitionStatus,
  REPORT_AGE_MS_MAX,
  reportedPartitions,
  withFailoverPoints,
} from '../compare/reported-partitions.ts';
import { LinkStore } from '../link/link-store.ts';
import { describeMirror } from '../link/mirror-control.ts';

export interface LinkStatus {
  readonly link: MirrorLink;
  /** Whether a copier has reported lately. */
  readonly isCopierRunning: boolean;
  /** As of the last report. After a failover, the last report before it. */
  readonly partitions: readonly PartitionStatus[];
  /** Age of the consistent point at which a forced failover would cut the copies; undefined without one. */
  readonly pointSeconds: number | undefined;
  /** The moved topics of which nothing is left behind. */
  readonly wholeTopics: ReadonlySet<string>;
  /** Names and patterns under which the source may have further topics, as of the last report. */
  readonly unlistedTopics: readonly string[];
  readonly problems: readonly MirrorProblem[];
  /** What the link does not copy, as of the last report. */
  readonly differences: readonly MirrorDifference[];
  /** After a whole failover: which cluster has taken over last, and what comes next. */
  readonly takeover?: string | undefined;
  /** Whether a failover has begun and not ended. The link shows that only once copies are opened. */
  readonly isFailingOver?: boolean;
}

/** Describes one link, or all. Needs only the target. @throws MoldauError */
export async function describeLinks(target: Client, name: string | undefined, call: Call): Promise<LinkStatus[]> {
  const store = await LinkStore.open(target, call);
  const nowMs = partsOf(target).ports.clock.wallMs();
  return await mapConcurrently(name === undefined ? store.names() : [name], async (each) => {
    const status = statusOf(store, each, nowMs);
    const found = await describeMirror(target, status.link, call);
    const ofRecord = (found.record ? failoverProblems(found.record, found.nowMs) : []).map((it) => ({
      topic: '',
      message: `${it.summary}: ${it.nextStep}`,
    }));
    const takeover = status.link.state === 'failed-over' ? takeoverText(each, found.record) : undefined;
    const phase = found.record?.target?.phase;
    const isFailingOver = phase === 'handing-over' || phase === 'opening';
    return { ...status, takeover, isFailingOver, problems: [...ofRecord, ...status.problems] };
  });
}

/** A source does not know its mirrors, so this cannot say whether the other cluster has failed back. */
function takeoverText(name: string, record: MirrorRecord | undefined): string | undefined {
  if (record?.target?.phase === 'failing-back') return undefined;
  const closed = record && closedSourceText(record);
  if (closed !== undefined) return `${closed.summary}; ${closed.nextStep}`;
  // A generation is a time only if the record has decided the failover, and has not adopted it.
  const { takeoverGeneration = 0, term = 0 } = record?.target ?? {};
  const time = takeoverGeneration > term ? ` at ${utcText(takeoverGeneration)}` : '';
  return `this cluster took over${time} by a failover of mirror ${name}; the old source is no standby until moldau mirror failback ${name} has run there`;
}

/** @throws MoldauError RESOURCE_NOT_FOUND */
export function statusOf(store: LinkStore, name: string, nowMs: number): LinkStatus {
  const link = store.link(name);
  const progress = store.progress(name);
  const isCopierRunning = isWorking(link) && progress !== undefined && nowMs - progress.reportedMs <= REPORT_AGE_MS_MAX;
  // While a copier runs, only its own clock counts. Without one, the copies fall behind unseen.
  const atMs = isWorking(link) && !isCopierRunning ? nowMs : (progress?.reportedMs ?? nowMs);
  const wholeTopics = new Set(link.wholeTopics);
  for (const { topic } of progress?.lateWrites ?? []) for (const each of [topic, ALL_TOPICS]) wholeTopics.delete(each);
  const partitions = (progress === undefined ? [] : reportedPartitions(progress, atMs)).map((each) =>
    isWorking(link) && !isCopierRunning ? { ...each, isLagKnown: false } : each,
  );
  return {
    link,
    isCopierRunning,
    partitions: withFailoverPoints(partitions, link, wholeTopics),
    pointSeconds: progress && isWorking(link) ? pointSeconds(progress, atMs) : undefined,
    wholeTopics,
    unlistedTopics: progress?.unlistedTopics ?? [],
    problems: [
      ...(isCopierRunning ? reportedProblems(progress) : idleProblems(link)),
      ...unfinishedSteps(link),
      ...(progress?.lateWrites ?? []),
    ],
    differences: progress?.differences ?? [],
  };
}

export function pointSeconds({ pointMs }: MirrorProgress, atMs: number): number | undefined {
  return pointMs === 0 ? undefined : Math.max(atMs - pointMs, 0) / 1000;
}

/** Returns the problems of a running copier. */
export function reportedProblems({ problems, unlistedTopics }: MirrorProgress): readonly MirrorProblem[] {
  if (unlistedTopics.length === 0) return problems;
  const message = `the source's login may not list ${someNames(unlistedTopics)}, or the source lists an error there: see moldau mirror check`;
  return [...problems, { topic: '', message }];
}

export interface MirrorLag {
  /** The sum of the partitions. */
  readonly lagRecords: number;
  /** If false, `lagRecords` is a lower bound. */
  readonly isLagKnown: boolean;
  /** That of the partition which is furthest behind. */
  readonly lagSeconds: number;
  readonly skippedRecords: number;
}

/** Whether the lag in records is current. Otherwise the source may have more records than the last report knows. */
export function isLagKnown({ isCopierRunning, partitions, unlistedTopics, wholeTopics }: LinkStatus): boolean {
  return (
    (isCopierRunning || wholeTopics.has(ALL_TOPICS)) && unlistedTopics.length === 0 && totalLag(partitions).isLagKnown
  );
}

export function totalLag(partitions: readonly PartitionStatus[]): MirrorLag {
  return {
    lagRecords: partitions.reduce((sum, each) => sum + each.lagRecords, 0),
    isLagKnown: partitions.every((each) => each.isLagKnown),
    lagSeconds: partitions.reduce((most, each) => Math.max(most, each.lagSeconds), 0),
    skippedRecords: partitions.reduce((sum, each) => sum + each.skippedRecords, 0),
  };
}

/** Returns the lag of each topic, with its number of partitions. */
export function topicLags(
  partitions: readonly PartitionStatus[],
): (MirrorLag & { readonly topic: string; readonly partitions: number })[] {
  const topics = new Map<string, PartitionStatus[]>();
  for (const each of partitions) getOrCreate(topics, each.topic, () => []).push(each);
  return [...topics].map(([topic, own]) => ({ topic, partitions: own.length, ...totalLag(own) }));
}

function unfinishedSteps(link: MirrorLink): MirrorProblem[] {
  const moved = movedTopics(link);
  return [...link.movingTopics, ...link.fencedTopics.filter((topic) => !moved.has(topic))].map((topic) => ({
    topic,
    message: `its failover has not ended: if it was interrupted, run moldau mirror failover ${link.name} --topics ${topic} again`,
  }));
}

function idleProblems({ name, state }: MirrorLink): MirrorProblem[] {
  if (state === 'failed-over') return [];
  const message =
    state === 'failing-over'
      ? `the failover has not ended: if it was interrupted, run moldau mirror failover ${name} again`
      : `no copier is running: start moldau mirror run ${name}`;
  return [{ topic: '', message }];
}
