/** The steps that all commands which move replicas share: show the plan and ask, start the moves, wait for them. */

import {
  alterMoves,
  type Cluster,
  isMoving,
  moveRequestOf,
  moveWarnings,
  type PlannedMove,
  partitionsByKey,
  setMoveRate,
  sumOf,
  targetOf,
  withSizes,
} from '@moldau/admin-plans';
import { bytesText, counted, present } from '@moldau/base';
import type { Admin, PartitionMove, TopicDescription } from '@moldau/client';
import { EXIT, explain } from '../cli-error.ts';
import type { Context } from '../context.ts';
import type { Column } from '../output/table.ts';
import { keyOf } from '../partitions/partition-arguments.ts';
import { partitionOffsets } from '../partitions/partition-offsets.ts';
import { awaitMoves } from './await-moves.ts';

interface MoveRow extends PlannedMove {
  /** Records and bytes that each added replica copies; null: the leader did not answer. */
  readonly records: bigint | null;
  readonly bytes: number | null;
}

export const MOVE_COLUMNS: readonly Column<PlannedMove>[] = [
  { header: 'TOPIC', value: (move) => move.topic },
  { header: 'PARTITION', value: (move) => move.partition, right: true },
  { header: 'FROM', value: (move) => move.from.join(',') },
  { header: 'TO', value: (move) => move.to.join(',') },
];
const PLAN_COLUMNS: readonly Column<MoveRow>[] = [
  ...MOVE_COLUMNS,
  { header: 'ADDS', value: (move) => brokerIdsText(move.adding) },
  { header: 'REMOVES', value: (move) => brokerIdsText(move.removing) },
  { header: 'RECORDS', value: (move) => move.records ?? '?', right: true },
  { header: 'SIZE', value: (move) => bytesText(move.bytes), right: true },
];

/** Ends the question before moves. */
export const UNDO_MOVES = 'To undo it, use reassign cancel while it runs, and move the replicas back afterwards';

/** Returns the brokers and all topics. */
export async function describeAll(context: Context, admin: Admin): Promise<Cluster> {
  const topics = await admin.describeTopics([], context.call);
  const { brokers } = await admin.describeCluster(context.call);
  return { brokers, topics };
}

/** Shows the plan. Returns a sentence about its cost, for the confirmation. */
export async function showPlan(
  context: Context,
  admin: Admin,
  topics: readonly TopicDescription[],
  moves: readonly PlannedMove[],
): Promise<string> {
  const rows = await withAmounts(context, admin, topics, moves);
  await context.show({ kind: 'ReassignmentPlan', items: rows, columns: PLAN_COLUMNS });
  for (const line of moveWarnings(moves)) context.warn(line);
  const replicas = moves.reduce((sum, { adding }) => sum + adding.length, 0);
  const isAllKnown = rows.every(({ records }) => records !== null);
  const records = rows.reduce((sum, row) => sum + (row.records ?? 0n) * BigInt(row.adding.length), 0n);
  const bytes = sumOf(rows.map((row) => (row.bytes === null ? null : row.bytes * row.adding.length)));
  const size = bytes === null ? '' : ` (${bytesText(bytes)})`;
  const amount = `${isAllKnown ? '' : 'at least '}${counted(records, 'record')}${size}`;
  return `this changes ${counted(moves.length, 'partition')}: ${counted(replicas, 'new replica')}, ${amount} to copy`;
}

async function withAmounts(
  context: Context,
  admin: Admin,
  topics: readonly TopicDescription[],
  moves: readonly PlannedMove[],
): Promise<readonly MoveRow[]> {
  const copied = new Set(moves.filter(({ adding }) => adding.length > 0).map(keyOf));
  const asked = topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.filter(({ partition }) => copied.has(keyOf({ topic: topic.name, partition }))),
  }));
  const offsets = await partitionOffsets(context, admin, asked);
  const copies = asked.flatMap(({ name, partitions }) =>
    partitions.map(({ partition, leaderId }) => ({ topic: name, partition, leaderId, copying: [] })),
  );
  const sizes = new Map((await withSizes(admin, copies, context.call)).map((copy) => [keyOf(copy), copy.bytes]));
  return moves.map((move): MoveRow => {
    if (move.adding.length === 0) return { ...move, records: 0n, bytes: 0 };
    const [start, end] = [offsets.get(`${keyOf(move)}/earliest`), offsets.get(`${keyOf(move)}/latest`)];
    const records = start === undefined || end === undefined ? null : end - start;
    return { ...move, records, bytes: sizes.get(keyOf(move)) ?? null };
  });
}

