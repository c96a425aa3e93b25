import type { NodeId, StorageTuning } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { drawEnds, type End } from './ends.ts';
import { drawJump } from './faults/clock-jump.ts';
import type { JobPlan } from './job-plan.ts';
import type { LastingPlan } from './lasting-plan.ts';
import type { Mix } from './mixed/mix.ts';
import { pick } from './pick.ts';
import { smaller } from './small-seeds.ts';
import { type BackupPlan, drawBackups, drawTuning } from './tiering.ts';
import { drawLoop, type LoopOptions } from './workloads/loops/loop-plan.ts';

/**
 * Assignment protocol of a group: eager (`range`) reassigns all partitions, cooperative only those that move (KIP-429).
 */
type GroupProtocol = 'range' | 'cooperative-sticky';

/** Longer than any run. */
export const LONG_TOMBSTONES_MS = 3_600_000;

/** Kinds of faults that only tiered seeds draw. */
export const BUCKET_FAULT_KINDS = [
  'bucket-outage',
  'bucket-throttle',
  'slow-bucket',
  'failed-get',
  'slow-upload',
  'late-put',
  'late-delete',
  'lost-response',
  'late-commits',
] as const;

/** Kind of fault that a seed may inject. */
export type FaultKind =
  | 'kill'
  | 'power-loss'
  | 'power-loss-of-all'
  | 'pause'
  | 'stall'
  | 'overload'
  | 'partition'
  | 'one-way-partition'
  | 'slow-link'
  | 'reset'
  | 'lossy-link'
  | 'slow-disk'
  | 'sync-failure'
  | 'io-error'
  | 'store-failure'
  | 'bit-rot'
  | 'wipe'
  | 'disk-full'
  | 'clean-restart'
  | 'voter-change'
  | 'directory-away'
  | 'directory-read-only'
  | 'directory-slow'
  | 'directory-rotten'
  | 'log-failure'
  | 'metadata-lag'
  | 'clock-jump'
  | 'late-markers'
  | 'crash-after-truncation'
  | 'wrong-name'
  | 'unit-loss'
  | (typeof BUCKET_FAULT_KINDS)[number];

export const FAULT_KINDS: readonly FaultKind[] = [
  'kill',
  'power-loss',
  'power-loss-of-all',
  'pause',
  'stall',
  'overload',
  'partition',
  'one-way-partition',
  'slow-link',
  'reset',
  'lossy-link',
  'slow-disk',
  'sync-failure',
  'io-error',
  'store-failure',
  'bit-rot',
  'wipe',
  'disk-full',
  'clean-restart',
  'voter-change',
  'directory-away',
  'directory-read-only',
  'directory-slow',
  'directory-rotten',
  'log-failure',
  'metadata-lag',
  'clock-jump',
  'late-markers',
  'crash-after-truncation',
  'wrong-name',
];

/** Lower seeds never draw `wrong-name`, because tests rely on the faults that they draw. */
export const WRONG_NAME_SEED_MIN = 10_000_000;

export function mayDraw(seed: number, kind: FaultKind): boolean {
  return kind !== 'wrong-name' || seed >= WRONG_NAME_SEED_MIN;
}

export const TIERED_FAULT_KINDS: readonly FaultKind[] = [...FAULT_KINDS, ...BUCKET_FAULT_KINDS];

/** Faults of the nodes during a restore. */
const RESTORE_FAULT_KINDS: readonly FaultKind[] = [
  'kill',
  'power-loss',
  'power-loss-of-all',
  'clean-restart',
  'pause',
  'partition',
  'reset',
  'metadata-lag',
  'io-error',
];
/** Share of restores with one of them, and share of those with a fault of the bucket. */
const RESTORE_FAULT_SHARE = 0.35;
/** One of this many tiered seeds has the size of other seeds. It shares no factor with the other turns that seeds take. */
const SEEDS_PER_LARGE = 59;

