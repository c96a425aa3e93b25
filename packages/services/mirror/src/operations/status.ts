import { getOrCreate } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import type { MirrorDifference, MirrorLink, MirrorProblem } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import { isWorking, movedTopics } from '../cluster/link-scope.ts';
import { lagRecords, lagSeconds } from '../copy/partition-lag.ts';
import { LinkStore } from '../link/link-store.ts';

/**
 * Age at which a report counts as missing. A copier reports every second, and every few seconds while a cluster does
 * not answer.
 */
const REPORT_AGE_MS_MAX = 15_000;

export interface PartitionStatus {
  readonly topic: string;
  readonly partition: number;
  /** The last known ends; -1 if none is known. */
  readonly sourceEndOffset: number;
  readonly endOffset: number;
  readonly lagRecords: number;
  readonly lagSeconds: number;
  /** Unix ms. The copy has all records that the source had at this time. */
  readonly completeMs: number;
  /** Offsets that the source deleted before they were copied. */
  readonly skippedRecords: number;
}

export interface LinkStatus {
  readonly link: MirrorLink;
  /** Whether a copier has reported lately. */
  readonly isCopierRunning: boolean;
  /** As of the last report. After a failover, the last report before it. */
  readonly partitions: readonly PartitionStatus[];
  readonly problems: readonly MirrorProblem[];
  /** What the link does not copy, as of the last report. */
  readonly differences: readonly MirrorDifference[];
}

/** Describes one link, or all. Needs only the target. @throws MoldauError */
export async function describeLinks(target: Client, name: string | undefined, call: Call): Promise<LinkStatus[]> {
  const store = await LinkStore.open(target, call);
  const nowMs = partsOf(target).ports.clock.wallMs();
  return (name === undefined ? store.names() : [name]).map((each) => statusOf(store, each, nowMs));
}

/** @throws MoldauError RESOURCE_NOT_FOUND */
export function statusOf(store: LinkStore, name: string, nowMs: number): LinkStatus {
  const link = store.link(name);
  const progress = store.progress(name);
  const isCopierRunning = isWorking(link) && progress !== undefined && nowMs - progress.reportedMs <= REPORT_AGE_MS_MAX;
  // While a copier runs, only its own clock counts. Without one, the copies fall behind unseen.
  const atMs = isWorking(link) && !isCopierRunning ? nowMs : (progress?.reportedMs ?? nowMs);
  const partitions = (progress?.topics ?? []).flatMap(({ topic, partitions: all }) =>
    all.map((each, partition) => ({
      topic,
      partition,
      sourceEndOffset: each.sourceEnd,
      endOffset: each.copyEnd,
      lagRecords: lagRecords(each),
      lagSeconds: lagSeconds(each, atMs),
      completeMs: each.completeMs,
      skippedRecords: each.skippedOffsets,
    })),
  );
  return {
    link,
    isCopierRunning,
    partitions,
    problems: [
      ...(isCopierRunning ? (progress?.problems ?? []) : idleProblems(link)),
      ...unfinishedSteps(link),
      ...(progress?.lateWrites ?? []),
    ],
    differences: progress?.differences ?? [],
  };
}

export interface MirrorLag {
  /** The sum of the partitions. */
  readonly lagRecords: number;
  /** That of the partition which is furthest behind. */
  readonly lagSeconds: number;
  readonly skippedRecords: number;
}

/** Whether the lag in records is current. Otherwise the source may have more records than the last report knows. */
export function isLagKnown({ link, isCopierRunning, partitions }: LinkStatus): boolean {
  return (
    link.state === 'failed-over' ||
    (isCopierRunning &&
      partitions.every(
        ({ sourceEndOffset, lagRecords: records, lagSeconds: seconds }) =>
          // A copy that seems whole, but was not found so for long, has lost sight of its source.
          sourceEndOffset >= 0 && (records > 0 || seconds * 1000 <= REPORT_AGE_MS_MAX),
      ))
  );
}

export function totalLag(partitions: readonly PartitionStatus[]): MirrorLag {
  return {
    lagRecords: partitions.reduce((sum, each) => sum + each.lagRecords, 0),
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
