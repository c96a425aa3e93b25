import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Copy,
  type CopySize,
  cancelEffect,
  copyOf,
  isMoving,
  type MoveConstraints,
  moveRequestOf,
  partitionsByKey,
  planCancel,
  planMoves,
  planPlacements,
  sumOf,
  targetOf,
  withSizes,
} from '@moldau/admin-plans';
import { bytesText, counted, present } from '@moldau/base';
import type { Admin, PartitionDescription, TopicDescription } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { awaitMoves, LOOK_INTERVAL_MS } from '../../moves/await-moves.ts';
import { awaitDirectoryMoves, planDirectories, startDirectoryMoves } from '../../moves/directory-moves.ts';
import {
  alterAll,
  brokerIdsText,
  MOVE_COLUMNS,
  type MoveOptions,
  runMoves,
  showPlan,
  UNDO_MOVES,
} from '../../moves/move-run.ts';
import { type Backlog, CopyProgress } from '../../output/copy-progress.ts';
import { keyOf, partitionsOf, topicOf } from '../../partitions/partition-arguments.ts';
import { planOf } from '../../partitions/plan-file.ts';

/** Moves partitions to the requested brokers, or spreads the replicas of their topics evenly over the running ones. */
export async function reassign(
  context: Context,
  given: readonly string[],
  { wait = false, rate, file, ...wish }: MoveConstraints & MoveOptions & { readonly file?: string },
): Promise<number> {
  if (wish.replicas !== undefined && (wish.brokers ?? wish.replicationFactor) !== undefined) {
    throw usageError('--replicas cannot be used together with --brokers or --replication-factor');
  }
  const { names, placements, directories } = await planOf(context, given, file);
  if (names.length === 0) throw usageError('give partitions as TOPIC or TOPIC/PARTITION, or a plan with -f');
  if (placements.length > 0 && (wish.replicas ?? wish.brokers ?? wish.replicationFactor) !== undefined)
    throw usageError('the plan gives the replicas', 'leave out --replicas, --brokers and --replication-factor');
  const admin = await context.admin();
  const topics = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
  const { brokers } = await admin.describeCluster(context.call);
  const named = names.flatMap((name) => partitionsOf(name, topics));
  const cluster = { brokers, topics };
  const moves = placements.length > 0 ? planPlacements(cluster, placements) : planMoves(cluster, named, wish);
  const onDisks = await planDirectories(context, directories);
  const cost = await showPlan(context, admin, topics, moves);
  for (const [brokerId, each] of onDisks)
    context.note(`broker ${brokerId} puts ${counted(each.length, 'replica')} into the data directories of the plan`);
  // A second run of the command finds its moves under way. They get the rate, and are waited for.
  const partitions = partitionsByKey(topics);
  const ongoing = new Set(
    named.map(keyOf).filter((key) => isMoving(present(partitions.get(key), 'a named partition'))),
  );
  const isChanging = moves.length > 0 || onDisks.size > 0;
  if (!isChanging) context.note(ongoing.size === 0 ? 'there is nothing to move' : 'the moves are already under way');
  if (!isChanging && ongoing.size === 0) return EXIT.done;
  const isAsked = isChanging || context.options.dryRun === true;
  if (isAsked && !(await context.mayChange(`${cost}. ${UNDO_MOVES}`))) return EXIT.done;
  const exitCodes = [await startDirectoryMoves(context, onDisks)];
  exitCodes.push(await runMoves(context, admin, { moves, ongoing, wait, rate }));
  if (wait) exitCodes.push(await awaitDirectoryMoves(context, onDisks));
  return Math.max(...exitCodes);
}

interface OngoingRow extends Copy {
  readonly target: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** Added replicas that have caught up. */
  readonly caughtUp: readonly number[];
}

/**
 * Shows the reassignments in progress, of these topics or of all. The time left takes a second look. With `wait` the
 * command looks until they have ended.
 */
