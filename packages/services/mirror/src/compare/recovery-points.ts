/** What a failover or a drill leaves behind in the source. */
import type { Client } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import type { FailoverPoint } from '@moldau/proto';
import { isControl, isProducerReset } from '@moldau/records';
import { type Call, mapConcurrently, SOURCE_MS } from '../cluster/call.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import type { Range } from '../cluster/offset-range.ts';
import { readRange } from '../cluster/read-range.ts';
import { failedText } from '../cluster/topics.ts';
import { gapSet, isUnseenBy, type StoredLink } from '../history/history-entries.ts';
import { findLosses } from '../history/losses.ts';
import { type ComparedPartition, HIDDEN, lacksCopy, SILENT } from './judgement.ts';
import { lagRecords } from './partition-lag.ts';
import type { PartitionStatus } from './reported-partitions.ts';
import { compareSides } from './sides.ts';

/** Where the copy of a partition ends, and what it lacks. */
export interface RecoveryPoint {
  /** With the partition -1, a name or pattern under which the source could not be listed. */
  readonly topic: string;
  readonly partition: number;
  readonly hasCopy: boolean;
  /** Below this offset the copy has the records of the source. */
  readonly endOffset: number;
  /** Set if the source has lost records: from this offset on, the copy has other ones. */
  readonly divergesAt?: number;
  /** Offsets that the source has beyond `divergesAt`, or else beyond `endOffset`. Transaction markers have offsets too. */
  readonly missingRecords: number;
  /** If false, more may be missing, and `unknown` says why. */
  readonly isExact: boolean;
  readonly unknown?: string;
  /** Retained offsets that the source has below the start of the copy; null if that is unknown. */
  readonly earlierOffsets: number | null;
  /** Unix ms; null if no copier has reported. Records that the source got before this time are not missing. */
  readonly completeMs: number | null;
  /** Transactions that are open at the end of the copy. A failover aborts them. */
  readonly abortedTransactions: number;
  /** Unix ms of the consistent point at which the topic is cut. Absent without one, or if any topic is off it. */
  readonly consistentMs?: number;
  /** Why the topic, or an offset in it, is not as the consistent point has it. */
  readonly offPoint?: string;
  /** Has the records of the topic that were copied beyond that point. */
  readonly savedTopic?: string;
}

interface Failover {
  readonly points: readonly FailoverPoint[];
  /** Selects the topics of a step. Default: all. */
  readonly moves?: (topic: string) => boolean;
  readonly reported: readonly PartitionStatus[];
  /** The open transactions that this process has seen. Those of other partitions are counted by their markers. */
  readonly aborted: ReadonlyMap<string, number>;
  readonly stored: StoredLink;
  /** The source has just confirmed the copies, and need not be asked for losses again. */
  readonly isCompared?: boolean;
}

