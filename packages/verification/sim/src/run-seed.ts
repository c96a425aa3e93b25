/**
 * Runs one seed, from boot to verdict:
 *
 *   boot -> faults and load -> heal -> whole again within the time allowed -> everything read back -> clean stop, replicas equal
 *
 * A tiered seed goes on to a restore. One with lasting faults has a further phase before it heals.
 * All invariants are checked after every event.
 */

import { topicPartitionKey } from '@moldau/base';
import { checkCompaction, checkHistory, type KeyOperation } from '@moldau/history';
import { BackupRun } from './backup-run.ts';
import { InvariantViolation } from './checkers/checker.ts';
import { type Coverage, emptyCoverage, isEnough } from './coverage.ts';
import type { End } from './ends.ts';
import { FaultDriver } from './faults/driver.ts';
import { History, readRecords } from './history/history.ts';
import { isEnoughForJobs, type JobCoverage, jobCoverageOf } from './jobs/job-coverage.ts';
import { runQueues } from './jobs/run-queues.ts';
import { type LastingOutcome, LastingPhase } from './lasting/lasting-phase.ts';
import { type KeyCoverage, keyCoverageOf } from './mixed/keys/key-coverage.ts';
import type { LossCoverage } from './mixed/losses/loss-coverage.ts';
import { hasLoss, type Mix } from './mixed/mix.ts';
import { type QueueCoverage, queueCoverageOf } from './mixed/queues/queue-coverage.ts';
import { runMixed } from './mixed/run-mixed.ts';
import { Stage } from './mixed/stage.ts';
import type { FaultKind, SimOptions } from './options.ts';
import type { TierCoverage } from './tiering.ts';
import { AdministratorWorkload } from './workloads/administrator.ts';
import { ageCoordinators, noteCrossedEnds } from './workloads/aged-coordinators.ts';
import { archivistMachine } from './workloads/archivist.ts';
import { ConsumerWorkload } from './workloads/consumers.ts';
import type { WorkloadContext } from './workloads/context.ts';
import { diskMoverMachine } from './workloads/disk-mover.ts';
import { FinalReader } from './workloads/final-reader.ts';
import { GroupWorkload } from './workloads/kafka/group-workload.ts';
import { TransactionWorkload } from './workloads/kafka/transaction-workload.ts';
import { LoopWorkload } from './workloads/loops/loop-workload.ts';
import { operatorMachine } from './workloads/operator.ts';
import { ProducerWorkload } from './workloads/producers.ts';
import { ReassignerWorkload } from './workloads/reassigner.ts';
import { uncleanElectorMachine } from './workloads/unclean-elections.ts';
import { directoriesInUse, replicaDifferences } from './world/byte-identity.ts';
import { groupDifferences, groupsInMemory } from './world/group-replay.ts';
import { shareDifferences, sharesInMemory } from './world/group-share-replay.ts';
import { GuaranteeViolation, runUntilContent } from './world/guarantee.ts';
import { livenessProblems } from './world/liveness.ts';
import { awaitCopies, awaitGarbageCollection, awaitUploads, unusedObjects } from './world/tier-liveness.ts';
import { COMPACTED_TOPIC, Topics } from './world/topics.ts';
import { forgottenTransactions, openTransactions } from './world/transaction-state.ts';
import { ROUND_UPTIME_AFTER_MS, World } from './world/world.ts';

const BOOT_MS_MAX = 60_000;
/** Time for groups to settle on the healed cluster: a session timeout, a rebalance or two, and reading the backlog. */
const GROUPS_MS_MAX = 60_000;
/** Time for open transactions to expire: their longest timeout, and the delays of a coordinator that was just elected. */
const TRANSACTIONS_MS_MAX = 40_000;
/** Time for the loops of the client to finish: sessions and transactions of ended programs must expire first. */
const LOOPS_MS_MAX = 60_000;
const READ_MS_MAX = 60_000;
const STOP_MS_MAX = 60_000;

interface SeedFailure {
  /** The violated invariant, or the kind of check that failed. */
  readonly check: string;
  readonly message: string;
  readonly stack: string;
  /** The last log events of all nodes. */
  readonly lastEvents: readonly string[];
}

