/** npm run bench -- clients: compares clients for JavaScript at one broker. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { createClient } from '@moldau/client';
import { ensureInstalled, runScript, runTool } from '@moldau/harness';
import { DevError, LocalCluster } from '@moldau/local-cluster';
import { LoneKafka } from '../against/contestants/lone-kafka.ts';
import { summarize } from '../against/statistics.ts';
import { MEASURES, type Measure } from '../client-run/measures.ts';
import { recordValue } from '../client-run/record-value.ts';
import { CLIENTS_USAGE, type ClientsOptions, clientsOptions } from './clients-options.ts';

const CLIENTS = ['moldau', 'kafkajs', '@platformatic/kafka'] as const;
const PACKAGES = ['kafkajs@2.2.4', '@platformatic/kafka@2.12.1'];
const PROGRAM = fileURLToPath(new URL('../client-run/main.ts', import.meta.url));
/** Loads that run first and do not count. A new broker is slow until its code is compiled, which the first client would pay for. */
const WARM_UP: readonly Measure[] = ['latency-under-load', 'produce'];
const PARTITIONS = 6;
const FILLED = { topic: 'filled', records: 200_000 };
const READY_MS = 120_000;
/** Width of the longest name of a figure, with a space after it. */
const FIGURE_WIDTH = 36;
const RUN_MS_MAX = 60_000;

/** Values of each round, by figure and client. */
type ValuesByFigure = Map<string, Map<string, number[]>>;

await runScript({ usage: CLIENTS_USAGE, read: (argv) => clientsOptions(argv.slice(1)), run: main });

async function main(options: ClientsOptions): Promise<number> {
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => stop.abort(new DevError(`stopped by ${signal}`)));
  }
  const folder = await installClients(stop.signal);
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const broker = await startBroker(options, path.join(data, 'broker'), stop.signal);
    try {
      const measured = await measureAll(options, { address: broker.address, folder, signal: stop.signal });
      process.stdout.write(`\n${tableOf(measured)}`);
    } finally {
      await broker.close();
    }
  } finally {
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
  return 0;
}

async function installClients(signal: AbortSignal): Promise<string> {
  return await ensureInstalled({ name: 'clients', packages: PACKAGES, signal }, async (folder, step) => {
    writeFileSync(path.join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
    const quiet = ['--no-package-lock', '--no-audit', '--no-fund', '--ignore-scripts'];
    await step('npm', ['install', '--prefix', folder, ...quiet, ...PACKAGES]);
  });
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
): Promise<ValuesByFigure> {
  const measured: ValuesByFigure = new Map();
  let runs = 0;
  const run = async (client: string, measure: Measure): Promise<Record<string, number>> => {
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
  for (const measure of WARM_UP) for (const client of CLIENTS) await run(client, measure);
  for (let round = 0; round < rounds; round++) {
    for (const measure of MEASURES) {
      const first = round % CLIENTS.length;
      for (const client of [...CLIENTS.slice(first), ...CLIENTS.slice(0, first)]) {
        const figures = await run(client, measure);
        process.stderr.write(`round ${round + 1} of ${rounds}, ${client}: ${JSON.stringify(figures)}\n`);
        for (const [name, value] of Object.entries(figures)) {
          const ofFigure = measured.get(name) ?? new Map<string, number[]>();
          measured.set(name, ofFigure.set(client, [...(ofFigure.get(client) ?? []), value]));
        }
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

/** Median, lowest and highest value, and the ratio of the median to that of `@moldau/client`. */
function tableOf(measured: ValuesByFigure): string {
  const lines: string[] = [];
  for (const [figure, clients] of measured) {
    const ours = summarize(clients.get('moldau') ?? [])?.median ?? Number.NaN;
    for (const [client, values] of clients) {
      const { median, lowest, highest } = summarize(values) ?? { median: NaN, lowest: NaN, highest: NaN };
      const digits = figure.endsWith('records/s') ? 0 : 2;
      const [middle, low, high] = [median, lowest, highest].map((value) => value.toFixed(digits));
      const range = `(${low} to ${high})`.padEnd(24);
      lines.push(
        `${figure.padEnd(FIGURE_WIDTH)}${client.padEnd(22)}${middle?.padStart(10)} ${range}${(median / ours).toFixed(2)}`,
      );
    }
  }
  return `${lines.join('\n')}\n`;
}
