import path from 'node:path';
import { runTool } from '@moldau/harness';
import { BROKERS } from '../contestants/contestant.ts';
import {
  BATCH_BYTES,
  type FillLoad,
  type Latencies,
  type LatencyLoad,
  LEAD_IN_MS,
  NoSuchLoadError,
  PARTITIONS,
  type ProduceLoad,
  producedBytesMax,
  RECORD_BYTES,
  type ReadLoad,
  type Window,
} from './load-client.ts';
import { natsMessagesPerSecond, natsPercentiles } from './nats-tool-output.ts';
import { PartialClient } from './partial-client.ts';

const SUBJECT = 'bench';
/** Name that the tool gives its stream. */
const STREAM = 'benchstream';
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

export interface NatsClientOptions {
  readonly servers: readonly string[];
  /** Directory of the `nats` tool. */
  readonly programs: string;
  readonly signal: AbortSignal;
  /** Resolves when every server has recovered its streams. */
  readonly untilInSync: () => Promise<void>;
}

/** Load from the benchmark of NATS's command line, on one stream. A stream is one log, like a partition. */
export class NatsClient extends PartialClient {
  readonly #options: NatsClientOptions;
  #hasStream = false;

  constructor(options: NatsClientOptions) {
    super();
    this.#options = options;
  }

  async produce({ recordBytes, ...load }: ProduceLoad, window: Window): Promise<void> {
    const isPlain = (load.acks ?? load.compression ?? load.transactionMs ?? load.isLibrdkafka) === undefined;
    const hasUsualBatches = load.batchBytes === undefined || load.batchBytes === BATCH_BYTES;
    if (!isPlain || !hasUsualBatches || load.partitions !== PARTITIONS) throw new NoSuchLoadError();
    const lasting = (ms: number, perSecond: number): number =>
      Math.ceil(Math.min((perSecond * ms) / 1000, producedBytesMax(ms) / recordBytes));
    const trial = await this.#publish(TRIAL_RECORDS, recordBytes);
    const records = lasting(window.durationMs, await this.#publish(lasting(LEAD_IN_MS, trial), recordBytes));
    window.onProgress({ bytes: 0, elapsedMs: 0 });
    const perSecond = await this.#publish(records, recordBytes);
    window.onProgress({ bytes: records * recordBytes, elapsedMs: (records / perSecond) * 1000 });
  }

  async measureLatency({ recordsPerSecond, partitions, consumers }: LatencyLoad, window: Window): Promise<Latencies> {
    if (consumers > 0) throw new NoSuchLoadError('the NATS tool does not measure latency to consumers of a stream');
    if (partitions !== PARTITIONS) throw new NoSuchLoadError();
    const clients = Math.ceil((recordsPerSecond * PUBLISHERS_PER_1000_RECORDS) / 1000);
    const load = async (ms: number): Promise<string> => {
      const rate = ['--throughput', String(recordsPerSecond), '--duration', `${ms}ms`, '--clients', String(clients)];
      return await this.#bench(
        ['pub', 'sync', SUBJECT, ...this.#stream(), ...rate, '--size', String(RECORD_BYTES)],
        ms,
      );
    };
    await load(LEAD_IN_MS);
    window.onProgress({ bytes: 0, elapsedMs: 0 });
    const output = await load(window.durationMs);
    const records = (natsMessagesPerSecond(output) * window.durationMs) / 1000;
    window.onProgress({ bytes: records * RECORD_BYTES, elapsedMs: window.durationMs });
    return { acknowledged: natsPercentiles(output) };
  }

  override async fill({ records }: FillLoad): Promise<void> {
    await this.#publish(records, RECORD_BYTES);
  }

  /** Reads the stream once, however long that takes. */
  override async read({ records, isGroups }: ReadLoad, readers: number, window: Window): Promise<void> {
    if (isGroups) throw new NoSuchLoadError();
    const bytes = records * RECORD_BYTES * readers;
    const counts = ['--msgs', String(records), '--clients', String(readers), '--size', String(RECORD_BYTES)];
    window.onProgress({ bytes: 0, elapsedMs: 0 });
    const output = await this.#bench(['ordered', ...counts], bytes / BYTES_PER_MS_MIN);
    window.onProgress({ bytes, elapsedMs: ((records * readers) / natsMessagesPerSecond(output)) * 1000 });
  }

  async deleteTopics(): Promise<void> {
    if (this.#hasStream) await this.#nats(['stream', 'rm', STREAM, '--force'], 0);
    this.#hasStream = false;
  }

  override async untilInSync(): Promise<void> {
    await this.#options.untilInSync();
  }

  /** Returns the rate in records per second. */
  async #publish(records: number, recordBytes: number): Promise<number> {
    const counts = ['--msgs', String(records), '--size', String(recordBytes)];
    const argv = ['pub', 'async', SUBJECT, ...this.#stream(), ...counts];
    return natsMessagesPerSecond(await this.#bench(argv, (records * recordBytes) / BYTES_PER_MS_MIN));
  }

  /** Returns the arguments that create the stream. */
  #stream(): string[] {
    this.#hasStream = true;
    return ['--create', '--replicas', String(BROKERS), '--storage', 'file', '--maxbytes', STREAM_BYTES_MAX];
  }

  #bench(argv: readonly string[], loadMs: number): Promise<string> {
    return this.#nats(['bench', 'js', ...argv, '--no-progress'], loadMs);
  }

  #nats(argv: readonly string[], loadMs: number): Promise<string> {
    const { programs, servers, signal } = this.#options;
    return runTool({
      program: path.join(programs, 'nats'),
      argv: ['--no-context', '--server', servers.join(','), ...argv],
      deadlineMs: loadMs + OVERHEAD_MS,
      signal,
    });
  }
}