export interface SeedHooks {
  readonly hasPlantedBug?: boolean;
  /** Called with the new world, so that events outside of it can still fail it. */
  readonly onWorld?: (world: World) => void;
  /** Awaited before the verdict, while the world can still fail. */
  readonly beforeVerdict?: () => Promise<void>;
}

/** Counts of the partitions that still exist, whatever their durability. */
export interface PartitionCounts {
  all: number;
  /** Partitions that were exempt at the end: for them the run only checked that no leader lacks a record. */
  exempt: number;
  /** Partitions that were exempt at any time. */
  exemptOnce: number;
}

export interface SeedResult {
  readonly seed: number;
  readonly failure: SeedFailure | undefined;
  readonly coverage: Coverage;
  /** Only of a tiered seed. */
  readonly tierCoverage?: TierCoverage;
  /** Only of a mixed seed: the features and actions that had an effect. */
  readonly mixed?: Mix;
  /** Only of a mixed seed with a loss. */
  readonly lossCoverage?: LossCoverage;
  /** Only of a mixed seed with queues. */
  readonly queueCoverage?: QueueCoverage;
  /** Only of a mixed seed with keys. */
  readonly keys?: { readonly coverage: KeyCoverage; readonly operations: readonly KeyOperation[] };
  /** Only of a seed with jobs. */
  readonly jobCoverage?: JobCoverage;
  /** Only of a seed with lasting faults. */
  readonly lasting?: LastingOutcome;
  /** Kinds of faults that struck, and ends that were crossed. */
  readonly struck: readonly (FaultKind | End)[];
  /** Whether the seed met too little to count. */
  readonly isThin: boolean;
  readonly traceHash: number;
  readonly eventCount: number;
  readonly virtualMs: number;
  readonly partitions: PartitionCounts;
  /** Log events of the nodes, as far as they were kept. */
  readonly events: readonly string[];
}

export async function runSeed(options: SimOptions, surroundings: SeedHooks = {}): Promise<SeedResult> {
  const world = new World(options, surroundings.hasPlantedBug);
  surroundings.onWorld?.(world);
  let failure: SeedFailure | undefined;
  const stage = options.mix && new Stage(world, options.mix);
  const lasting = options.lasting && new LastingPhase(world, options.lasting);
  try {
    if (stage !== undefined) await runMixed(stage);
    else await (options.jobs === undefined ? runWorld(world, lasting) : runQueues(world, options.jobs));
    await surroundings.beforeVerdict?.();
    world.check();
  } catch (error) {
    failure = describeFailure(world, error);
  }
  return {
    seed: options.seed,
    failure,
    coverage: world.coverage,
    ...metByKind(world, stage, lasting),
    ...(stage?.has('keys') && { keys: { coverage: keyCoverageOf(stage), operations: stage.keyOperations } }),
    struck: [...world.met],
    traceHash: world.scheduler.traceHash,
    eventCount: world.scheduler.eventCount,
    virtualMs: Math.round(world.nowMs),
    events: world.lines(),
    partitions: countPartitions(world),
  };
}

/** Returns what only this kind of seed counts, and whether that was enough. */
function metByKind(
  world: World,
  stage: Stage | undefined,
  lasting: LastingPhase | undefined,
): Pick<
  SeedResult,
  'isThin' | 'lasting' | 'mixed' | 'lossCoverage' | 'queueCoverage' | 'jobCoverage' | 'tierCoverage'
> {
  const { options, ghost, coverage } = world;
  if (stage && hasLoss(stage.mix))
    return { mixed: stage.met(), lossCoverage: stage.losses, isThin: !hasLoss(stage.met()) };
  if (stage?.has('queues'))
    return { mixed: stage.met(), queueCoverage: queueCoverageOf(ghost.jobs), isThin: !stage.effects.has('queues') };
  if (stage?.has('keys')) return { mixed: stage.met(), isThin: !stage.effects.has('keys') };
  if (stage) return { mixed: stage.met(), isThin: stage.met().length < 2 };
  if (lasting) return { lasting: lasting.outcome, isThin: lasting.outcome.judgedCount === 0 };
  if (options.jobs) return { jobCoverage: jobCoverageOf(world), isThin: !isEnoughForJobs(world) };
  if (options.tiering) return { tierCoverage: ghost.tierCoverage, isThin: !isEnoughForTiering(world) };
  return { isThin: !isEnough(coverage, options) };
}

