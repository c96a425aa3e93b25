import { deferred, type ErrorCode, type Offset, RequestError } from '@moldau/base';
import { Shard, type ShardPartition } from '@moldau/coordinators';
import { type HeadItem, HeadResult, type HeadsResponse, type KeeperSummary } from '@moldau/proto';
import { chosenSecretId, type KeeperContext, WRITE_TIMEOUT_MS } from './coordinator-context.ts';
import { KeeperDuties } from './coordinator-duties.ts';
import {
  type HeadRecord,
  headName,
  KEEPER_RECORDS,
  type KeeperChange,
  type KeeperRecord,
  withNewVersion,
} from './coordinator-records.ts';
import { KeeperState } from './coordinator-state.ts';
import type { KeeperTask, KeeperTaskMaker } from './coordinator-task.ts';

/**
 * The keeper during one leader epoch of this broker. The state in memory has all appended changes. A response waits until
 * the changes before it are replicated.
 */
export class KeeperShard extends Shard<KeeperRecord> {
  state: KeeperState = new KeeperState();
  readonly duties: KeeperDuties;
  readonly #tasks: readonly KeeperTask[];
  readonly #context: KeeperContext;
  readonly #unanswered = new Set<(error?: ErrorCode) => void>();

  constructor(context: KeeperContext, of: ShardPartition, makers: readonly KeeperTaskMaker[]) {
    super(context, KEEPER_RECORDS, of);
    this.#context = context;
    this.duties = new KeeperDuties(context, this);
    this.#tasks = makers.map((make) => make(this.duties));
  }

  /** In the order of their makers. None unless the keeper is ready. */
  get tasks(): readonly KeeperTask[] {
    return this.duties.isReady ? this.#tasks : [];
  }

  get size(): number {
    return this.state.heads.size;
  }

  /** The items must have different keys. @throws RequestError; the changes may still be stored */
  async answer(verb: 'open' | 'commit', items: readonly HeadItem[]): Promise<HeadsResponse> {
    const image = this.#context.metadata.image();
    const { saved } = this.duties;
    const records: HeadRecord[] = [];
    const results = items.map((item) => {
      const decided = this.state.decide(image, verb, item);
      if (typeof decided === 'string') return HeadResult.create({ error: decided });
      const head = withNewVersion(decided, this.#context.random);
      records.push({ tierId: item.tierId, partition: item.partition, head });
      const old = saved?.heads.get(headName(item))?.head;
      const ends = old && {
        stableEnd: Math.min(old.stableEnd, head.stableEnd),
        compactedEnd: Math.min(old.compactedEnd, head.compactedEnd),
      };
      return HeadResult.create({ head, saved: ends });
    });
    const { store, generation, recoveryId } = this.state.summary;
    const terms = { store, generation, recoveryId, secretId: chosenSecretId(this.#context), catalog: image.catalog };
    // Rejections need no write: the leader opens the head again.
    const offset = records.length === 0 ? this.log.endOffset : await this.write(records, {});
    return { ...terms, epoch: this.leaderEpoch, offset, savedOffset: saved?.offset, results };
  }

  /** Changes the state at once. Resolves with the end of the write when it is replicated. @throws RequestError */
  write(changes: readonly KeeperChange[], change: Partial<KeeperSummary>): Promise<Offset> {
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

  protected replayed(record: KeeperRecord): void {
    this.state.apply(record);
  }

  protected loaded(): void {
    this.#context.logger.info('heads of tiered partitions are loaded', { heads: this.size, bytes: this.log.bytes });
    this.sweep(this.#context.clock.nowMs());
  }

  protected loadFailed(err: Error): void {
    this.#context.logger.error('heads of tiered partitions could not be loaded; retrying', { err });
    this.dropState();
  }

  protected dropState(): void {
    for (const respond of this.#unanswered) respond('NOT_COORDINATOR');
    this.state = new KeeperState();
  }
}
