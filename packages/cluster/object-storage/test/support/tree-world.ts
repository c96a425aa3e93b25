import { concatBytes, pureChecksum, storageSecret, utf8Decode, utf8Encode } from '@moldau/base';
import { LOG_CONFIG_DEFAULT, LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, type PartitionLog } from '@moldau/log';
import { BatchBuilder, isControl, readBatchRecords, recordBatches, splitBatches } from '@moldau/records';
import {
  LogRing,
  Scheduler,
  SimClock,
  SimCompression,
  SimDisk,
  SimLogger,
  SimObjectStore,
  SimProcess,
  SimRandom,
  SimTimers,
  simCrypto,
} from '@moldau/sim-host';
import { BlobWriter } from '../../src/formats/blob-writer.ts';
import { Bucket } from '../../src/formats/bucket.ts';
import { TIER_LIMITS_DEFAULT, type TierLimits } from '../../src/formats/limits.ts';
import { objectKey } from '../../src/formats/object-key.ts';
import { emptyAt, NEW_MANIFEST, type PartitionManifest } from '../../src/formats/partition-manifest.ts';
import type { RemoteConfig, TreeEntry } from '../../src/formats/tree-entry.ts';
import { BlobCache } from '../../src/reads/blob-cache.ts';
import { Probe } from '../../src/reads/probe.ts';
import type { OffsetRange } from '../../src/reads/ranges.ts';
import { type DamagedRange, RemoteLog } from '../../src/reads/remote-log.ts';
import { type CompactionStep, compactionEnd, RemoteCompaction } from '../../src/uploads/tree/remote-compaction.ts';
import { type Repaired, repair } from '../../src/uploads/tree/repair.ts';
import { performTruncation, withTruncation } from '../../src/uploads/tree/truncation.ts';
import { isRepackDue, upload } from '../../src/uploads/tree/upload.ts';

/** A few batches fill an extent, and a few extents a page. */
const SMALL = { extentBytes: 400, packBytes: 2000, blockBytes: 512, pageEntries: 3, looseMax: 5 };
export const COMPACTION = { dirtyRatioMin: 0, lagMsMin: 0, lagMsMax: Infinity, tombstoneMs: 1000, keepsHistory: false };

export interface Row {
  readonly offset: number;
  readonly key: string;
  readonly value: string | null;
  readonly timestampMs: number;
  readonly producerId: number;
}

function simulatedPorts(scheduler: Scheduler, random: SimRandom) {
  const life = new SimProcess(scheduler, { name: 'broker' }).start();
  const timers = new SimTimers(life, random.fork('timers'));
  return {
    timers,
    disk: new SimDisk(random.fork('disk')).mount(life),
    checksum: pureChecksum,
    compression: new SimCompression(timers, random.fork('codecs')),
    crypto: simCrypto(timers),
    clock: new SimClock(life),
    random: random.fork('ids'),
    logger: new SimLogger(new LogRing(scheduler), 'broker'),
  };
}

/** Runs the story with a real log and its copy in a simulated bucket. */
export async function inWorld(
  { seed = 1, ...limits }: Partial<TierLimits> & { readonly seed?: number },
  story: (world: TreeWorld) => Promise<void>,
): Promise<void> {
  const random = new SimRandom(seed);
  const scheduler = new Scheduler(random.fork('scheduler'));
  const ports = simulatedPorts(scheduler, random);
  const run = async (): Promise<void> => {
    const config = { ...LOG_DIRECTORY_CONFIG_DEFAULT, freeBytesMin: 0, tailBytesMax: 8000, checkpointBytes: 3000 };
    const ignore = (): void => undefined;
    const events = { onFlushed: ignore, onOffline: ignore, onDamaged: ignore };
    const id = 'AAAAAAAAAAAAAAAAAAAAAA';
    const directory = await LogDirectory.open(ports, { path: '/data', clusterId: id, nodeId: 1, config }, events);
    await directory.reported();
    const log = await directory.create({ topicId: id, partition: 0, incarnation: 1, config: LOG_CONFIG_DEFAULT });
    log.beginEpoch(0);
    const store = new SimObjectStore(scheduler, random.fork('bucket'));
    await story(new TreeWorld(ports, log, store, { ...TIER_LIMITS_DEFAULT, ...SMALL, ...limits }));
  };
  await scheduler.settle(run(), { eventsMax: 2_000_000 });
}

