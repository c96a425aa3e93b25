/** npm run bench -- clients: compares clients for JavaScript at one broker. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { createClient } from '@moldau/client';
import { ensureNpm, runScript, runTool } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { LoneKafka } from '../against/contestants/lone-kafka.ts';
import { MEASURES, type Measure } from '../client-run/measures.ts';
import { recordValue } from '../client-run/record-value.ts';
import { FigureTable } from '../figure-table.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { CLIENTS_USAGE, type ClientsOptions, clientsOptions } from './clients-options.ts';

const CLIENTS = ['moldau', 'kafkajs', '@platformatic/kafka'] as const;
const PACKAGES = ['kafkajs@2.2.4', '@platformatic/kafka@2.20.0'];
const PROGRAM = fileURLToPath(new URL('../client-run/main.ts', import.meta.url));
/** Loads that run first and do not count. A new broker is slow until its code is compiled, which the first client would pay for. */
const WARM_UP: readonly Measure[] = ['latency-under-load', 'produce'];
const PARTITIONS = 6;
const FILLED = { topic: 'filled', records: 200_000 };
const READY_MS = 120_000;
const RUN_MS_MAX = 60_000;

await runScript({ usage: CLIENTS_USAGE, read: (argv) => clientsOptions(argv.slice(1)), run: main });

async function main(options: ClientsOptions): Promise<number> {
  const signal = stopSignal();
  const folder = await ensureNpm({ name: 'clients', packages: PACKAGES, signal });
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const broker = await startBroker(options, path.join(data, 'broker'), signal);
    try {
      const measured = await measureAll(options, { address: broker.address, folder, signal });
      await printTable(measured.table({ baseline: 'moldau' }));
    } finally {
      await broker.close();
    }
  } finally {
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
  return 0;
}

interface Broker {
  readonly address: string;
  close(): Promise<void>;
}

async function startBroker({ broker }: ClientsOptions, directory: string, signal: AbortSignal): Promise<Broker> {
  if (broker === 'kafka') return await LoneKafka.start(directory, signal, 'benchmark');
  const cluster = await LocalCluster.start({ data: directory, brokers: 1, controllers: 1, port: 0, restart: false });
  const [address = ''] = cluster.kafkaBootstrap;
  return { address, close: () => cluster.killAll() };
}

async function measureAll(
  { rounds, seconds }: ClientsOptions,
  { address, folder, signal }: { readonly address: string; readonly folder: string; readonly signal: AbortSignal },
): Promise<FigureTable> {
  const measured = new FigureTable();
  let runs = 0;
  const run = async (client: string, measure: Measure | 'settings'): Promise<Record<string, number>> => {
    const topic = await newTopic(address, `${measure}-${runs++}`);
    const order = { client, measure, address, folder, topic, filled: FILLED, durationMs: seconds * 1_000 };
    const said = await runTool({
      program: process.execPath,
      argv: [...process.execArgv, PROGRAM, JSON.stringify(order)],
      deadlineMs: RUN_MS_MAX + seconds * 1_000,
      signal,
    });
    return JSON.parse(said) as Record<string, number>;
  };
  await fill(address);
  for (const client of CLIENTS) await run(client, 'settings');
  for (const measure of WARM_UP) for (const client of CLIENTS) await run(client, measure);
  for (let round = 0; round < rounds; round++) {
    for (const measure of MEASURES) {
      const first = round % CLIENTS.length;
      for (const client of [...CLIENTS.slice(first), ...CLIENTS.slice(0, first)]) {
        const figures = await run(client, measure);
        process.stderr.write(`round ${round + 1} of ${rounds}, ${client}: ${JSON.stringify(figures)}\n`);
        measured.add(client, figures);
      }
    }
  }
  return measured;
}

/** Writes the records that all clients consume. */
async function fill(address: string): Promise<void> {
  await newTopic(address, FILLED.topic);
  await using client = createClient({ bootstrap: [`kafka://${address}`] });
  await using producer = client.producer();
  const value = recordValue();
  for (let sent = 0; sent < FILLED.records; ) {
    if (producer.enqueue(FILLED.topic, { value })) sent++;
    else await producer.ready();
  }
  await producer.flush();
}

async function newTopic(address: string, name: string): Promise<string> {
  await using client = createClient({ bootstrap: [`kafka://${address}`] });
  await client.admin().createTopics([{ name, partitions: PARTITIONS }], { timeoutMs: READY_MS });
  return name;
}
