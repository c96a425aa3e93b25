import { counter, exponentialBackoffMs, gauge, type MetricSample } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import {
  type ClusterProblem,
  type ManifestItem,
  type PointOmission,
  ScrubCursor,
  ScrubEntry,
  type SuspectsResponse,
  type TierSuspect,
} from '@moldau/proto';
import { entryChange, manifestName, type StateChange } from '../coordinator/coordinator-records.ts';
import type { ActiveCoordinator, CoordinatorTask } from '../coordinator/coordinator-task.ts';
import { Duty } from '../coordinator/duty.ts';
import { Bucket } from '../formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../formats/limits.ts';
import { POINT_ENTRIES, SCRUB_ENTRIES } from '../formats/manifest-entries.ts';
import type { Pointer } from '../formats/object-key.ts';
import { pointsOf } from '../formats/point-objects.ts';
import { DamagedTree } from '../garbage-collection/marking.ts';
import { firstOf } from '../reads/ranges.ts';
import { DamagedRange } from '../reads/remote-log.ts';
import { damagedTopics, lossesIn, type Review, review } from './damage-review.ts';
import { scrubStep } from './scrub-pass.ts';
import { deletedTopicProblems, pointProblems, stoppedProblems } from './scrub-problems.ts';
import { ScrubReads } from './scrub-reads.ts';

const SCRUB_DEFAULT = { scrubMs: 7 * 24 * 3_600_000, scrubBytesPerSecond: 8 * 1024 * 1024 };
/** How long a storage coordinator waits before it starts a scrub, if it knows of no earlier one. */
const FIRST_SCRUB_MS = 600_000;
/**
 * The most ranges with possible damage that the storage coordinator remembers. The next scrub finds the others again.
 */
const SUSPECTS_MAX = 5000;
/**
 * The most ranges with possible damage that are checked before a new restore point is stored. If there are more, the
 * scrub checks them later.
 */
const NEW_POINT_SUSPECTS_MAX = 32;
/**
 * The longest interval at which known damage is read again, as a multiple of `roundMs`. The interval starts at
 * `roundMs`, and grows with each check.
 */
const REVIEW_ROUNDS_MAX = 60;

/**
 * The scrub reads the whole bucket at a limited rate to find damage. It works in steps, each about as long as a round
 * of uploads. Between steps it reviews the suspects, which are the ranges where a read has failed. Partition leaders
 * fetch the suspects of their current manifests, and repair them.
 */
export class Scrub implements CoordinatorTask {
  readonly #coordinator: ActiveCoordinator;
  readonly #tuning: typeof SCRUB_DEFAULT & { readonly roundMs: number };
  readonly #reads: ScrubReads | undefined;
  readonly #duty: Duty;
  /** Unix time at which this broker became the storage coordinator. */
  readonly #sinceMs: number;
  #known: Omit<ScrubEntry, 'suspects'> | undefined;
  /** The ranges with possible damage, by partition and first offset. */
  readonly #suspects = new Map<string, TierSuspect>();
  readonly #unreviewed = new Set<string>();
  #review: (Review & { readonly id: number }) | undefined;
  /** The monotonic time at which the ranges with possible damage are read again. */
  #reviewMs = Infinity;
  #reviewCount = 0;
  #droppedCount = 0;
  #garbageCollectionError: Error | undefined;

  constructor(coordinator: ActiveCoordinator) {
    const { context } = coordinator;
    this.#coordinator = coordinator;
    this.#tuning = { ...SCRUB_DEFAULT, ...TIER_LIMITS_DEFAULT, ...context.storage?.tuning };
    const { roundMs, scrubBytesPerSecond } = this.#tuning;
    this.#reads =
      context.storage && new ScrubReads(coordinator, new Bucket(context, context.storage), scrubBytesPerSecond);
    this.#duty = new Duty(context, 'scrub', { msMin: roundMs / 4, msMax: 4 * roundMs });
    this.#sinceMs = Math.floor(context.clock.wallMs());
  }

