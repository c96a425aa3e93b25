import { type ErrorCode, type Offset, RequestError } from '@moldau/base';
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
 * The storage coordinator during one leader epoch in which this broker leads `__tier_state`. The state in memory
 * includes every appended change. A response is sent only when all changes before it are replicated.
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

  /** The coordinator's tasks, in the order in which they were added. Empty until the coordinator is ready. */
  get tasks(): readonly CoordinatorTask[] {
    return this.duties.isReady ? this.#tasks : [];
  }

  get size(): number {
    return this.state.manifests.size;
  }

  /**
   * Opens or commits partition manifests. Each partition may appear only once.
   *
   * @throws RequestError, in which case the changes may still have been stored
   */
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
    // If every item was rejected, nothing is written. The partition leaders then open their manifests again.
    const offset = records.length === 0 ? this.log.endOffset : await this.write(records, {});
    return { ...terms, epoch: this.leaderEpoch, offset, savedOffset: saved?.offset, results };
  }

  /**
   * Applies the changes to the state at once, and appends them to the log. Resolves with their end offset when they are
   * replicated.
   *
   * @throws RequestError
   */
  write(changes: readonly StateChange[], change: Partial<StorageSummary>): Promise<Offset> {
    const records = [
      ...changes,
      { summary: { ...this.state.summary, ...change, digest: this.state.digestAfter(changes) } },
    ];
    const end = this.log.endOffset + records.length;
    const { promise, resolve, reject } = Promise.withResolvers<Offset>();
    const respond = (error?: ErrorCode): void => {
      this.#unanswered.delete(respond);
      if (error === undefined) resolve(end);
      else
        reject(
          new RequestError(error, 'the storage coordinator cannot replicate its state in __tier_state now; try again'),
        );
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
    // Only partition 0 is used, even if somebody has created `__tier_state` with more partitions.
    if (this.fault !== undefined || this.partition !== 0) return;
    this.duties.runDue();
    for (const task of this.tasks) task.runDue();
  }

  deleteExpired(): void {
    // Nothing expires here: each save of the cluster manifest drops the partition manifests of deleted topics.
  }

  protected replayed(record: StorageRecord): void {
    this.state.apply(record);
  }

  protected loaded(): void {
    this.#context.logger.info('the storage coordinator has loaded the manifests of tiered partitions', {
      manifests: this.size,
      bytes: this.log.bytes,
    });
    this.sweep(this.#context.clock.nowMs());
  }

  protected loadFailed(err: Error): void {
    this.#context.logger.error('the storage coordinator could not load the manifests of tiered partitions; retrying', {
      err,
    });
    this.dropState();
  }

  protected dropState(): void {
    for (const respond of this.#unanswered) respond('NOT_COORDINATOR');
    this.state = new CoordinatorState();
  }
}
