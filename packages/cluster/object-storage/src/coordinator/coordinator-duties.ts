/**
 * The background work of the storage coordinator. It checks its log against the cluster manifest in the bucket, saves
 * new cluster manifests, and collects garbage.
 *
 *     loaded ──the controller confirms──> ready <──> reloading, while the log is behind the saved cluster manifest
 */
import { type LeaderEpoch, ObjectStoreError, type Offset, RequestError, Semaphore, splitBySize } from '@moldau/base';
import { type ClusterImage, configResourceKey, hasRecoveredManifest } from '@moldau/metadata';
import {
  ClusterManifestPart,
  type ClusterManifestTopic,
  ConfirmKeeperRequest,
  ControllerService,
  ManifestEntry,
  type StorageSummary,
} from '@moldau/proto';
import {
  type ClusterManifest,
  checkSoleClusterManifest,
  type FolderAccess,
  newestClusterManifests,
  nextClusterManifestName,
  OvertakenManifest,
  putClusterManifest,
  readClusterManifest,
} from '../formats/cluster-manifests.ts';
import { renewFallbackCopies } from '../formats/fallback-copies.ts';
import { pointsOf } from '../formats/point-objects.ts';
import { collectGarbage } from '../garbage-collection/collect-garbage.ts';
import { checkUncontested, contestFolder } from '../garbage-collection/rivals.ts';
import { type CoordinatorContext, chosenSecretId, folderAccess, METADATA_WAIT_MS } from './coordinator-context.ts';
import { type ManifestRecord, type StateChange, versioned } from './coordinator-records.ts';
import { type CoordinatorState, MANIFESTS_PER_WRITE_MAX, tieredTopics } from './coordinator-state.ts';
import type { ActiveCoordinator } from './coordinator-task.ts';
import { DiskPlaces } from './disk-places.ts';
import { Duty } from './duty.ts';
import { keepForgottenTopics } from './forgotten-topics.ts';

const TIMES_DEFAULT = { saveMs: 60_000, garbageCollectionMs: 6 * 3_600_000 };
/**
 * How many attempts to save the cluster manifest the storage coordinator remembers. If the controller later accepts an
 * attempt that the coordinator has forgotten, the coordinator reloads its state from that attempt's cluster manifest.
 */
const TRIED_MANIFESTS_MAX = 8;
/**
 * Two times that protect a cluster from a copy of itself, as fractions of the interval between garbage collections. A
 * new storage coordinator may be running on copied disks, so it deletes nothing for 30 minutes after it first saves a
 * cluster manifest (`wait`). An idle coordinator checks every 10 minutes that its cluster manifest is still the newest
 * (`watch`). So an original cluster that still runs notices the copy in time to stop the copy's deletions.
 */
const INTERVAL_SHARES = { wait: 1 / 12, watch: 1 / 36 };

/** The storage coordinator's log and the state built from it. `CoordinatorShard` implements it. */
interface CoordinatorLog {
  readonly state: CoordinatorState;
  readonly leaderEpoch: LeaderEpoch;
  readonly ageMs: number;
  write(changes: readonly StateChange[], change: Partial<StorageSummary>): Promise<Offset>;
}

/** The last cluster manifest that this coordinator has saved, and the state from which it was made. */
interface Saved {
  readonly manifests: ReadonlyMap<string, ManifestRecord>;
  readonly entries: readonly ManifestEntry[];
  readonly offset: Offset;
  readonly changes: number;
  readonly secretId: number;
  readonly configs: ClusterImage['configs'];
  /** When the cluster manifest was saved, by the monotonic clock. */
  readonly atMs: number;
}

