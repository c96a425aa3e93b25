import { unreachable } from '@moldau/base';
import { DevUsageError } from '@moldau/local-cluster';
import { Fields, parseJson } from '../fields.ts';
import type {
  BankSpec,
  BrokerVictim,
  FaultSpec,
  Goals,
  LoadSpec,
  Peers,
  Scenario,
  Victim,
  WorkloadSpec,
} from './scenario.ts';

const WORKLOADS_MAX = 10;
const FAULTS_MAX = 100;
const CYCLES = { min: 1, max: 10_000 } as const;
const DURATION_MS = { min: 0, max: 600_000 } as const;
/** A day. */
const RUN_MS = { min: 0, max: 86_400_000 } as const;
const QUIET_MS = 500;
const GOAL_MS = { min: 1, max: 600_000 } as const;
const ERRORS = { min: 0, max: 1_000_000 } as const;
const FAULT_KINDS = [
  'wait',
  'kill',
  'restart',
  'rolling-restart',
  'freeze',
  'cut',
  'slow',
  'reassign',
  'flip-bits',
  'wipe-disk',
  'missing-directory',
  'clock-jump',
  'disk-full',
] as const satisfies readonly FaultSpec['kind'][];
/** Twice the default session timeout of a broker: the cluster continues without it, and it returns deposed. */
const SILENCE_MS = 8_000;
/** One year in each direction. */
const JUMP_MS = { min: -31_536_000_000, max: 31_536_000_000 } as const;
const BROKER_NAME = /^broker-\d{1,3}$/;
const MEASURED: ReadonlySet<WorkloadSpec['kind']> = new Set(['produce', 'pipeline', 'bank']);
const NODE_NAME = /^(broker|controller)-\d{1,3}$/;
const VICTIMS: readonly string[] = ['leader', 'follower', 'controller', 'any', 'zone', 'all-brokers'];

/** @throws DevUsageError that names the wrong field and its place */
export function readScenario(text: string, where: string): Scenario {
  return scenarioOf(new Fields(parseJson(text, where), where), where);
}

/** @throws DevUsageError */
export function scenarioOf(fields: Fields, where: string): Scenario {
  const cluster = fields.object('cluster');
  const scenario: Scenario = {
    name: fields.text('name'),
    about: fields.text('about', ''),
    cluster: {
      brokers: cluster.integer('brokers', { min: 1, max: 9 }, 3),
      controllers: cluster.integer('controllers', { min: 1, max: 5 }, 3),
      settings: cluster.settings('settings'),
    },
    workloads: fields.list('workloads', WORKLOADS_MAX).map(readWorkload),
    cycles: fields.integer('cycles', CYCLES, 1),
    durationMs: fields.integer('durationMs', RUN_MS, 0),
    quietMs: fields.integer('quietMs', DURATION_MS, QUIET_MS),
    faults: fields.list('faults', FAULTS_MAX).map(readFault),
    goals: readGoals(fields.object('goals')),
  };
  cluster.end();
  fields.end();
  if (!/^[\w.-]{1,60}$/.test(scenario.name)) {
    throw new DevUsageError(`${where}: name must have 1 to 60 letters, digits, ".", "_" and "-"`);
  }
  // Without such a workload the run would measure no gaps, and would not notice lost records.
  if (!scenario.workloads.some(({ kind }) => MEASURED.has(kind))) {
    throw new DevUsageError(
      `${where}: workloads must contain a "produce", "pipeline" or "bank", on which gaps are measured`,
    );
  }
  if (scenario.durationMs > 0 && scenario.faults.length === 0) {
    throw new DevUsageError(`${where}: durationMs repeats the faults, but there are none: add one, such as "wait"`);
  }
  checkCluster(scenario, where);
  return scenario;
}

/** Refuses what would otherwise fail only after the cluster has started. */
function checkCluster({ cluster, workloads, faults }: Scenario, where: string): void {
  const { brokers, controllers } = cluster;
  if (controllers % 2 === 0) throw new DevUsageError(`${where}: controllers must be 1, 3 or 5, not ${controllers}`);
  const replicas = Math.max(...workloads.map((each) => ('replicationFactor' in each ? each.replicationFactor : 1)));
  if (replicas > brokers) {
    throw new DevUsageError(`${where}: replicationFactor is ${replicas}, but there are only ${brokers} brokers`);
  }
  const hasKafka = workloads.some((each) => 'client' in each && each.client === 'kafka');
  for (const fault of faults) {
    if (hasKafka && 'peers' in fault && (fault.peers === 'clients' || fault.peers === 'all')) {
      throw new DevUsageError(
        `${where}: links of Kafka clients cannot be cut or slowed: peers must be nodes, brokers or controllers`,
      );
    }
    if (fault.kind === 'reassign' && replicas >= brokers) {
      throw new DevUsageError(
        `${where}: a reassignment needs more brokers than replicas, but there are ${brokers} of both`,
      );
    }
    const [, role, id] = ('node' in fault && /^(broker|controller)-(\d+)$/.exec(fault.node)) || [];
    const [first, count] = role === 'broker' ? [1, brokers] : [11, controllers];
    if (id !== undefined && (Number(id) < first || Number(id) >= first + count)) {
      throw new DevUsageError(
        `${where}: there is no ${role}-${id}: the names go from ${role}-${first} to ${role}-${first + count - 1}`,
      );
    }
  }
}

function readWorkload(fields: Fields): WorkloadSpec {
  const workload = readWorkloadKind(fields);
  fields.end();
  return workload;
}

