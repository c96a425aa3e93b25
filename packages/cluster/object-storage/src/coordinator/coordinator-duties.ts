/**
 * What the keeper does by itself: it checks its log against the saved catalog, saves new catalogs, and sweeps.
 *
 *     loaded ──the controller confirms──> ready <──> recovering, while the state does not continue the saved catalog
 */
import { JobQueue, type LeaderEpoch, ObjectStoreError, type Offset, RequestError, splitBySize } from '@moldau/base';
import { type ClusterImage, configResourceKey } from '@moldau/metadata';
import {
  CatalogPart,
  type CatalogTopic,
  ConfirmKeeperRequest,
  ControllerService,
  KeeperNote,
  type KeeperSummary,
} from '@moldau/proto';
import {
  type Catalog,
  checkSoleCatalog,
  newestCatalogs,
  nextCatalogName,
  OvertakenCatalog,
  putCatalog,
  readCatalog,
  type StoreAccess,
} from '../formats/cluster-manifests.ts';
import { renewSpares } from '../formats/fallback-copies.ts';
import { pointsOf } from '../formats/point-objects.ts';
import { sweep } from '../garbage-collection/collect-garbage.ts';
import { checkUncontested, contestStore } from '../garbage-collection/rivals.ts';
import { chosenSecretId, type KeeperContext, METADATA_WAIT_MS, storeAccess } from './coordinator-context.ts';
import { type HeadRecord, type KeeperChange, versioned } from './coordinator-records.ts';
import { HEADS_PER_WRITE_MAX, type KeeperState, tieredTopics } from './coordinator-state.ts';
import type { ActiveKeeper } from './coordinator-task.ts';
import { DiskPlaces } from './disk-places.ts';
import { Duty } from './duty.ts';

const TIMES_DEFAULT = { saveMs: 60_000, sweepMs: 6 * 3_600_000 };
/** Attempts at a catalog that the keeper remembers. If the controller stores an older one late, the keeper recovers from it. */
const TRIED_CATALOGS_MAX = 8;
/**
 * Shares of the time between sweeps. A new keeper may run on a copy of the disks, so it deletes nothing for 30 minutes after
 * its first save. An idle keeper looks for its catalog every 10 minutes, so a running original contests the store in time.
 */
const SWEEP_SHARES = { wait: 1 / 12, watch: 1 / 36 };

/** See `KeeperShard`. */
interface KeeperLog {
  readonly state: KeeperState;
  readonly leaderEpoch: LeaderEpoch;
  readonly ageMs: number;
  write(changes: readonly KeeperChange[], change: Partial<KeeperSummary>): Promise<Offset>;
}

/** The last catalog of this keeper, and what it was made of. */
interface Saved {
  readonly heads: ReadonlyMap<string, HeadRecord>;
  readonly notes: readonly KeeperNote[];
  readonly offset: Offset;
  readonly changes: number;
  readonly secretId: number;
  readonly configs: ClusterImage['configs'];
  /** By the monotonic clock. */
  readonly atMs: number;
}

export class KeeperDuties implements ActiveKeeper {
  readonly starting: Duty;
  readonly saving: Duty;
  readonly sweeping: Duty;
  saved: Saved | undefined;
  readonly context: KeeperContext;
  readonly #log: KeeperLog;
  readonly #places: DiskPlaces;
  readonly #watching: Duty;
  readonly #times: typeof TIMES_DEFAULT;
  /** Saves and recoveries exclude each other. */
  readonly #turns = new JobQueue(1);
  readonly #sweepTurns = new JobQueue(1);
  #waitingSave: Promise<unknown> | undefined;
  #tried: string[] = [];
  /** The ids of the points at the last renewal of their spares. */
  #spared = '';
  #isConfirmed = false;
  /** The last save whose catalog was no longer the newest in the bucket. */
  #overtaken: Saved | undefined;
  /** By the monotonic clock; undefined before the first save. */
  #sweepsFromMs: number | undefined;