/** Faults of the bucket cause no election, and a small seed has few records. */
function isEnoughForTiering({ firstFaultMs, ghost }: World): boolean {
  return firstFaultMs < Infinity && ghost.tierCoverage.inheritedReads > 0;
}

function countPartitions({ ghost }: World): PartitionCounts {
  const all = [...ghost.partitions.values()];
  return {
    all: all.length,
    exempt: all.filter(({ exempt }) => exempt !== undefined).length,
    exemptOnce: all.filter(({ wasExempt }) => wasExempt).length,
  };
}

async function runWorld(world: World, lasting: LastingPhase | undefined): Promise<void> {
  const { options } = world;
  const context: WorkloadContext = { world, history: new History(), topics: new Topics(), loading: true };
  const administrator = new AdministratorWorkload(context);
  const consumer = new ConsumerWorkload(context);
  const producers = Array.from({ length: options.producers }, (_, number) => new ProducerWorkload(context, number));
  const reassigner = new ReassignerWorkload(context);
  const groups = new GroupWorkload(context);
  const transactions = new TransactionWorkload(context);
  const loops = new LoopWorkload(context);
  const clients = [
    // In a small seed, the archivist and the groups read enough.
    ...(options.pace === 1 ? [consumer.machine] : []),
    ...producers.map(({ machine }) => machine),
    ...groups.machines,
    ...transactions.machines,
    ...loops.machines,
  ];

  const driver = new FaultDriver(world, clients);
  for (const machine of world.machines()) machine.start();
  administrator.machine.start();
  operatorMachine(world).start();
  if (!(await world.runUntil(() => administrator.ready && livenessProblems(world).length === 0, BOOT_MS_MAX)))
    throw new GuaranteeViolation('boot', livenessProblems(world).join('; ') || 'the topics cannot be created');
  loops.prepare();
  if (!(await world.runUntil(() => loops.isReady && livenessProblems(world).length === 0, BOOT_MS_MAX)))
    throw new GuaranteeViolation(
      'boot',
      livenessProblems(world).join('; ') || 'the topics of the loop cannot be created',
    );

  await ageCoordinators(world);
  const backups = options.backups && new BackupRun(context, options.backups);
  await backups?.prepare();

  // Every new cluster elects leaders and fills its ISRs, so the boot does not count as coverage.
  Object.assign(world.coverage, emptyCoverage());
  loops.start();
  for (const machine of clients) machine.start();
  if (options.reassignEveryMs > 0) reassigner.machine.start();
  if (options.uncleanEveryMs > 0) uncleanElectorMachine(context).start();
  if (options.movesDisks) diskMoverMachine(context).start();
  if (options.tiering !== undefined) archivistMachine(context).start();
  backups?.start();
  driver.start();
  await world.runFor(options.faultPhaseMs);

  driver.end();
  if (lasting !== undefined) {
    for (const machine of clients) if (!machine.running) machine.start();
    await lasting.run(clients.map(({ host }) => host));
  }
  const garbage = unusedObjects(world);
  if (world.clockStartMs > 0 && world.nowMs > ROUND_UPTIME_AFTER_MS) world.met.add('years of uptime');
  context.loading = false;
  for (const machine of clients) if (machine !== consumer.machine && !machine.running) machine.start();
  if (options.backups?.heals === false) return await backups?.restore();
  await runUntilContent(world, options.healMsMax, function* () {
    if (producers.some(({ isWriting }) => isWriting)) yield 'records are neither acknowledged nor rejected';
    yield* livenessProblems(world);
  });
  if (!(await world.runUntil(() => loops.finish() === undefined, LOOPS_MS_MAX)))
    world.ghost.loopSeen({ kind: 'standing', what: loops.finish() ?? '' });
  world.check();
  if (!(await world.runUntil(() => openTransactions(world).length === 0, TRANSACTIONS_MS_MAX))) {
    world.ghost.transactionSeen({ kind: 'hanging', what: openTransactions(world).join('; ') });
    world.check();
  }
  await awaitUploads(world);
  await awaitCopies(world);
  if (!(await world.runUntil(() => transactions.readBack(), READ_MS_MAX)))
    throw new GuaranteeViolation('liveness', 'the transactions cannot be read back');
  // The leadership may have moved during the read. A coordinator that still loads has no state to compare.
  await runUntilContent(world, TRANSACTIONS_MS_MAX, () => openTransactions(world));
  const forgotten = forgottenTransactions(world);
  if (forgotten.length > 0) throw new GuaranteeViolation('transactions-are-the-replay', forgotten.join('; '));
  await runUntilContent(world, GROUPS_MS_MAX, () => groups.livenessProblems());
  groups.end();
  noteCrossedEnds(world);
  await readBack(world, context, options.kafkaFinalReader);
  await backups?.settle();
  await awaitGarbageCollection(world, garbage);
  if (options.tiering !== undefined) await readBack(world, context, !options.kafkaFinalReader);
  // A member that is still there would be expelled while the brokers stop, and only one broker would write that to its
  // log.
  await runUntilContent(world, GROUPS_MS_MAX, function* () {
    if (producers.some(({ owesOutcome }) => owesOutcome)) yield 'records that cannot be written have no outcome';
    yield* groups.remaining();
    yield* livenessProblems(world);
  });
  await stopAndCompare(world);
  await backups?.restore();
}

