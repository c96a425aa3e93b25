import { setTimeout as delay } from 'node:timers/promises';
import { type Client, createClient } from '@moldau/client';
import { partitionsOf } from '@moldau/harness';
import { httpRequest } from '@moldau/host/http';
import { DevError, type LocalCluster } from '@moldau/local-cluster';
import { pidsOf, usageOf } from '../against/process-usage.ts';
import { summarize } from '../against/statistics.ts';
import { KIB, percentile } from '../raw/figures.ts';
import { until } from '../until.ts';
import { startLibrdkafka } from './librdkafka.ts';
import { createPartitions, RECORDS_PER_SECOND, sendSteadily, sendToEach, type Target } from './loads.ts';
import { FEW_PARTITIONS, type PartitionsOptions } from './partitions-options.ts';

type Report = (name: string, value: number, unit: string) => void;

interface Run {
  readonly cluster: LocalCluster;
  /** Returns a client that is closed at the end. */
  readonly newClient: (bootstrap?: readonly string[]) => Client;
  readonly seconds: number;
  readonly report: Report;
}

const VICTIM = 3;
/** A broker visits all its replicas to tell whether it is in sync. */
const IN_SYNC_POLL_MS = 250;
/** Within this time after a load, each broker has written one last checkpoint. */
const WRITE_BACK_MS = 32_000;
/** Each steady load follows one at its own rate, during which the nodes compile their code. */
const WARM_UP_SECONDS_MAX = 10;
/** Rounds of librdkafka that create the logs and compile the code, and those that are measured. */
const WARM_UP_ROUNDS = 8;
const ROUNDS = 3;
const DEADLINE_MS = 120_000;