/** Share of seeds that inject faults of a given kind. */
const FAULT_SHARE = 0.4;
/**
 * The share in half of the tiered seeds. An eviction needs leader, storage coordinator, bucket and controller to work
 * in turn.
 */
const CALM_FAULT_SHARE = 0.15;
/** Share of seeds that inject `crash-after-truncation`, and no other kind. */
const TRUNCATION_SHARE = 0.05;
/** The share of tiered seeds, where its election makes a replica recover records that it never had. */
const BUCKET_RECOVERY_SHARE = 0.06;
/** Shares of seeds with server-side assignment, and with a share group. */
const ASSIGNED_SHARE = 0.6;
const SHARED_SHARE = 0.6;
/** Share of seeds with reassignments. */
const REASSIGNING_SHARE = 0.3;
/** Share of seeds that change `min.insync.replicas`. */
const MIN_ISR_SHARE = 0.4;
/** Share of seeds that change topics' retention and durability. */
const TOPIC_CHANGES_SHARE = 0.4;
/** Share of seeds in which an operator requests unclean elections. */
const UNCLEAN_SHARE = 0.5;
/** Share of seeds in which a node starts with a wrong date. */
const WRONG_CLOCK_SHARE = 0.3;
/** Share of seeds with transactions. */
const TRANSACTIONS_SHARE = 0.6;
/** Share of seeds with a compacted topic. */
const COMPACTED_SHARE = 0.6;
/** Share of seeds with faults in which a slow follower leaves the ISR before the lag time. */
const SLOW_FOLLOWER_SHARE = 0.5;
const LOG_DIRECTORIES_MAX = 3;

/** Which clients use the Kafka protocol, and how groups are set up. */
interface KafkaClientOptions {
  /** Number of producers that use the Kafka protocol. */
  readonly kafkaProducers: number;
  /**
   * Whether the Kafka protocol is used to read the lasting topics under load, and to read everything back at the end.
   */
  readonly kafkaConsumer: boolean;
  readonly kafkaFinalReader: boolean;
  /** Number of consumers that share the lasting topics, and of groups that they form. */
  readonly groupMembers: number;
  readonly groups: number;
  readonly groupProtocol: GroupProtocol;
  /** Number of members of a group with server-side assignment (KIP-848), and of a share group. 0: there is none. */
  readonly assignedMembers: number;
  readonly shareMembers: number;
  /** Whether groups use short timeouts and small sizes, with which a short run shows more, instead of production's. */
  readonly quickGroups: boolean;
}

/**
 * Parameters of one seed, drawn from it first (swarm testing, Groce et al. 2012): a run with few kinds of faults goes
 * deeper into them than a run with all of them. A failure prints the options. Seed and commit are enough to replay it.
 */