export class CoordinatorDuties implements ActiveCoordinator {
  readonly starting: Duty;
  readonly saving: Duty;
  readonly collectingGarbage: Duty;
  saved: Saved | undefined;
  readonly context: CoordinatorContext;
  readonly #log: CoordinatorLog;
  readonly #places: DiskPlaces;
  readonly #watching: Duty;
  readonly #times: typeof TIMES_DEFAULT;
  /** Runs saves and reloads of the cluster manifest one at a time. */
  readonly #turns = new Semaphore(1);
  readonly #collectionTurns = new Semaphore(1);
  #waitingSave: Promise<unknown> | undefined;
  #tried: string[] = [];
  /** The ids of the restore points for which fallback copies were last written. */
  #withFallback = '';
  #isConfirmed = false;
  /** The last save whose cluster manifest was later found not to be the newest in the bucket. */
  #overtaken: Saved | undefined;
  /** The monotonic time from which garbage collection may run. Undefined before the first save. */
  #collectsFromMs: number | undefined;

  constructor(context: CoordinatorContext, log: CoordinatorLog) {
    this.context = context;
    this.#log = log;
    this.#places = new DiskPlaces(this);
    this.#times = { ...TIMES_DEFAULT, ...context.storage?.tuning };
    const { saveMs, garbageCollectionMs } = this.#times;
    this.starting = new Duty(context, 'start', { msMin: 100, msMax: Math.min(saveMs, 5000) });
    this.saving = new Duty(context, 'save of the cluster manifest', { msMin: saveMs / 16, msMax: saveMs });
    this.collectingGarbage = new Duty(context, 'garbage collection', { msMin: saveMs, msMax: garbageCollectionMs });
    this.#watching = new Duty(context, 'check of the cluster manifest', { msMin: saveMs, msMax: this.#watchMs });
  }

  /**
   * Whether the coordinator may serve partition manifests. If so, this broker's metadata is at least as new as that of
   * every earlier storage coordinator.
   */
  get isReady(): boolean {
    return this.#isConfirmed && this.#log.state.continues(this.#image);
  }

  /**
   * Whether the coordinator has nothing to do: no topic was ever tiered, or the operator has ended tiering and removed
   * the object store from the settings.
   */
  get isNeedless(): boolean {
    return this.#image.storeId === '' || (this.context.storage === undefined && tieredTopics(this.#image).size === 0);
  }

  get state(): CoordinatorState {
    return this.#log.state;
  }

  get ageMs(): number {
    return this.#log.ageMs;
  }

  get leaderEpoch(): LeaderEpoch {
    return this.#log.leaderEpoch;
  }

  get garbageCollectionMs(): number {
    return this.#times.garbageCollectionMs;
  }

  get garbageCollectionError(): Error | undefined {
    return this.collectingGarbage.lastError;
  }

  get savedEntries(): readonly ManifestEntry[] | undefined {
    return this.saved?.entries;
  }

