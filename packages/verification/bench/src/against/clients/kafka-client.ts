import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { installKcat, type Rivals } from '../rivals.ts';
import { KafkaAdmin } from './kafka-admin.ts';
import { latencies, progressIn } from './kafka-load-output.ts';
import { produceWithKcat } from './kcat-load.ts';
import {
  BATCH_BYTES,
  type Compression,
  type FillLoad,
  type Latencies,
  type LatencyLoad,
  LEAD_IN_MS,
  type LoadClient,
  NoSuchLoadError,
  PARTITIONS,
  type ProduceLoad,
  producedBytesMax,
  RECORD_BYTES,
  type ReadLoad,
  type Window,
} from './load-client.ts';
import type { LoadFields } from './load-process.ts';
import { compressedBatch, payloadLines } from './payloads.ts';

/** Time allowed besides the load: to connect, and to finish the last records. */
const OVERHEAD_MS = 120_000;
/** Minimum rate of writing. A slower system counts as hanging. */
const BYTES_PER_MS_MIN = 2_000;
/** Maximum number of partitions in one request: Kafka's controller writes all changes of a request at once. */
const TOPIC_PARTITIONS_MAX = 1_000;
/**
 * Number of different payloads. It is much higher than the number of records in a batch, so that a codec does not find
 * the same record again.
 */
const PAYLOADS = 5_000;
/** What Kafka's ConsumerPerformance sets. */
const READER_SETTINGS = { 'client.receive.buffer.bytes': 2 * 1024 * 1024, 'client.check.crcs': 'false' };

export interface KafkaClientOptions {
  readonly bootstrap: readonly string[];
  /** Another listener for the load, and the properties file with which clients connect to it. */
  readonly listener?: { readonly bootstrap: readonly string[]; readonly configFile: string } | undefined;
  readonly rivals: Rivals;
  /** Directory for input files of the load. */
  readonly directory: string;
  /** Configuration of every topic. */
  readonly topicConfigs: ReadonlyMap<string, string>;
  readonly signal: AbortSignal;
}

/** Load from Kafka's Java client. */
export class KafkaClient implements LoadClient {
  readonly #options: KafkaClientOptions;
  readonly #admin: KafkaAdmin;
  /** Topics of loads by their number of partitions. A load continues in the topic of the one before. */
  readonly #loadTopics = new Map<number, string>();
  #names = 0;

  constructor(options: KafkaClientOptions) {
    this.#options = options;
    this.#admin = new KafkaAdmin(options.bootstrap, options.signal);
  }

  async pids(): Promise<number[]> {
    const { pid } = await this.#options.rivals.kafkaLoad();
    return pid === undefined ? [] : [pid];
  }