export interface SimOptions extends KafkaClientOptions, LoopOptions {
  readonly seed: number;
  /**
   * Virtual time with faults and load. Afterwards faults end, the cluster must recover, and everything is read back.
   */
  readonly faultPhaseMs: number;
  /** Virtual time that the cluster has to recover after the faults. */
  readonly healMsMax: number;
  /** Mean virtual time between two faults of a kind. Kinds that are absent do not occur. */
  readonly faultEveryMs: ReadonlyMap<FaultKind, number>;
  /** Duration of a fault, for example of a partition or of a killed node's downtime: uniform in this range. */
  readonly faultMsMin: number;
  readonly faultMsMax: number;
  /** Clients divide their long waits by this, and poll less often. 1 unless the seed is small. */
  readonly pace: number;
  readonly controllers: 1 | 3;
  readonly networkDelayMsMax: number;
  /** Relative error of the fastest and the slowest clock. */
  readonly clockDrift: number;
  /** Offset of one node's wall clock from the start on: positive is ahead. 0: all clocks are right. */
  readonly wrongClockMs: number;
  readonly partitionsPerTopic: number;
  readonly producers: number;
  /** Records per second of each producer. */
  readonly recordsPerSecond: number;
  /** Mean virtual time between two administrative operations: topics, partitions, configs, elections. */
  readonly adminEveryMs: number;
  /**
   * Mean virtual time between two reassignments or cancellations. 0: none, and no extra brokers to move replicas to.
   */
  readonly reassignEveryMs: number;
  /** Mean virtual time between two changes of a topic's `min.insync.replicas`. 0: it stays 2. */
  readonly minIsrEveryMs: number;
  /** Mean virtual time between two changes of a topic's retention or durability. 0: they do not change. */
  readonly topicChangeEveryMs: number;
  /** Mean virtual time between two searches for partitions that need an unclean election. 0: none. */
  readonly uncleanEveryMs: number;
  /** Number of transactional producers, and of transactional ids that they share. 0: there are no transactions. */
  readonly transactionalProducers: number;
  readonly transactionalIds: number;
  /** Number of these producers that use the Kafka protocol. */
  readonly kafkaTransactions: number;
  /** `delete.retention.ms` of a compacted topic. 0: there is no such topic. */
  readonly tombstoneMs: number;
  /** Metadata log entries between two snapshots. Small, so that snapshots are sent. */
  readonly metadataSnapshotEntries: number;
  /** Size of a metadata log file. Small, so that files fill up and are trimmed. */
  readonly metadataFileBytes: number;
  readonly segmentBytes: number;
  /** Number of data directories of each broker (`log.dirs`). */
  readonly logDirectories: number;
  /** Whether replicas move between them. */
  readonly movesDisks: boolean;
  /** `replica.slow.time.max.ms`. */
  readonly slowFollowerMs: number;
  /** Counters that start just below their ends. */
  readonly ends: readonly End[];
  /** Sizes and intervals of the object store. Only tiered seeds have one. */
  readonly tiering?: StorageTuning;
  readonly backups?: BackupPlan;
  /** Features and operator actions. Only mixed seeds have them. */
  readonly mix?: Mix;
  /** Only seeds with jobs, and mixed ones with queues. */
  readonly jobs?: JobPlan;
  /** Only seeds with lasting faults have it. */
  readonly lasting?: LastingPlan;
  /** The unit of each broker that is a shard. Only seeds with units or lasting faults have it. */
  readonly units?: ReadonlyMap<NodeId, NodeId>;
  /** Replaces the default of `broker.stall.time.max.ms`. No seed draws it. */
  readonly stallTimeMs?: number;
  /** The brokers with their racks, instead of the usual ones. */
  readonly racks?: ReadonlyMap<NodeId, string>;
  /** Brokers save the timeline and exchange it, as in production. No seed draws it. */
  readonly keepsTimeline?: boolean;
  /** Brokers take samples at this interval. No seed draws it. */
  readonly seriesStepMs?: number;
}

/** @param only if given, exactly these kinds of faults are injected */
export function drawOptions(seed: number, only?: readonly FaultKind[], isTiered = false): SimOptions {
  const random = new SimRandom(seed).fork('options');
  const faultEveryMs = drawFaults(seed, only, isTiered);
  const drawn = {
    seed,
    faultPhaseMs: Math.round(random.between(8_000, 20_000)),
    healMsMax: 120_000,
    faultEveryMs,
    pace: 1,
    controllers: 3 as const,
    faultMsMin: 50,
    faultMsMax: Math.round(random.between(500, 8_000)),
    networkDelayMsMax: random.chance(0.2) ? random.between(5, 40) : random.between(0.2, 3),
    clockDrift: random.chance(0.3) ? random.between(0, 0.01) : 0,
    wrongClockMs: drawWrongClock(seed),
    partitionsPerTopic: 1 + Math.floor(random.between(0, 3)),
    producers: 1 + Math.floor(random.between(0, 3)),
    recordsPerSecond: Math.round(random.between(10, 60)),
    adminEveryMs: Math.round(random.between(1_000, 6_000)),
    // Mostly few, so that a node that was down for seconds is sent a snapshot.
    metadataSnapshotEntries: Math.round(random.chance(0.7) ? random.between(2, 10) : random.between(10, 100)),
    metadataFileBytes: Math.round(random.between(512, 16_384)),
    segmentBytes: Math.round(random.between(4_096, 65_536)),
    reassignEveryMs: drawReassignments(seed),
    minIsrEveryMs: drawMinIsrChanges(seed),
    topicChangeEveryMs: drawTopicChanges(seed),
    uncleanEveryMs: drawUncleanElections(seed, faultEveryMs.has('crash-after-truncation')),
    ...drawTransactions(seed),
    ...drawLoop(seed),
    tombstoneMs: drawCompaction(seed),
    slowFollowerMs: faultEveryMs.size > 0 ? drawSlowFollowers(seed) : 0,
    ends: drawEnds(seed),
    ...(isTiered && { tiering: drawTuning(seed), backups: drawBackups(seed) }),
    logDirectories: 1 + Math.floor(new SimRandom(seed).fork('directories').between(0, LOG_DIRECTORIES_MAX)),
  };
  const movesDisks = drawn.logDirectories > 1 && !faultEveryMs.has('crash-after-truncation');
  const options = { ...drawn, movesDisks, ...drawKafkaClients(new SimRandom(seed).fork('doors'), drawn.producers) };
  return isTiered && seed % SEEDS_PER_LARGE !== 0 ? smaller(options) : options;
}

