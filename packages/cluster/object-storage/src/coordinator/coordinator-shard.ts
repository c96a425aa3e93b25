import { deferred, type ErrorCode, type Offset, RequestError } from '@moldau/base';
import { Shard, type ShardPartition } from '@moldau/coordinators';
import { type ManifestItem, ManifestResult, type ManifestsResponse, type StorageSummary } from '@moldau/proto';
import { type CoordinatorContext, chosenSecretId, WRITE_TIMEOUT_MS } from './coordinator-context.ts';
import { CoordinatorDuties } from './coordinator-duties.ts';
import {
  type ManifestRecord,
  manifestName,
  STORAGE_RECORDS,
  type StateChange,
  type StorageRecord,
  withNewVersion,
} from './coordinator-records.ts';
import { CoordinatorState } from './coordinator-state.ts';
import type { CoordinatorTask, CoordinatorTaskMaker } from './coordinator-task.ts';

/**
 * The keeper during one leader epoch of this broker. The state in memory has all appended changes. A response waits until
 * the changes before it are replicated.
 */
export class CoordinatorShard extends Shard<StorageRecord> {
  state: CoordinatorState = new CoordinatorState();
  readonly duties: CoordinatorDuties;
  readonly #tasks: readonly CoordinatorTask[];
  readonly #context: CoordinatorContext;
  readonly #unanswered = new Set<(error?: ErrorCode) => void>();

  constructor(context: CoordinatorContext, of: ShardPartition, makers: readonly CoordinatorTaskMaker[]) {
    super(context, STORAGE_RECORDS, of);
    this.#context = context;
    this.duties = new CoordinatorDuties(context, this);
    this.#tasks = makers.map((make) => make(this.duties));
  }

  /** In the order of their makers. None unless the keeper is ready. */
  get tasks(): readonly CoordinatorTask[] {
    return this.duties.isReady ? this.#tasks : [];
  }

  get size(): number {
    return this.state.manifests.size;
  }

  /** The items must have different keys. @throws RequestError; the changes may still be stored */
  async answer(verb: 'open' | 'commit', items: readonly ManifestItem[]): Promise<ManifestsResponse> {
    const image = this.#context.metadata.image();
    const { saved } = this.duties;
    const records: ManifestRecord[] = [];
    const results = items.map((item) => {
      const decided = this.state.decide(image, verb, item);
      if (typeof decided === 'string') return ManifestResult.create({ error: decided });
      const manifest = withNewVersion(decided, this.#context.random);
      records.push({ tierId: item.tierId, partition: item.partition, manifest });
      const old = saved?.manifests.get(manifestName(item))?.manifest;
      const ends = old && {
        stableEnd: Math.min(old.stableEnd, manifest.stableEnd),
        compactedEnd: Math.min(old.compactedEnd, manifest.compactedEnd),
      };
      return ManifestResult.create({ manifest, saved: ends });
    });
    const { folder, generation, recoveryId } = this.state.summary;
    const terms = {
      folder,
      generation,
      recoveryId,
      secretId: chosenSecretId(this.#context),
      clusterManifest: image.clusterManifest,
    };
    // Rejections need no write: the leader opens the head again.
    const offset = records.length === 0 ? this.log.endOffset : await this.write(records, {});
    return { ...terms, epoch: this.leaderEpoch, offset, savedOffset: saved?.offset, results };
  }

  /** Changes the state at once. Resolves with the end of the write when it is replicated. @throws RequestError */
  write(changes: readonly StateChange[], change: Partial<StorageSummary>): Promise<Offset> {
    const records = [
      ...changes,
      { summary: { ...this.state.summary, ...change, digest: this.state.digestAfter(changes) } },
    ];
    const end = this.log.endOffset + records.length;
    const { promise, resolve, reject } = deferred<Offset>();
    const respond = (error?: ErrorCode): void => {
      this.#unanswered.delete(respond);
      if (error === undefined) resolve(end);
      else reject(new RequestError(error, 'the keeper cannot replicate its state now; try again'));
    };
    this.#unanswered.add(respond);
    const outcomes = { committed: () => respond(), timedOut: () => respond('COORDINATOR_NOT_AVAILABLE') };
    const rejected = this.log.append(records, outcomes, WRITE_TIMEOUT_MS);
    if (rejected !== undefined) respond(rejected);
    else for (const record of records) this.state.apply(record);
    return promise;
  }

  sweep(nowMs: number): void {
    this.log.expire(nowMs);
    // Somebody may have created the topic with more partitions.
    if (this.fault !== undefined || this.partition !== 0) return;
    this.duties.runDue();
    for (const task of this.tasks) task.runDue();
  }

  deleteExpired(): void {
    // Each save drops the heads of deleted topics.
  }

  protected replayed(record: StorageRecord): void {
    this.state.apply(record);
  }

  protected loaded(): void {
    this.#context.logger.info('heads of tiered partitions are loaded', { manifests: this.size, bytes: this.log.bytes });
    this.sweep(this.#context.clock.nowMs());
  }

  protected loadFailed(err: Error): void {
    this.#context.logger.error('heads of tiered partitions could not be loaded; retrying', { err });
    this.dropState();
  }

  protected dropState(): void {
    for (const respond of this.#unanswered) respond('NOT_COORDINATOR');
    this.state = new CoordinatorState();
  }
}
