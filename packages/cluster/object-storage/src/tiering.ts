import type { Logger, MetricSample, ObjectStorage, PartitionId, Ports, RpcHandler, Timer, TopicId } from '@moldau/base';
import { Hold, type TransactionCoordinator } from '@moldau/coordinators';
import { allowsLossOffset, type ClusterImage } from '@moldau/metadata';
import { type ClusterProblem, ControllerService, type PointStepRequest, PointStepResponse } from '@moldau/proto';
import { PointSteps, pointFailure } from './backups/points/point-steps.ts';
import type { ControllerAccess, Partition } from './broker-view.ts';
import type { StorageCoordinatorClient } from './coordinator/coordinator-client.ts';
import { Bucket } from './formats/bucket.ts';
import { TIER_LIMITS_DEFAULT, type TierLimits } from './formats/limits.ts';
import { BlobCache } from './reads/blob-cache.ts';
import { type AppendCounters, DownloadPace } from './reads/download-pace.ts';
import { RefillPlans } from './refills/refill-plans.ts';
import { type RefillOptions, Refills } from './refills/refills.ts';
import { Closures } from './uploads/closures.ts';
import { Compactions } from './uploads/compactions.ts';
import { Evictions } from './uploads/evictions.ts';
import { expected, Failures } from './uploads/failures.ts';
import { LedManifest } from './uploads/led-manifest.ts';
import { ManifestCommits } from './uploads/manifest-commits.ts';
import { openManifest } from './uploads/open-manifest.ts';
import {
  chooseWholeDownloads,
  prepareRecoveries,
  recoverCoordinatorLog,
  recoverFromBucket,
} from './uploads/recovery.ts';
import { Repairs } from './uploads/repairs.ts';
import { retentionRound, truncationRound, uploadRound } from './uploads/rounds.ts';
import type { TieringContext } from './uploads/tiering-context.ts';
import { tieringSamples } from './uploads/tiering-metrics.ts';
import { mismatchOf, tieringProblems } from './uploads/tiering-problems.ts';
import { uploadHandlers } from './uploads/upload-requests.ts';

/** The longest interval at which a broker with tiered partitions looks for work. */
const TICK_MS_MAX = 500;
/** After a round of uploads has failed, it is retried this many times within the usual interval between rounds. */
const RETRIES_PER_ROUND = 4;
/** The most partitions that recover from the bucket at once. One request to the controller reports them all. */
const RECOVERIES_MAX = 64;

interface TieringOptions<P extends Partition> extends RefillOptions<P> {
  readonly replica: (topicId: TopicId, partition: PartitionId) => P | undefined;
  readonly storage: ObjectStorage | undefined;
  readonly coordinator: StorageCoordinatorClient;
  readonly transactions: TransactionCoordinator;
  readonly image: () => ClusterImage;
  readonly controllers: ControllerAccess;
  readonly counters: AppendCounters;
}

/**
 * The background tasks. They run independently of each other, so that a task that waits for the bucket or the storage
 * coordinator does not delay the others.
 */
type Task = 'sync' | 'round' | 'read-back' | 'suspects' | 'kept' | 'recovery' | 'coordinator log';

/** The parts that exist only on a broker with object storage. */
interface Work<P extends Partition> {
  readonly context: TieringContext;
  readonly compactions: Compactions;
  readonly evictions: Evictions;
  readonly repairs: Repairs;
  readonly plans: RefillPlans;
  readonly refills: Refills<P>;
}

/**
 * Maintains the bucket's copies of the partitions that this broker leads: uploads, retention, compaction, eviction and
 * repair. It runs no timer while the broker leads no tiered partition.
 */
export class Tiering<P extends Partition = Partition> {
  readonly #ports: Ports;
  readonly #options: TieringOptions<P>;
  readonly #limits: TierLimits;
  readonly #failures: Failures;
  readonly #closures: Closures;
  readonly #work: Work<P> | undefined;
  readonly #leds = new Map<Partition, LedManifest>();
  readonly #running = new Set<Task>();
  #point: PointSteps | undefined;
  #timer: Timer | undefined;
  #roundDueMs = 0;
  #isClosed = false;