/** Returns the options of the cluster that a tiered seed restores. Its faults are dense, because a restore is short. */
export function restoredOptions({ jobs, ...first }: SimOptions): SimOptions {
  const random = new SimRandom(first.seed).fork('restore');
  const kinds = [RESTORE_FAULT_KINDS, BUCKET_FAULT_KINDS].flatMap(
    (all) => (random.chance(RESTORE_FAULT_SHARE) && pick(random, all)) || [],
  );
  return {
    ...first,
    faultEveryMs: new Map(kinds.map((kind) => [kind, random.between(300, 1_000)])),
    faultPhaseMs: 2_000,
    faultMsMax: 500,
    reassignEveryMs: 0,
    uncleanEveryMs: 0,
    ends: [],
  };
}

function drawFaults(
  seed: number,
  only: readonly FaultKind[] | undefined,
  isTiered: boolean,
): ReadonlyMap<FaultKind, number> {
  const share = isTiered && new SimRandom(seed).fork('calm').chance(0.5) ? CALM_FAULT_SHARE : FAULT_SHARE;
  const truncationShare = isTiered ? BUCKET_RECOVERY_SHARE : TRUNCATION_SHARE;
  const draws = (isTiered ? TIERED_FAULT_KINDS : FAULT_KINDS).map((kind) => {
    // Each kind has its own random source, so that leaving one out or adding a new one does not change the others.
    const own = new SimRandom(seed).fork(`faults ${kind}`);
    const happens = own.chance(kind === 'crash-after-truncation' ? truncationShare : share);
    return { kind, happens, everyMs: Math.round(own.between(1_500, 12_000)) };
  });
  const drawn = draws.filter(({ kind, happens }) => happens && mayDraw(seed, kind)).map(({ kind }) => kind);
  // This fault takes most of a run, and other faults would break its sequence.
  const kinds = only ?? (drawn.includes('crash-after-truncation') ? ['crash-after-truncation'] : drawn);
  return new Map(draws.filter(({ kind }) => kinds.includes(kind)).map(({ kind, everyMs }) => [kind, everyMs]));
}

function drawKafkaClients(random: SimRandom, producers: number): KafkaClientOptions {
  return {
    kafkaProducers: Math.floor(random.between(0, producers + 1)),
    kafkaConsumer: random.chance(0.5),
    kafkaFinalReader: random.chance(0.5),
    groupMembers: 2 + Math.floor(random.between(0, 3)),
    groups: random.chance(0.3) ? 2 : 1,
    groupProtocol: random.chance(0.5) ? 'range' : 'cooperative-sticky',
    quickGroups: true,
    assignedMembers: drawMembers(random.fork('server-side assignment'), ASSIGNED_SHARE),
    shareMembers: drawMembers(random.fork('share groups'), SHARED_SHARE),
  };
}

