import { type Cluster, isMoving, type PlannedMove, partitionsByKey, planBalance, targetOf } from '@moldau/admin-plans';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { describeAll, type MoveOptions, runMoves, showPlan } from '../../moves/move-run.ts';
import { counted } from '../../output/counted.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

/**
 * Evens out the replicas and preferred leaders of the cluster, waits, and elects the preferred leaders. Reassignments
 * in progress count as done and are waited for, so a second run continues an interrupted one.
 */
export async function balanceCluster(context: Context, { rate }: Pick<MoveOptions, 'rate'>): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  const moves = planBalance(cluster);
  const cost = await showPlan(context, admin, cluster.topics, moves);
  if (moves.length === 0) context.note('there is nothing to move');
  else for (const line of loadLines(cluster, moves)) context.note(line);
  const isAsked = moves.length > 0 || context.options.dryRun === true;
  if (isAsked && !(await context.mayChange(cost))) return EXIT.done;
  const ongoing = new Set([...partitionsByKey(cluster.topics)].flatMap(([key, each]) => (isMoving(each) ? [key] : [])));
  const exitCode = await runMoves(context, admin, { moves, ongoing, wait: true, rate });
  await admin.electLeaders('all', context.call);
  return exitCode;
}

/** What each broker has before and after the moves. */
function loadLines({ brokers, topics }: Cluster, moves: readonly PlannedMove[]): string[] {
  const targets = new Map(moves.map((move) => [keyOf(move), move.to]));
  const partitions = [...partitionsByKey(topics)];
  const before = loadsOf(partitions.map(([, each]) => targetOf(each)));
  const after = loadsOf(partitions.map(([key, each]) => targets.get(key) ?? targetOf(each)));
  return brokers.map(({ brokerId, cordoned }) => {
    const [from = NO_LOAD, to = NO_LOAD] = [before.get(brokerId), after.get(brokerId)];
    const change = `${from.replicas} -> ${counted(to.replicas, 'replica')}, ${from.leaders} -> ${counted(to.leaders, 'preferred leader')}`;
    return `broker ${brokerId}: ${change}${cordoned ? ', cordoned' : ''}`;
  });
}

interface Load {
  readonly replicas: number;
  readonly leaders: number;
}

const NO_LOAD: Load = { replicas: 0, leaders: 0 };

function loadsOf(partitions: readonly (readonly number[])[]): ReadonlyMap<number, Load> {
  const loads = new Map<number, Load>();
  for (const ids of partitions) {
    for (const id of ids) {
      const { replicas, leaders } = loads.get(id) ?? NO_LOAD;
      loads.set(id, { replicas: replicas + 1, leaders: leaders + (id === ids[0] ? 1 : 0) });
    }
  }
  return loads;
}