/** Measures a cluster that is ready and has no topics. */
export async function measurePartitions(
  cluster: LocalCluster,
  { partitions, seconds, librdkafka }: PartitionsOptions,
  report: Report,
): Promise<void> {
  const clients: Client[] = [];
  const newClient = (bootstrap: readonly string[] = cluster.bootstrap): Client => {
    const client = createClient({ bootstrap, clientId: 'bench' });
    clients.push(client);
    return client;
  };
  const run: Run = { cluster, newClient, seconds, report };
  try {
    if (librdkafka) return await measureLibrdkafka(run, partitions);
    await measureRunning(run, partitions);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
  await timed(run, 'clean stop of one broker', () => stopCleanly(cluster, `broker-${VICTIM}`));
}

async function measureRunning(run: Run, partitions: number): Promise<void> {
  const { cluster, newClient, report } = run;
  const few = await createPartitions(newClient, 'few', FEW_PARTITIONS);
  await measureLoad(run, few);
  const bytesBefore = brokerBytes(cluster);
  const all = [...few];
  await timed(run, 'creating the partitions', async () => {
    for (const target of await createPartitions(newClient, 'many', partitions - few.length)) all.push(target);
  });
  await timed(run, 'the first record into each', () => sendToEach(all));
  await timed(run, 'another record into each', () => sendToEach(all));
  await measureRest(run);
  report('resident memory of a replica', (brokerBytes(cluster) - bytesBefore) / (3 * partitions) / 1000, 'kB');
  await measureLoad(run, all);
  await measureFailover(run, all);
}

async function measureLibrdkafka(run: Run, partitions: number): Promise<void> {
  const { cluster, newClient, report } = run;
  using producer = await startLibrdkafka(cluster.kafkaBootstrap, await createPartitions(newClient, 'many', partitions));
  for (let i = 0; i < WARM_UP_ROUNDS; i++) await producer.round();
  const brokerSeconds = (): number => usageOf(pidsOf(cluster, 'broker')).processorSeconds;
  const before = brokerSeconds();
  const rounds: number[] = [];
  while (rounds.length < ROUNDS) rounds.push(await producer.round());
  const usual = summarize(rounds)?.median ?? Number.NaN;
  report(`a round of ${partitions} requests, median of ${ROUNDS}`, usual, 's');
  report(
    'processor time of all brokers for each request',
    (1000 * (brokerSeconds() - before)) / (ROUNDS * partitions),
    'ms',
  );
  await measureRest(run);
  const [, afterKill] = await Promise.all([cluster.kill(`broker-${VICTIM}`), producer.round()]);
  report('a round that begins with kill -9 of a broker', afterKill, 's');
  report('that is longer by', afterKill - usual, 's');
}

/** @throws DevError if the node gave up its clean stop */
async function stopCleanly(cluster: LocalCluster, name: string): Promise<void> {
  const node = cluster.node(name);
  await cluster.stop(name);
  if (!node.lastWords.includes('"clean":true,"event":"stopped"'))
    throw new DevError(`${name} did not stop cleanly:\n${node.lastWords}`);
}

async function measureLoad({ cluster, seconds, report }: Run, targets: readonly Target[]): Promise<void> {
  await sendSteadily(targets, Math.min(seconds, WARM_UP_SECONDS_MAX));
  const before = processorSeconds(cluster);
  const latencies = await sendSteadily(targets, seconds);
  const name = `${RECORDS_PER_SECOND} records/s over ${targets.length === FEW_PARTITIONS ? FEW_PARTITIONS : 'all'} partitions`;
  report(`${name}: all nodes`, (100 * (processorSeconds(cluster) - before)) / seconds, '% of a core');
  for (const share of [0.5, 0.99]) report(`${name}: p${share * 100}`, percentile(latencies, share), 'ms');
}

async function measureRest({ cluster, seconds, report }: Run): Promise<void> {
  const ofEach = (): number[] => pidsOf(cluster).map((pid) => usageOf([pid]).processorSeconds);
  await delay(WRITE_BACK_MS);
  const before = ofEach();
  await delay(seconds * 1000);
  const shares = ofEach().map((now, index) => (100 * (now - (before[index] ?? 0))) / seconds);
  report('at rest: the busiest node', Math.max(...shares), '% of a core');
  report(
    'at rest: all nodes',
    shares.reduce((sum, share) => sum + share),
    '% of a core',
  );
}

async function measureFailover(run: Run, all: readonly Target[]): Promise<void> {
  const { cluster, newClient, report } = run;
  const topics = new Map((await newClient().admin().describeTopics()).map((topic) => [topic.name, topic.partitions]));
  const led = all.filter(({ topic, partition }) => topics.get(topic)?.[partition]?.leaderId === VICTIM);
  const survivors = cluster.bootstrap.toSpliced(VICTIM - 1, 1).map((address) => newClient([address]));
  // One batch of metadata elects all leaders, so one topic shows it. The records then prove it for each partition.
  const hasElected = async (survivor: Client): Promise<boolean> =>
    (await partitionsOf(survivor, led[0]?.topic ?? '')).every(({ leader }) => leader >= 0 && leader !== VICTIM);
  await Promise.all(survivors.map(hasElected));
  const killedMs = performance.now();
  await cluster.kill(`broker-${VICTIM}`);
  await Promise.all(survivors.map((survivor) => until('new leaders', () => hasElected(survivor))));
  report('kill -9 of a broker: its partitions have a new leader', (performance.now() - killedMs) / 1000, 's');
  await sendToEach(led);
  report('kill -9: each of them has acknowledged a record', (performance.now() - killedMs) / 1000, 's');

  const { name, adminPort } = cluster.node(`broker-${VICTIM}`).plan;
  const startedMs = performance.now();
  cluster.start(name);
  await cluster.untilReady([name]);
  report('restart: ready', (performance.now() - startedMs) / 1000, 's');
  const url = new URL(`http://127.0.0.1:${adminPort}/readyz?in-sync`);
  const isInSync = async (): Promise<boolean> =>
    (await httpRequest(url, { timeoutMs: DEADLINE_MS, responseBytesMax: 64 * KIB })).status === 200;
  await until('the restarted broker in every ISR', isInSync, IN_SYNC_POLL_MS);
  report('restart: in every ISR', (performance.now() - startedMs) / 1000, 's');
}

async function timed({ report }: Run, name: string, work: () => Promise<void>): Promise<void> {
  const startedMs = performance.now();
  await work();
  report(name, (performance.now() - startedMs) / 1000, 's');
}

function processorSeconds(cluster: LocalCluster): number {
  return usageOf(pidsOf(cluster)).processorSeconds;
}

function brokerBytes(cluster: LocalCluster): number {
  return usageOf(pidsOf(cluster, 'broker')).residentBytes.reduce((sum, bytes) => sum + bytes);
}