/** Compares the failover points with the whole source, or else with the last report. @throws MoldauError */
export async function recoveryPoints(
  clusters: { readonly source: Client | undefined; readonly target: Client },
  of: Failover,
  call: Call,
): Promise<RecoveryPoint[]> {
  const { points, stored, moves = () => true } = of;
  const link = stored.store.link(stored.name);
  const askedMs = partsOf(clusters.target).ports.clock.wallMs();
  const patienceMs = of.isCompared ? SOURCE_MS : 0;
  const scope = { link, points, moves, sourceMs: SOURCE_MS, patienceMs, allowsFailures: true };
  const sides = await compareSides(clusters, scope, call);
  const answered = sides.partitions.filter(({ relation, source }) => relation === 'pair' && source !== undefined);
  const losses = await findLosses(
    { ...stored, target: clusters.target, source: of.isCompared ? undefined : clusters.source },
    { points, answered: new Set(answered.map(partitionKey)) },
    { ...call, timeoutMs: SOURCE_MS },
  );
  const reported = new Map(of.reported.map((each) => [partitionKey(each), each]));
  const pointed = new Map(points.map((point) => [point.topic, point]));
  const ids = new Set(sides.target.topics.map(({ topicId }) => topicId));
  const marked = new Map<string, number>();
  await mapConcurrently(sides.partitions, async ({ topic, partition, target }) => {
    const { topicId = '', endOffsets = [] } = pointed.get(topic) ?? {};
    const [at, start] = [{ topic, topicId, partition }, endOffsets[partition] ?? -1];
    if (of.aborted.has(partitionKey(at)) || !ids.has(topicId) || target === undefined || start < target.start) return;
    marked.set(partitionKey(at), await countAborts(clusters.target, at, { start, end: target.end }, call));
  });
  const whole = new Set(link.wholeTopics);
  const isAtPoint = points.every(({ offPoint }) => offPoint === '');
  /** A source that has deleted all offsets of a copy shows no loss, although it may have had one in an election. */
  const mayHideLoss = ({ source, target }: ComparedPartition, at: CopyPartition, end: number): boolean => {
    if (of.isCompared || clusters.source === undefined || whole.has(at.topic)) return false;
    if (source === undefined || source.start < end || (target?.start ?? 0) >= end) return false;
    const leader = partsOf(clusters.source).metadata.leader(at.topic, at.partition);
    return leader === undefined || isUnseenBy(leader.leaderEpoch, stored, at, end);
  };
  const rowsOf = (compared: ComparedPartition): RecoveryPoint[] => {
    const { topic, partition, source, missingOffsets, relation } = compared;
    const [key, point] = [partitionKey(compared), pointed.get(topic)];
    const [end, last, lostOffset] = [point?.endOffsets[partition], reported.get(key), losses.offsets.get(key)];
    if (lacksCopy(compared) || (relation === 'pair' && end === undefined))
      return [
        {
          ...withoutCopy(compared, missingOffsets ?? 0, compared.unknown),
          ...(point?.offPoint && { offPoint: point.offPoint }),
        },
      ];
    if (point === undefined || end === undefined || (relation === 'unseen' && last?.hasCopy === false)) return [];
    const isUnconfirmed =
      losses.unanswered.has(key) ||
      (lostOffset === undefined && source !== undefined && source.end < end) ||
      (lostOffset === undefined && mayHideLoss(compared, { topic, topicId: point.topicId, partition }, end)) ||
      stored.store.members(gapSet(stored.name, point)).some((gap) => gap.partition === partition);
    const unknown = compared.unknown ?? (isUnconfirmed ? 'the source has not confirmed its history' : undefined);
    const copyEnd = lostOffset === undefined ? end : Math.max(lostOffset, source?.start ?? 0);
    const beyond = lagRecords({ sourceEnd: source?.end ?? last?.sourceEndOffset ?? -1, copyEnd });
    const { cutMs, savedTopic, offPoint } = point;
    const copiedMs = cutMs > 0 && end < (last?.endOffset ?? 0) ? cutMs : (last?.completeMs ?? null);
    const completeMs = missingOffsets === 0 && unknown === undefined ? askedMs : copiedMs;
    return [
      {
        ...withoutCopy(compared, lostOffset === undefined ? (missingOffsets ?? beyond) : beyond, unknown),
        hasCopy: true,
        endOffset: end,
        earlierOffsets: relation === 'only in target' ? 0 : (compared.earlierOffsets?.source ?? null),
        ...(lostOffset === undefined ? { completeMs } : { divergesAt: lostOffset }),
        ...(cutMs > 0 && isAtPoint && { consistentMs: cutMs }),
        ...(offPoint !== '' && { offPoint }),
        ...(savedTopic !== '' && { savedTopic }),
        abortedTransactions: of.aborted.get(key) ?? marked.get(key) ?? 0,
      },
    ];
  };
  const rows = sides.partitions.flatMap(rowsOf);
  const named = new Set(rows.map(({ topic }) => topic));
  const unlisted = (patterns: readonly string[], why: string): RecoveryPoint[] =>
    patterns.filter((it) => !named.has(it)).map((topic) => withoutCopy({ topic, partition: -1 }, 0, why));
  if (sides.source !== undefined) {
    const failed = sides.source.failures.flatMap((it) => unlisted([it.name], failedText(it)));
    return [...rows, ...failed, ...unlisted(sides.source.hidden, HIDDEN)];
  }
  for (const last of of.reported)
    if (!last.hasCopy && moves(last.topic)) rows.push(withoutCopy(last, last.lagRecords, SILENT));
  return rows.length > 0 ? rows : unlisted(link.topics.filter(moves), SILENT);
}

/** Stands among the whole topics if the whole mirror has moved, and nothing at all is missing. */
export const ALL_TOPICS = '*';

/** Returns the topics of which nothing is missing. */
export function wholeTopics(points: readonly RecoveryPoint[], { isWhole }: { readonly isWhole: boolean }): string[] {
  const names = new Set(points.map(({ topic }) => topic));
  const lacking = points.filter(({ isExact, missingRecords }) => !isExact || missingRecords > 0);
  for (const { topic } of lacking) names.delete(topic);
  return [...names, ...(isWhole && lacking.length === 0 ? [ALL_TOPICS] : [])];
}

/** A failover puts its abort markers between the point and a producer reset. */
async function countAborts(target: Client, at: CopyPartition, range: Range, call: Call): Promise<number> {
  let count = 0;
  for await (const batches of readRange(target, at, range, call)) {
    for (const { header } of batches) {
      if (isProducerReset(header)) return count;
      if (isControl(header)) count++;
    }
  }
  return count;
}

function withoutCopy(
  { topic, partition }: Pick<RecoveryPoint, 'topic' | 'partition'>,
  missingRecords: number,
  unknown: string | undefined,
): RecoveryPoint {
  return {
    topic,
    partition,
    hasCopy: false,
    endOffset: 0,
    missingRecords,
    isExact: unknown === undefined,
    ...(unknown !== undefined && { unknown }),
    earlierOffsets: 0,
    completeMs: null,
    abortedTransactions: 0,
  };
}
