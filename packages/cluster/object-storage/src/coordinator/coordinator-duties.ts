/**
 * What the keeper does by itself: it checks its log against the saved catalog, saves new catalogs, and sweeps.
 *
 *     loaded ──the controller confirms──> ready <──> recovering, while the state does not continue the saved catalog
 */
import { JobQueue, type LeaderEpoch, ObjectStoreError, type Offset, RequestError, splitBySize } from '@moldau/base';
import { type ClusterImage, configResourceKey } from '@moldau/metadata';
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

const TIMES_DEFAULT = { saveMs: 60_000, garbageCollectionMs: 6 * 3_600_000 };
/** Attempts at a catalog that the keeper remembers. If the controller stores an older one late, the keeper recovers from it. */
const TRIED_MANIFESTS_MAX = 8;
/**
 * Shares of the time between sweeps. A new keeper may run on a copy of the disks, so it deletes nothing for 30 minutes after
 * its first save. An idle keeper looks for its catalog every 10 minutes, so a running original contests the store in time.
 */
const INTERVAL_SHARES = { wait: 1 / 12, watch: 1 / 36 };

/** See `CoordinatorShard`. */
interface CoordinatorLog {
  readonly state: CoordinatorState;
  readonly leaderEpoch: LeaderEpoch;
  readonly ageMs: number;
  write(changes: readonly StateChange[], change: Partial<StorageSummary>): Promise<Offset>;
}

/** The last catalog of this keeper, and what it was made of. */
interface Saved {
  readonly manifests: ReadonlyMap<string, ManifestRecord>;
  readonly entries: readonly ManifestEntry[];
  readonly offset: Offset;
  readonly changes: number;
  readonly secretId: number;
  readonly configs: ClusterImage['configs'];
  /** By the monotonic clock. */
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
  /** Saves and recoveries exclude each other. */
  readonly #turns = new JobQueue(1);
  readonly #collectionTurns = new JobQueue(1);
  #waitingSave: Promise<unknown> | undefined;
  #tried: string[] = [];
  /** The ids of the points at the last renewal of their spares. */
  #withFallback = '';
  #isConfirmed = false;
  /** The last save whose catalog was no longer the newest in the bucket. */
  #overtaken: Saved | undefined;
  /** By the monotonic clock; undefined before the first save. */
  #collectsFromMs: number | undefined;

  constructor(context: CoordinatorContext, log: CoordinatorLog) {
    this.context = context;
    this.#log = log;
    this.#places = new DiskPlaces(this);
    this.#times = { ...TIMES_DEFAULT, ...context.storage?.tuning };
    const { saveMs, garbageCollectionMs } = this.#times;
    this.starting = new Duty(context, 'start', { msMin: 100, msMax: Math.min(saveMs, 5000) });
    this.saving = new Duty(context, 'save', { msMin: saveMs / 16, msMax: saveMs });
    this.collectingGarbage = new Duty(context, 'sweep', { msMin: saveMs, msMax: garbageCollectionMs });
    this.#watching = new Duty(context, 'look for the catalog', { msMin: saveMs, msMax: this.#watchMs });
  }

  /** Whether the heads may be served. The metadata is then at least as new as that of every earlier keeper. */
  get isReady(): boolean {
    return this.#isConfirmed && this.#log.state.continues(this.#image);
  }

  /** Whether tiering has never begun, or the operator has ended it and has taken the object store away. */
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
    // A wrong clock only makes a sweep early.
    const isOld = Math.abs(this.context.clock.wallMs() - summary.generationMs) >= this.#times.garbageCollectionMs;
    if (saved !== undefined && (isOld || summary.isCollectingGarbage))
      this.collectingGarbage.run(() => this.#collectGarbage());
  }

  /** Saves the state as it is now or later. Calls that wait share one catalog. */
  async save(): Promise<void> {
    this.#waitingSave ??= this.#turns.run(async () => {
      // The job may start before the assignment above.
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

  /** Makes a save due if the catalog was replaced or lost. The save finds out which. */
  async #watch(saved: Saved): Promise<void> {
    const { storeId, clusterManifest } = this.#image;
    if (!(await newestClusterManifests(folderAccess(this.context, storeId))).includes(clusterManifest))
      this.#overtaken = saved;
  }

