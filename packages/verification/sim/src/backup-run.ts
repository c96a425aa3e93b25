/**
 * The part of a tiered seed that is about backups. It ends with a second cluster, which is restored from the bucket:
 *
 *   disaster     from the bucket as it was at some moment, mostly under faults; the first cluster is gone
 *   retirement   the same, and then the second cluster retires the folder of the first, and deletes its objects
 *   drill        while the first cluster lives, deletes its topics and points, and collects garbage
 */

import { present } from '@moldau/base';
import { newestImage } from './checkers/partition-state.ts';
import { FaultDriver } from './faults/driver.ts';
import type { PointGhost } from './ghost/backup-ghost.ts';
import { restoredOptions } from './options.ts';
import type { BackupPlan } from './tiering.ts';
import { runErrand } from './workloads/backup/errand.ts';
import { forkerMachine } from './workloads/backup/forker.ts';
import { useHeirs } from './workloads/backup/heir-user.ts';
import { purgerMachine } from './workloads/backup/purger.ts';
import {
  beginRestore,
  eraseCluster,
  finishRestore,
  forkForeign,
  leaveOut,
  resumePoints,
  startBackups,
} from './workloads/backup/restorer.ts';
import type { WorkloadContext } from './workloads/context.ts';
import { operatorMachine } from './workloads/operator.ts';
import { GuaranteeViolation, runUntilContent } from './world/guarantee.ts';
import { livenessProblems } from './world/liveness.ts';
import { openTransactionsOf } from './world/observe/backup-ghosts.ts';
import { LEDGER_TOPIC } from './world/observe/transaction-ghosts.ts';
import { awaitGarbageCollection, unusedObjects } from './world/tier-liveness.ts';
import { World } from './world/world.ts';
import type { WorldBucket } from './world/world-bucket.ts';

const WAIT_MS_MAX = 60_000;
/** A disaster waits for a point with this much load. */
const LOAD_MS_MIN = 700;
const LOOK_MS = 100;
/** When the second garbage collection begins, the first has ended. */
const DRILL_COLLECTIONS = 2;

export class BackupRun {
  readonly #context: WorkloadContext;
  readonly #world: World;
  readonly #plan: BackupPlan;
  #loadMs = Infinity;
  /** The bucket at the moment of the disaster. */
  #remains: ReadonlyMap<string, Uint8Array> | undefined;

  constructor(context: WorkloadContext, plan: BackupPlan) {
    this.#context = context;
    this.#world = context.world;
    this.#plan = plan;
  }

