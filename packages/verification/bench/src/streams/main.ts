/** npm run bench -- streams: compares `@moldau/streams` with Kafka Streams on the same topics. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Client, createClient, string } from '@moldau/client';
import { ensureJars, JAVA_NATIVE_ACCESS, KAFKA_VERSION, runScript } from '@moldau/harness';
import { DevError, LocalCluster } from '@moldau/local-cluster';
import { FigureTable } from '../figure-table.ts';
import { checkSettings } from '../stated-settings.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { ApplicationProcess } from './application-process.ts';
import { latencyPass } from './latency.ts';
import { type Load, STREAMS_USAGE, type StreamsOptions, streamsOptions } from './streams-options.ts';

const JARS = [`org.apache.kafka:kafka-streams:${KAFKA_VERSION}`];
const OUR_PROGRAM = fileURLToPath(new URL('../streams-run/main.ts', import.meta.url));
const JAVA_PROGRAM = fileURLToPath(new URL('KafkaStreamsLoad.java', import.meta.url));
/** Limits the heap. Otherwise the JVM takes a quarter of the machine's memory before it collects in earnest. */
const JAVA_OPTIONS = ['-Xmx512m', JAVA_NATIVE_ACCESS, '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];
const PARTITIONS = 4;
const KEYS = 10_000;
const VALUE_BYTES = 100;
const POLL_MS = 25;
/** The processes of a load are killed after this time. */
const LOAD_MS_MAX = 1_800_000;
const RIVAL = `Kafka Streams ${KAFKA_VERSION}`;

interface Bench extends StreamsOptions {
  readonly client: Client;
  readonly address: string;
  readonly classPath: string;
  readonly signal: AbortSignal;
}

await runScript({ usage: STREAMS_USAGE, read: (argv) => streamsOptions(argv.slice(1)), run: main });

async function main(options: StreamsOptions): Promise<number> {
  const signal = stopSignal();
  const classPath = await ensureJars({ name: 'kafka-streams', packages: JARS, signal });
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  const nodes = { brokers: 1, controllers: 1, port: 0, restart: false };
  const cluster = await LocalCluster.start({ ...nodes, data: path.join(data, 'cluster') });
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    if (!options.isLatency) await fill(client, options.records);
    const [address = ''] = cluster.kafkaBootstrap;
    const bench = { ...options, data, client, address, classPath, signal };
    const table = new FigureTable();
    for (const load of options.loads) await compare(load, bench, table);
    await printTable(table.table({ baseline: RIVAL }));
  } finally {
    await cluster.killAll();
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
  return 0;
}

/** Writes the table, and then the stream, whose later timestamps make each of its records find a partner. */
async function fill(client: Client, records: number): Promise<void> {
  await using producer = client.producer({ key: string(), value: string() });
  const startMs = Date.now();
  for (const [topic, count, timestamp] of [
    ['users', KEYS, startMs - 1],
    ['events', records, startMs],
  ] as const) {
    await client.admin().createTopics([{ name: topic, partitions: PARTITIONS }]);
    for (let sent = 0; sent < count; ) {
      const value = String(sent).padEnd(VALUE_BYTES, 'x');
      if (producer.enqueue(topic, { key: `user-${sent % KEYS}`, value, timestamp })) sent++;
      else await producer.ready();
    }
  }
  await producer.flush();
}

async function compare(load: Load, bench: Bench, table: FigureTable): Promise<void> {
  const signal = AbortSignal.any([bench.signal, AbortSignal.timeout(LOAD_MS_MAX)]);
  const argv = [load, bench.address, path.join(bench.data, 'state')];
  using ours = new ApplicationProcess([process.execPath, ...process.execArgv, OUR_PROGRAM, ...argv], signal);
  using theirs = new ApplicationProcess(
    ['java', ...JAVA_OPTIONS, '-cp', bench.classPath, JAVA_PROGRAM, ...argv],
    signal,
  );
  const moldau = { name: 'moldau', application: ours, title: '@moldau/streams' };
  const kafka = { name: 'kafka', application: theirs, title: RIVAL };
  for (let round = 1 - bench.warmUps; round <= bench.rounds; round++) {
    for (const { name, application, title } of round % 2 !== 0 ? [moldau, kafka] : [kafka, moldau]) {
      const id = `${load}-${name}-${round + bench.warmUps}`;
      const figures = bench.isLatency
        ? await latencyPass(application, { ...bench, id, load, partitions: PARTITIONS, signal })
        : await pass(application, { id, load }, bench);
      process.stderr.write(
        `${load}, ${round < 1 ? 'warm-up' : `round ${round}`}, ${name}: ${JSON.stringify(figures)}\n`,
      );
      if (round >= 1) table.add(title, figures);
    }
  }
}

/** Measures a new application from its first record to the commit of its last one. */
async function pass(
  application: ApplicationProcess,
  { id, load }: { readonly id: string; readonly load: Load },
  { client, records }: Bench,
): Promise<Record<string, number>> {
  const admin = client.admin();
  const output = `${id}-out`;
  await admin.createTopics([{ name: output, partitions: PARTITIONS }]);
  await application.begin({ id, input: 'events' });
  const [startMs, before] = [performance.now(), application.usage()];
  let [usage, residentBytes] = [before, 0];
  for (let committed = 0; committed < records; ) {
    await delay(POLL_MS);
    const { partitions } = await admin.describeGroup(id);
    committed = sum(partitions.map(({ topic, committedOffset = 0n }) => (topic === 'events' ? committedOffset : 0n)));
    usage = application.usage();
    residentBytes = Math.max(residentBytes, ...usage.residentBytes);
  }
  const seconds = (performance.now() - startMs) / 1_000;
  // With exactly-once processing each thread has a transactional producer, and without it none.
  const producers = (await admin.listTransactions()).filter((each) => each.transactionalId.startsWith(`${id}-`));
  const threads = 'the number of exactly-once threads';
  checkSettings(id, { stated: { [threads]: 1 }, actual: { [threads]: producers.length } });
  await application.end();
  const specs = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: output, partition }));
  const ends = await admin.listOffsets(specs.map((spec) => ({ ...spec, at: 'latest' })));
  const written = sum(ends.map(({ offset }) => offset));
  if (written < Math.min(load === 'count' ? KEYS : records, records))
    throw new DevError(`${id} has written only ${written} records`);
  await admin.deleteTopics([output]);
  return {
    [`${load}: records/s`]: records / seconds,
    [`${load}: processor s per million`]: ((usage.processorSeconds - before.processorSeconds) * 1e6) / records,
    [`${load}: resident MiB`]: residentBytes / 2 ** 20,
  };
}

function sum(offsets: readonly bigint[]): number {
  return Number(offsets.reduce((total, offset) => total + offset, 0n));
}