export async function reassignStatus(
  context: Context,
  names: readonly string[],
  { wait = false }: Pick<MoveOptions, 'wait'>,
): Promise<number> {
  const admin = await context.admin();
  const items = await ongoingRows(context, admin, names);
  const seenAtMs = context.io.nowMs();
  if (items.length === 0) context.note('no reassignment is in progress');
  await context.show({
    kind: 'ReassignmentList',
    items,
    columns: [
      { header: 'TOPIC', value: (row) => row.topic },
      { header: 'PARTITION', value: (row) => row.partition, right: true },
      { header: 'LEADER', value: (row) => (row.leaderId < 0 ? 'none' : row.leaderId), right: true },
      { header: 'TARGET', value: (row) => row.target.join(',') },
      { header: 'ADDS', value: (row) => brokerIdsText(row.adding) },
      { header: 'REMOVES', value: (row) => brokerIdsText(row.removing) },
      { header: 'CAUGHT-UP', value: (row) => `${row.caughtUp.length}/${row.adding.length}`, right: true },
      { header: 'SIZE', value: (row) => bytesText(row.bytes), right: true },
      { header: 'TO-COPY', value: (row) => bytesText(row.bytesLeft), right: true },
    ],
  });
  if (items.length === 0) return EXIT.done;
  if (wait) {
    await awaitMoves(context, admin, (topic) => names.length === 0 || names.includes(topic));
    context.note('the reassignments have ended');
  } else if (context.options.quiet !== true) {
    const progress = new CopyProgress();
    progress.update(backlogOf(items), seenAtMs);
    await sleep(LOOK_INTERVAL_MS);
    context.note(progress.update(backlogOf(await ongoingRows(context, admin, names)), context.io.nowMs()).text);
  }
  return EXIT.done;
}

async function ongoingRows(
  context: Context,
  admin: Admin,
  names: readonly string[],
): Promise<(OngoingRow & CopySize)[]> {
  const topics = await admin.describeTopics(names, context.call);
  const rows = topics.flatMap((topic) => topic.partitions.filter(isMoving).map((each) => ongoing(topic, each)));
  return await withSizes(admin, rows, context.call);
}

function ongoing(topic: TopicDescription, each: PartitionDescription): OngoingRow {
  return {
    ...copyOf(topic.name, each),
    target: targetOf(each),
    adding: each.addingReplicas,
    removing: each.removingReplicas,
    caughtUp: each.addingReplicas.filter((id) => each.isr.includes(id)),
  };
}

function backlogOf(rows: readonly CopySize[]): Backlog {
  return { partitions: rows.length, bytesLeft: sumOf(rows.map(({ bytesLeft }) => bytesLeft)) };
}

/** Cancels reassignments: the partitions keep their original replicas. */
export async function cancelReassignments(
  context: Context,
  given: readonly string[],
  { all = false, file }: { readonly all?: boolean; readonly file?: string },
): Promise<number> {
  const { names } = await planOf(context, given, file);
  if (all === names.length > 0) throw usageError('give partitions as TOPIC or TOPIC/PARTITION, or use --all');
  const admin = await context.admin();
  const topics = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
  const named = all
    ? topics.flatMap(({ name }) => partitionsOf(name, topics))
    : names.flatMap((name) => partitionsOf(name, topics));
  const moves = planCancel(topics, named);
  await context.show({ kind: 'ReassignmentCancelPlan', items: moves, columns: MOVE_COLUMNS });
  const effect = cancelEffect(moves);
  if (moves.length === 0 || context.options.dryRun === true) context.note(effect);
  if (moves.length === 0 || !(await context.mayChange(effect))) return EXIT.done;
  const rejected = await alterAll(
    context,
    admin,
    moves.map((move) => ({ ...moveRequestOf(move), replicas: undefined })),
  );
  context.note(`cancelled: ${counted(moves.length - rejected.size, 'partition')}`);
  return rejected.size > 0 ? EXIT.someFailed : EXIT.done;
}
