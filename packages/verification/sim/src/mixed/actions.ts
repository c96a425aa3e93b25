/** What the operator of a mixed seed does to the shared topic, under load and faults. Each action says whether it had an effect. */

import { NO_LEADER, type NodeId, present } from '@moldau/base';
import { isReassigning, type PartitionState, topicConfigValue } from '@moldau/metadata';
import { partitionsOf } from '../checkers/partition-state.ts';
import type { FaultBudget } from '../faults/budget.ts';
import { holdDown, release } from '../faults/crash-after-truncation.ts';
import { pick } from '../pick.ts';
import { FORK_CODES } from '../workloads/backup/forker.ts';
import { expectMoldauError } from '../workloads/client-machine.ts';
import { electUncleanly } from '../workloads/unclean-elections.ts';
import { runUntilContent } from '../world/guarantee.ts';
import { BROKER_IDS } from '../world/names.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { stayAway } from './absence.ts';
import { preferAndDrainZones } from './leader-zones.ts';
import { emptyControllers } from './losses/empty-controller.ts';
import { loseBroker } from './losses/lose-broker.ts';
import { loseQuorum } from './losses/lose-quorum.ts';
import type { Action } from './mix.ts';
import { CALL, deleteTopic, insistOn } from './operator-requests.ts';
import { mayShip } from './queues/shipping.ts';
import { mayPack } from './share-group.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

/** Longest wait for a step. The operator then goes on, and the actions overlap. */
const STEP_MS_MAX = 6_000;
/** Longest pause within an action, in which the load goes on. */
const PAUSE_MS_MAX = 500;
const BACK_MS_MAX = 1_000;

export const ACTS: Readonly<Record<Action, (stage: Stage, budget: FaultBudget) => Promise<boolean>>> = {
  'move-replica': moveReplica,
  'replace-disk': replaceDisk,
  'add-partitions': addPartitions,
  'change-config': changeConfig,
  undelete,
  fork,
  'lose-bucket': loseBucket,
  'unclean-election': electLaggingReplica,
  'leader-zones': preferAndDrainZones,
  'long-absence': stayAway,
  'empty-controller': emptyControllers,
  'lose-broker': loseBroker,
  'lose-quorum': loseQuorum,
};

/** The new replica then leads. */
async function moveReplica(stage: Stage): Promise<boolean> {
  const { world } = stage;
  const partition = anyPartition(stage);
  const before = brokersOf(stateOf(stage, partition));
  const added = present(
    [...world.brokers.keys()].find((brokerId) => !before.includes(brokerId)),
    'a spare broker',
  );
  const place = { topic: SHARED_TOPIC, partition };
  const replicas = [added, ...before.slice(1)];
  await insistOn(stage, 'mover', (admin) => admin.alterPartitionReassignments([{ ...place, replicas }], CALL), {
    codes: ['INVALID_REPLICA_ASSIGNMENT', 'UNKNOWN_TOPIC_OR_PARTITION'],
  });
  if (!(await world.runUntil(() => isWhole(stateOf(stage, partition)), STEP_MS_MAX))) return false;
  await insistOn(stage, 'elector', (admin) => admin.electLeaders('all', CALL));
  return true;
}

async function replaceDisk(stage: Stage, budget: FaultBudget): Promise<boolean> {
  const { world, random } = stage;
  const partition = anyPartition(stage);
  const brokerId = present(pick(random, brokersOf(stateOf(stage, partition))), 'a replica');
  const machine = present(world.brokers.get(brokerId), 'the machine of a replica');
  if (!(await world.runUntil(() => !machine.held && budget.takeBroker(brokerId, false), STEP_MS_MAX))) return false;
  world.crashed(machine.host);
  machine.kill();
  machine.replaceDisk();
  world.startLater(machine, random.between(0, PAUSE_MS_MAX));
  await world.runUntil(() => !stateOf(stage, partition).isr.includes(brokerId), STEP_MS_MAX);
  await world.runUntil(() => isWhole(stateOf(stage, partition)), STEP_MS_MAX);
  return true;
}