  /** Keeps the cluster that has taken the store from deleting what this one needs. */
  async #contest(access: FolderAccess, previous: string): Promise<void> {
    // One wrong list is no reason. Nor is the catalog of a successor, after which the controller confirms this keeper no more.
    if (!(this.saving.failure?.error instanceof OvertakenManifest)) return;
    const { storeId, clusterManifest } = await this.confirmedImage();
    if (storeId !== access.folder || clusterManifest !== previous) return;
    try {
      await contestFolder(this.context, access);
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      this.context.logger.warn('the store could not be pinned against the other cluster; retrying', { err });
    }
  }

  async #start(): Promise<void> {
    await this.confirmedImage();
    this.#isConfirmed = true;
    if (!this.isReady) await this.#recover(this.#image);
  }

  /** Replaces the state by the saved catalog. The versions are new, so no commit on its way succeeds. */
  async #recover({ storeId: folder, clusterManifest: name }: ClusterImage): Promise<void> {
    const { clock, counts, logger, random } = this.context;
    const { manifests, entries, generation, generationMs } =
      name === ''
        ? ClusterManifestPart.create({ generation: 1, generationMs: Math.floor(clock.wallMs()) })
        : await readClusterManifest(folderAccess(this.context, folder), name);
    this.saved = undefined;
    // After a crash from here on, the next keeper begins again.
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
    logger.warn('the log of the keeper was incomplete; its heads are those of the catalog now', {
      clusterManifest: name,
    });
  }

  async #save(): Promise<{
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
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'an earlier catalog was saved late; try again');

    this.#tried = [];
    const atMs = this.context.clock.nowMs();
    this.saved = { manifests, entries, offset, changes, secretId, configs, atMs };
    // No other cluster needs a store that this keeper has begun.
    this.#collectsFromMs ??= previous === '' ? atMs : atMs + this.#times.garbageCollectionMs * INTERVAL_SHARES.wait;
    counts.saves++;
    const points = pointsOf(entries)
      .map(({ id }) => id)
      .join();
    try {
      if (points !== this.#withFallback) await renewFallbackCopies(access, clusterManifest, { name, secretId });
      this.#withFallback = points;
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      logger.warn('the spares of restore points could not be renewed; the next save tries again', { err });
    }
    try {
      await access.bucket.delete(outdated);
    } catch (err) {
      if (!(err instanceof ObjectStoreError)) throw err;
      // Eviction must go on. If this lasts, the sweep stops and reports it.
      logger.warn('old catalogs could not be deleted; the next save tries again', { err });
    }
    return { access, name, clusterManifest };
  }

  async #collectGarbage(): Promise<void> {
    const { clock, counts } = this.context;
    const { generation, isCollectingGarbage } = this.#log.state.summary;
    // A sweep that is repeated keeps its generation. Otherwise no upload might be quick enough.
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
        // A put may have arrived late, or a deletion may have failed.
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

  /** Returns the saved catalog, once this broker's metadata has it. */
  async #confirm(request: Partial<ConfirmKeeperRequest>): Promise<string> {
    const { metadata } = this.context;
    const { leaderEpoch } = this.#log;
    const { clusterManifest, metadataOffset } = await metadata.askController(
      ControllerService.confirmKeeper,
      ConfirmKeeperRequest.create({ ...request, leaderEpoch }),
    );
    if (await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS)) return clusterManifest;
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'the metadata of the keeper is behind; try again');
  }

  /** Drops the heads that neither a topic nor a note has. Either may come between two writes. */
  async #dropUnusedManifests(): Promise<void> {
    for (;;) {
      const [topics, { manifests, entries }] = [tieredTopics(this.#image), this.state];
      const kept = new Set([...entries.values()].flatMap(({ tierIds }) => tierIds));
      const unused = [...manifests.values()].filter(({ tierId }) => !topics.has(tierId) && !kept.has(tierId));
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
    if (!this.isReady) throw new RequestError('NOT_COORDINATOR', 'the keeper or its store has been replaced');
  }
}

function inWrites(changes: readonly StateChange[]): Iterable<StateChange[]> {
  // A head takes up to 1 KiB.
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