  get #image(): ClusterImage {
    return this.context.metadata.image();
  }

  get #watchMs(): number {
    return Math.max(this.#times.saveMs, this.#times.garbageCollectionMs * INTERVAL_SHARES.watch);
  }

  runDue(): void {
    if (this.isNeedless) return;
    if (!this.isReady) {
      this.starting.run(() => this.#turns.run(() => this.#start()));
      return;
    }
    this.#places.runDue();
    const { saved } = this;
    const { changes, summary } = this.#log.state;
    const nowMs = this.context.clock.nowMs();
    const isSaved =
      saved?.changes === changes &&
      saved !== this.#overtaken &&
      saved.configs === this.#image.configs &&
      saved.secretId === chosenSecretId(this.context);
    if (!isSaved || this.saving.failure !== undefined) this.saving.run(() => this.save(), this.#times.saveMs);
    else if (nowMs - saved.atMs >= this.#watchMs) this.#watching.run(() => this.#watch(saved), this.#watchMs);
    if (nowMs < (this.#collectsFromMs ?? Infinity)) return;
    // Use the absolute difference, so that a jump of the wall clock in either direction merely starts garbage
    // collection early.
    const isOld = Math.abs(this.context.clock.wallMs() - summary.generationMs) >= this.#times.garbageCollectionMs;
    if (saved !== undefined && (isOld || summary.isCollectingGarbage))
      this.collectingGarbage.run(() => this.#collectGarbage());
  }

  /**
   * Saves a cluster manifest with the current state, or a later one. All callers that arrive before the next save
   * begins share that save.
   */
  async save(): Promise<void> {
    this.#waitingSave ??= this.#turns.run(async () => {
      // Yield once. An idle queue starts this task at once, and the task would then clear `#waitingSave` before it is
      // assigned.
      await Promise.resolve();
      this.#waitingSave = undefined;
      return this.#save();
    });
    await this.#waitingSave;
  }

  async collectGarbageSoon(): Promise<void> {
    this.checkReady();
    await this.#log.write([], { generationMs: Math.floor(this.context.clock.wallMs() - this.garbageCollectionMs) });
  }

  async store(changes: readonly StateChange[]): Promise<void> {
    for (const write of inWrites(changes)) {
      this.checkReady();
      await this.#write(write);
    }
  }

  async confirmedImage(): Promise<ClusterImage> {
    await this.#confirm({ storeId: this.#image.storeId });
    return this.#image;
  }

  betweenGarbageCollections<T>(work: () => Promise<T>): Promise<T> {
    return this.#collectionTurns.run(work);
  }

  /**
   * Schedules a save of the cluster manifest if the one that this coordinator last saved is no longer the newest in the
   * bucket. That save finds out whether the manifest was lost, or replaced by another cluster's.
   */
  async #watch(saved: Saved): Promise<void> {
    const { storeId, clusterManifest } = this.#image;
    if (!(await newestClusterManifests(folderAccess(this.context, storeId))).includes(clusterManifest))
      this.#overtaken = saved;
  }

  /**
   * Pins all objects of the cluster folder, so that another cluster that now writes to it cannot delete what this one
   * needs.
   */
  async #contest(access: FolderAccess, previous: string): Promise<void> {
    // Pin the folder only after several saves have failed, since a single listing of the bucket may be wrong. The newer
    // cluster manifest may also come from a broker that has replaced this one as storage coordinator. In that case
    // `confirmedImage` below throws.
    if (!(this.saving.failure?.error instanceof OvertakenManifest)) return;
    const { storeId, clusterManifest } = await this.confirmedImage();
    if (storeId !== access.folder || clusterManifest !== previous) return;
    try {
      await contestFolder(this.context, access);
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      this.context.logger.warn(
        'another cluster uses this cluster folder, and its garbage collection could not be stopped; retrying',
        { err },
      );
    }
  }

  async #start(): Promise<void> {
    if (hasRecoveredManifest(await this.confirmedImage())) await this.#catchUpController();
    this.#isConfirmed = true;
    if (!this.isReady) await this.#recover(this.#image);
  }

  /** Tells a recovered quorum of a later cluster manifest. Only one that this log names is certainly this cluster's. */
  async #catchUpController(): Promise<void> {
    const { storeId, clusterManifest: previous } = this.#image;
    const { folder, clusterManifests } = this.#log.state.summary;
    const later = clusterManifests.filter((name) => name > previous);
    if (folder !== storeId || later.length === 0) return;
    const newest = await newestClusterManifests(folderAccess(this.context, storeId));
    const clusterManifest = later.findLast((name) => newest.includes(name));
    if (clusterManifest !== undefined) await this.#confirm({ storeId, previous, clusterManifest });
  }

  /**
   * Replaces the coordinator's state with that of the saved cluster manifest. Each partition manifest gets a new random
   * version, so any commit still in flight fails.
   */
  async #recover({ storeId: folder, clusterManifest: name }: ClusterImage): Promise<void> {
    const { clock, counts, logger, random } = this.context;
    const { manifests, entries, generation, generationMs } =
      name === ''
        ? ClusterManifestPart.create({ generation: 1, generationMs: Math.floor(clock.wallMs()) })
        : await readClusterManifest(folderAccess(this.context, folder), name);
    this.saved = undefined;
    // This write marks the state as incomplete. After a crash from here on, the next coordinator starts the reload
    // again.
    await this.#log.write([], { folder: '' });
    const dropped = [
      ...[...this.state.manifests.values()].map((each) => ({ ...each, manifest: undefined })),
      ...[...this.state.entries.values()].map(({ kind, id }) => ({ kind, id, entry: undefined })),
    ];
    const added = [...entries.map((entry) => ({ kind: entry.kind, id: entry.id, entry })), ...manifests];
    for (const write of [...inWrites(dropped), ...inWrites(added)]) await this.#write(write);
    await this.#log.write([], {
      folder,
      generation,
      generationMs,
      recoveryId: random.uint32(),
      clusterManifests: [name],
    });
    if (name === '') return;
    counts.recoveries++;
    logger.warn('__tier_state was incomplete, and was rebuilt from the cluster manifest in the bucket', {
      clusterManifest: name,
    });
  }

  async #save(): Promise<{
    /** Why the fallback copies are not up to date. The save itself has succeeded. */
    readonly fallbackFailure: ObjectStoreError | undefined;
    readonly access: FolderAccess;
    readonly name: string;
    readonly clusterManifest: ClusterManifest;
  }> {
    const { counts, logger, random } = this.context;
    this.checkReady();
    await this.#places.check();
    const { configs } = this.#image;
    await this.#dropUnusedManifests();
    this.checkReady();

    const { storeId, clusterManifest: previous } = this.#image;
    const access = folderAccess(this.context, storeId);
    const name = nextClusterManifestName(previous, random);
    const secretId = chosenSecretId(this.context);
    const { summary, changes } = this.#log.state;
    const manifests = new Map(this.#log.state.manifests);
    const items = [...manifests.values()].map((each) => ({ ...each, generation: undefined }));
    const entries = [...this.state.entries.values()];
    const savedMs = Math.floor(this.context.clock.wallMs());
    const clusterManifest = { ...summary, savedMs, manifests: items, entries, topics: manifestTopics(this.#image) };
    this.#tried = [...this.#tried, name].slice(-TRIED_MANIFESTS_MAX);
    const offset = await this.#log.write([], { clusterManifests: [previous, ...this.#tried] });
    const save = { previous, name, tried: this.#tried, secretId };
    const outdated = await putClusterManifest(access, clusterManifest, save).catch(async (error: unknown) => {
      if (error instanceof OvertakenManifest) await this.#contest(access, previous);
      throw error;
    });
    if ((await this.#confirm({ storeId, previous, clusterManifest: name })) !== name)
      throw new RequestError(
        'COORDINATOR_NOT_AVAILABLE',
        'the cluster manifest was not saved, because an earlier attempt succeeded late; try again',
      );

    this.#tried = [];
    const atMs = this.context.clock.nowMs();
    this.saved = { manifests, entries, offset, changes, secretId, configs, atMs };
    // Delay garbage collection after the first save, in case another cluster uses the same cluster folder. No delay is
    // needed if this coordinator has created the folder.
    this.#collectsFromMs ??= previous === '' ? atMs : atMs + this.#times.garbageCollectionMs * INTERVAL_SHARES.wait;
    counts.saves++;
    const points = pointsOf(entries)
      .map(({ id }) => id)
      .join();
    let fallbackFailure: ObjectStoreError | undefined;
    try {
      if (points !== this.#withFallback) await renewFallbackCopies(access, clusterManifest, { name, secretId });
      this.#withFallback = points;
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      fallbackFailure = err;
      logger.warn(
        'the fallback copies of restore points could not be updated in the bucket; the next save of the cluster manifest tries again',
        { err },
      );
    }
    try {
      await access.bucket.delete(outdated);
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      // Only log the failure, because brokers need the saved cluster manifest to go on deleting local records. If old
      // cluster manifests still cannot be deleted later, garbage collection stops and reports that.
      logger.warn('old cluster manifests could not be deleted from the bucket; the next save tries again', { err });
    }
    return { access, name, clusterManifest, fallbackFailure };
  }

  async #collectGarbage(): Promise<void> {
    const { clock, counts } = this.context;
    const { generation, isCollectingGarbage } = this.#log.state.summary;
    // Raise the generation only for a new garbage collection, not for a retry. A commit is rejected if its objects are
    // two generations old, so with frequent retries no upload might ever commit.
    if (!isCollectingGarbage)
      await this.#log.write([], {
        generation: generation + 1,
        generationMs: Math.floor(clock.wallMs()),
        isCollectingGarbage: true,
      });
    const { access, clusterManifest } = await this.#collectionTurns.run(() =>
      this.#turns.run(async () => {
        const saved = await this.#save();
        await checkSoleClusterManifest(saved.access, saved.name);
        // A failed upload may still arrive, and no key is written twice. The next attempt saves under a new name.
        if (saved.fallbackFailure !== undefined) throw saved.fallbackFailure;
        // Update the restore points' fallback copies again: the upload of an outdated copy may have arrived late.
        await renewFallbackCopies(saved.access, saved.clusterManifest, {
          name: saved.name,
          secretId: chosenSecretId(this.context),
        });
        return saved;
      }),
    );
    await checkUncontested(access);
    const deleted = (count: number): void => {
      counts.deletedObjects += count;
    };
    await collectGarbage(this.context, access, clusterManifest, { check: () => this.checkReady(), deleted });
    this.checkReady();
    await this.#log.write([], { isCollectingGarbage: false });
    counts.garbageCollections++;
  }

  /**
   * Has the controller confirm that this broker is still the storage coordinator. Returns the name of the saved cluster
   * manifest, once this broker's metadata has caught up.
   */
  async #confirm(request: Partial<ConfirmKeeperRequest>): Promise<string> {
    const { metadata } = this.context;
    const { leaderEpoch } = this.#log;
    const { clusterManifest, metadataOffset } = await metadata.askController(
      ControllerService.confirmKeeper,
      ConfirmKeeperRequest.create({ ...request, leaderEpoch }),
    );
    if (await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS)) return clusterManifest;
    throw new RequestError(
      'COORDINATOR_NOT_AVAILABLE',
      "the storage coordinator's metadata is behind the controller's; try again",
    );
  }

  /**
   * Deletes the partition manifests that belong neither to a topic nor to an entry of the cluster manifest. It checks
   * again before each write, because a topic or entry may appear in between.
   */
  async #dropUnusedManifests(): Promise<void> {
    await keepForgottenTopics(this);
    for (;;) {
      const unused = this.state.unusedManifests(this.#image);
      if (unused.length === 0) return;
      await this.store(unused.slice(0, MANIFESTS_PER_WRITE_MAX).map((each) => ({ ...each, manifest: undefined })));
    }
  }

  #write(changes: readonly StateChange[]): Promise<Offset> {
    return this.#log.write(
      changes.map((each) => versioned(each, this.context.random)),
      {},
    );
  }

  checkReady(): void {
    if (!this.isReady)
      throw new RequestError(
        'NOT_COORDINATOR',
        'this broker is no longer the storage coordinator, or is reloading its state; try again',
      );
  }
}

function inWrites(changes: readonly StateChange[]): Iterable<StateChange[]> {
  // Sizes are counted in KiB, since a partition manifest takes up to 1 KiB.
  return splitBySize(changes, MANIFESTS_PER_WRITE_MAX, (change) =>
    'entry' in change && change.entry ? Math.ceil(ManifestEntry.encode(change.entry).length / 1024) : 1,
  );
}

function manifestTopics(image: ClusterImage): ClusterManifestTopic[] {
  return [...tieredTopics(image).values()].map(({ tierId, topicId, name }) => {
    const configs = new Map(image.configs.get(configResourceKey({ type: 'topic', name }))?.values);
    return { tierId, topicId, name, configs };
  });
}
