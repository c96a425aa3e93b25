/** `broker drain` and `broker remove`. Both can be repeated after an interruption, and continue where they ended. */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Cluster,
  type PlannedMove,
  partitionsByKey,
  planDrain,
  runningBrokerIds,
  targetOf,
  unlessRejected,
  wholeUnits,
} from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import type { Admin } from '@moldau/client';
import { brokersText, shardsOfUnit } from '@moldau/metadata';
import { AUTO_REPAIR, AUTO_REPLICA_REBALANCE, CORDONED_LOG_DIRS } from '@moldau/settings';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { LOOK_INTERVAL_MS } from '../../moves/await-moves.ts';
import { cordonsOf, setCordons } from '../../moves/cordons.ts';
import { describeAll, type MoveOptions, runMoves, showPlan, UNDO_MOVES } from '../../moves/move-run.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

interface EmptyOptions extends MoveOptions {
  /** Whether each id stands for all shards of its unit. */
  readonly unit?: boolean;
}

/** Moves all replicas off brokers. If the controller would move others onto them, they are cordoned first. */
export async function drainBrokers(context: Context, named: readonly number[], options: EmptyOptions): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  const brokerIds = selectBrokers(context, cluster, named, options);
  const moves = planDrain(cluster, ...brokerIds);
  const open = notCordoned(cluster, brokerIds);
  const losesRack = rackWarning(cluster, moves) !== '';
  const cordons = open.length > 0 && (await wouldBeRefilled(context, admin, open, { losesRack }));
  const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
  if (moves.length === 0) context.note('there is nothing to move');
  const isAsked = moves.length > 0 || cordons || context.options.dryRun === true;
  if (
    isAsked &&
    !(await context.mayChange(`${cost}${cordons ? `; it cordons ${brokersText(open)}` : ''}. ${UNDO_MOVES}`))
  )
    return EXIT.done;
  return await empty(context, admin, cordons ? await cordon(context, admin, open) : cluster, brokerIds, options);
}

/** Cordons and empties brokers, waits until they are stopped, and unregisters them. */
export async function removeBrokers(
  context: Context,
  named: readonly number[],
  options: EmptyOptions,
): Promise<number> {
  const admin = await context.admin();
  const cluster = await describeAll(context, admin);
  const brokerIds = selectBrokers(context, cluster, named, options);
  const moves = planDrain(cluster, ...brokerIds);
  rejectStrandedShards(cluster, brokerIds, moves);
  for (const brokerId of brokerIds) rejectEndless(cluster, brokerId, moves);
  const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
  const removal = `${brokersAre(brokerIds)} removed from the cluster. To undo it, start ${brokerIds.length > 1 ? 'them' : 'the broker'} again and run cluster balance`;
  if (!(await context.mayChange(moves.length > 0 ? `${cost}; then ${removal}` : removal))) return EXIT.done;
  const open = notCordoned(cluster, brokerIds);
  const cordoned = open.length === 0 ? cluster : await cordon(context, admin, open);
  const exitCode = await empty(context, admin, cordoned, brokerIds, { ...options, wait: true });
  if (exitCode !== EXIT.done) return exitCode;
  await awaitStop(context, admin, brokerIds);
  // The named brokers go last, so that the same command finds the rest of their unit after an interruption.
  for (const brokerId of new Set([...brokerIds.filter((id) => !named.includes(id)), ...named])) {
    // The controller checks that no replica is left, also of topics that this user cannot see.
    await admin.unregisterBroker(brokerId, context.call);
    context.note(`broker ${brokerId} is removed`);
  }
  return EXIT.done;
}

/** Returns the brokers to empty, and says which shards of their units stay. @throws PlanError */
function selectBrokers(
  context: Context,
  { brokers }: Cluster,
  named: readonly number[],
  { unit = false }: EmptyOptions,
): readonly number[] {
  if (unit) return wholeUnits(brokers, named);
  const staying = new Set(named.flatMap((id) => shardsOfUnit(brokers, id)).filter((id) => !named.includes(id)));
  if (staying.size > 0)
    context.warn(`${brokersAre([...staying])} in the same unit, and may get replicas; --unit empties the whole unit`);
  return named;
}

function brokersAre(brokerIds: readonly number[]): string {
  return `${brokersText(brokerIds)} ${brokerIds.length > 1 ? 'are' : 'is'}`;
}

function empty(
  context: Context,
  admin: Admin,
  cluster: Cluster,
  brokerIds: readonly number[],
  { wait = false, rate }: MoveOptions,
): Promise<number> {
  const leaving = [...partitionsByKey(cluster.topics)].filter(([, each]) =>
    each.removingReplicas.some((id) => brokerIds.includes(id)),
  );
  const ongoing = new Set(leaving.map(([key]) => key));
  return runMoves(context, admin, { moves: planDrain(cluster, ...brokerIds), ongoing, wait, rate });
}

function notCordoned({ brokers }: Cluster, brokerIds: readonly number[]): number[] {
  return brokerIds.filter((id) => !brokers.some((broker) => broker.brokerId === id && broker.cordoned));
}

