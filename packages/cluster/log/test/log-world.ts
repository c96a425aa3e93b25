import { type Disk, pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder, parseBatchHeader, readBatchRecords, recordBatches, splitBatches } from '@moldau/records';
import {
  type Life,
  LogRing,
  Scheduler,
  SimClock,
  SimCompression,
  SimDisk,
  SimLogger,
  SimProcess,
  SimRandom,
  SimTimers,
} from '@moldau/sim-host';
import {
  type AppendAges,
  LOG_CONFIG_DEFAULT,
  LOG_DIRECTORY_CONFIG_DEFAULT,
  LogDirectory,
  type LogDirectoryConfig,
  type LogDirectoryPorts,
  type PartitionLog,
} from '../src/index.ts';
import { assignBatches } from '../src/partition/append-checks.ts';

export const TOPIC = 'AAAAAAAAAAAAAAAAAAAAAA';
const CLUSTER = 'CCCCCCCCCCCCCCCCCCCCCA';
export const PATH = '/data';

/** Small limits, so that a few batches reach every code path. */
export const SMALL: LogDirectoryConfig = {
  ...LOG_DIRECTORY_CONFIG_DEFAULT,
  tailBytesMax: 8_000,
  sharedReadBytesMax: 4_000,
  checkpointBytes: 3_000,
  directIoBytesMin: 150,
  freeBytesMin: 1_000,
  openSegmentsMax: 3,
  stopLogsMax: 0,
};

export const SMALL_LOG = { ...LOG_CONFIG_DEFAULT, segmentBytesMax: 1_500, retentionMs: -1 };

interface OpenOptions {
  readonly clusterId?: string;
  readonly nodeId?: number;
}

/** One machine with one data directory. Its process can be killed and its power can fail. */
export class LogWorld {
  readonly scheduler: Scheduler;
  readonly disk: SimDisk;
  readonly ring: LogRing;
  readonly flushed: PartitionLog[][] = [];
  readonly offline: unknown[] = [];
  readonly damaged: PartitionLog[] = [];
  config: LogDirectoryConfig = SMALL;
  /** Whether small logs may use the shared file. Most tests look at segments. */
  hasSharedFile = false;
  /** Ports of the last process. */
  running: LogDirectoryPorts | undefined;
  /** Wraps the disk, so that a test can observe its operations. */
  watchDisk: (disk: Disk) => Disk = (disk) => disk;
  readonly #random: SimRandom;
  readonly #process: SimProcess;

  constructor(seed: string | number) {
    this.#random = new SimRandom(seed);
    this.scheduler = new Scheduler(this.#random.fork('scheduler'));
    this.disk = new SimDisk(this.#random.fork('disk'));
    this.ring = new LogRing(this.scheduler);
    this.#process = new SimProcess(this.scheduler, { name: 'broker-1' });
  }

  /** Starts a new process and returns its ports. */
  ports(): LogDirectoryPorts {
    const life: Life = this.#process.start();
    const timers = new SimTimers(life, this.#random.fork(`timers-${this.scheduler.eventCount}`));
    this.running = {
      disk: this.watchDisk(this.disk.mount(life)),
      checksum: pureChecksum,
      compression: new SimCompression(timers, this.#random.fork(`codecs-${this.scheduler.eventCount}`)),
      clock: new SimClock(life),
      timers,
      random: this.#random.fork(`ids-${this.scheduler.eventCount}`),
      logger: new SimLogger(this.ring, 'broker-1'),
    };
    return this.running;
  }

  /** @param options `isReported`: whether the controller gets the verdict, as when a broker registers */
  async open(options: OpenOptions & { readonly isReported?: boolean } = {}): Promise<LogDirectory> {
    const directory = await this.settle(this.opening(options));
    if (options.isReported !== false) await this.settle(directory.reported());
    return directory;
  }

  /** Opens the directory without waiting, so that a test can interrupt it. */
  opening(options: OpenOptions = {}): Promise<LogDirectory> {
    const { clusterId = CLUSTER, nodeId = 1 } = options;
    const config = this.hasSharedFile ? this.config : { ...this.config, sharedLogBytesMax: 0 };
    return LogDirectory.open(
      this.ports(),
      { path: PATH, clusterId, nodeId, config },
      {
        onFlushed: (logs) => this.flushed.push([...logs]),
        onOffline: (reason) => this.offline.push(reason),
        onDamaged: (log) => this.damaged.push(log),
      },
    );
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return this.scheduler.settle(promise, { eventsMax: 200_000 });
  }

  /** Runs the simulation for this time. */
  async pass(durationMs: number): Promise<void> {
    await this.scheduler.run({ untilMs: this.scheduler.nowMs + durationMs });
  }

  kill(): void {
    this.#process.kill();
  }

  crash(): void {
    this.#process.kill();
    this.disk.losePower();
  }
}

export interface BatchOptions {
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly timestampMs?: number;
}

/** Returns one batch with these values. */
export function batchOf(values: readonly string[], options: BatchOptions = {}): Uint8Array<ArrayBuffer> {
  const { producerId = -1, producerEpoch = 0, baseSequence = 0, timestampMs = 1_000 } = options;
  const builder = new BatchBuilder(producerId < 0 ? {} : { producer: { producerId, producerEpoch, baseSequence } });
  for (const value of values) builder.append({ key: null, value: utf8Encode(value), headers: [] }, timestampMs);
  return builder.finish(pureChecksum);
}

export interface ReadRecord {
  readonly offset: number;
  readonly epoch: number;
  readonly value: string;
}

/** Reads all records of a log in small steps, as a consumer does. */
export async function readAll(world: LogWorld, log: PartitionLog, maxBytes = 400): Promise<ReadRecord[]> {
  const records: ReadRecord[] = [];
  let from = log.startOffset;
  while (from < log.endOffset) {
    const read = await world.settle(
      Promise.resolve(log.read(from, { maxBytes, end: log.endOffset, minOneBatch: true })),
    );
    if (read.nextOffset === from) throw new Error(`nothing is read at ${from}, the log ends at ${log.endOffset}`);
    for (const part of read.parts) records.push(...recordsOf(part).filter((record) => record.offset >= from));
    from = read.nextOffset;
  }
  return records;
}

export function recordsOf(bytes: Uint8Array): ReadRecord[] {
  return splitBatches(bytes).flatMap(({ position }) => {
    const header = parseBatchHeader(bytes, position);
    return readBatchRecords(bytes, header, position).map(({ offset, value }) => {
      return { offset, epoch: header.leaderEpoch, value: new TextDecoder().decode(value ?? new Uint8Array()) };
    });
  });
}

export function appended(log: PartitionLog, bytes: Uint8Array, epoch = log.epochs.latest): number {
  const result = log.appendAsLeader(recordBatches(bytes), epoch);
  if (result.kind !== 'appended') throw new Error(`${result.kind} instead of appended: ${JSON.stringify(result)}`);
  return result.endOffset;
}

/** Appends a batch as a follower does, and returns its offsets. */
export function followed(
  log: PartitionLog,
  batch: Uint8Array,
  leaderEpoch = 0,
  ages?: AppendAges,
): { baseOffset: number; endOffset: number } {
  const baseOffset = log.endOffset;
  const batches = assignBatches(batch, splitBatches(batch), { baseOffset, leaderEpoch });
  return { baseOffset, ...log.appendAsFollower({ bytes: batch, batches }, ages) };
}

/** Returns the same object with some of its methods replaced. */
export function watched<T extends object>(of: T, replaced: Partial<T>): T {
  return new Proxy(of, {
    get: (target, key): unknown => {
      const value: unknown = Reflect.get(replaced, key) ?? Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