export class TreeWorld {
  readonly ports: ReturnType<typeof simulatedPorts>;
  readonly log: PartitionLog;
  readonly store: SimObjectStore;
  readonly bucket: Bucket;
  readonly damages: DamagedRange[] = [];
  cache: BlobCache;
  manifest: PartitionManifest = emptyAt(NEW_MANIFEST, 0);
  config: RemoteConfig = { retentionMs: -1, retentionBytes: -1, compaction: undefined };
  nowMs: number;
  /** False: roots and pages are written as they were below level 17, each in one place. */
  hasCopies = true;
  readonly #sequences = new Map<number, number>();
  #compaction: RemoteCompaction | undefined;

  constructor(ports: TreeWorld['ports'], log: PartitionLog, store: SimObjectStore, limits: TierLimits) {
    this.ports = ports;
    this.log = log;
    this.store = store;
    const secrets = [storageSecret(ports.crypto, 'secret')];
    this.bucket = new Bucket(ports, { store: store.connect(ports.timers), secrets });
    this.cache = new BlobCache(ports, this.bucket, limits);
    this.nowMs = Math.floor(ports.clock.wallMs());
  }

  get remote(): RemoteLog {
    return new RemoteLog(this.cache, this.manifest);
  }

  /** Empties the cache, as a change of the leader does. */
  forget(): void {
    this.cache.close();
    this.cache = new BlobCache(this.ports, this.bucket, this.cache.limits);
  }

  /** Appends a batch of `key=value`, or `key` for a tombstone. With a producer it is transactional. */
  append(pairs: readonly string[], { producerId = -1, timestampMs = this.nowMs } = {}): Row[] {
    const baseSequence = this.#sequences.get(producerId) ?? 0;
    this.#sequences.set(producerId, baseSequence + pairs.length);
    const producer = { producerId, producerEpoch: 0, baseSequence };
    const builder = new BatchBuilder(producerId < 0 ? {} : { producer, transactional: true });
    const rows = pairs.map((pair, index) => {
      const [key = '', value = null] = pair.split('=');
      builder.append(
        { key: utf8Encode(key), value: value === null ? null : utf8Encode(value), headers: [] },
        timestampMs,
      );
      return { offset: this.log.endOffset + index, key, value, timestampMs, producerId };
    });
    this.#replicate(this.log.appendAsLeader(recordBatches(builder.finish(pureChecksum)), this.log.epochs.latest));
    return rows;
  }

  end(producerId: number, outcome: 'abort' | 'commit'): void {
    const end = { producer: { producerId, producerEpoch: 0 }, outcome, coordinatorEpoch: 0, raisesEpoch: false };
    this.#replicate(this.log.endTransaction(end, this.log.epochs.latest));
  }

  /** Appends and uploads this many extents of one record each. */
  async fill(count: number): Promise<void> {
    for (let index = 0; index < count; index++) this.append([`k${this.log.endOffset}=${'v'.repeat(400)}`]);
    await this.upload();
  }

  upload({ bytesMax = Infinity, sealsOnly = false } = {}): Promise<void> {
    const { log, config, nowMs: wallMs } = this;
    const repacks = isRepackDue(this.manifest, this.cache.limits, wallMs);
    const task = {
      log,
      config,
      wallMs,
      repacks,
      bytesMax,
      sealsOnly,
      end: log.highWatermark,
      state: { log, ledMs: wallMs },
    };
    return this.#commit((out) => upload(this.remote, { ...task, out, onDamage: (each) => this.damages.push(each) }));
  }

