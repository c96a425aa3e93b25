import {
  counter,
  DiskError,
  gauge,
  getOrCreate,
  HOUR_MS,
  isMissing,
  type MetricSample,
  type Offset,
  RecentlyUsed,
  RequestError,
  WorkQueues,
} from '@moldau/base';
import { replicaDirectoryName } from '@moldau/log';
import type { KeyReadResult } from '@moldau/proto';
import { KeyedAppends } from './appends/keyed-appends.ts';
import type { BrokerView, Partition } from './broker-view.ts';
import { INDEXES_FOLDER, type IndexContext, KeyIndex } from './indexing/key-index.ts';
import type { LedRead } from './reads/find.ts';
import { readKeys } from './reads/key-reads.ts';

/** Recent entries of all replicas: about 32 MB. Each replica gets an equal share, within these bounds. */
const WEIGHT_TOTAL = 1024 * 1024;
const WEIGHT_MIN = 256;
const WEIGHT_MAX = 32 * 1024;
/** Blocks of runs in memory: 16 MiB. */
const CACHED_BLOCKS_MAX = 4096;

/** The indexes of keys of a broker's replicas, and what its leaders do with them. */
export class Keys {
  readonly appends: KeyedAppends;
  readonly #broker: BrokerView;
  readonly #context: IndexContext;
  readonly #indexes = new Map<Partition, KeyIndex>();
  /** The only indexes that {@link tick} visits. */
  readonly #restless = new Set<KeyIndex>();
  /** By the name of a folder: the closing of its index, or its removal. The next index of that folder waits for them. */
  readonly #endings = new WorkQueues<string>();
  readonly #closings = new Set<Promise<void>>();
  #sweepMs: number;
  #isSweeping = false;
  #readCount = 0;

  /** @param weightMax the records after which an index writes a run */
  constructor(broker: BrokerView, weightMax: number = WEIGHT_MAX) {
    const { disk, checksum, random, clock } = broker;
    this.#broker = broker;
    this.#sweepMs = clock.nowMs() + HOUR_MS;
    this.#context = {
      broker,
      disk,
      checksum,
      random,
      blocks: new RecentlyUsed({ entriesMax: CACHED_BLOCKS_MAX }),
      weightMax: () => Math.min(weightMax, Math.max(WEIGHT_MIN, WEIGHT_TOTAL / this.#indexes.size)),
    };
    this.appends = new KeyedAppends(broker, (partition) => this.#indexOf(partition));
  }

  /** Called when a replica is opened. Its index is there from now on, so that it can take over at any time. */
  open(partition: Partition): void {
    if (partition.config.keyIndex === 'none') return;
    const predecessor = this.#endings.run(replicaDirectoryName(partition.log.name), () => undefined);
    getOrCreate(this.#indexes, partition, () => new KeyIndex(this.#context, partition, predecessor));
    this.follow(partition);
  }

  /** Called when the log of a replica has grown, or has moved to another disk. */
  follow(partition: Partition): void {
    if (this.#indexes.has(partition)) this.#indexOf(partition).follow();
  }

  /** Called when a replica is deleted, replaced or offline. */
  forget(partition: Partition): void {
    const index = this.#indexes.get(partition);
    if (index === undefined) return;
    this.#indexes.delete(partition);
    this.#restless.delete(index);
    const closing = index.close();
    this.#track(this.#endings.run(replicaDirectoryName(partition.log.name), () => closing));
    this.#sweepMs = 0;
  }

  /** Returns the offset from which compaction must keep the tombstones of a replica. */
  needsTombstonesFrom(partition: Partition): Offset {
    return this.#indexes.get(partition)?.needsTombstonesFrom ?? Infinity;
  }

  /** Answers the reads of one request, in their order. */
  read(reads: readonly LedRead[]): Promise<(KeyReadResult | RequestError)[]> {
    this.#readCount += reads.length;
    return readKeys(this.#broker, (partition) => this.#indexOf(partition), reads);
  }

  /** Called every second. */
  tick(): void {
    for (const index of this.#restless) {
      if (index.isAtRest) this.#restless.delete(index);
      else {
        index.follow();
        index.rest();
      }
    }
    const nowMs = this.#broker.clock.nowMs();
    if (nowMs < this.#sweepMs || this.#isSweeping) return;
    [this.#sweepMs, this.#isSweeping] = [nowMs + HOUR_MS, true];
    this.#track(this.#sweep());
  }

  async close(): Promise<void> {
    for (const partition of [...this.#indexes.keys()]) this.forget(partition);
    await Promise.all(this.#closings);
  }

  *samples(): Iterable<MetricSample> {
    const lag = [...this.#restless].reduce((sum, index) => sum + index.lag, 0);
    const name = 'moldau_broker_key';
    yield gauge(`${name}_index_lag`, 'Offsets that the indexes of keys have not read yet', lag);
    yield counter(`${name}_reads_total`, 'Reads by key', this.#readCount);
    yield counter(`${name}_conflicts_total`, 'Records whose condition has failed', this.appends.conflictCount);
  }

  /** @throws RequestError */
  #indexOf(partition: Partition): KeyIndex {
    const index = this.#indexes.get(partition);
    if (index === undefined) throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'this replica is closed');
    this.#restless.add(index);
    return index;
  }

  #track(work: Promise<void>): void {
    const tracked = work.catch(this.#broker.stopProcess).finally(() => this.#closings.delete(tracked));
    this.#closings.add(tracked);
  }

  /** Removes the indexes whose logs are gone. */
  async #sweep(): Promise<void> {
    const { disk, logger } = this.#broker;
    for (const directory of [...this.#broker.directories()]) {
      const path = `${directory.path}/${INDEXES_FOLDER}`;
      try {
        const entries = await disk.list(path);
        const logs = new Set([...directory.logs()].map(({ name }) => replicaDirectoryName(name)));
        const used = new Set([...this.#indexes.values()].flatMap(({ folders }) => folders));
        const unused = entries.filter(({ name }) => !logs.has(name) && !used.has(`${path}/${name}`));
        await Promise.all(
          unused.map(({ name }) => this.#endings.run(name, () => disk.removeDirectory(`${path}/${name}`))),
        );
      } catch (err) {
        if (!(err instanceof DiskError)) throw err;
        if (!isMissing(err)) logger.warn('unused indexes of keys cannot be removed', { path, err });
      }
    }
    this.#isSweeping = false;
  }
}
