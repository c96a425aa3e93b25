import { DevError } from '@moldau/local-cluster';

/** Load generator for a system, which uses the client of its protocol. Each load has a deadline. */
export interface LoadClient {
  /** Starts the processes that generate all loads, and returns them. None if each load has its own. @throws DevError */
  pids(): Promise<number[]>;
  /** Produces as many records as the system accepts. @throws DevError */
  produce(load: ProduceLoad, window: Window): Promise<void>;
  /** Produces records at a fixed rate and measures their latency. @throws DevError */
  measureLatency(load: LatencyLoad, window: Window): Promise<Latencies>;
  /** Writes a number of records to a new topic, to be read or only stored. @throws DevError */
  fill(load: FillLoad): Promise<void>;
  /** Reads the filled topic with several readers at the same time. @throws DevError */
  read(load: ReadLoad, readers: number, window: Window): Promise<void>;
  /** Returns whether the system refuses a compressed batch with fewer records than its header says. @throws DevError */
  validatesBatches(compression: Compression): Promise<boolean>;
  /** Creates topics with this number of partitions in total. @throws DevError */
  addPartitions(count: number): Promise<void>;
  /** Creates a topic with one partition. Resolves with the duration of the request in ms. @throws DevError */
  createTopicMs(): Promise<number>;
  /** Deletes the topics of all loads so far. @throws DevError */
  deleteTopics(): Promise<void>;
  /**
   * Resolves when every partition of the topic has a leader and all its replicas in sync. @throws DevError after a
   * deadline
   */
  untilInSync(topic: string): Promise<void>;
}

/** The part of a load that counts. It follows a lead-in of {@link LEAD_IN_MS}. */
export interface Window {
  readonly durationMs: number;
  /** Time between two reports of progress. A client that cannot report under way reports only at the end. */
  readonly intervalMs: number;
  /** Receives zeros when the window begins, and then the totals since. */
  onProgress(progress: Progress): void;
}

/** Bytes of record values, and the time that they took. */
export interface Progress {
  readonly bytes: number;
  readonly elapsedMs: number;
}

export type Compression = 'lz4' | 'zstd';

/** Settings that are missing have the client's default. */
export interface ProduceLoad {
  readonly recordBytes: number;
  readonly partitions: number;
  readonly batchBytes?: number | undefined;
  readonly compression?: Compression;
  readonly acks?: '1';
  /** Whether `kcat -P` produces, with the defaults of librdkafka. */
  readonly isLibrdkafka?: boolean;
  /** Time after which the producer commits its transaction and begins the next. */
  readonly transactionMs?: number;
}

export interface LatencyLoad {
  readonly partitions: number;
  readonly recordsPerSecond: number;
  /** Number of consumers that follow the end of the log meanwhile. */
  readonly consumers: number;
}

export interface FillLoad {
  readonly topic: string;
  readonly records: number;
}

export interface ReadLoad extends FillLoad {
  /** Whether each reader is a group, and all begin each pass over the topic together. Otherwise they drift apart. */
  readonly isGroups?: boolean;
}

export interface Percentiles {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly p999Ms: number;
}

export interface Latencies {
  /** Time until the producer received the acknowledgement. */
  readonly acknowledged: Percentiles;
  /** Time until a consumer received the record; missing without consumers. */
  readonly received?: Percentiles;
}

/** A client refuses a load before it has begun, so the cluster is as it was. */
export class NoSuchLoadError extends DevError {
  constructor(message = 'the client of this system does not support this load') {
    super(message);
  }
}

/** Size of a record, unless a load sets another. */
export const RECORD_BYTES = 1024;
export const PARTITIONS = 6;
/**
 * Batch size of a producer at full speed. The default of Kafka's producer, 16 KiB, has space for only 15 such records.
 */
export const BATCH_BYTES: number = 64 * 1024;
/** Load before each window, which fills the buffers of the client and the queues of the servers. */
export const LEAD_IN_MS = 1_000;
/** Mean rate that the disk must have space for. A faster producer ends its window early. */
const PRODUCED_BYTES_PER_MS_MAX = 300_000;

/** Returns the most that a producer at full speed writes for a window of this length, with its lead-in. */
export function producedBytesMax(durationMs: number): number {
  return PRODUCED_BYTES_PER_MS_MAX * (LEAD_IN_MS + durationMs);
}
