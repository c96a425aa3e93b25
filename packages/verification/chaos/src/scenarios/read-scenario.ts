import { DAY_MS } from '@moldau/base';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import { DevUsageError } from '@moldau/local-cluster';
import { list, readJsonShape, record, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { VALUE_BYTES } from './content.ts';
import {
  allFaults,
  type BrokerVictim,
  type FaultSpec,
  faultName,
  restartsNodes,
  type Scenario,
  stallsDisk,
  type Victim,
  type WorkloadSpec,
} from './scenario.ts';

const WORKLOADS_MAX = 10;
const FAULTS_MAX = 100;
const NODES_MAX = 14;
/** The verdict keeps all samples in memory. */
const SAMPLE_MS_MIN = 1000;
/** Twice the default session timeout of a broker: the cluster continues without it, and it returns deposed. */
const SILENCE_MS = 8_000;
const MEASURED: ReadonlySet<WorkloadSpec['kind']> = new Set([
  'produce',
  'pipeline',
  'bank',
  'stream',
  'queue',
  'mirror',
]);

const DURATION_MS = wholeNumber(0, 600_000);
const GOAL_COUNT = wholeNumber(0, 1_000_000).optional();
const GOAL_MS = wholeNumber(1, 600_000).optional();

const TOPIC = {
  partitions: wholeNumber(1, 100).default(6),
  replicationFactor: wholeNumber(1, 9).default(3),
  recordsPerSecond: wholeNumber(1, 100_000).default(1000),
  segmentBytes: wholeNumber(0, 2 ** 30).default(0),
  retentionMs: wholeNumber(0, DAY_MS).default(0),
  measuresGaps: z.boolean().default(true),
  pauseMsMax: GOAL_MS,
  configs: record(z.string()).default({}),
};
const RECORDS = {
  ...TOPIC,
  keys: wholeNumber(1, 1_000_000).default(64),
  valueBytes: wholeNumber(20, 100_000).default(VALUE_BYTES),
  sendEveryMs: wholeNumber(1, 10_000).default(2),
};
const LOAD = {
  client: z.enum(['moldau', 'kafka']).default('moldau'),
  properties: record(z.string()).default({}),
  ...RECORDS,
};
const WORKLOAD: z.ZodType<WorkloadSpec> = z.discriminatedUnion('kind', [
  ofKind('produce', LOAD),
  ofKind('group', { ...LOAD, members: wholeNumber(1, 50).default(3) }),
  ofKind('compaction', LOAD),
  ofKind('pipeline', { ...LOAD, processors: wholeNumber(1, 20).default(3), killEveryMs: DURATION_MS.default(10_000) }),
  ofKind('bank', {
    ...TOPIC,
    recordsPerSecond: TOPIC.recordsPerSecond.unwrap().default(200),
    tellers: wholeNumber(1, 50).default(4),
    accounts: wholeNumber(2, 10_000).default(20),
    readers: wholeNumber(1, 20).default(2),
  }),
  ofKind('admin', { intervalMs: wholeNumber(1, 600_000).default(500) }),
  ofKind('stream', { ...LOAD, processors: wholeNumber(1, 20).default(2), killEveryMs: DURATION_MS.default(0) }),
  ofKind('queue', {
    ...RECORDS,
    recordsPerSecond: TOPIC.recordsPerSecond.unwrap().default(20),
    workers: wholeNumber(1, 20).default(2),
  }),
  ofKind('mirror', LOAD),
]);

const VICTIM = textLike<Victim>(
  /^(leader|follower|controller|any|zone|all-brokers|(broker|controller)-\d{1,10})$/,
  'leader, follower, controller, any, zone, all-brokers or a name such as broker-1',
);
const BROKER = textLike<BrokerVictim>(
  /^(leader|follower|broker-\d{1,10})$/,
  'leader, follower or a broker such as broker-1',
);
const BROKER_NAME = textLike<`broker-${number}`>(/^broker-\d{1,10}$/, 'the name of a broker, such as broker-1');
const FOR_MS = DURATION_MS.default(5_000);
const LINKS = {
  node: VICTIM,
  peers: z.enum(['nodes', 'brokers', 'controllers', 'clients', 'all']).default('nodes'),
  forMs: DURATION_MS.default(SILENCE_MS),
};
const STALL = { node: VICTIM, forMs: DURATION_MS.default(SILENCE_MS) };
/** Commands that act on a cluster, and start no server or plugin. */
const NOUNS = [
  'acl',
  'backup',
  'broker',
  'cluster',
  'group',
  'leader',
  'queue',
  'quota',
  'replica',
  'storage',
  'topic',
];
const COMMAND = textLike<string>(
  RegExp(`^(${NOUNS.join('|')})( \\S+)+$`),
  `a command that begins with one of ${NOUNS.join(', ')}`,
);
const FAULT: z.ZodType<FaultSpec> = z.discriminatedUnion('kind', [
  ofKind('wait', { forMs: FOR_MS }),
  ofKind('kill', { node: VICTIM, downMs: DURATION_MS.default(500) }),
  ofKind('restart', { node: VICTIM }),
  ofKind('rolling-restart', {}),
  ofKind('freeze', { node: VICTIM, forMs: DURATION_MS.default(SILENCE_MS) }),
  ofKind('cut', LINKS),
  ofKind('slow', { ...LINKS, delayMs: wholeNumber(1, 10_000).default(100) }),
  ofKind('distant-zones', { forMs: FOR_MS, delayMs: wholeNumber(1, 10_000).default(80) }),
  ofKind('reassign', { withinZones: z.boolean().default(false) }),
  ofKind('flip-bits', { node: BROKER, files: wholeNumber(1, 100).default(3) }),
  ofKind('wipe-disk', { node: BROKER }),
  ofKind('missing-directory', { node: BROKER, forMs: FOR_MS }),
  ofKind('clock-jump', { node: VICTIM, byMs: wholeNumber(-365 * DAY_MS, 365 * DAY_MS), forMs: FOR_MS }),
  ofKind('disk-hang', STALL),
  ofKind('disk-slow', { ...STALL, delayMs: wholeNumber(1, 10_000).default(1500) }),
  ofKind('disk-full', { node: BROKER_NAME, freeMiB: wholeNumber(0, 512).default(0), forMs: FOR_MS }),
  ofKind('upgrade', {}),
  ofKind('command', { run: COMMAND, undo: COMMAND.optional(), forMs: FOR_MS }),
  ofKind('deploy', {
    workload: wholeNumber(1, WORKLOADS_MAX),
    by: z.enum(['stop', 'kill']).default('stop'),
    downMs: DURATION_MS.default(3000),
  }),
]);

/** The fields of a scenario with their defaults. {@link checkScenario} has the rules between them. */
export const SCENARIO: z.ZodType<Scenario> = z.strictObject({
  name: z.string(),
  about: z.string().default(''),
  cluster: z
    .strictObject({
      brokers: wholeNumber(1, 9).default(3),
      controllers: wholeNumber(1, 5).default(3),
      locked: z.boolean().default(false),
      zones: z.boolean().default(false),
      backups: z.boolean().default(false),
      spared: list(textLike<string>(/^(broker|controller)-\d{1,10}$/, 'a name such as broker-1'), NODES_MAX).default(
        [],
      ),
      settings: record(z.string()).default({}),
    })
    .prefault({}),
  workloads: list(WORKLOAD, WORKLOADS_MAX).default([]),
  cycles: wholeNumber(1, 10_000).default(1),
  durationMs: wholeNumber(0, DAY_MS).default(0),
  quietMs: DURATION_MS.default(500),
  everyMs: DURATION_MS.default(0),
  sampleMs: DURATION_MS.default(0),
  opening: list(FAULT, FAULTS_MAX).default([]),
  faults: list(FAULT, FAULTS_MAX).default([]),
  goals: z
    .strictObject({
      gapMsP50: GOAL_MS,
      gapMsP99: GOAL_MS,
      errors: GOAL_COUNT,
      demotions: GOAL_COUNT,
      required: z.boolean().optional(),
    })
    .default({}),
});

/** @throws DevUsageError that names the wrong field and its place */
export function readScenario(text: string, where: string): Scenario {
  const scenario = readJsonShape(SCENARIO, text, { where, fail: (message) => new DevUsageError(message) });
  checkScenario(scenario, where);
  return scenario;
}

/** Rejects a scenario whose fields do not fit together. @throws DevUsageError */
export function checkScenario(scenario: Scenario, where: string): void {
  if (!/^[\w.-]{1,60}$/.test(scenario.name)) {
    throw new DevUsageError(`${where}: name must have 1 to 60 letters, digits, ".", "_" and "-"`);
  }
  // Without such a workload the run would measure no gaps, and would not notice lost records.
  if (!scenario.workloads.some(({ kind }) => MEASURED.has(kind))) {
    throw new DevUsageError(
      `${where}: workloads must contain a "produce", "pipeline", "bank", "stream", "queue" or "mirror", on which gaps are measured`,
    );
  }
  if (!scenario.workloads.some((each) => each.kind !== 'admin' && each.measuresGaps))
    throw new DevUsageError(`${where}: measuresGaps must be true for at least one workload`);
  if (scenario.durationMs > 0 && scenario.faults.length === 0) {
    throw new DevUsageError(`${where}: durationMs repeats the faults, but there are none: add one, such as "wait"`);
  }
  if (scenario.sampleMs > 0 && scenario.sampleMs < SAMPLE_MS_MIN)
    throw new DevUsageError(`${where}: sampleMs must be 0 or at least ${SAMPLE_MS_MIN}`);
  if (
    scenario.workloads.some(
      (each) => 'client' in each && each.client !== 'kafka' && Object.keys(each.properties).length > 0,
    )
  )
    throw new DevUsageError(`${where}: properties are only for the client kafka`);
  checkCluster(scenario, where);
  checkActions(scenario, where);
}

function checkActions(scenario: Scenario, where: string): void {
  const { opening, workloads, cluster } = scenario;
  const upgradeAt = opening.findIndex(({ kind }) => kind === 'upgrade');
  for (const [index, fault] of allFaults(scenario).entries()) {
    const reject = (why: string): DevUsageError => new DevUsageError(`${where}: ${faultName(fault)} ${why}`);
    if (fault.kind === 'upgrade' && index !== upgradeAt) throw reject('can happen only once, in opening');
    if (index < upgradeAt && (stallsDisk(fault) || fault.kind === 'clock-jump'))
      throw reject('works only on this version: put it after the upgrade');
    if (fault.kind === 'deploy' && processCount(workloads[fault.workload - 1]) < 2)
      throw reject('needs a workload with at least two processors or workers, and without killEveryMs');
    if (fault.kind === 'reassign' && fault.withinZones && !cluster.zones)
      throw reject('within zones needs cluster.zones');
    const hits = (name: string): boolean =>
      'node' in fault && (fault.node === name || (fault.node === 'all-brokers' && name.startsWith('broker')));
    if (restartsNodes(fault) && cluster.spared.some(hits)) throw reject('would restart a spared node');
  }
}

/** Returns the number of processes that nothing but a deployment restarts. */
function processCount(spec: WorkloadSpec | undefined): number {
  if (spec?.kind === 'queue') return spec.workers;
  return spec && 'processors' in spec && spec.killEveryMs === 0 ? spec.processors : 0;
}

/** Rejects what would otherwise fail only after the cluster has started. */
function checkCluster(scenario: Scenario, where: string): void {
  const { cluster, workloads } = scenario;
  const { brokers, controllers } = cluster;
  if (controllers % 2 === 0) throw new DevUsageError(`${where}: controllers must be 1, 3 or 5, not ${controllers}`);
  const replicas = Math.max(...workloads.map((each) => ('replicationFactor' in each ? each.replicationFactor : 1)));
  if (replicas > brokers) {
    throw new DevUsageError(`${where}: replicationFactor is ${replicas}, but there are only ${brokers} brokers`);
  }
  const hasKafka = workloads.some((each) => 'client' in each && each.client === 'kafka');
  for (const fault of allFaults(scenario)) {
    if (hasKafka && 'peers' in fault && (fault.peers === 'clients' || fault.peers === 'all')) {
      throw new DevUsageError(
        `${where}: links of Kafka clients cannot be cut or slowed: peers must be nodes, brokers or controllers`,
      );
    }
    if (stallsDisk(fault) && (cluster.settings['broker.shards'] ?? '1') !== '1') {
      throw new DevUsageError(`${where}: ${fault.kind} does not reach the processes of shards: remove broker.shards`);
    }
    if (fault.kind === 'reassign' && replicas >= brokers) {
      throw new DevUsageError(
        `${where}: a reassignment needs more brokers than replicas, but there are ${brokers} of both`,
      );
    }
  }
}

/**
 * Rejects the name of a node that the scenario's own cluster lacks. An existing cluster has other ids.
 *
 * @throws DevUsageError
 */
export function checkOwnNodes(scenario: Scenario, platform: Platform = PLATFORM): void {
  const { name } = scenario;
  const { brokers, controllers, spared } = scenario.cluster;
  const faults = allFaults(scenario);
  if (faults.some(({ kind }) => kind === 'freeze') && !platform.hasStopSignals)
    throw new DevUsageError(`${name}: a freeze needs SIGSTOP, which ${platform.name} lacks: run it on Linux or macOS`);
  for (const node of [...spared, ...faults.flatMap((fault) => ('node' in fault ? [fault.node] : []))]) {
    const [, role, id] = /^(broker|controller)-(\d+)$/.exec(node) ?? [];
    const [first, count] = role === 'broker' ? [1, brokers] : [11, controllers];
    if (id !== undefined && (Number(id) < first || Number(id) >= first + count)) {
      throw new DevUsageError(
        `${name}: there is no ${role}-${id}: the names go from ${role}-${first} to ${role}-${first + count - 1}`,
      );
    }
  }
}

function ofKind<Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) {
  return z.strictObject({ kind: z.literal(kind), ...shape });
}

function textLike<Name extends string>(pattern: RegExp, wanted: string): z.ZodType<Name> {
  return z.custom<Name>((name) => typeof name === 'string' && pattern.test(name), wanted);
}
