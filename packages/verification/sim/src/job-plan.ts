/** What a seed with jobs draws: its queues, senders, workers, schedules and faults. */
import { present } from '@moldau/base';
import { SimRandom, WALL_ORIGIN_MS } from '@moldau/sim-host';
import { type Mix, mixedOptions, NODE_FAULT_KINDS } from './mixed/mix.ts';
import { BUCKET_FAULT_KINDS, type FaultKind, type SimOptions } from './options.ts';
import { pick, shuffled } from './pick.ts';
import { CLOCK_CHANGES_MS, DAYLIGHT_TIMES, STEADY_TIMES, type Times } from './schedule-times.ts';

/** The topic of all queues. */
export const JOB_TOPIC = 'jobs';
export const LETTER_TOPIC = 'dlq.jobs';

/** The delivery limit of all queues. It is the default, and allows 4 retries. */
export const DELIVERIES_MAX = 5;
/** `maxBytes` of a queue is this times the version of the application. No run reaches it. */
export const VERSION_BYTES = 100_000_000;

export interface QueuePlan {
  readonly name: string;
  readonly isOrdered: boolean;
  readonly retries: number;
  /** 0: no timeout. */
  readonly timeoutMs: number;
  readonly hasRateLimit: boolean;
}

export interface SchedulePlan {
  readonly name: string;
  readonly times: Times;
  readonly missed: 'once' | 'all' | 'skip';
  readonly key: string | undefined;
  /** Whether an operator removes it under faults. */
  readonly isRemoved: boolean;
}

export interface JobPlan {
  /** The first one has the schedules, and the member that uses the Kafka protocol. */
  readonly queues: readonly [QueuePlan, ...QueuePlan[]];
  readonly partitions: number;
  readonly keys: number;
  /** Longest pause of a sender between two bursts. */
  readonly sendPauseMsMax: number;
  readonly workers: number;
  readonly hasKafkaMember: boolean;
  /** Shares of the attempts that fail, and of the jobs with a delay, with an id, and that are cancelled or run at once. */
  readonly failingShare: number;
  readonly delayedShare: number;
  readonly idShare: number;
  readonly alteredShare: number;
  /** Shares of the jobs that fail at each attempt, that outlast a lock, and that only the second version can read. */
  readonly doomedShare: number;
  readonly longShare: number;
  readonly newTypeShare: number;
  readonly idWindowMs: number;
  /** Whether the disks of a tiered seed give up what is uploaded. */
  readonly evicts: boolean;
  /** Infinity: no retention. */
  readonly retentionMs: number;
  readonly schedules: readonly SchedulePlan[];
  /** By how much the date of all hosts differs from that of other seeds. */
  readonly dateOffsetMs: number;
  /** All wall clocks leap ahead once by this time, so that ticks are missed as in a long outage. 0: they do not. */
  readonly leapMs: number;
  /** Whether all power fails once, at a bad moment for a key or a tick. */
  readonly hasAimedOutage?: boolean;
}

/** Each seed has one of these, because a new leader must rebuild what queues keep in memory. */
const FAILOVER_KINDS: readonly FaultKind[] = ['power-loss', 'clean-restart', 'power-loss-of-all'];

export function jobOptions(seed: number, only?: readonly FaultKind[]): SimOptions {
  const random = new SimRandom(seed).fork('jobs');
  const isTiered = random.chance(0.2);
  const { mix, ...usual } = mixedOptions(seed, [], isTiered ? ['tiering'] : []);
  const families = [FAILOVER_KINDS, NODE_FAULT_KINDS, NODE_FAULT_KINDS, ...(isTiered ? [BUCKET_FAULT_KINDS] : [])];
  const kinds = families.flatMap((family) => pick(random, family) ?? []);
  const hasAimedOutage = only?.includes('power-loss-of-all') ?? random.fork('aimed outage').chance(0.5);
  return {
    ...usual,
    jobs: { ...drawPlan(random.fork('plan')), evicts: seed % 2 === 0, hasAimedOutage },
    faultPhaseMs: Math.round(random.between(4_000, 7_000)),
    // Some faults outlast a lock.
    faultMsMax: Math.round(random.between(300, 3_000)),
    reassignEveryMs: random.chance(0.3) ? Math.round(random.between(300, 1_500)) : 0,
    faultEveryMs: new Map((only ?? kinds).map((kind) => [kind, Math.round(random.between(1_000, 3_000))])),
  };
}