async function addPartitions(stage: Stage): Promise<boolean> {
  const partitions = stage.partitionCount + 1;
  const policy = topicConfigValue(stage.image, SHARED_TOPIC, 'cleanup.policy');
  const setPolicy = async (value: string): Promise<void> => {
    if (!policy.includes('compact')) return;
    const change = { type: 'topic', name: SHARED_TOPIC, setting: 'cleanup.policy', value } as const;
    await insistOn(stage, 'grower', (admin) => admin.alterConfigs([change], { ...CALL, force: true }), {
      codes: ['UNKNOWN_TOPIC_OR_PARTITION'],
    });
  };
  // A compacted topic grows only while its policy is lifted.
  await setPolicy('');
  await insistOn(stage, 'grower', (admin) => admin.createPartitions([{ name: SHARED_TOPIC, partitions }], CALL), {
    isDone: () => partitionsOfTopic(stage.world, SHARED_TOPIC).length === partitions,
    codes: ['INVALID_PARTITIONS', 'INVALID_REPLICATION_FACTOR', 'UNKNOWN_TOPIC_OR_PARTITION'],
  });
  await setPolicy(policy);
  stage.partitionCount = partitions;
  return true;
}

/** Changes which records the topic or its disks keep. */
async function changeConfig(stage: Stage): Promise<boolean> {
  const keepsAll = { 'local.retention.bytes': undefined, 'local.retention.ms': undefined };
  const later = stage.mix.slice(stage.mix.indexOf('change-config'));
  const mayEndTiering =
    !later.some((item) => item === 'undelete' || item === 'fork') && !stage.has('backups') && !mayShip(stage);
  const policy = stage.has('compaction') ? 'compact,delete' : 'delete';
  const retention = { ...keepsAll, 'retention.bytes': '6000', 'cleanup.policy': policy };
  const changes: Readonly<Record<string, string | undefined>>[] = [
    { 'segment.ms': '300' },
    ...(mayPack(stage) ? [] : [retention]),
    ...(stage.has('tiering') ? [keepsAll] : []),
    ...(stage.world.bucket && mayEndTiering ? [{ ...keepsAll, 'remote.storage.enable': 'false' }] : []),
  ];
  const entries = Object.entries(pick(stage.random, changes) ?? {});
  const alterations = entries.map(
    ([setting, value]) => ({ type: 'topic', name: SHARED_TOPIC, setting, value }) as const,
  );
  await insistOn(stage, 'configurer', (admin) => admin.alterConfigs(alterations, { ...CALL, force: true }), {
    codes: ['UNKNOWN_TOPIC_OR_PARTITION'],
  });
  return entries.every(
    ([name, value]) => value === undefined || topicConfigValue(stage.image, SHARED_TOPIC, name) === value,
  );
}

/** The topic returns under its own name, while its clients run, except those that would take the name. */
async function undelete(stage: Stage): Promise<boolean> {
  const { world, random } = stage;
  const { ghost } = world;
  for (const machine of stage.creators) world.takeAway(machine, 'kill');
  const topicId = await deleteTopic(stage, SHARED_TOPIC);
  stage.formerIds.push(topicId);
  await world.runFor(random.between(0, PAUSE_MS_MAX));
  ghost.backup.origins.set(SHARED_TOPIC, { ghost, topicId, cut: { kind: 'deletion' } });
  await insistOn(stage, 'undeleter', (admin) => admin.undeleteTopic({ name: SHARED_TOPIC }, CALL), {
    isDone: () => ghost.topicIds.get(SHARED_TOPIC) !== topicId,
    codes: FORK_CODES,
  });
  for (const machine of stage.creators) world.bringBack(machine);
  await awaitBucketRecoveries(stage);
  return true;
}

/** A fork may be refused, for example at a time that compaction has passed. */
async function fork(stage: Stage): Promise<boolean> {
  const { world, random } = stage;
  const { ghost } = world;
  const names = { source: SHARED_TOPIC, name: `${SHARED_TOPIC}-fork` };
  const points = ghost.backup.saved.filter(({ image }) => image.topicIds.has(SHARED_TOPIC));
  const point = random.chance(0.5) ? pick(random, points) : undefined;
  const topicId = (point?.image ?? stage.image).topicIds.get(SHARED_TOPIC) ?? '';
  await stage.errand('forker', async ({ client, ports }) => {
    const isByTime = point === undefined && random.chance(0.5);
    const timeMs = isByTime ? ports.clock.wallMs() - Math.floor(random.between(0, BACK_MS_MAX)) : undefined;
    const byTime = { kind: 'time', timeMs: timeMs ?? Infinity, askedMs: world.nowMs } as const;
    ghost.backup.origins.set(names.name, { ghost, topicId, cut: point ? { kind: 'point', point } : byTime });
    await client
      .admin()
      .forkTopic({ ...names, timeMs, pointId: point?.id }, CALL)
      .catch((error: unknown) =>
        world.ring.add('forker', 'info', 'no fork', { err: expectMoldauError(world, error, FORK_CODES) }),
      );
  });
  await awaitBucketRecoveries(stage);
  return ghost.topicIds.has(names.name);
}