function readWorkloadKind(fields: Fields): WorkloadSpec {
  const kind = fields.choice('kind', ['produce', 'group', 'compaction', 'pipeline', 'bank', 'admin']);
  switch (kind) {
    case 'produce':
    case 'compaction':
      return { kind, ...readLoad(fields) };
    case 'group':
      return { kind, ...readLoad(fields), members: fields.integer('members', { min: 1, max: 50 }, 3) };
    case 'pipeline':
      return {
        kind,
        ...readLoad(fields),
        processors: fields.integer('processors', { min: 1, max: 20 }, 3),
        killEveryMs: fields.integer('killEveryMs', DURATION_MS, 10_000),
      };
    case 'bank':
      return readBank(fields);
    case 'admin':
      return { kind, intervalMs: fields.integer('intervalMs', { min: 1, max: 600_000 }, 500) };
    default:
      return unreachable(kind);
  }
}

function readLoad(fields: Fields): LoadSpec {
  return {
    client: fields.choice('client', ['moldau', 'kafka'], 'moldau'),
    ...readTopic(fields, 1000),
    keys: fields.integer('keys', { min: 1, max: 1_000_000 }, 64),
  };
}

function readBank(fields: Fields): BankSpec {
  return {
    kind: 'bank',
    ...readTopic(fields, 200),
    tellers: fields.integer('tellers', { min: 1, max: 50 }, 4),
    accounts: fields.integer('accounts', { min: 2, max: 10_000 }, 20),
    readers: fields.integer('readers', { min: 1, max: 20 }, 2),
  };
}

function readTopic(fields: Fields, recordsPerSecond: number): Omit<LoadSpec, 'client' | 'keys'> {
  return {
    partitions: fields.integer('partitions', { min: 1, max: 100 }, 6),
    replicationFactor: fields.integer('replicationFactor', { min: 1, max: 9 }, 3),
    recordsPerSecond: fields.integer('recordsPerSecond', { min: 1, max: 100_000 }, recordsPerSecond),
    segmentBytes: fields.integer('segmentBytes', { min: 0, max: 2 ** 30 }, 0),
  };
}

function readFault(fields: Fields): FaultSpec {
  const fault = readKind(fields);
  fields.end();
  return fault;
}

function readKind(fields: Fields): FaultSpec {
  const kind = fields.choice('kind', FAULT_KINDS);
  switch (kind) {
    case 'wait':
      return { kind, forMs: readForMs(fields) };
    case 'kill':
      return { kind, node: readVictim(fields), downMs: fields.integer('downMs', DURATION_MS, 500) };
    case 'restart':
      return { kind, node: readVictim(fields) };
    case 'rolling-restart':
      return { kind };
    case 'freeze':
      return { kind, node: readVictim(fields), forMs: fields.integer('forMs', DURATION_MS, SILENCE_MS) };
    case 'cut':
      return { kind, ...readLinks(fields) };
    case 'slow':
      return { kind, ...readLinks(fields), delayMs: fields.integer('delayMs', { min: 1, max: 10_000 }, 100) };
    case 'reassign':
      return { kind };
    case 'flip-bits':
      return { kind, node: readBroker(fields), files: fields.integer('files', { min: 1, max: 100 }, 3) };
    case 'wipe-disk':
      return { kind, node: readBroker(fields) };
    case 'missing-directory':
      return { kind, node: readBroker(fields), forMs: readForMs(fields) };
    case 'clock-jump':
      return { kind, node: readVictim(fields), byMs: fields.integer('byMs', JUMP_MS), forMs: readForMs(fields) };
    case 'disk-full':
      return {
        kind,
        node: readBrokerName(fields),
        freeMiB: fields.integer('freeMiB', { min: 0, max: 512 }, 0),
        forMs: readForMs(fields),
      };
    default:
      return unreachable(kind);
  }
}

function readLinks(fields: Fields): { node: Victim; peers: Peers; forMs: number } {
  return {
    node: readVictim(fields),
    peers: fields.choice('peers', ['nodes', 'brokers', 'controllers', 'clients', 'all'], 'nodes'),
    forMs: fields.integer('forMs', DURATION_MS, SILENCE_MS),
  };
}

function readForMs(fields: Fields): number {
  return fields.integer('forMs', DURATION_MS, 5_000);
}

function readBrokerName(fields: Fields): `broker-${number}` {
  const name = fields.text('node');
  if (BROKER_NAME.test(name)) return name as `broker-${number}`;
  throw new DevUsageError(
    `the node of this fault must be the name of a broker, such as broker-1, not ${JSON.stringify(name)}`,
  );
}

function readBroker(fields: Fields): BrokerVictim {
  const name = fields.text('node');
  if (name === 'leader' || name === 'follower' || BROKER_NAME.test(name)) return name as BrokerVictim;
  throw new DevUsageError(
    `the node of this fault must be leader, follower or a broker such as broker-1, not ${JSON.stringify(name)}`,
  );
}

function readVictim(fields: Fields): Victim {
  const name = fields.text('node');
  if (VICTIMS.includes(name) || NODE_NAME.test(name)) return name as Victim;
  throw new DevUsageError(
    `the node of a fault must be ${VICTIMS.join(', ')} or a name such as broker-1, not ${JSON.stringify(name)}`,
  );
}

function readGoals(fields: Fields): Goals {
  const goals: Goals = {
    gapMsP50: fields.has('gapMsP50') ? fields.integer('gapMsP50', GOAL_MS) : undefined,
    gapMsP99: fields.has('gapMsP99') ? fields.integer('gapMsP99', GOAL_MS) : undefined,
    errors: fields.has('errors') ? fields.integer('errors', ERRORS) : undefined,
  };
  fields.end();
  return goals;
}