  /** Faults may leave a partition without a leader for good, so the first point comes before them. */
  async prepare(): Promise<void> {
    await runErrand(this.#world, 'backup-operator', (errand) => startBackups(errand, this.#plan));
    await awaitPoint(this.#world, 0);
  }

  /** Called when the faults begin. */
  start(): void {
    const { scheduler, ghost, options, nowMs } = this.#world;
    this.#loadMs = nowMs;
    forkerMachine(this.#context, this.#plan).start();
    if (this.#plan.purges) purgerMachine(this.#context).start();
    this.#bucket.steps.delayMsMax = this.#plan.stepDelayMsMax;
    const strike = (): void => {
      if (ghost.backup.saved.some(({ beganMs }) => beganMs > nowMs + LOAD_MS_MIN))
        this.#remains = new Map(this.#bucket.store.objects);
      else scheduler.after(LOOK_MS, strike);
    };
    scheduler.after(this.#plan.disasterAt * options.faultPhaseMs, strike);
  }

  /** Called on the healed cluster. */
  async settle(): Promise<void> {
    const world = this.#world;
    await awaitWhole(world);
    await useHeirs(world);
    if (this.#plan.pauses) await runErrand(world, 'resumer', resumePoints);
    await awaitPoint(world, this.#loadMs + world.options.faultPhaseMs);
    world.ghost.tierCoverage.healings++;
  }

  /**
   * Called when the faults have ended, or in a seed that heals, when the brokers have stopped.
   *
   * @param resume is the first to use the restored cluster
   */
  async restore(resume?: (restored: World, point: PointGhost) => Promise<void>): Promise<void> {
    const [first, { ending, forksForeign }] = [this.#world, this.#plan];
    const { tierCoverage } = first.ghost;
    if (!this.#plan.heals) await awaitPoint(first, this.#loadMs + LOAD_MS_MIN);
    await runUntilContent(first, WAIT_MS_MAX, () =>
      first.ghost.backup.unborn.size > 0 ? livenessProblems(first) : [],
    );
    tierCoverage.pointsUnderFaults = first.ghost.backup.points.filter((point) => this.#isUnderFaults(point)).length;
    const survivors = ending === 'drill' ? [...first.machines()] : [];
    first.keepOnly(survivors);
    const remains = ending === 'drill' ? undefined : (this.#remains ?? this.#bucket.store.objects);
    const world = new World(restoredOptions(first.options), first.hasPlantedBug, { first, remains });
    const point = await this.#restoreUnderFaults(world);
    if (forksForeign) await runErrand(world, 'forker', (errand) => forkForeign(errand, first.ghost, point));
    if (ending === 'drill') await awaitDrillGarbageCollections({ first, second: world });
    if (ending === 'retirement') await retire(world, point.image.storeId);
    await awaitWhole(world);
    await resume?.(world, point);
    await useHeirs(world);
    const second = world.ghost.tierCoverage;
    for (const name of ['inheritedRecords', 'inheritedReads', 'restoredOffsets', 'foreignForks'] as const)
      tierCoverage[name] += second[name];
    tierCoverage.restores++;
    tierCoverage.pointsAfterRestores += second.points;
    tierCoverage.restoredAborts += openTransactionsOf(point);
    if (this.#isUnderFaults(point)) tierCoverage.restoredPointsUnderFaults++;
    if (ending !== 'disaster') tierCoverage[`${ending}s`]++;
  }

  async #restoreUnderFaults(world: World): Promise<PointGhost> {
    const first = this.#world;
    const driver = new FaultDriver(world, []);
    for (const machine of world.machines()) machine.start();
    operatorMachine(world).start();
    await awaitWhole(world);
    driver.start();
    const healing = world.scheduler.after(world.options.faultPhaseMs, () => driver.end());
    const point = await runErrand(world, 'restorer', (errand) => beginRestore(errand, first.ghost));
    if (this.#plan.ending === 'drill') await runErrand(first, 'eraser', eraseCluster);
    await runErrand(world, 'inspector', (errand) => finishRestore(errand, first.ghost, point));
    healing.cancel();
    driver.end();
    if (world.met.size > 0) first.ghost.tierCoverage.restoresUnderFaults++;
    await awaitWhole(world);
    return point;
  }

  get #bucket(): WorldBucket {
    return present(this.#world.bucket, 'the bucket of a tiered seed');
  }

  #isUnderFaults({ beganMs }: PointGhost): boolean {
    const { firstFaultMs, options } = this.#world;
    return beganMs > firstFaultMs && beganMs < this.#loadMs + options.faultPhaseMs;
  }
}

function awaitWhole(world: World): Promise<void> {
  return runUntilContent(world, world.options.healMsMax, () => livenessProblems(world));
}

/** Runs until a point that began after this time is saved. The operator leaves out the topics that nobody can lead. */
async function awaitPoint(world: World, afterMs: number): Promise<void> {
  const isSaved = (): boolean => world.ghost.backup.saved.some(({ beganMs }) => beganMs > afterMs);
  const leftOut = new Set<string>();
  for (const endMs = world.nowMs + WAIT_MS_MAX; !(await world.runUntil(isSaved, LOOK_MS)); ) {
    if (world.nowMs > endMs) throw new GuaranteeViolation('liveness', 'no restore point is made');
    for (const { name, tierId, partitions } of newestImage(world.watch.observation)?.topics.values() ?? []) {
      const isLost = partitions.some(({ isr, elr }) => isr.length + elr.length === 0);
      // A commit may wait for its markers there.
      if (isLost && name === LEDGER_TOPIC) return;
      if (!isLost || tierId === '' || leftOut.has(name) || world.ghost.backup.origins.has(name)) continue;
      leftOut.add(name);
      await runErrand(world, `operator-of-${name}`, (errand) => leaveOut(errand, name));
    }
  }
}

/** Runs until the second cluster has replaced its first pin, and the first has collected garbage by the new one. */
async function awaitDrillGarbageCollections({
  first,
  second,
}: Readonly<Record<'first' | 'second', World>>): Promise<void> {
  const pins = [...first.ghost.bucket.keys].filter((key) => key.includes('/pins/'));
  await runUntilContent(second, WAIT_MS_MAX, function* () {
    if (pins.some((key) => first.ghost.bucket.keys.has(key))) yield 'the first pin stays';
    if (first.ghost.backup.saved.length > 0) yield 'the restore points stay';
  });
  const { tierCoverage } = first.ghost;
  const end = tierCoverage.garbageCollections + DRILL_COLLECTIONS;
  await runUntilContent(first, WAIT_MS_MAX, () =>
    tierCoverage.garbageCollections < end ? ['the garbage collections have ended'] : [],
  );
}

async function retire(world: World, storeId: string): Promise<void> {
  await runErrand(world, 'retirer', ({ client }) => client.admin().retireStore(storeId, { force: true }));
  await awaitGarbageCollection(
    world,
    unusedObjects(world).filter((key) => key.startsWith(`${storeId}/objects/`)),
  );
}
