/**
 * Runs one mixed seed:
 *
 *   boot -> load of all features, faults, and the actions one after another -> heal -> audits -> maybe a restore or a failover
 *
 * All invariants are checked after every event, as in other seeds.
 */
import { string } from '@moldau/client';
import { BackupRun } from '../backup-run.ts';
import { FaultDriver } from '../faults/driver.ts';
import { History } from '../history/history.ts';
import { pick } from '../pick.ts';
import { useHeirs } from '../workloads/backup/heir-user.ts';
import { operatorMachine } from '../workloads/operator.ts';
import { runUntilContent } from '../world/guarantee.ts';
import { livenessProblems } from '../world/liveness.ts';
import type { Machine } from '../world/machine.ts';
import { LEDGER_TOPIC } from '../world/observe/transaction-ghosts.ts';
import { awaitCopies, awaitUploads } from '../world/tier-liveness.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { Topics } from '../world/topics.ts';
import { ACTS } from './actions.ts';
import { ListingApplication, RESULTS_TOPIC } from './application.ts';
import { auditRead, auditReplicas, auditTransactions } from './inputs.ts';
import { forgeRecords, INTRUDER_ACLS, intruderMachine, reuseName } from './intruder.ts';
import { deposeLeaders } from './keys/depose.ts';
import { KeyRace } from './keys/key-race.ts';
import { Mirror } from './mirror.ts';
import { ACTIONS, SHORT_TOMBSTONES_MS } from './mix.ts';
import { outlastOutage } from './outage.ts';
import { DeclaredQueues } from './queues/declared-queues.ts';
import { mayShip, Shipping } from './queues/shipping.ts';
import { mayPack, ShareGroup } from './share-group.ts';
import { SHARED_TOPIC, type Stage } from './stage.ts';
import { writerMachines } from './writers.ts';

/** The first action waits for this much load, so that there are segments, uploads and commits. */
const LOAD_MS_MIN = 1_200;
const PAUSE_MS_MAX = 500;
const RESTORE_SHARE = 0.4;
const REUSE_SHARE = 0.5;
/** Few seeds have an outage, because a point waits a minute for an unhealthy topic. */
const SEEDS_PER_OUTAGE = 8;
/** Disks keep nothing, about a segment, or half a second. */
const LOCAL_RETENTIONS: readonly Readonly<Record<string, string>>[] = [
  { 'local.retention.bytes': '0' },
  { 'local.retention.bytes': '3000' },
  { 'local.retention.ms': '500' },
];
/** Defaults of the cluster with which the internal topics, too, drop tombstones during a long absence. */
const QUICK_EXPIRY = [
  ['log.cleaner.delete.retention.ms', String(SHORT_TOMBSTONES_MS)],
  ['log.roll.ms', '700'],
] as const;
/** Time after which an open transaction has outlasted every timeout. */
const TRANSACTION_MS_MAX = 5_000;

/** A feature that reads the shared topic, or topics of its own. */
interface Reader {
  readonly machines: readonly Machine<unknown>[];
  prepare?(): Promise<void>;
  /** Called on the healed cluster, after the last record. */
  audit(): Promise<void>;
}