  constructor(context: KeeperContext, log: KeeperLog) {
    this.context = context;
    this.#log = log;
    this.#places = new DiskPlaces(this);
    this.#times = { ...TIMES_DEFAULT, ...context.storage?.tuning };
    const { saveMs, sweepMs } = this.#times;
    this.starting = new Duty(context, 'start', { msMin: 100, msMax: Math.min(saveMs, 5000) });
    this.saving = new Duty(context, 'save', { msMin: saveMs / 16, msMax: saveMs });
    this.sweeping = new Duty(context, 'sweep', { msMin: saveMs, msMax: sweepMs });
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

  get state(): KeeperState {
    return this.#log.state;
  }

  get ageMs(): number {
    return this.#log.ageMs;
  }

  get leaderEpoch(): LeaderEpoch {
    return this.#log.leaderEpoch;
  }

  get sweepMs(): number {
    return this.#times.sweepMs;
  }

  get sweepError(): Error | undefined {
    return this.sweeping.lastError;
  }

  get savedNotes(): readonly KeeperNote[] | undefined {
    return this.saved?.notes;
  }

  get #image(): ClusterImage {
    return this.context.metadata.image();
  }

  get #watchMs(): number {
    return Math.max(this.#times.saveMs, this.#times.sweepMs * SWEEP_SHARES.watch);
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
    if (nowMs < (this.#sweepsFromMs ?? Infinity)) return;
    // A wrong clock only makes a sweep early.
    const isOld = Math.abs(this.context.clock.wallMs() - summary.generationMs) >= this.#times.sweepMs;
    if (saved !== undefined && (isOld || summary.isSweeping)) this.sweeping.run(() => this.#sweep());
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

  async sweepSoon(): Promise<void> {
    this.checkReady();
    await this.#log.write([], { generationMs: Math.floor(this.context.clock.wallMs() - this.sweepMs) });
  }

  async store(changes: readonly KeeperChange[]): Promise<void> {
    for (const write of inWrites(changes)) {
      this.checkReady();
      await this.#write(write);
    }
  }

  async confirmedImage(): Promise<ClusterImage> {
    await this.#confirm({ storeId: this.#image.storeId });
    return this.#image;
  }

  betweenSweeps<T>(work: () => Promise<T>): Promise<T> {
    return this.#sweepTurns.run(work);
  }

  /** Makes a save due if the catalog was replaced or lost. The save finds out which. */
  async #watch(saved: Saved): Promise<void> {
    const { storeId, catalog } = this.#image;
    if (!(await newestCatalogs(storeAccess(this.context, storeId))).includes(catalog)) this.#overtaken = saved;
  }

  /** Keeps the cluster that has taken the store from deleting what this one needs. */
  async #contest(access: StoreAccess, previous: string): Promise<void> {
    // One wrong list is no reason. Nor is the catalog of a successor, after which the controller confirms this keeper no more.
    if (!(this.saving.failure?.error instanceof OvertakenCatalog)) return;
    const { storeId, catalog } = await this.confirmedImage();
    if (storeId !== access.store || catalog !== previous) return;
    try {
      await contestStore(this.context, access);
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
  async #recover({ storeId: store, catalog: name }: ClusterImage): Promise<void> {
    const { clock, counts, logger, random } = this.context;
    const { heads, notes, generation, generationMs } =
      name === ''
        ? CatalogPart.create({ generation: 1, generationMs: Math.floor(clock.wallMs()) })
        : await readCatalog(storeAccess(this.context, store), name);
    this.saved = undefined;
    // After a crash from here on, the next keeper begins again.
    await this.#log.write([], { store: '' });
    const dropped = [
      ...[...this.state.heads.values()].map((each) => ({ ...each, head: undefined })),
      ...[...this.state.notes.values()].map(({ kind, id }) => ({ kind, id, note: undefined })),
    ];
    const added = [...notes.map((note) => ({ kind: note.kind, id: note.id, note })), ...heads];
    for (const write of [...inWrites(dropped), ...inWrites(added)]) await this.#write(write);
    await this.#log.write([], { store, generation, generationMs, recoveryId: random.uint32(), catalogs: [name] });
    if (name === '') return;
    counts.recoveries++;
    logger.warn('the log of the keeper was incomplete; its heads are those of the catalog now', { catalog: name });
  }

  async #save(): Promise<{ readonly access: StoreAccess; readonly name: string; readonly catalog: Catalog }> {
    const { counts, logger, random } = this.context;
    this.checkReady();
    await this.#places.check();
    const { configs } = this.#image;
    await this.#dropUnusedHeads();
    this.checkReady();

    const { storeId, catalog: previous } = this.#image;
    const access = storeAccess(this.context, storeId);
    const name = nextCatalogName(previous, random);
    const secretId = chosenSecretId(this.context);
    const { summary, changes } = this.#log.state;
    const heads = new Map(this.#log.state.heads);
    const items = [...heads.values()].map((each) => ({ ...each, generation: undefined }));
    const notes = [...this.state.notes.values()];
    const savedMs = Math.floor(this.context.clock.wallMs());
    const catalog = { ...summary, savedMs, heads: items, notes, topics: catalogTopics(this.#image) };
    this.#tried = [...this.#tried, name].slice(-TRIED_CATALOGS_MAX);
    const offset = await this.#log.write([], { catalogs: [previous, ...this.#tried] });
    const save = { previous, name, tried: this.#tried, secretId };
    const outdated = await putCatalog(access, catalog, save).catch(async (error: unknown) => {
      if (error instanceof OvertakenCatalog) await this.#contest(access, previous);
      throw error;
    });
    if ((await this.#confirm({ storeId, previous, catalog: name })) !== name)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'an earlier catalog was saved late; try again');

    this.#tried = [];
    const atMs = this.context.clock.nowMs();
    this.saved = { heads, notes, offset, changes, secretId, configs, atMs };
    // No other cluster needs a store that this keeper has begun.
    this.#sweepsFromMs ??= previous === '' ? atMs : atMs + this.#times.sweepMs * SWEEP_SHARES.wait;
    counts.saves++;
    const points = pointsOf(notes)
      .map(({ id }) => id)
      .join();
    try {
      if (points !== this.#spared) await renewSpares(access, catalog, { name, secretId });
      this.#spared = points;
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
    return { access, name, catalog };
  }

  async #sweep(): Promise<void> {
    const { clock, counts } = this.context;
    const { generation, isSweeping } = this.#log.state.summary;
    // A sweep that is repeated keeps its generation. Otherwise no upload might be quick enough.
    if (!isSweeping)
      await this.#log.write([], {
        generation: generation + 1,
        generationMs: Math.floor(clock.wallMs()),
        isSweeping: true,
      });
    const { access, catalog } = await this.#sweepTurns.run(() =>
      this.#turns.run(async () => {
        const saved = await this.#save();
        await checkSoleCatalog(saved.access, saved.name);
        // A put may have arrived late, or a deletion may have failed.
        await renewSpares(saved.access, saved.catalog, { name: saved.name, secretId: chosenSecretId(this.context) });
        return saved;
      }),
    );
    await checkUncontested(access);
    const deleted = (count: number): void => {
      counts.deletedObjects += count;
    };
    await sweep(this.context, access, catalog, { check: () => this.checkReady(), deleted });
    this.checkReady();
    await this.#log.write([], { isSweeping: false });
    counts.sweeps++;
  }

  /** Returns the saved catalog, once this broker's metadata has it. */
  async #confirm(request: Partial<ConfirmKeeperRequest>): Promise<string> {
    const { metadata } = this.context;
    const { leaderEpoch } = this.#log;
    const { catalog, metadataOffset } = await metadata.askController(
      ControllerService.confirmKeeper,
      ConfirmKeeperRequest.create({ ...request, leaderEpoch }),
    );
    if (await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS)) return catalog;
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'the metadata of the keeper is behind; try again');
  }

  /** Drops the heads that neither a topic nor a note has. Either may come between two writes. */
  async #dropUnusedHeads(): Promise<void> {
    for (;;) {
      const [topics, { heads, notes }] = [tieredTopics(this.#image), this.state];
      const kept = new Set([...notes.values()].flatMap(({ tierIds }) => tierIds));
      const unused = [...heads.values()].filter(({ tierId }) => !topics.has(tierId) && !kept.has(tierId));
      if (unused.length === 0) return;
      await this.store(unused.slice(0, HEADS_PER_WRITE_MAX).map((each) => ({ ...each, head: undefined })));
    }
  }

  #write(changes: readonly KeeperChange[]): Promise<Offset> {
    return this.#log.write(
      changes.map((each) => versioned(each, this.context.random)),
      {},
    );
  }

  checkReady(): void {
    if (!this.isReady) throw new RequestError('NOT_COORDINATOR', 'the keeper or its store has been replaced');
  }
}

function inWrites(changes: readonly KeeperChange[]): Iterable<KeeperChange[]> {
  // A head takes up to 1 KiB.
  return splitBySize(changes, HEADS_PER_WRITE_MAX, (change) =>
    'note' in change && change.note ? Math.ceil(KeeperNote.encode(change.note).length / 1024) : 1,
  );
}

function catalogTopics(image: ClusterImage): CatalogTopic[] {
  return [...tieredTopics(image).values()].map(({ tierId, topicId, name }) => {
    const configs = new Map(image.configs.get(configResourceKey({ type: 'topic', name }))?.values);
    return { tierId, topicId, name, configs };
  });
}
