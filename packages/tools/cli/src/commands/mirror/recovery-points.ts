/** How a failover and a drill show what the target lacks. */
import { counted } from '@moldau/base';
import type { Client } from '@moldau/client';
import { findSplits, type RecoveryPoint, type SplitTransactions, someNames } from '@moldau/mirror';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { boundText, unlessUnknown } from './lower-bound.ts';

/** Producers that are named in warnings. The JSON output has all. */
const SPLITS_MAX = 20;
const PARTS = [
  ['committed', 'committed in'],
  ['aborted', 'aborted in'],
  ['missing', 'not copied in'],
] as const;

type PointRow = Omit<RecoveryPoint, 'missingRecords'> & { readonly missingRecords: number | null };

export const POINTS: readonly Column<PointRow>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => (each.partition < 0 ? '-' : each.partition), right: true },
  { header: 'END', value: (each) => (each.hasCopy ? each.endOffset : '-'), right: true },
  { header: 'MISSING', value: (each) => boundText(each.missingRecords, each.isExact), right: true },
  { header: 'COMPLETE-UNTIL', value: (each) => (each.completeMs === null ? '-' : timeText(each.completeMs)) },
  { header: 'ABORTED', value: (each) => each.abortedTransactions, right: true },
];

export function pointRow(point: RecoveryPoint): PointRow {
  return { ...point, missingRecords: unlessUnknown(point.missingRecords, point.isExact) };
}

/** Shows the result of a failover, and returns the exit code. A planned one fails over what nobody has accepted. */
export async function showFailover(
  context: Context,
  clusters: { readonly source: Client | undefined; readonly target: Client },
  points: readonly RecoveryPoint[],
  how: { readonly done: string; readonly isForced: boolean; readonly acceptsLoss?: boolean | undefined },
): Promise<number> {
  context.note(`${how.done}; ${missingText(points)}`);
  notePoint(context, points);
  for (const [savedTopic, topic] of new Map(points.map((it) => [it.savedTopic, it.topic])))
    if (savedTopic !== undefined)
      context.warn(`topic ${topic}: the records that were copied beyond that point are saved in ${savedTopic}`);
  const { producers, groupIds, unknown } = await findSplits(clusters, how.isForced ? points : [], context.call);
  for (const each of producers.slice(0, SPLITS_MAX)) context.warn(splitText(each));
  if (producers.length > SPLITS_MAX)
    context.warn(`transactions of ${counted(producers.length - SPLITS_MAX, 'further producer')} may be split`);
  if (groupIds.length > 0)
    context.warn(
      `if these groups commit offsets in transactions, they may skip records whose results are lost: ${groupIds.join(', ')}. Compare their offsets with their output before you start them`,
    );
  if (unknown !== undefined) context.warn(`it is unknown which further transactions are split: ${unknown}`);
  const items = points.map((point) => ({
    ...pointRow(point),
    splitTransactions: producers.flatMap(({ producerId, ...parts }) =>
      PARTS.flatMap(([part]) => {
        const offset = parts[part].get(placeOf(point));
        return offset === undefined ? [] : { producerId, part, offset };
      }),
    ),
  }));
  const failed = how.isForced ? [] : points.filter((it) => it.missingRecords > 0 || !(it.isExact || how.acceptsLoss));
  return await context.show({ kind: 'RecoveryPointList', items, columns: POINTS, errors: failed.map(errorOf) });
}

export function notePoint(context: Context, points: readonly RecoveryPoint[]): void {
  const consistentMs = points.reduce((last, it) => Math.max(last, it.consistentMs ?? 0), 0);
  if (consistentMs > 0) context.note(`transactions continue from the consistent point of ${timeText(consistentMs)}`);
  for (const [why, same] of Map.groupBy(points, ({ offPoint }) => offPoint)) {
    const topics = [...new Set(same.map(({ topic }) => topic))];
    const subject = topics.length === 1 ? `topic ${topics[0]} is` : `topics ${someNames(topics)} are`;
    if (why !== undefined) context.warn(`transactions may be split, since ${subject} off the consistent point: ${why}`);
  }
}

/** The counts are offsets: only when there are none, the number of records is known too. */
export function missingText(points: readonly RecoveryPoint[]): string {
  const sum = (countOf: (point: RecoveryPoint) => number): number => points.reduce((all, it) => all + countOf(it), 0);
  const missing = sum((it) => it.missingRecords);
  const earlier = sum((it) => it.earlierOffsets ?? 0);
  const aborted = sum((it) => Number(it.abortedTransactions > 0));
  const uncopied = sum((it) => Number(!it.hasCopy && it.partition >= 0));
  const diverged = points.filter(({ divergesAt }) => divergesAt !== undefined);
  const [first] = diverged;
  const count = `${counted(missing, missing + earlier + aborted === 0 ? 'record' : 'offset')} missing`;
  const open = points.find(({ isExact }) => !isExact);
  const why = points.every((it) => it.unknown === open?.unknown)
    ? open?.unknown
    : open && `${placeOf(open)}: ${open.unknown}`;
  const bound = missing === 0 ? 'it is unknown how many records are missing' : `at least ${count}`;
  return [
    first &&
      `the clusters have different records in ${counted(diverged.length, 'partition')} (${placeOf(first)} from offset ${first.divergesAt})`,
    open === undefined ? count : `${bound} (${why})`,
    uncopied > 0 && `${counted(uncopied, 'partition')} without a copy`,
    earlier > 0 && `${counted(earlier, 'earlier offset')} only in the source`,
    aborted > 0 && `open transactions are aborted in ${counted(aborted, 'partition')}`,
  ]
    .filter(Boolean)
    .join('; ');
}

function errorOf(point: RecoveryPoint): { code: string; message: string; hint: string } {
  const [code, place] = ['FAILED', placeOf(point)];
  if (point.missingRecords === 0) {
    const message = `the failover has ended, but ${place} could not be compared after it: ${point.unknown}`;
    return { code, message, hint: 'keep a copier running: moldau mirror status then shows what was left behind' };
  }
  const message = point.hasCopy
    ? `${place} has moved, but a producer has written to the source from offset ${point.endOffset} on`
    : `${place} has no copy, but a producer has written to it in the source`;
  return { code, message, hint: 'move that producer here, and send these records again' };
}

function splitText({ producerId, ...parts }: SplitTransactions): string {
  const texts = PARTS.filter(([part]) => parts[part].size > 0).map(
    ([part, text]) =>
      `${text} ${someNames([...parts[part]].map(([key, offset]) => `${key} (offset ${offset})`).sort())}`,
  );
  return `transactions of producer ${producerId} may be split: ${texts.join('; ')}`;
}

function placeOf({ topic, partition }: RecoveryPoint): string {
  return partition < 0 ? topic : `${topic}/${partition}`;
}