  /** Runs one step. Returns false if no compaction is due. */
  async compact(bytes = Infinity, log: CompactionStep['log'] = this.log): Promise<boolean> {
    const { nowMs, remote } = this;
    const config = { ...this.config, compaction: this.config.compaction ?? COMPACTION };
    if (this.#compaction === undefined || this.#compaction.isDone) {
      const end = await compactionEnd(remote, config.compaction, { nowMs, ledMs: nowMs, endMax: Infinity });
      if (end === undefined) return false;
      this.#compaction = new RemoteCompaction(this.ports, remote, end, config.compaction);
    }
    const compaction = this.#compaction;
    await this.#commit((out) =>
      compaction.step(remote, { out, log, config, nowMs, budget: { bytes }, storesLossOffset: true }),
    );
    return true;
  }

  /** Replaces the manifest by that of a fork. The log does not follow. */
  truncation(at: Parameters<typeof withTruncation>[1], onLoss?: (lost: DamagedRange) => void): Promise<void> {
    this.manifest = {
      ...withTruncation(this.manifest, at),
      leaderEpoch: Math.max(this.manifest.leaderEpoch, this.log.epochs.latest) + 1,
    };
    return this.#commit((out) =>
      performTruncation(this.remote, { out, checksum: pureChecksum, wallMs: this.nowMs, onLoss }),
    );
  }

  async repair(suspects: readonly OffsetRange[]): Promise<Repaired | undefined> {
    const probe = new Probe(this.ports, this.bucket, this.cache.limits);
    const task = { log: this.log, probe, suspects, isCompacted: this.config.compaction !== undefined };
    let repaired: Repaired | undefined;
    await this.#commit(async (out) => {
      repaired = await repair(this.remote, { ...task, out, budget: { bytes: Infinity } });
      return repaired.manifest;
    });
    return repaired;
  }

  evict(): void {
    this.log.advanceStartOffset(this.manifest.stableEnd);
  }

  /** Deletes all objects that the manifest does not refer to. */
  async collectGarbage(): Promise<void> {
    const garbage = new Set(this.store.objects.keys());
    await this.remote.walk((at) => {
      garbage.delete(objectKey(at));
    });
    for (const key of garbage) this.store.objects.delete(key);
  }

  async extents(): Promise<TreeEntry[]> {
    const entries: TreeEntry[] = [];
    for await (const entry of this.remote.extents(0)) entries.push(entry);
    return entries;
  }

  /** Reads the bucket as a consumer does. */
  async rows({ from = this.manifest.start, maxBytes = 150, withAborted = false } = {}): Promise<Row[]> {
    const end = withAborted ? this.manifest.stableEnd : this.manifest.end;
    const rows: Row[] = [];
    for (let next = from; next < end; ) {
      const read = await this.remote.read(next, { maxBytes, end, minOneBatch: true, withAborted });
      const bytes = concatBytes(read.parts);
      for (const { header, position } of splitBatches(bytes)) {
        const { producerId, baseOffset } = header;
        const isAborted = read.aborted?.some(
          (each) => each.producerId === producerId && each.firstOffset <= baseOffset && baseOffset < each.markerOffset,
        );
        if (isControl(header) || isAborted) continue;
        for (const { offset, key, value, timestampMs } of readBatchRecords(bytes, header, position))
          rows.push({
            offset,
            key: key ? utf8Decode(key) : '',
            value: value && utf8Decode(value),
            timestampMs,
            producerId,
          });
      }
      if (read.nextOffset === next) throw new Error(`nothing is read at ${next}`);
      next = read.nextOffset;
    }
    return rows.filter(({ offset }) => offset >= from);
  }

  async #commit(change: (out: BlobWriter) => Promise<PartitionManifest>): Promise<void> {
    const terms = {
      folder: 'store',
      generation: 1,
      secretId: storageSecret(this.ports.crypto, 'secret').id,
    };
    const out = new BlobWriter(this.ports, this.bucket, terms, this.cache.limits);
    if (!this.hasCopies) out.twice = (kind, plain, place) => out[place](kind, plain);
    const manifest = await change(out);
    await out.finish();
    const { root } = manifest;
    this.manifest =
      this.hasCopies || root === undefined
        ? manifest
        : { ...manifest, root: { ...root, copy: undefined, delta: undefined } };
  }

  #replicate(result: { readonly kind: string }): void {
    if (result.kind !== 'appended') throw new Error(JSON.stringify(result));
    this.log.setHighWatermark(this.log.endOffset);
  }
}