  async produce(load: ProduceLoad, window: Window): Promise<void> {
    if (load.isLibrdkafka) return await this.#produceWithKcat(load, window);
    await this.#measure(window, {
      kind: 'produce',
      topic: await this.#loadTopic(load.partitions),
      payloadFile: this.#payloadFile(load.recordBytes),
      bytesMax: producedBytesMax(window.durationMs),
      transactionMs: load.transactionMs,
      'client.transactional.id': load.transactionMs === undefined ? undefined : this.#newName(),
      'client.acks': load.acks,
      'client.batch.size': load.batchBytes,
      'client.compression.type': load.compression,
    });
  }

  async measureLatency({ partitions, recordsPerSecond, consumers }: LatencyLoad, window: Window): Promise<Latencies> {
    const output = await this.#measure(window, {
      kind: 'latency',
      topic: await this.#loadTopic(partitions),
      recordBytes: RECORD_BYTES,
      recordsPerSecond,
      consumers,
      // Without linger, no record waits in the client for others to share its batch.
      'client.linger.ms': 0,
    });
    return latencies(output);
  }

  async fill({ topic, records }: FillLoad): Promise<void> {
    await this.#admin.createTopic(topic, PARTITIONS, this.#options.topicConfigs);
    const payloadFile = this.#payloadFile(RECORD_BYTES);
    const fields = { kind: 'fill', topic, records, payloadFile, 'client.batch.size': BATCH_BYTES };
    await this.#run(fields, (records * RECORD_BYTES) / BYTES_PER_MS_MIN, () => undefined);
  }

  async read({ topic, isGroups }: ReadLoad, readers: number, window: Window): Promise<void> {
    await this.#measure(window, { kind: isGroups ? 'readInGroups' : 'read', topic, readers, ...READER_SETTINGS });
  }

  async validatesBatches(compression: Compression): Promise<boolean> {
    const topic = await this.#newTopic(1);
    // The right batch shows that the other is refused for its content.
    await this.#admin.untilAccepted(topic, await compressedBatch(compression, 1));
    return !(await this.#admin.accepts(topic, await compressedBatch(compression, 2)));
  }

  async addPartitions(count: number): Promise<void> {
    for (let left = count; left > 0; left -= TOPIC_PARTITIONS_MAX) {
      await this.#newTopic(Math.min(left, TOPIC_PARTITIONS_MAX));
    }
  }

  async createTopicMs(): Promise<number> {
    const startedAtMs = performance.now();
    await this.#admin.requestTopic(this.#newName(), 1, this.#options.topicConfigs);
    return performance.now() - startedAtMs;
  }

  deleteTopics(): Promise<void> {
    this.#loadTopics.clear();
    return this.#admin.deleteTopics();
  }

  untilInSync(topic: string): Promise<void> {
    return this.#admin.untilInSync(topic);
  }

  async #produceWithKcat({ partitions, recordBytes }: ProduceLoad, window: Window): Promise<void> {
    const { bootstrap, listener, signal } = this.#options;
    if (listener) throw new NoSuchLoadError('the load of librdkafka has no TLS and no login');
    const [program, topic] = [await installKcat(signal), await this.#loadTopic(partitions)];
    const lines = Buffer.from(`${payloadLines(PAYLOADS, recordBytes)}\n`);
    await produceWithKcat({ program, bootstrap, topic, partitions, lines, recordBytes, signal }, window);
  }

  async #loadTopic(partitions: number): Promise<string> {
    const topic = this.#loadTopics.get(partitions) ?? (await this.#newTopic(partitions));
    this.#loadTopics.set(partitions, topic);
    return topic;
  }

  async #newTopic(partitions: number): Promise<string> {
    const topic = this.#newName();
    await this.#admin.createTopic(topic, partitions, this.#options.topicConfigs);
    return topic;
  }

  #newName(): string {
    return `bench-${++this.#names}`;
  }

  #payloadFile(recordBytes: number): string {
    const file = path.join(this.#options.directory, `payloads-${recordBytes}`);
    if (!existsSync(file)) writeFileSync(file, payloadLines(PAYLOADS, recordBytes));
    return file;
  }

  /** Runs a load with a window. Returns what it printed besides its progress. */
  async #measure(window: Window, fields: LoadFields): Promise<string> {
    const { durationMs, intervalMs } = window;
    const lines: string[] = [];
    await this.#run({ ...fields, leadInMs: LEAD_IN_MS, durationMs, intervalMs }, durationMs, (line) => {
      const progress = progressIn(line);
      if (progress) window.onProgress(progress);
      else lines.push(line);
    });
    return lines.join('\n');
  }

  async #run(fields: LoadFields, loadMs: number, onLine: (line: string) => void): Promise<void> {
    const { listener, rivals } = this.#options;
    const { bootstrap } = listener ?? this.#options;
    const connecting = { 'client.bootstrap.servers': bootstrap.join(','), configFile: listener?.configFile };
    const load = await rivals.kafkaLoad();
    await load.run({ ...fields, ...connecting }, loadMs + OVERHEAD_MS, onLine);
  }
}