  runDue(): void {
    const reads = this.#reads;
    if (reads === undefined) return;
    const { clock } = this.#coordinator.context;
    const { scrubMs } = this.#tuning;
    const { beganMs, cursor } = this.#progress;
    this.#noteGarbageCollectionError();
    // Use the absolute difference, so that a jump of the wall clock in either direction merely starts the scrub early.
    const isDue =
      Math.abs(clock.wallMs() - (beganMs || this.#sinceMs)) >= (beganMs ? scrubMs : Math.min(scrubMs, FIRST_SCRUB_MS));
    if (clock.nowMs() >= this.#reviewMs) this.#duty.run(() => this.#reviewAll(reads));
    else if (cursor !== undefined || isDue) this.#duty.run(() => this.#step(reads));
  }

  /**
   * Records the damage that a leader has found. Returns the ranges that needed a repair in the current partition
   * manifests when the scrub last checked them.
   */
  exchange(found: readonly TierSuspect[]): SuspectsResponse {
    for (const suspect of found) this.#suspect(suspect);
    if (found.length > 0) this.#reviewSoon();
    return { reviewId: this.#review?.id ?? 0, suspects: [...(this.#review?.ofManifests.keys() ?? [])] };
  }

  /** Returns the topics of a new restore point that are affected by known damage. @throws ObjectStoreError */
  async damageIn(image: ClusterImage, manifests: readonly ManifestItem[]): Promise<PointOmission[]> {
    const current = [...this.#suspects].filter(
      ([name, each]) => this.#unreviewed.has(name) || this.#review?.ofManifests.get(each),
    );
    if (this.#reads === undefined || current.length === 0) return [];
    if (current.length > NEW_POINT_SUSPECTS_MAX)
      this.#reviewMs = Math.min(this.#reviewMs, this.#nowMs + this.#tuning.roundMs);
    const suspects = current.slice(0, NEW_POINT_SUSPECTS_MAX).map(([, each]) => each);
    using probe = this.#reads.newProbe();
    return damagedTopics(image, await lossesIn(probe, manifests, suspects));
  }

  /**
   * Whether the last check of the ranges with possible damage found unreadable records in the topic with this tier id.
   */
  hasLossIn(tierId: string): boolean {
    return [...(this.#review?.ofManifests ?? [])].some(
      ([suspect, loss]) => suspect.tierId === tierId && loss !== undefined,
    );
  }

  /**
   * Whether these stored parts of a restore point are intact, so that another point can share them.
   *
   * @throws ObjectStoreError
   */
  async areSound(parts: readonly Pointer[]): Promise<boolean> {
    using probe = this.#reads?.newProbe();
    for (const at of parts) if (probe === undefined || (await probe.faultOf(at, 'point')) !== undefined) return false;
    return true;
  }

  problems(): ClusterProblem[] {
    const { context, state } = this.#coordinator;
    const deleted = this.#review === undefined ? [] : deletedTopicProblems(state, this.#review);
    return [
      ...stoppedProblems(context.nodeId, this.#duty),
      ...deleted,
      ...pointProblems(context.nodeId, this.#damagedPoints),
    ];
  }

  *samples(): Iterable<MetricSample> {
    if (this.#reads === undefined) return;
    const { requests, bytes } = this.#reads.bucket.counts.get;
    const ageMs = this.#coordinator.context.clock.wallMs() - (this.#progress.coveredMs || this.#sinceMs);
    const prefix = 'moldau_storage_scrub';
    yield counter(`${prefix}_requests_total`, 'Downloads of the scrub; on the leader of __tier_state', requests);
    yield counter(`${prefix}_bytes_total`, 'Bytes that the scrub has downloaded', bytes);
    yield gauge(
      `${prefix}_age_seconds`,
      'Time since the last finished scrub of the bucket began, or time without any',
      Math.max(Math.round(ageMs / 1000), 0),
    );
    yield gauge(
      'moldau_broker_backup_damaged_points',
      'Restore points with records that cannot be read',
      this.#damagedPoints.size,
    );
  }

  get #nowMs(): number {
    return this.#coordinator.context.clock.nowMs();
  }

  /**
   * The progress of the scrub, which continues where the previous coordinator stopped. It is read on first use, because
   * `__tier_state` is loaded only after the constructor has run.
   */
  get #progress(): Omit<ScrubEntry, 'suspects'> {
    if (this.#known !== undefined) return this.#known;
    const { state } = this.#coordinator;
    const { suspects, ...known } = state.entriesOf(SCRUB_ENTRIES).get('') ?? ScrubEntry.create({});
    this.#known = known;
    for (const suspect of suspects) this.#suspect(suspect);
    if (this.#suspects.size > 0 || this.#damagedPoints.size > 0) this.#reviewSoon();
    return known;
  }

  /** The damaged topics of each damaged restore point, oldest point first. */
  get #damagedPoints(): Map<string, readonly PointOmission[]> {
    const points = [...this.#coordinator.state.entriesOf(POINT_ENTRIES).values()].sort(
      (left, right) => left.sequence - right.sequence,
    );
    const all = points.map(({ id, damaged }) => [id, this.#review?.ofPoints.get(id) ?? damaged] as const);
    return new Map(all.filter(([, damaged]) => damaged.length > 0));
  }

  async #step(reads: ScrubReads): Promise<void> {
    const { clock, logger } = this.#coordinator.context;
    const { cursor: from, ...times } = this.#progress;
    const beganMs = from === undefined ? Math.floor(clock.wallMs()) : times.beganMs;
    const endMs = this.#nowMs + this.#tuning.roundMs;
    let [hasFound, last]: [boolean, TierSuspect | undefined] = [false, undefined];
    const cursor = await scrubStep(this.#coordinator, reads, from ?? ScrubCursor.create({}), {
      goesOn: () => this.#nowMs < Math.min(endMs, this.#reviewMs),
      onSuspect: (suspect) => {
        const isNext = last !== undefined && manifestName(last) === manifestName(suspect) && last.end === suspect.base;
        last = isNext && last !== undefined ? { ...last, end: suspect.end } : suspect;
        hasFound = this.#suspect(last) || hasFound;
      },
      onUnreadablePoint: () => {
        hasFound = true;
      },
    }).finally(() => hasFound && this.#reviewSoon());
    this.#known = { beganMs, cursor, coveredMs: cursor === undefined ? beganMs : times.coveredMs };
    if (this.#droppedCount > 0)
      logger.warn('the bucket has more damage than can be tracked; the next scrub finds it again', {
        ranges: this.#droppedCount,
      });
    this.#droppedCount = 0;
    if (cursor === undefined) logger.info('the scrub of the bucket is finished', { suspects: this.#suspects.size });
    await this.#store([]);
  }

  async #reviewAll(reads: ScrubReads): Promise<void> {
    const { context } = this.#coordinator;
    const { roundMs } = this.#tuning;
    const [looked, unreviewed] = [new Map(this.#suspects), new Set(this.#unreviewed)];
    const found = await review(this.#coordinator, reads, [...looked.values()]);
    for (const name of unreviewed) this.#unreviewed.delete(name);
    for (const [name, suspect] of looked)
      if (!found.confirmed.has(suspect) && this.#suspects.get(name) === suspect) this.#suspects.delete(name);
    this.#review = { ...found, id: context.random.uint32() };
    const restMs = exponentialBackoffMs({ msMin: roundMs, msMax: REVIEW_ROUNDS_MAX * roundMs }, ++this.#reviewCount);
    const isOver = this.#suspects.size === 0 && this.#damagedPoints.size === 0;
    if (this.#unreviewed.size === 0) this.#reviewMs = isOver ? Infinity : this.#nowMs + restMs;
    const changed = pointsOf(this.#coordinator.state.entries.values()).flatMap((point) => {
      const damaged = found.ofPoints.get(point.id) ?? point.damaged;
      return JSON.stringify(damaged) === JSON.stringify(point.damaged)
        ? []
        : entryChange(POINT_ENTRIES, point.id, { ...point, damaged });
    });
    await this.#store(changed);
  }

  /**
   * Stores these changes of the storage coordinator's state, and the scrub's progress.
   */
  async #store(changes: readonly StateChange[]): Promise<void> {
    const entry = { ...this.#progress, suspects: [...this.#suspects.values()] };
    await this.#coordinator.store([...changes, entryChange(SCRUB_ENTRIES, '', entry)]);
  }

  /** Records a range with possible damage. Returns whether the range still has to be checked. */
  #suspect(suspect: TierSuspect): boolean {
    const name = `${manifestName(suspect)}/${suspect.base}`;
    const known = this.#suspects.get(name);
    if (known === undefined && this.#suspects.size >= SUSPECTS_MAX) {
      this.#droppedCount++;
      return false;
    }
    if (known !== undefined && known.end >= suspect.end && this.#review?.ofManifests.has(known)) return false;
    this.#suspects.set(name, { ...suspect, end: Math.max(suspect.end, known?.end ?? 0) });
    this.#unreviewed.add(name);
    return true;
  }

  #reviewSoon(): void {
    [this.#reviewMs, this.#reviewCount] = [this.#nowMs, 0];
  }

  /**
   * Records the damage that garbage collection has run into. Garbage collection reads the roots and pages of
   * partitions' trees more often than the scrub does.
   */
  #noteGarbageCollectionError(): void {
    const error = this.#coordinator.garbageCollectionError;
    if (error === this.#garbageCollectionError) return;
    this.#garbageCollectionError = error;
    if (!(error instanceof DamagedTree && error.cause instanceof DamagedRange)) return;
    const { tierId, partition } = error.of;
    if (this.#suspect({ tierId, partition, ...firstOf(error.cause) })) this.#reviewSoon();
  }
}
