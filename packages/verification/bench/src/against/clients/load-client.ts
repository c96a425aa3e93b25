/**
 * Load generator for a system, which uses the tools of its protocol. Each load creates its own topic and has a
 * deadline.
 */
export interface LoadClient {
  /** Produces as many records as the system accepts. @throws DevError */
  produce(load: ProduceLoad): Promise<Rate>;
  /** Produces records at a fixed rate and measures their latency. @throws DevError */
  measureLatency(load: LatencyLoad): Promise<Latencies>;
  /** Writes a number of records to a new topic, to be read or only stored. @throws DevError */
  fill(load: FillLoad): Promise<void>;
  /** Creates topics with this number of partitions in total. @throws DevError */
  addPartitions(count: number): Promise<void>;
  /** Creates a topic with one partition. Resolves with the duration of the request in ms. @throws DevError */
  createTopicMs(): Promise<number>;
  /** Reads the whole filled topic with several readers at the same time. @throws DevError */
  read(load: FillLoad, readers: number): Promise<Rate>;
  /**
   * Resolves when every partition of the topic has a leader and all its replicas in sync. @throws DevError after a
   * deadline
   */
  untilInSync(topic: string): Promise<void>;
}

export interface ProduceLoad {
  readonly recordBytes: number;
  readonly partitions: number;
  readonly batchBytes: number;
  readonly compression: 'none' | 'lz4' | 'zstd';
  readonly acks: 'all' | '1';
  /** Load before the measurement: for just-in-time compilation on both sides, connections and first segments. */
  readonly warmUpMs: number;
  readonly durationMs: number;
  /** Called when the measurement starts and when it ends. */
  readonly onWindow: () => void;
}

export interface LatencyLoad {
  readonly partitions: number;
  readonly recordsPerSecond: number;
  /** Number of consumers that follow the end of the log meanwhile. */
  readonly consumers: number;
  readonly warmUpMs: number;
  readonly durationMs: number;
}

export interface FillLoad {
  readonly topic: string;
  readonly records: number;
}

/** Bytes of record values, and the time that they took. */
export interface Rate {
  readonly bytes: number;
  readonly elapsedMs: number;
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

/** Size of a record, unless a load sets another. */
export const RECORD_BYTES = 1024;
export const PARTITIONS = 6;
/**
 * Batch size of a producer at full speed. The default of Kafka's producer, 16 KiB, has space for only 15 such records.
 */
export const BATCH_BYTES: number = 64 * 1024;
/**
 * Upper bound of what a producer writes per second. It is higher than what machines of this kind reach, and determines
 * the required disk space.
 */
export const PRODUCED_BYTES_PER_SECOND_MAX = 200_000_000;