function drawMembers(random: SimRandom, share: number): number {
  return random.chance(share) ? 2 + Math.floor(random.between(0, 3)) : 0;
}

/** Draws the interval of reassignments. It has its own random source, so that it changes no other option. */
function drawReassignments(seed: number): number {
  const random = new SimRandom(seed).fork('reassignments');
  return random.chance(REASSIGNING_SHARE) ? Math.round(random.between(300, 3_000)) : 0;
}

function drawSlowFollowers(seed: number): number {
  const random = new SimRandom(seed).fork('slow followers');
  return random.chance(SLOW_FOLLOWER_SHARE) ? Math.round(random.between(20, 300)) : 0;
}

function drawWrongClock(seed: number): number {
  const random = new SimRandom(seed).fork('wrong clock');
  return random.chance(WRONG_CLOCK_SHARE) ? drawJump(random) : 0;
}

function drawMinIsrChanges(seed: number): number {
  const random = new SimRandom(seed).fork('min.insync.replicas');
  return random.chance(MIN_ISR_SHARE) ? Math.round(random.between(300, 3_000)) : 0;
}

function drawTopicChanges(seed: number): number {
  const random = new SimRandom(seed).fork('topic changes');
  return random.chance(TOPIC_CHANGES_SHARE) ? Math.round(random.between(200, 3_000)) : 0;
}

function drawUncleanElections(seed: number, areNeeded: boolean): number {
  const random = new SimRandom(seed).fork('unclean elections');
  return random.chance(UNCLEAN_SHARE) || areNeeded ? Math.round(random.between(50, 1_000)) : 0;
}

function drawTransactions(
  seed: number,
): Pick<SimOptions, 'transactionalProducers' | 'transactionalIds' | 'kafkaTransactions'> {
  const random = new SimRandom(seed).fork('transactions');
  if (!random.chance(TRANSACTIONS_SHARE))
    return { transactionalProducers: 0, transactionalIds: 0, kafkaTransactions: 0 };
  const transactionalProducers = 1 + Math.floor(random.between(0, 3));
  // Producers that share an id fence each other.
  const transactionalIds = random.chance(0.3) ? 1 : transactionalProducers;
  const kafkaTransactions = Math.floor(random.between(0, transactionalProducers + 1));
  return { transactionalProducers, transactionalIds, kafkaTransactions };
}

/** Draws the option of compaction. In half of the seeds with compaction, tombstones are removed within the run. */
function drawCompaction(seed: number): number {
  const random = new SimRandom(seed).fork('compaction');
  if (!random.chance(COMPACTED_SHARE)) return 0;
  return random.chance(0.5) ? LONG_TOMBSTONES_MS : Math.round(random.between(500, 5_000));
}

export function describeOptions(options: SimOptions): string {
  const { faultEveryMs, racks, units, ends, tiering, backups, mix, jobs, lasting, ...rest } = options;
  const faults = [...faultEveryMs].map(([kind, everyMs]) => `${kind}/${everyMs}ms`).join(' ') || 'none';
  const text = (value: number | boolean | string): string =>
    String(typeof value === 'number' ? Math.round(value * 1000) / 1000 : value);
  const others = Object.entries({ ...rest, ...tiering, ...backups, ...lasting }).map(
    ([name, value]) => `${name}=${text(value)}`,
  );
  if (racks !== undefined) others.push(`racks=${[...racks].map(([id, rack]) => `${id}:${rack}`).join()}`);
  if (units !== undefined) others.push(`units=${[...units].map(([id, unit]) => `${id}:${unit}`).join()}`);
  if (jobs !== undefined) others.push(`jobs=${JSON.stringify(jobs)}`);
  if (mix !== undefined) others.push(`mix=${mix.join()}`);
  return `${others.join(' ')} ends: ${ends.join(', ') || 'none'}; faults: ${faults}`;
}