export async function runMixed(stage: Stage): Promise<void> {
  const { world, random } = stage;
  const { options } = world;
  const mirror = stage.has('mirror') ? new Mirror(stage) : undefined;
  const queues = options.jobs && new DeclaredQueues(stage, options.jobs);
  const race = stage.has('keys') ? new KeyRace(stage) : undefined;
  const readers: Reader[] = [
    ...(race ? [race] : []),
    ...(mayPack(stage) ? [new ShareGroup(stage)] : []),
    ...(mayShip(stage) ? [new Shipping(stage)] : []),
    ...(stage.has('streams') ? [new ListingApplication(stage)] : []),
    ...(mirror ? [mirror] : []),
  ];
  const clients = [
    ...writerMachines(stage),
    ...readers.flatMap(({ machines }) => machines),
    ...(queues?.machines ?? []),
  ];
  const driver = new FaultDriver(world, clients);
  const context = { world, history: new History(), topics: new Topics(), loading: true };
  const backups = options.backups && new BackupRun(context, options.backups);
  const startClients = (): void => {
    for (const machine of clients) if (!machine.running) machine.start();
  };

  for (const machine of world.machines()) machine.start();
  operatorMachine(world).start();
  await awaitWhole(stage);
  await createTopics(stage);
  await queues?.prepare();
  for (const reader of readers) await reader.prepare?.();
  await backups?.prepare();
  await awaitWhole(stage);

  startClients();
  if (stage.has('acls')) intruderMachine(stage).start();
  queues?.start();
  backups?.start();
  driver.start();
  stage.faultsEndMs = world.nowMs + options.faultPhaseMs;
  world.scheduler.after(options.faultPhaseMs, () => driver.end());
  await world.runFor(LOAD_MS_MIN);
  for (const action of stage.mix.flatMap((item) => ACTIONS.filter((each) => each === item))) {
    world.ring.add('world', 'info', `action ${action}`, {});
    if (await ACTS[action](stage, driver.budget)) stage.effects.add(action);
    await world.runFor(random.between(0, PAUSE_MS_MAX));
  }
  if (race !== undefined) await deposeLeaders(stage, race);
  await world.runFor(Math.max(stage.faultsEndMs - world.nowMs, PAUSE_MS_MAX));

  stage.loading = false;
  queues?.endLoad();
  world.ring.add('world', 'info', 'the load ends', {});
  startClients();
  await runUntilContent(world, options.healMsMax, () => [...stage.busy].map((host) => `${host} does not end`));
  await awaitWhole(stage);
  await writeLastRecords(stage);
  await endTransactions(stage);
  auditTransactions(stage);
  for (const reader of readers) await reader.audit();
  // Only one cluster can take the queues over: the fence of a failover would be restored too.
  const failsOver = queues !== undefined && mirror !== undefined && (backups === undefined || options.seed % 2 === 0);
  const staying = [...(queues?.machines ?? []), ...(failsOver ? mirror.machines : [])];
  for (const machine of clients) if (!staying.includes(machine)) machine.kill();
  await queues?.runCalmly();
  await awaitUploads(world);
  await awaitCopies(world);
  auditReplicas(stage);
  await readBack(stage);
  noteStorage(stage);
  if (stage.has('acls') && isTiered(stage)) await (random.chance(REUSE_SHARE) ? reuseName : forgeRecords)(stage);
  await (backups?.settle() ?? useHeirs(world));
  if (failsOver) await queues.failOver(mirror);
  else if (queues !== undefined) await backups?.restore((restored, point) => queues.resume(restored, point));
  else if (backups !== undefined) await endBackups(stage, backups);
}

async function endBackups(stage: Stage, backups: BackupRun): Promise<void> {
  const { world, random } = stage;
  // The outage needs brokers 1 and 2, and a repair that does not end it.
  if (world.options.seed % SEEDS_PER_OUTAGE === 1 && !stage.has('lose-broker'))
    await outlastOutage(stage).then(() => awaitWhole(stage));
  if (random.chance(RESTORE_SHARE)) await backups.restore();
}

function isTiered({ world }: Stage): boolean {
  return world.bucket !== undefined;
}

function awaitWhole({ world }: Stage): Promise<void> {
  return runUntilContent(world, world.options.healMsMax, () => livenessProblems(world));
}