  constructor(ports: Ports, logger: Logger, options: TieringOptions<P>) {
    const { storage, coordinator } = options;
    const limits = { ...TIER_LIMITS_DEFAULT, ...storage?.tuning };
    const failures = new Failures(ports, logger);
    this.#ports = ports;
    this.#options = options;
    this.#limits = limits;
    this.#failures = failures;
    this.#closures = new Closures({ ...ports, logger }, options);
    if (storage === undefined) return;
    const bucket = new Bucket(ports, storage);
    const commits = new ManifestCommits(coordinator, {
      all: () => this.#tiered(),
      changed: (led) => this.#publish(led),
    });
    const context = {
      ports,
      limits,
      bucket,
      cache: new BlobCache(ports, bucket, limits),
      pace: new DownloadPace(ports, options.counters),
      coordinator,
      commits,
      failures,
      freeze: new Hold(ports),
      storesLossOffset: () => allowsLossOffset(options.image().features),
      publish: (led: LedManifest) => this.#publish(led),
    };
    const plans = new RefillPlans(context, ({ topicId, partition }) => {
      const replica = options.replica(topicId, partition);
      return replica && this.#leds.get(replica);
    });
    const refilled = (partition: P): void => {
      this.update(partition);
      options.refilled(partition);
    };
    this.#work = {
      context,
      compactions: new Compactions(context),
      evictions: new Evictions(context),
      repairs: new Repairs(context),
      plans,
      refills: new Refills(context, { ...options, refilled }, plans),
    };
  }

  /** Called after each change of the role, the state or the configs of a partition that is or was tiered. */
  update(partition: P): void {
    this.#work?.refills.update(partition);
    const known = this.#leds.get(partition);
    if (known?.isCurrent) {
      this.#publish(known);
      return;
    }
    this.#leds.delete(partition);
    if (!partition.isRecoveringFromBucket && (partition.leader === undefined || partition.tierId === '')) return;
    const led = new LedManifest(partition, this.#ports.clock.nowMs());
    if (known?.isRecoveringFromBucket && known.key.tierId === partition.tierId) led.damage = known.damage;
    // After a reset of the cluster folder, this leader may have the only copy of some records.
    led.isHurried = known !== undefined && known.key.tierId !== partition.tierId;
    this.#leds.set(partition, led);
    this.#tickAfter(0);
  }

  /** Performs this broker's part in one step of making a restore point. @throws RequestError */
  async stepPoint(request: PointStepRequest): Promise<PointStepResponse> {
    if (this.#work === undefined) throw pointFailure('it has no object store');
    if (this.#point?.attempt !== request.attempt) {
      if (request.step !== 'prepare' || this.#isClosed) throw pointFailure('it has given up the attempt');
      const { transactions, controllers, image } = this.#options;
      const parts = { controllers, image, transactions, all: () => this.#tiered(), wake: () => this.#tickAfter(0) };
      this.#point?.end();
      this.#point = new PointSteps(this.#work.context, parts, request);
    }
    return PointStepResponse.create(await this.#point.step(request));
  }

  handlers(): RpcHandler[] {
    const hurry = (leds: readonly LedManifest[]): void => {
      for (const led of leds) led.isHurried = true;
      if (leds.length > 0) this.#tickAfter(0);
    };
    const handlers = uploadHandlers(this.#ports, {
      failures: this.#failures,
      closures: this.#closures,
      all: () => this.#tiered(),
      hurry,
    });
    return this.#work === undefined ? handlers : [...handlers, this.#work.plans.handler()];
  }

  problems(): ClusterProblem[] {
    const { nodeId, storage } = this.#options;
    const facts = { nodeId, hasStorage: storage !== undefined, roundMs: this.#limits.roundMs };
    const problems = tieringProblems(this.#ports.clock, this.#tiered(), { ...facts, failures: this.#failures });
    return [...problems, ...(this.#work?.refills.problems() ?? [])];
  }

  samples(): Iterable<MetricSample> {
    if (this.#work === undefined) return [];
    const { context, repairs, refills } = this.#work;
    return [
      ...tieringSamples(context, this.#tiered(), this.#ports.clock.nowMs()),
      ...repairs.samples(),
      ...refills.samples(),
    ];
  }

  close(): void {
    this.#isClosed = true;
    this.#point?.end();
    this.#leds.clear();
    this.#work?.refills.close();
    this.#timer?.cancel();
    this.#work?.context.cache.close();
    this.#work?.context.pace.close();
    this.#failures.close();
    this.#closures.stop();
  }

  #tiered(): LedManifest[] {
    return [...this.#leds.values()].filter(({ key, isCurrent }) => key.tierId !== '' && isCurrent);
  }

  #publish(led: LedManifest): void {
    this.#point?.uploads.changed(led);
    if (this.#work === undefined || this.#isClosed || led.isRecoveringFromBucket) return;
    const { partition } = led;
    led.kept.update(led.manifest);
    partition.history.setManifest(openManifest(this.#work.context, led));
    if (led.isMismatched)
      this.#failures.log('a log differs from its copy in object storage', partition, mismatchOf(led));
  }

  #tickAfter(delayMs: number): void {
    this.#timer?.cancel();
    if (!this.#isClosed) this.#timer = this.#ports.timers.after(delayMs, () => this.#tick());
  }

  #tick(): void {
    const nowMs = this.#ports.clock.nowMs();
    const { current } = this.#failures;
    for (const [partition, led] of this.#leds) {
      if (!led.isCurrent) this.#leds.delete(partition);
      else if (led.key.tierId === '')
        this.#run('coordinator log', () => this.#recoverAll([led], () => recoverCoordinatorLog(this.#ports, led)));
      else if (!led.isRecoveringFromBucket && led.manifest.end >= Math.min(led.waiting.end, led.uploadEnd))
        led.waiting = { end: led.uploadEnd, sinceMs: nowMs };
    }
    if (this.#leds.size === 0) current.clear();
    else this.#tickAfter(Math.min(TICK_MS_MAX, this.#limits.roundMs / RETRIES_PER_ROUND));
    if (this.#work === undefined) return;
    const work = this.#work;
    const { context, evictions, repairs } = work;
    context.cache.evictIdle(nowMs);
    // Forget a failed read from the bucket once no read has failed for twice `roundMs`. A successful read would not
    // prove that the bucket works again, since it may come from the cache.
    if (nowMs - (current.get('reads')?.lastMs ?? nowMs) > 2 * this.#limits.roundMs) current.delete('reads');
    const leds = this.#tiered();
    if (leds.every((led) => led.isOpen && led.wanted === undefined)) current.delete('manifests');
    else
      this.#run('sync', () =>
        context.commits.sync().catch((error: unknown) => this.#failures.note('manifests', error)),
      );
    const recovering = leds.filter((led) => led.isRecoveringFromBucket && led.isOpen);
    if (recovering.length > 0) this.#run('recovery', () => this.#recoveries(context, recovering));
    const ready = leds.filter((led) => led.isReady);
    evictions.review(leds);
    if (ready.length === 0) return;
    this.#run('read-back', () => evictions.readBack());
    this.#run('suspects', () => repairs.exchange(ready));
    this.#run('round', () => this.#round(work, [...ready]));
    this.#run('kept', () => work.plans.measureDoubted(ready));
  }

  #run(task: Task, work: () => Promise<void>): void {
    if (this.#running.has(task)) return;
    this.#running.add(task);
    work().then(() => this.#running.delete(task), this.#ports.stopProcess);
  }

  async #round({ context, compactions, evictions, repairs }: Work<P>, leds: LedManifest[]): Promise<void> {
    await evictions.evict();
    const { clock } = this.#ports;
    const { roundMs, roundBytes, extentBytes } = this.#limits;
    const isDue = clock.nowMs() >= this.#roundDueMs;
    if (!isDue && this.#failures.current.has('uploads')) return;
    const awaited = [
      ...new Set([
        ...(this.#point?.uploads.pending.filter((led) => led.isReady) ?? []),
        ...leds.filter((led) => led.isHurried),
      ]),
    ];
    for (const led of awaited) led.isHurried = false;
    try {
      if (isDue) {
        this.#roundDueMs = clock.nowMs() + roundMs;
        await context.commits.refresh();
        await context.commits.sync();
        // Sort the partitions, so that all leaders write them into shared objects in the same order. A later leader
        // then reads each such object from front to back.
        leds.sort(byKey);
        await retentionRound(context, leds);
        await uploadRound(context, leds, false);
        compactions.consider(leds);
      } else if (awaited.length > 0) {
        await uploadRound(context, awaited.sort(byKey), false);
      } else {
        const busy = leds.filter((led) => led.failure === undefined && led.waitingBytes >= extentBytes);
        if (busy.reduce((sum, led) => sum + led.waitingBytes, 0) >= roundBytes)
          await uploadRound(context, busy.sort(byKey), true);
      }
      await repairs.step(leds);
      const isUrgent = await compactions.step();
      if (isUrgent) this.#tickAfter(0);
      this.#failures.current.delete('uploads');
    } catch (error) {
      this.#failures.note('uploads', error);
      this.#roundDueMs = clock.nowMs() + roundMs / RETRIES_PER_ROUND;
    }
  }

  async #recoveries(context: TieringContext, leds: LedManifest[]): Promise<void> {
    await truncationRound(context, leds.sort(byKey)).catch((error: unknown) => this.#failures.note('reads', error));
    chooseWholeDownloads(context, leds);
    // Go on after a failure: a log that needs nothing from the bucket can recover even if the cluster manifest cannot
    // be saved.
    await prepareRecoveries(context, leds).catch((error: unknown) => this.#failures.note('reads', error));
    while (leds.length > 0)
      await this.#recoverAll(leds.splice(0, RECOVERIES_MAX), (led) => recoverFromBucket(context, led));
  }

  /**
   * Recovers these partitions from the bucket, and reports those that are done to the controller. The next tick retries
   * those that the metadata still marks as recovering.
   */
  async #recoverAll(leds: readonly LedManifest[], recoverOne: (led: LedManifest) => Promise<boolean>): Promise<void> {
    const fail = (led: LedManifest, error: unknown): [] => {
      led.failure = expected(error);
      if (led.isCurrent)
        this.#failures.log(
          'a partition is not available yet, because its recovery from the bucket has not finished',
          led.partition,
          led.failure.message,
        );
      return [];
    };
    const attempts = leds.map((led) =>
      recoverOne(led).then(
        (isDone) => (isDone ? [led] : []),
        (error: unknown) => fail(led, error),
      ),
    );
    const recovered = (await Promise.all(attempts)).flat().filter((led) => led.isCurrent);
    if (recovered.length === 0) return;
    const partitions = recovered.map(({ partition: { topicId, partition }, leaderEpoch }) => ({
      topicId,
      partition,
      leaderEpoch,
    }));
    try {
      await this.#options.controllers.changeMetadata(ControllerService.finishAdoption, { partitions });
    } catch (error) {
      for (const led of recovered) fail(led, error);
    }
  }
}

function byKey({ key: left }: LedManifest, { key: right }: LedManifest): number {
  if (left.tierId === right.tierId) return left.partition - right.partition;
  return left.tierId < right.tierId ? -1 : 1;
}
