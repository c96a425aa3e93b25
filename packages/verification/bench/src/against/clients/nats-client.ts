import path from 'node:path';
import { runTool } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { BROKERS } from '../contestants/contestant.ts';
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
import { natsMessagesPerSecond, natsPercentiles } from './nats-tool-output.ts';

const SUBJECT = 'bench';
/**
 * Records of a first trial. Its rate determines how many records the measured load needs to last as long as required.
 */
const TRIAL_RECORDS = 2_000;
/**
 * A publisher of the NATS tool waits for each record before it sends the next. With this number of publishers, a free
 * one is always available.
 */
const PUBLISHERS_PER_1000_RECORDS = 16;
const OVERHEAD_MS = 120_000;
/** Minimum rate of writing and reading. A slower system counts as hanging. */
const BYTES_PER_MS_MIN = 1_000;
const STREAM_BYTES_MAX = '100GB';
const NO_SUCH_LOAD = 'the NATS tool does not support this load';

export interface NatsClientOptions {
  readonly servers: readonly string[];
  /** Directory of the `nats` tool. */
  readonly programs: string;
  readonly signal: AbortSignal;
  /** Resolves when every server has recovered its streams. */
  readonly untilInSync: () => Promise<void>;
}

/** Load from the benchmark of NATS's command line, on one stream. A stream is one log, like a partition. */
export class NatsClient implements LoadClient {
  readonly #options: NatsClientOptions;

  constructor(options: NatsClientOptions) {
    this.#options = options;
  }

  async produce({ recordBytes, warmUpMs, durationMs, onWindow, ...load }: ProduceLoad): Promise<Rate> {
    const isPlain = load.acks === 'all' && load.compression === 'none' && load.batchBytes === BATCH_BYTES;
    if (!isPlain || load.partitions !== PARTITIONS) throw new DevError(NO_SUCH_LOAD);
    const lasting = (ms: number, perSecond: number): number => {
      const most = PRODUCED_BYTES_PER_SECOND_MAX / recordBytes;
      return Math.ceil((Math.min(perSecond, most) * ms) / 1000);
    };
    const cold = await this.#publish(TRIAL_RECORDS, recordBytes);
    const warm = await this.#publish(lasting(warmUpMs, cold), recordBytes);
    onWindow();
    const records = lasting(durationMs, warm);
    const perSecond = await this.#publish(records, recordBytes);
    onWindow();
    return { bytes: records * recordBytes, elapsedMs: (records / perSecond) * 1000 };
  }

  async measureLatency({
    recordsPerSecond,
    partitions,
    consumers,
    warmUpMs,
    durationMs,
  }: LatencyLoad): Promise<Latencies> {
    if (consumers > 0) throw new DevError('the NATS tool does not measure latency to consumers of a stream');
    if (partitions !== PARTITIONS) throw new DevError(NO_SUCH_LOAD);
    const clients = Math.ceil((recordsPerSecond * PUBLISHERS_PER_1000_RECORDS) / 1000);
    const load = async (ms: number): Promise<string> => {
      const rate = ['--throughput', String(recordsPerSecond), '--duration', `${ms}ms`, '--clients', String(clients)];
      return await this.#bench(['pub', 'sync', SUBJECT, ...this.#stream(), ...rate], ms);
    };
    await load(warmUpMs);
    return { acknowledged: natsPercentiles(await load(durationMs)) };
  }

  async fill({ records }: FillLoad): Promise<void> {
    await this.#publish(records, RECORD_BYTES);
  }

  addPartitions(): Promise<void> {
    return Promise.reject(new DevError(NO_SUCH_LOAD));
  }

  createTopicMs(): Promise<number> {
    return Promise.reject(new DevError(NO_SUCH_LOAD));
  }

  async read({ records }: FillLoad, readers: number): Promise<Rate> {
    const bytes = records * RECORD_BYTES * readers;
    const counts = ['--msgs', String(records), '--clients', String(readers), '--size', String(RECORD_BYTES)];
    const output = await this.#bench(['ordered', ...counts], bytes / BYTES_PER_MS_MIN);
    return { bytes, elapsedMs: ((records * readers) / natsMessagesPerSecond(output)) * 1000 };
  }

  async untilInSync(): Promise<void> {
    await this.#options.untilInSync();
  }

  /** Returns the rate in records per second. */
  async #publish(records: number, recordBytes: number): Promise<number> {
    const counts = ['--msgs', String(records), '--size', String(recordBytes)];
    const argv = ['pub', 'async', SUBJECT, ...this.#stream(), ...counts];
    return natsMessagesPerSecond(await this.#bench(argv, (records * recordBytes) / BYTES_PER_MS_MIN));
  }

  #stream(): string[] {
    return ['--create', '--replicas', String(BROKERS), '--storage', 'file', '--maxbytes', STREAM_BYTES_MAX];
  }

  #bench(argv: readonly string[], loadMs: number): Promise<string> {
    const { programs, servers, signal } = this.#options;
    return runTool({
      program: path.join(programs, 'nats'),
      argv: ['--no-context', '--server', servers.join(','), 'bench', 'js', ...argv, '--no-progress'],
      deadlineMs: loadMs + OVERHEAD_MS,
      signal,
    });
  }
}