async function createTopics(stage: Stage): Promise<void> {
  const common = { durability: 'flushed', 'retention.ms': '-1', 'segment.bytes': '4096' };
  const configs = {
    ...common,
    ...(isTiered(stage) && {
      'remote.storage.enable': 'true',
      'remote.log.delete.on.disable': 'true',
      'undelete.retention.ms': '3600000',
    }),
    ...(stage.has('tiering') && pick(stage.random, LOCAL_RETENTIONS)),
    ...(stage.has('compaction') && { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.01' }),
    ...(stage.has('long-absence') && !stage.has('compaction') && { 'retention.bytes': '6000' }),
  };
  const others = [
    ...(stage.has('transactions') ? [LEDGER_TOPIC] : []),
    ...(stage.has('streams') ? [RESULTS_TOPIC] : []),
  ];
  await stage.errand('creator', async ({ client }) => {
    const admin = client.admin();
    if (stage.has('acls')) await admin.createAcls(INTRUDER_ACLS);
    // A deleted topic must stay deleted while its producers run.
    await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'auto.create.topics.enable', value: 'false' }]);
    if (stage.has('long-absence'))
      await admin.alterConfigs(QUICK_EXPIRY.map(([setting, value]) => ({ type: 'cluster', name: '', setting, value })));
    await admin.createTopics([
      { name: SHARED_TOPIC, partitions: stage.partitionCount, replicationFactor: 3, configs },
      ...others.map((name) => ({ name, partitions: 1, replicationFactor: 3, configs: common })),
    ]);
  });
}

/** A reader that has these has passed all others. */
async function writeLastRecords(stage: Stage): Promise<void> {
  await stage.errand('last-writer', async ({ client }) => {
    const producer = client.producer({ key: string(), value: string() });
    const send = (partition: number): Promise<unknown> =>
      producer.send(SHARED_TOPIC, { partition, key: `${partition}/last`, value: `last.${partition}` });
    await Promise.all(stage.partitions().map(send));
  });
}

/** Transactions end by themselves. Only one whose marker an unclean election has lost needs the operator. */
async function endTransactions(stage: Stage): Promise<void> {
  const { world } = stage;
  const keys = [SHARED_TOPIC, LEDGER_TOPIC].flatMap((topic) => partitionsOfTopic(world, topic)).map(({ key }) => key);
  const open = (): string[] =>
    world.watch.observation.brokers
      .flatMap(({ replicas }) => replicas)
      .filter(({ key, lastStableOffset, highWatermark }) => keys.includes(key) && lastStableOffset < highWatermark)
      .map(({ key, lastStableOffset }) => `a transaction holds ${key} at ${lastStableOffset}`);
  if (stage.torn.size > 0 && !(await world.runUntil(() => open().length === 0, TRANSACTION_MS_MAX))) {
    await stage.errand('aborter', async ({ client }) => {
      const admin = client.admin();
      for (const { state, producerId } of await admin.describeOpenTransactions())
        if (state === 'Orphaned') await admin.abortOrphanedTransaction(producerId);
    });
  }
  await runUntilContent(world, 2 * TRANSACTION_MS_MAX, open);
  await awaitWhole(stage);
}

async function readBack(stage: Stage): Promise<void> {
  await stage.errand('reader', async ({ client, insist }) => {
    for (const partition of stage.partitions()) {
      const read = () => auditRead(stage, client, { partition, cluster: 'the cluster' });
      // Retention may overtake the reader.
      stage.world.ghost.audited(await insist(read, ['OFFSET_OUT_OF_RANGE']));
    }
  });
  stage.world.check();
}

/** Notes which features of storage have changed the shared topic. */
function noteStorage(stage: Stage): void {
  const { ghost } = stage.world;
  const lives = stage.partitions().flatMap((partition) => stage.lives(partition));
  if (lives.some(({ evictedEnd, inheritedEnd }) => evictedEnd > inheritedEnd)) stage.effects.add('tiering');
  const cuts = ghost.backup.points.flatMap((point) => [...point.cuts.values()]);
  if (cuts.some(({ topic, end }) => topic === SHARED_TOPIC && end > 0)) stage.effects.add('backups');
  const logs = stage
    .partitions()
    .flatMap((partition) => [
      ...ghost.logsOf(stage.key(partition)).map(([, log]) => log),
      ...stage.lives(partition).flatMap(({ saved }) => saved?.log ?? []),
    ]);
  if (logs.some((log) => log.recordCount < log.endOffset - log.startOffset)) stage.effects.add('compaction');
}