/** All objects vanish. The load goes on for a moment, before the operator gives up the cluster folder. */
async function loseBucket(stage: Stage): Promise<boolean> {
  const { world, random } = stage;
  const hasUploads = (): boolean => stage.partitions().some((each) => stage.lives(each).at(-1)?.safeEnd);
  if (!(await world.runUntil(hasUploads, STEP_MS_MAX)) || !(await awaitBucketRecoveries(stage))) return false;
  const { storeId } = stage.image;
  world.bucket?.store.objects.clear();
  world.bucket?.ghosts.bucketLost();
  await world.runFor(random.between(0, PAUSE_MS_MAX));
  await insistOn(stage, 'resetter', (admin) => admin.resetStorage(storeId, { ...CALL, force: true }), {
    isDone: () => stage.image.storeId !== storeId,
    codes: ['INVALID_REQUEST'],
  });
  return true;
}

/** One replica falls behind, the others die, and it is elected. They return after that. */
async function electLaggingReplica(stage: Stage): Promise<boolean> {
  const { world, random } = stage;
  const partition = anyPartition(stage);
  const [key, state] = [stage.key(partition), (): PartitionState => stateOf(stage, partition)];
  if (!(await world.runUntil(() => isWhole(state()), STEP_MS_MAX))) return false;
  const all = brokersOf(state());
  // Clients begin with these brokers.
  const lagging = present(
    pick(
      random,
      all.filter((brokerId) => BROKER_IDS.includes(brokerId)),
    ),
    'a replica',
  );
  const others = all.filter((brokerId) => brokerId !== lagging);
  const known = present(stage.lives(partition).at(-1), 'the ghost of the shared topic');
  const { committedEnd, uncleanEpoch } = known;
  holdDown(world, [lagging]);
  await world.runUntil(() => !state().isr.includes(lagging) && known.committedEnd > committedEnd + 1, STEP_MS_MAX);
  holdDown(world, others);
  release(world, [lagging]);
  const isReady = (): boolean => state().leader === NO_LEADER && stage.image.brokers.get(lagging)?.fenced === false;
  await world.runUntil(() => isReady() || others.some((brokerId) => world.brokers.get(brokerId)?.running), STEP_MS_MAX);
  const before = [...known.past.values()];
  if (isReady())
    await stage.errand('elector', ({ client }) =>
      electUncleanly(world, client.admin(), { key, topic: SHARED_TOPIC, partition }),
    );
  release(world, others);
  await runUntilContent(world, world.options.healMsMax, () =>
    world.ghost.unsettled.has(key) ? ['no epoch begins after the unclean election'] : [],
  );
  if (known.uncleanEpoch === uncleanEpoch) return false;
  stage.lost.push(...before.filter((record) => known.isLostAt(record)).map(({ value }) => nameOf(value)));
  for (const value of known.torn) stage.torn.add(nameOf(value));
  return true;
}

function awaitBucketRecoveries(stage: Stage): Promise<boolean> {
  return stage.world.runUntil(
    () => partitionsOf(stage.image).every(({ state }) => !state.isRecoveringFromBucket),
    STEP_MS_MAX,
  );
}

function anyPartition(stage: Stage): number {
  return pick(stage.random, stage.partitions()) ?? 0;
}

function stateOf(stage: Stage, partition: number): PartitionState {
  const topicId = stage.world.ghost.topicIds.get(SHARED_TOPIC) ?? '';
  return present(stage.image.topics.get(topicId)?.partitions[partition], 'a partition of the shared topic');
}

function brokersOf({ replicas }: PartitionState): NodeId[] {
  return replicas.map(({ brokerId }) => brokerId);
}

function isWhole(state: PartitionState): boolean {
  return !isReassigning(state) && !state.isRecoveringFromBucket && state.isr.length === state.replicas.length;
}