async function readBack(world: World, { history, topics }: WorkloadContext, isKafka: boolean): Promise<void> {
  const reader = new FinalReader(world, topics.names(), isKafka);
  if (!(await world.runUntil(() => reader.done, READ_MS_MAX)))
    throw new GuaranteeViolation('liveness', `cannot read everything back: ${reader.trouble}`);
  const isPromised = (topic: string, partition: number): boolean => {
    const key = topicPartitionKey(world.ghost.topicIds.get(topic) ?? '', partition);
    return topics.get(topic) > 0 && reader.finished.has(key) && world.ghost.promised(key) !== undefined;
  };
  const isDeleted = (topic: string, partition: number, offset: bigint, value: string): boolean => {
    const known = world.ghost.partition(topicPartitionKey(world.ghost.topicIds.get(topic) ?? '', partition));
    if (known === undefined) return false;
    return offset < known.legalStart || known.isLost(value) || known.isLostAt({ offset: Number(offset), value });
  };
  const { numbers, records } = readRecords(reader.reads, history);
  const isCompacted = ({ key }: { readonly key: string }): boolean => key.includes(`/${COMPACTED_TOPIC}/`);
  const sent = [...history.judged({ isPromised, isDeleted, numbers })];
  const { violations } = checkHistory(
    sent.filter((each) => !isCompacted(each)),
    records.filter((each) => !isCompacted(each)),
  );
  const compacted = checkCompaction(sent.filter(isCompacted), records.filter(isCompacted)).violations;
  const broken = [...violations, ...compacted];
  if (broken.length > 0)
    throw new GuaranteeViolation('history', broken.map(({ kind, message }) => `${kind}: ${message}`).join('; '));
}

async function stopAndCompare(world: World): Promise<void> {
  const known = groupsInMemory(world);
  const shares = sharesInMemory(world);
  const inUse = directoriesInUse(world);
  let stopped = 0;
  for (const machine of world.brokers.values()) {
    machine.held = true;
    machine.stop(() => {
      stopped++;
    });
  }
  if (!(await world.runUntil(() => stopped === world.brokers.size, STOP_MS_MAX)))
    throw new GuaranteeViolation('liveness', 'a broker did not stop');
  const differences = replicaDifferences(world, inUse);
  if (differences.length > 0) throw new GuaranteeViolation('replicas-equal', differences.join('; '));
  const forgotten = groupDifferences(world, inUse, known);
  if (forgotten.length > 0) throw new GuaranteeViolation('groups-are-the-replay', forgotten.join('; '));
  const lost = shareDifferences(world, inUse, shares);
  if (lost.length > 0) throw new GuaranteeViolation('shares-are-the-replay', lost.join('; '));
}

function describeFailure(world: World, error: unknown): SeedFailure {
  const known = error instanceof Error ? error : new Error(String(error));
  const check =
    error instanceof InvariantViolation
      ? error.invariant
      : error instanceof GuaranteeViolation
        ? error.check
        : `error ${known.name}`;
  const cause = known.cause instanceof Error ? `\n  caused by ${known.cause.stack ?? ''}` : '';
  return { check, message: known.message, stack: `${known.stack ?? ''}${cause}`, lastEvents: world.lines() };
}
