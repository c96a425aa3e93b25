import {
  type Cluster,
  type ClusterLoads,
  isMoving,
  measureLoads,
  type PlannedMove,
  partitionsByKey,
  planBalance,
  rejectWhileDown,
  targetOf,
} from '@moldau/admin-plans';
import { bytesText, counted, getOrCreate } from '@moldau/base';
import { addLoad, inLeaderOrder, type Load, noLoad, ranksBy, replicaLoad } from '@moldau/metadata';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { durationMs } from '../../input/duration.ts';
import { describeAll, type MoveOptions, runMoves, showPlan, UNDO_MOVES } from '../../moves/move-run.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { skipWarnings } from '../../partitions/skipped-leaders.ts';

/**
 * Evens out the replicas, leaders, bytes and traffic of brokers, waits, and elects the preferred leaders. Reassignments
 * in progress count as done and are waited for, so a second run continues an interrupted one.
 */
export async function balanceCluster(
  context: Context,
  { rate, measure }: Pick<MoveOptions, 'rate'> & { readonly measure: string },
): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  rejectWhileDown(cluster);
  const loads = await measureLoads(await context.client(), cluster.brokers, durationMs(measure), context.call);
  const { moves, gaps } = planBalance(cluster, loads);
  for (const { part, message } of gaps) context.note(`the plan leaves out ${part}: ${message}`);
  const cost = await showPlan(context, admin, cluster.topics, moves);
  if (moves.length === 0) context.note('there is nothing to move');
  else for (const line of loadLines(cluster, moves, loads)) context.note(line);
  const isAsked = moves.length > 0 || context.options.dryRun === true;
  if (isAsked && !(await context.mayChange(`${cost}. ${UNDO_MOVES}`))) return EXIT.done;
  const ongoing = new Set([...partitionsByKey(cluster.topics)].flatMap(([key, each]) => (isMoving(each) ? [key] : [])));
  const exitCode = await runMoves(context, admin, { moves, ongoing, wait: true, rate });
  await admin.electLeaders('all', context.call);
  const skipped = skipWarnings(context, await describeAll(context, admin));
  for (const warning of skipped) context.warn(warning);
  // Free space only limits the plan. The other parts are what it was to even out.
  const isPartial = skipped.length > 0 || gaps.some(({ part }) => part !== 'disk space');
  return exitCode === EXIT.done && isPartial ? EXIT.incomplete : exitCode;
}

/** What each broker has before and after the moves. */
function loadLines({ brokers, topics }: Cluster, moves: readonly PlannedMove[], loads: ClusterLoads): string[] {
  // The plan puts the leaders first, by the preferred zones. It looks beyond a drain.
  const zones = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const now = topics.flatMap((topic) => {
    const rankOf = ranksBy({ preferred: topic.leaderZones?.preferred ?? [], drained: [] }, (id) => zones.get(id) ?? '');
    return [...partitionsByKey([topic])].map(([key, each]) => [key, inLeaderOrder(targetOf(each), rankOf)] as const);
  });
  const before = totalsOf(new Map(now), loads);
  const after = totalsOf(new Map([...now, ...moves.map((move) => [keyOf(move), move.to] as const)]), loads);
  return brokers.flatMap(({ brokerId, cordoned }) => {
    const [from = noTotal(), to = noTotal()] = [before.get(brokerId), after.get(brokerId)];
    const counts = `${from.replicas} -> ${counted(to.replicas, 'replica')}, ${from.leaders} -> ${counted(to.leaders, 'preferred leader')}`;
    const amounts = UNITS.filter(([measure]) => from[measure] + to[measure] > 0).map(
      ([measure, unit]) => `${bytesText(Math.round(from[measure]))} -> ${bytesText(Math.round(to[measure]))}${unit}`,
    );
    const line = `broker ${brokerId}: ${counts}${cordoned ? ', cordoned' : ''}`;
    return amounts.length === 0 ? [line] : [line, `  ${amounts.join(', ')}`];
  });
}

const UNITS = [
  ['bytes', ' stored'],
  ['bytesIn', '/s in'],
  ['bytesOut', '/s out'],
] as const;

type Total = Load & { replicas: number; leaders: number };

function noTotal(): Total {
  return { ...noLoad(), replicas: 0, leaders: 0 };
}

function totalsOf(placement: ReadonlyMap<string, readonly number[]>, loads: ClusterLoads): ReadonlyMap<number, Total> {
  const totals = new Map<number, Total>();
  for (const [key, ids] of placement) {
    for (const [index, id] of ids.entries()) {
      const total = getOrCreate(totals, id, noTotal);
      addLoad(total, replicaLoad(loads.partitions.get(key) ?? noLoad(), index, ids.length));
      total.replicas++;
      if (index === 0) total.leaders++;
    }
  }
  return totals;
}
