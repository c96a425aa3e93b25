/** `broker drain` and `broker remove`. Both can be repeated after an interruption, and continue where they ended. */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Cluster,
  type PlannedMove,
  partitionsByKey,
  planDrain,
  runningBrokerIds,
  targetOf,
} from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import type { Admin } from '@moldau/client';
import { AUTO_REPLICA_REBALANCE, CORDONED_LOG_DIRS } from '@moldau/settings';
import { CliError, EXIT, explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { LOOK_INTERVAL_MS } from '../../moves/await-moves.ts';
import { cordonsOf, setCordons } from '../../moves/cordons.ts';
import { describeAll, type MoveOptions, runMoves, showPlan, UNDO_MOVES } from '../../moves/move-run.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

/** Moves all replicas off a broker. If the controller would move others onto it, the broker is cordoned first. */
export async function drainBroker(context: Context, brokerId: number, options: MoveOptions): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  const moves = planDrain(cluster, brokerId);
  const cordons = !isCordoned(cluster, brokerId) && (await balancesReplicas(context, admin));
  const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
  if (moves.length === 0) context.note('there is nothing to move');
  const isAsked = moves.length > 0 || cordons || context.options.dryRun === true;
  if (
    isAsked &&
    !(await context.mayChange(`${cost}${cordons ? `; it cordons broker ${brokerId}` : ''}. ${UNDO_MOVES}`))
  )
    return EXIT.done;
  return await empty(context, admin, cordons ? await cordon(context, admin, brokerId) : cluster, brokerId, options);
}

/** Cordons and empties a broker, waits until it is stopped, and unregisters it. */
export async function removeBroker(context: Context, brokerId: number, options: MoveOptions): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  const moves = planDrain(cluster, brokerId);
  rejectEndless(cluster, brokerId, moves);
  const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
  const removal = `broker ${brokerId} is removed from the cluster. To undo it, start the broker again and run cluster balance`;
  if (!(await context.mayChange(moves.length > 0 ? `${cost}; then ${removal}` : removal))) return EXIT.done;
  const cordoned = isCordoned(cluster, brokerId) ? cluster : await cordon(context, admin, brokerId);
  const exitCode = await empty(context, admin, cordoned, brokerId, { ...options, wait: true });
  if (exitCode !== EXIT.done) return exitCode;
  await awaitStop(context, admin, brokerId);
  // The controller checks that no replica is left, also of topics that this user cannot see.
  await admin.unregisterBroker(brokerId, context.call);
  context.note(`broker ${brokerId} is removed`);
  return EXIT.done;
}

function empty(
  context: Context,
  admin: Admin,
  cluster: Cluster,
  brokerId: number,
  { wait = false, rate }: MoveOptions,
): Promise<number> {
  const leaving = [...partitionsByKey(cluster.topics)].filter(([, each]) => each.removingReplicas.includes(brokerId));
  const ongoing = new Set(leaving.map(([key]) => key));
  return runMoves(context, admin, { moves: planDrain(cluster, brokerId), ongoing, wait, rate });
}

function isCordoned({ brokers }: Cluster, brokerId: number): boolean {
  return brokers.some((broker) => broker.brokerId === brokerId && broker.cordoned);
}

/** Returns the cluster afterwards: the broker may have got replicas since the plan was shown. */
async function cordon(context: Context, admin: Admin, brokerId: number): Promise<Cluster> {
  const before = await cordonsOf(context, brokerId);
  await setCordons(context, brokerId, [...before, '*']);
  const undo =
    before.length === 0
      ? `unset ${brokerId} ${CORDONED_LOG_DIRS}`
      : `set ${brokerId} '${CORDONED_LOG_DIRS}=${before.join()}'`;
  context.note(`broker ${brokerId} gets no new replicas; to undo this: npx moldau broker config ${undo}`);
  return await describeAll(context, admin);
}

/** A user who may move replicas need not be allowed to read or change configs. */
async function balancesReplicas(context: Context, admin: Admin): Promise<boolean> {
  try {
    const [described] = await admin.describeConfigs([{ type: 'cluster', name: '' }], context.call);
    return described?.entries.some(({ name, value }) => name === AUTO_REPLICA_REBALANCE && value === 'true') === true;
  } catch (error) {
    if (explain(error)?.code !== 'CLUSTER_AUTHORIZATION_FAILED') throw error;
    context.note(`you may not read ${AUTO_REPLICA_REBALANCE}; if it is true, the controller fills the broker again`);
    return false;
  }
}

/** @throws CliError for a partition of the broker that cannot be copied, or whose move would wait for another broker */
function rejectEndless({ brokers, topics }: Cluster, brokerId: number, moves: readonly PlannedMove[]): void {
  const running = runningBrokerIds(brokers);
  const targets = new Map(moves.map((move) => [keyOf(move), move.to]));
  for (const [key, partition] of partitionsByKey(topics)) {
    if (!partition.replicas.includes(brokerId)) continue;
    if (partition.leaderId < 0) {
      throw new CliError('LEADER_NOT_AVAILABLE', `${key} has no leader to copy it from, so its records could be lost`, {
        exitCode: EXIT.someFailed,
        hint: 'start a broker that has it; or give the records up with npx moldau leader elect --unclean, or topic delete',
      });
    }
    const down = (targets.get(key) ?? targetOf(partition)).find((id) => !running.has(id));
    if (down !== undefined) {
      throw new CliError('BROKER_NOT_AVAILABLE', `the move of ${key} cannot end while broker ${down} is not running`, {
        exitCode: EXIT.someFailed,
        hint: `start it; if it is gone too, first run npx moldau broker drain ${down}`,
      });
    }
  }
}

/** The last broker of a rack cannot be emptied without this loss. */
function rackWarning({ brokers }: Cluster, moves: readonly PlannedMove[]): string {
  const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const spread = (ids: readonly number[]): number => new Set(ids.map((id) => racks.get(id))).size;
  const narrower = moves.filter(({ from, to }) => spread(to) < spread(from)).length;
  return narrower === 0 ? '' : `; ${counted(narrower, 'partition')} will be in FEWER RACKS`;
}

/** A running broker would register again. @throws CliError if it still runs after `--timeout` */
async function awaitStop(context: Context, admin: Admin, brokerId: number): Promise<void> {
  const runs = async (): Promise<boolean> =>
    (await admin.describeCluster(context.call)).brokers.some((each) => each.brokerId === brokerId && !each.fenced);
  if (!(await runs())) return;
  context.note(`broker ${brokerId} is empty: stop it now; waiting for up to ${context.options.timeout}`);
  const deadlineMs = context.io.nowMs() + context.call.timeoutMs;
  while (context.io.nowMs() < deadlineMs) {
    // After Ctrl-C the next call throws.
    await sleep(Math.min(LOOK_INTERVAL_MS, context.call.timeoutMs));
    if (!(await runs())) return;
  }
  throw new CliError('STILL_RUNNING', `broker ${brokerId} is empty, but still running`, {
    exitCode: EXIT.no,
    hint: 'stop it, and run this command again',
  });
}