/** Retention waits for the fates, so a seed with retention keeps them only briefly. */
export function fateWindowMsOf({ retentionMs }: JobPlan): number {
  return retentionMs === Infinity ? 3_600_000 : 1_000;
}

/** Gives a mixed seed its plan for jobs, if it has the feature `queues`. */
export function withQueues(options: SimOptions): SimOptions {
  const { seed, mix } = options;
  return mix?.includes('queues') ? { ...options, jobs: mixedJobPlan(seed, mix) } : options;
}

/** The load is lighter than in a seed with only jobs, and the clocks stay as they are. */
function mixedJobPlan(seed: number, mix: Mix): JobPlan {
  const random = new SimRandom(seed).fork('mixed jobs');
  const oneOf = chooser(random);
  const { queues, schedules, retentionMs, ...usual } = drawPlan(random.fork('plan'));
  const vary = (queue: QueuePlan): QueuePlan => ({
    ...queue,
    retries: oneOf(1, 4, 4),
    timeoutMs: oneOf(0, 1_000, 4_000),
  });
  // Jobs that only the bucket has would be lost with it.
  const keepsAll = mix.includes('lose-bucket');
  return {
    ...usual,
    queues: [vary(queues[0]), ...queues.slice(1).map(vary)],
    // Not the default, whose config a tool may remove.
    idWindowMs: Math.min(usual.idWindowMs, 600_000),
    keys: oneOf(5, 12),
    sendPauseMsMax: 700,
    workers: oneOf(1, 2),
    failingShare: oneOf(0, 0.1),
    doomedShare: oneOf(0.05, 0.15),
    longShare: 0.03,
    newTypeShare: 0.3,
    evicts: mix.includes('tiering') && !keepsAll,
    retentionMs: keepsAll ? Infinity : retentionMs,
    schedules: schedules.slice(0, 1),
    dateOffsetMs: 0,
    leapMs: 0,
  };
}

function chooser(random: SimRandom): <T>(...all: readonly T[]) => T {
  return (...all) => present(pick(random, all), 'a choice');
}

function drawPlan(random: SimRandom): Omit<JobPlan, 'evicts'> {
  const oneOf = chooser(random);
  const queue = (name: string): QueuePlan => ({
    name,
    isOrdered: random.chance(0.75),
    retries: oneOf(0, 1, 3),
    timeoutMs: oneOf(0, 200),
    hasRateLimit: random.chance(0.15),
  });
  const changeMs = oneOf(0, ...CLOCK_CHANGES_MS);
  const times = [...shuffled(random, STEADY_TIMES).slice(0, 2), ...(changeMs > 0 ? DAYLIGHT_TIMES : [])];
  const schedules = (random.chance(0.5) ? times : []).map((each, index) => ({
    name: `schedule-${index}`,
    times: each,
    missed: oneOf<SchedulePlan['missed']>('once', 'all', 'skip'),
    key: random.chance(0.5) ? `key-${index}` : undefined,
    isRemoved: index === 1 && random.chance(0.5),
  }));
  return {
    queues: random.chance(0.35) ? [queue('mails'), queue('stock')] : [queue(JOB_TOPIC)],
    partitions: oneOf(1, 1, 2, 3),
    keys: oneOf(1, 3, 12),
    sendPauseMsMax: 300,
    workers: oneOf(2, 3),
    hasKafkaMember: random.chance(0.3),
    failingShare: oneOf(0, 0.1, 0.3),
    delayedShare: oneOf(0, 0.1, 0.4),
    idShare: oneOf(0, 0.3, 0.7),
    alteredShare: oneOf(0, 0.1, 0.25),
    doomedShare: 0,
    longShare: 0.02,
    newTypeShare: 0,
    idWindowMs: oneOf(1_000, 1_000, 2_500, 3_600_000),
    retentionMs: oneOf(300, 1_000, Infinity),
    schedules,
    dateOffsetMs: changeMs > 0 ? changeMs - WALL_ORIGIN_MS - Math.round(random.between(4_000, 7_000)) : 0,
    leapMs: schedules.length > 0 && random.chance(0.5) ? Math.round(random.between(58_000, 75_000)) : 0,
  };
}