/** Options of the commands that move replicas. */
export interface MoveOptions {
  readonly wait?: boolean;
  /** Bytes per second. */
  readonly rate?: number;
}

/** How moves are carried out. */
interface MoveRun {
  readonly moves: readonly PlannedMove[];
  /** Partitions that were moving before, and are waited for too. */
  readonly ongoing?: ReadonlySet<string>;
  readonly wait: boolean;
  /** Bytes per second; undefined: the rate in force. */
  readonly rate: number | undefined;
}

/**
 * Starts the moves within the rate, and with `wait` waits for their end. Returns the exit code. If this process ends
 * before the moves, they keep their rate, and the controller removes it after them.
 */
export async function runMoves(context: Context, admin: Admin, run: MoveRun): Promise<number> {
  const { moves, ongoing = new Set(), wait, rate } = run;
  if (rate !== undefined) await setMoveRate(admin, rate, context.call);
  const rejected = await alterAll(context, admin, moves.map(moveRequestOf));
  const begun = moves.filter((move) => !rejected.has(keyOf(move)));
  const exitCode = rejected.size > 0 ? EXIT.someFailed : EXIT.done;
  if (!wait) {
    if (begun.length > 0)
      context.note(`started: ${counted(begun.length, 'partition')}; see the progress with npx moldau reassign status`);
    return exitCode;
  }
  const awaited = new Set([...ongoing, ...begun.map(keyOf)]);
  const topics = await awaitMoves(context, admin, (topic, { partition }) => awaited.has(keyOf({ topic, partition })));
  // The moves of other clients share the rate, so it stays for them.
  if (rate !== undefined && !topics.some(({ partitions }) => partitions.some(isMoving)))
    await setMoveRate(admin, undefined, context.call);
  const elsewhere = reportChangedMoves(context, begun, topics);
  if (awaited.size > 0) context.note(`done: ${counted(awaited.size - elsewhere, 'partition')}`);
  return elsewhere === 0 ? exitCode : EXIT.someFailed;
}

/** Reports the refused moves and returns their names. @throws an error that concerns all of them */
export async function alterAll(
  context: Context,
  admin: Admin,
  moves: readonly PartitionMove[],
): Promise<ReadonlySet<string>> {
  const rejected = new Set<string>();
  await alterMoves(admin, moves, context.call, (name, error) => {
    const { code, message, hint } = present(explain(error), 'explanation');
    context.tellError({ name, code, message, hint });
    rejected.add(name);
  });
  return rejected;
}

/** Reports moves that another client has cancelled or changed, and returns their number. Deleted topics are no error. */
function reportChangedMoves(
  context: Context,
  moves: readonly PlannedMove[],
  topics: readonly TopicDescription[],
): number {
  const partitions = partitionsByKey(topics);
  let changed = 0;
  for (const move of moves) {
    const found = partitions.get(keyOf(move));
    if (found === undefined || targetOf(found).join() === move.to.join()) continue;
    const message = `another client cancelled or changed this move: the partition is on ${targetOf(found).join(',')}, not on ${move.to.join(',')}`;
    context.tellError({ name: keyOf(move), code: 'NOT_AS_PLANNED', message, hint: '' });
    changed++;
  }
  return changed;
}

/** `1,2`, or `-` for no broker. */
export function brokerIdsText(ids: readonly number[]): string {
  return ids.length === 0 ? '-' : ids.join(',');
}
