import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { runTool } from '@moldau/harness';
import { KafkaAdmin } from './kafka-admin.ts';
import { latencies, ProducerWindow, readersRate } from './kafka-tools-output.ts';
import {
  BATCH_BYTES,
  type FillLoad,
  type Latencies,
  type LatencyLoad,
  type LoadClient,
  PARTITIONS,
  PRODUCED_BYTES_PER_SECOND_MAX,
  type ProduceLoad,
  type Rate,
  RECORD_BYTES,
} from './load-client.ts';
import { payloadLines } from './payloads.ts';

const LATENCY_PROGRAM = fileURLToPath(new URL('KafkaLatency.java', import.meta.url));
const READERS_PROGRAM = fileURLToPath(new URL('KafkaReaders.java', import.meta.url));
const PRODUCER = 'org.apache.kafka.tools.ProducerPerformance';
/** Time allowed besides the load: to start Java, join a group and finish the last records. */
const OVERHEAD_MS = 120_000;
/** Minimum rate of writing and reading. A slower system counts as hanging. */
const BYTES_PER_MS_MIN = 2_000;
const INTERVAL_MS = 250;
/** Maximum number of partitions in one request: Kafka's controller writes all changes of a request at once. */
const TOPIC_PARTITIONS_MAX = 1_000;
/**
 * Number of different payloads. It is much higher than the number of records in a batch, so that a codec does not find
 * the same record again.
 */
const PAYLOADS = 5_000;

export interface KafkaClientOptions {
  readonly bootstrap: readonly string[];
  /** Another listener for the load, and the properties file with which clients connect to it. */
  readonly listener?: { readonly bootstrap: readonly string[]; readonly configFile: string } | undefined;
  /** Class path with Kafka's tools. */
  readonly classPath: string;
  /** Directory for input files of the tools. */
  readonly directory: string;
  /** Configuration of every topic. */
  readonly topicConfigs: ReadonlyMap<string, string>;
  readonly signal: AbortSignal;
}

/** Load from Kafka's Java client. Uses Kafka's own performance classes where they measure the required figure. */
export class KafkaClient implements LoadClient {
  readonly #options: KafkaClientOptions;
  readonly #admin: KafkaAdmin;
  #topics = 0;

  constructor(options: KafkaClientOptions) {
    this.#options = options;
    this.#admin = new KafkaAdmin(options.bootstrap, options.signal);
  }

  async produce(load: ProduceLoad): Promise<Rate> {
    const topic = await this.#freshTopic(load.partitions);
    const totalMs = load.warmUpMs + load.durationMs;
    const records = Math.ceil((PRODUCED_BYTES_PER_SECOND_MAX * totalMs) / 1000 / load.recordBytes);
    const window = new ProducerWindow(load);
    await this.#java(totalMs, (line) => window.add(line), [
      ...this.#producing(topic, records, load.recordBytes),
      `acks=${load.acks}`,
      `batch.size=${load.batchBytes}`,
      `compression.type=${load.compression}`,
    ]);
    return window.rate;
  }

  async measureLatency(load: LatencyLoad): Promise<Latencies> {
    const topic = await this.#freshTopic(load.partitions);
    const counts = [RECORD_BYTES, load.recordsPerSecond, load.consumers, load.warmUpMs, load.durationMs];
    const { listener } = this.#options;
    const { bootstrap } = listener ?? this.#options;
    const argv = [LATENCY_PROGRAM, bootstrap.join(','), topic, ...counts.map(String)];
    if (listener) argv.push(listener.configFile);
    return latencies(await this.#java(load.warmUpMs + load.durationMs, undefined, argv));
  }

  async fill({ topic, records }: FillLoad): Promise<void> {
    await this.#admin.createTopic(topic, PARTITIONS, this.#options.topicConfigs);
    const argv = [...this.#producing(topic, records, RECORD_BYTES), 'acks=all', `batch.size=${BATCH_BYTES}`];
    await this.#java((records * RECORD_BYTES) / BYTES_PER_MS_MIN, undefined, argv);
  }

  async addPartitions(count: number): Promise<void> {
    for (let left = count; left > 0; left -= TOPIC_PARTITIONS_MAX) {
      await this.#freshTopic(Math.min(left, TOPIC_PARTITIONS_MAX));
    }
  }

  async createTopicMs(): Promise<number> {
    const startedAtMs = performance.now();
    await this.#admin.requestTopic(`bench-${++this.#topics}`, 1, this.#options.topicConfigs);
    return performance.now() - startedAtMs;
  }

  async read({ topic, records }: FillLoad, readers: number): Promise<Rate> {
    const output = await this.#java((readers * records * RECORD_BYTES) / BYTES_PER_MS_MIN, undefined, [
      READERS_PROGRAM,
      String(readers),
      ...this.#connecting(),
      '--topic',
      topic,
      '--num-records',
      String(records),
      '--hide-header',
    ]);
    return readersRate(output, readers);
  }

  untilInSync(topic: string): Promise<void> {
    return this.#admin.untilInSync(topic);
  }

  async #freshTopic(partitions: number): Promise<string> {
    const topic = `bench-${++this.#topics}`;
    await this.#admin.createTopic(topic, partitions, this.#options.topicConfigs);
    return topic;
  }

  #connecting(): string[] {
    const { listener } = this.#options;
    const { bootstrap } = listener ?? this.#options;
    return ['--bootstrap-server', bootstrap.join(','), ...(listener ? ['--command-config', listener.configFile] : [])];
  }

  /** Returns the arguments for ProducerPerformance. Properties of its producer can follow them. */
  #producing(topic: string, records: number, recordBytes: number): string[] {
    const payloads = path.join(this.#options.directory, 'payloads');
    writeFileSync(payloads, payloadLines(PAYLOADS, recordBytes));
    return [
      PRODUCER,
      ...this.#connecting(),
      '--topic',
      topic,
      '--num-records',
      String(records),
      '--payload-file',
      payloads,
      '--throughput',
      '-1',
      '--reporting-interval',
      String(INTERVAL_MS),
      '--command-property',
    ];
  }

  #java(loadMs: number, onLine: ((line: string) => boolean) | undefined, argv: readonly string[]): Promise<string> {
    const { classPath, signal } = this.#options;
    return runTool({
      program: 'java',
      argv: ['-Xmx1g', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-cp', classPath, ...argv],
      deadlineMs: loadMs + OVERHEAD_MS,
      signal,
      ...(onLine && { onLine }),
    });
  }
}
