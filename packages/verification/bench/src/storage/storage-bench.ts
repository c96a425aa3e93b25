import { rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { present } from '@moldau/base';
import type { Admin, PartitionStorage } from '@moldau/client';
import { DevError, HOST, type LocalCluster } from '@moldau/local-cluster';
import { KafkaClient } from '../against/clients/kafka-client.ts';
import { BATCH_BYTES, type FillLoad, LEAD_IN_MS, PARTITIONS, RECORD_BYTES } from '../against/clients/load-client.ts';
import { compilerPercent, Meter, megabytesPerSecond, perGigabyte } from '../against/meter.ts';
import { Rivals } from '../against/rivals.ts';
import { FigureTable, prefixed } from '../figure-table.ts';
import type { Table } from '../table.ts';
import { separateCores } from './separate-cores.ts';

export interface StorageOptions {
  readonly megabytes: number;
  readonly seconds: number;
  readonly runs: number;
  readonly warmUpSeconds: number;
  readonly data: string;
}

type Setup = StorageOptions & { readonly storePid: number };

const KINDS = ['local', 'tiered'] as const;
type Kind = (typeof KINDS)[number];
type Figures = Readonly<Record<string, number>>;
type Measure = (kind: Kind) => Promise<Figures>;

/** It takes three times as much space, and a reader is no slower for more. */
const LOCAL_MEGABYTES_MAX = 1000;
const UPLOAD_MS_MAX = 900_000;
const SEGMENTS = ['segment.bytes', String(64 * 1024 * 1024)] as const;
const TIERED = [SEGMENTS, ['remote.storage.enable', 'true'], ['local.retention.ms', '1000']] as const;
const DOWNLOADED = /^kafka_server_brokertopicmetrics_remotefetchbytes_total\S* (\S+)/m;

export class StorageBench {
  readonly #cluster: LocalCluster;
  readonly #admin: Admin;
  readonly #options: Setup;
  readonly #clients: Readonly<Record<Kind, KafkaClient>>;
  /** Measures latency in a process of its own, while the other reads. */
  readonly #bystander: KafkaClient;
  readonly #table = new FigureTable();

  constructor(cluster: LocalCluster, admin: Admin, options: Setup, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#admin = admin;
    this.#options = options;
    const shared = { bootstrap: cluster.kafkaBootstrap, rivals: new Rivals(signal), directory: options.data, signal };
    const local = { ...shared, topicConfigs: new Map([SEGMENTS]) };
    this.#clients = {
      local: new KafkaClient(local),
      tiered: new KafkaClient({ ...shared, topicConfigs: new Map(TIERED) }),
    };
    this.#bystander = new KafkaClient({ ...local, rivals: new Rivals(signal) });
  }

  async run(): Promise<Table> {
    for (const kind of KINDS) await this.#clients[kind].fill(this.#history(kind));
    await this.#untilAll((each) => each.localStartOffset === each.endOffset);
    await this.#compareWarm((kind) => this.#read(kind));
    await this.#compare(async () => ({ 'p99 of a producer without a reader, ms': await this.#p99Ms() }), ['local']);
    for (const client of [this.#bystander, this.#clients.local]) await client.deleteTopics();
    await this.#compare(() => this.#replaceBroker(), ['tiered']);
    await this.#clients.tiered.deleteTopics();
    await this.#compareWarm((kind) => this.#produce(kind));
    return this.#table.table({ baseline: 'local', isPaired: true });
  }

  /** On shared cores the store takes processor time from the brokers, which one on other machines does not. */
  async #compareWarm(measure: Measure): Promise<void> {
    const { warmUpSeconds, storePid } = this.#options;
    for (const endMs = performance.now() + warmUpSeconds * 1000; performance.now() < endMs; )
      for (const kind of KINDS) await measure(kind);
    await this.#compare(measure);
    using _ = separateCores(this.#nodePids(), [storePid, ...(await this.#clientPids())]);
    await this.#compare(async (kind) => prefixed('separate cores', await measure(kind)));
  }

  /** The kinds take turns. */
  async #compare(measure: Measure, kinds: readonly Kind[] = KINDS): Promise<void> {
    for (let run = 1; run <= this.#options.runs; run++) {
      for (const kind of kinds) {
        const figures = await measure(kind);
        process.stderr.write(`run ${run}, ${kind}: ${JSON.stringify(figures)}\n`);
        this.#table.add(kind, figures);
      }
    }
  }

  async #read(kind: Kind): Promise<Figures> {
    const before = await this.#downloadedBytes();
    const meter = await this.#meter();
    const [p99Ms] = await Promise.all([this.#p99Ms(), this.#clients[kind].read(this.#history(kind), 1, meter)]);
    const downloaded = (await this.#downloadedBytes()) - before;
    return prefixed('reading history', {
      'MB/s': megabytesPerSecond(meter.total()),
      'p99 of a producer meanwhile, ms': p99Ms,
      ...processorTime(meter, kind),
      ...(kind === 'tiered' && {
        'downloads, MB/s (if less, the caches served)': downloaded / 1000 / (LEAD_IN_MS + meter.durationMs),
      }),
    });
  }

  async #produce(kind: Kind): Promise<Figures> {
    const meter = await this.#meter();
    const load = { recordBytes: RECORD_BYTES, partitions: PARTITIONS, batchBytes: BATCH_BYTES };
    await this.#clients[kind].produce(load, meter);
    const endedMs = performance.now();
    await this.#untilAll((each) => each.uploadedEndOffset === each.endOffset);
    const lag = kind === 'tiered' && { 'until the rest is uploaded, s': (performance.now() - endedMs) / 1000 };
    await this.#clients[kind].deleteTopics();
    return prefixed('producing', { 'MB/s': megabytesPerSecond(meter.total()), ...processorTime(meter, kind), ...lag });
  }

  async #replaceBroker(): Promise<Figures> {
    const { name, directory } = this.#cluster.node('1').plan;
    await this.#cluster.stop(name);
    rmSync(directory, { recursive: true });
    const startedMs = performance.now();
    this.#cluster.start(name);
    await this.#cluster.untilReady([name]);
    const readyMs = performance.now();
    await this.#clients.tiered.untilInSync('tiered');
    return {
      [`an empty broker is in sync with ${this.#options.megabytes} MB, s`]: (performance.now() - startedMs) / 1000,
      'of that, until it is ready, s': (readyMs - startedMs) / 1000,
    };
  }

  async #p99Ms(): Promise<number> {
    const load = { partitions: PARTITIONS, recordsPerSecond: 1000, consumers: 0 };
    return (await this.#bystander.measureLatency(load, await this.#meter())).acknowledged.p99Ms;
  }

  #history(kind: Kind): FillLoad {
    const megabytes = Math.min(this.#options.megabytes, kind === 'local' ? LOCAL_MEGABYTES_MAX : Infinity);
    return { topic: kind, records: Math.ceil((megabytes * 1e6) / RECORD_BYTES) };
  }

  /** The meter counts the store as `waiting`. */
  async #meter(): Promise<Meter> {
    const { seconds, storePid } = this.#options;
    const pids = { servers: this.#nodePids(), clients: await this.#clientPids(), waiting: [storePid] };
    return new Meter(pids, { durationMs: seconds * 1000, intervalMs: seconds * 1000 });
  }

  #nodePids(): number[] {
    return this.#cluster.plan.map(({ name }) => present(this.#cluster.node(name).pid, 'the pid of a node'));
  }

  async #clientPids(): Promise<number[]> {
    return [...(await this.#clients.local.pids()), ...(await this.#bystander.pids())];
  }

  async #downloadedBytes(): Promise<number> {
    let bytes = 0;
    for (const { adminPort } of this.#cluster.plan.filter(({ role }) => role === 'broker'))
      bytes += Number(DOWNLOADED.exec(await (await fetch(`http://${HOST}:${adminPort}/metrics`)).text())?.[1]);
    return bytes;
  }

  async #untilAll(holds: (partition: PartitionStorage) => boolean): Promise<void> {
    for (const endMs = performance.now() + UPLOAD_MS_MAX; performance.now() < endMs; await delay(100)) {
      const { topics } = await this.#admin.describeStorage();
      if (topics.every((each) => each.unknownPartitions.length === 0 && each.partitions.every(holds))) return;
    }
    throw new DevError(`uploads and eviction did not end within ${UPLOAD_MS_MAX / 1000} s`);
  }
}

function processorTime(meter: Meter, kind: Kind): Figures {
  const sample = meter.total();
  return {
    "Java's compiler, % of the processor time": compilerPercent(sample),
    'processor time of Moldau, s/GB': perGigabyte(sample.serverSeconds, sample),
    ...(kind === 'tiered' && { 'processor time of SeaweedFS, s/GB': perGigabyte(sample.waitingSeconds, sample) }),
  };
}