/** Returns the cluster afterwards: the brokers may have got replicas since the plan was shown. */
async function cordon(context: Context, admin: Admin, brokerIds: readonly number[]): Promise<Cluster> {
  for (const brokerId of brokerIds) {
    const before = await cordonsOf(context, brokerId);
    await setCordons(context, brokerId, [...before, '*']);
    const undo =
      before.length === 0
        ? `unset ${brokerId} ${CORDONED_LOG_DIRS}`
        : `set ${brokerId} '${CORDONED_LOG_DIRS}=${before.join()}'`;
    context.note(`broker ${brokerId} gets no new replicas; to undo this: npx moldau broker config ${undo}`);
  }
  return await describeAll(context, admin);
}

/** Whether the controller would undo a drain. Warns if it would do so only after a failure. */
async function wouldBeRefilled(
  context: Context,
  admin: Admin,
  brokerIds: readonly number[],
  { losesRack }: { readonly losesRack: boolean },
): Promise<boolean> {
  const enabled = await enabledOf(context, admin, [AUTO_REPLICA_REBALANCE, AUTO_REPAIR]);
  if (enabled.length === 0) return false;
  // The repair would spread the partitions over the lost racks again, and give back the replicas that it has rebuilt.
  if (enabled.includes(AUTO_REPLICA_REBALANCE) || losesRack) return true;
  const found = await unlessRejected(context.call, admin.diagnose({}, context.call));
  const repairedIds = (found instanceof Error ? [] : [...found.problems, ...found.notes]).flatMap(
    ({ kind, nodeIds }) => (kind.startsWith('repair-') || kind === 'broker-replaced' ? nodeIds : []),
  );
  if (brokerIds.some((id) => repairedIds.includes(id))) return true;
  context.note(
    `the repair may put replicas on ${brokersText(brokerIds)} again, when another broker fails or fills; to prevent this: npx moldau broker config set ID '${CORDONED_LOG_DIRS}=*'`,
  );
  return false;
}

/** A user who may move replicas need not be allowed to read or change configs. */
async function enabledOf(context: Context, admin: Admin, names: readonly string[]): Promise<string[]> {
  try {
    const [described] = await admin.describeConfigs([{ type: 'cluster', name: '' }], context.call);
    return names.filter((each) => described?.entries.some(({ name, value }) => name === each && value === 'true'));
  } catch (error) {
    if (explain(error)?.code !== 'CLUSTER_AUTHORIZATION_FAILED') throw error;
    context.note(`you may not read ${names.join(' or ')}; if it is true, the controller may fill the broker again`);
    return [];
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

/** @throws CliError if a unit would lose its first shard, without which it does not run, while others have replicas */
function rejectStrandedShards(
  { brokers, topics }: Cluster,
  removed: readonly number[],
  moves: readonly PlannedMove[],
): void {
  const used = new Set([...[...partitionsByKey(topics).values()].flatMap(targetOf), ...moves.flatMap(({ to }) => to)]);
  const stranded = brokers
    .filter(
      ({ brokerId, unit = brokerId }) => removed.includes(unit) && !removed.includes(brokerId) && used.has(brokerId),
    )
    .map(({ brokerId }) => brokerId);
  if (stranded.length === 0) return;
  throw usageError(
    `a unit stops with its first shard, so the replicas of ${brokersText(stranded)} would go offline`,
    'add --unit',
  );
}

/** The last broker of a rack cannot be emptied without this loss. */
function rackWarning({ brokers }: Cluster, moves: readonly PlannedMove[]): string {
  const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const spread = (ids: readonly number[]): number => new Set(ids.map((id) => racks.get(id))).size;
  const narrower = moves.filter(({ from, to }) => spread(to) < spread(from)).length;
  return narrower === 0 ? '' : `; ${counted(narrower, 'partition')} will be in FEWER RACKS`;
}

/** A running broker would register again. @throws CliError if it still runs after `--timeout` */
async function awaitStop(context: Context, admin: Admin, brokerIds: readonly number[]): Promise<void> {
  const them = brokerIds.length > 1 ? 'them' : 'it';
  const runs = async (): Promise<boolean> =>
    (await admin.describeCluster(context.call)).brokers.some(
      (each) => brokerIds.includes(each.brokerId) && !each.fenced,
    );
  if (!(await runs())) return;
  context.note(`${brokersAre(brokerIds)} empty: stop ${them} now; waiting for up to ${context.options.timeout}`);
  const deadlineMs = context.io.nowMs() + context.call.timeoutMs;
  while (context.io.nowMs() < deadlineMs) {
    // After Ctrl-C the next call throws.
    await sleep(Math.min(LOOK_INTERVAL_MS, context.call.timeoutMs));
    if (!(await runs())) return;
  }
  throw new CliError('STILL_RUNNING', `${brokersAre(brokerIds)} empty, but still running`, {
    exitCode: EXIT.no,
    hint: `stop ${them}, and run this command again`,
  });
}
