/** npm run bench -- search: measures searches over a large topic, from the page of the console. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { chromium } from 'playwright-core';
import { startConsoleProcess } from './console-process.ts';
import { measureSearch, type SearchMeasurement } from './measure-search.ts';
import { fillTopic, searchesOf } from './orders.ts';
import { SEARCH_USAGE, type SearchOptions, searchOptions } from './search-options.ts';

const MIB = 1024 * 1024;
const COLUMNS = [
  'seconds',
  'records/s',
  'events',
  'gap ms',
  'console MiB',
  'browser MiB',
  'other p50 ms',
  'other max ms',
];

await runScript({ usage: SEARCH_USAGE, read: (argv) => searchOptions(argv.slice(1)), run: main });

async function main(options: SearchOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 1, port: 0, restart: false });
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    process.stdout.write(`writing ${options.records} records to ${options.partitions} partitions\n`);
    await fillTopic(client, options);
    await using server = await startConsoleProcess(cluster.bootstrap);
    await using browser = await chromium.launch({ executablePath: options.chromium });
    writeRow('filter', COLUMNS);
    for (const search of searchesOf(options.records))
      writeRow(search.name, cellsOf(await measureSearch(browser, server, search), options.records));
    process.stdout.write('gap: the longest time between events; MiB: peaks; other: another request meanwhile\n');
  } finally {
    await cluster.close();
    rmSync(data, { recursive: true });
  }
  return 0;
}

function cellsOf(measured: SearchMeasurement, records: number): string[] {
  const { seconds, events, gapMsMax, serverBytesMax, browserBytesMax, latencyMs } = measured;
  const whole = [
    records / seconds,
    events,
    gapMsMax,
    serverBytesMax / MIB,
    browserBytesMax / MIB,
    latencyMs.p50,
    latencyMs.max,
  ];
  return [seconds.toFixed(1), ...whole.map((value) => value.toFixed(0))];
}

function writeRow(name: string, cells: readonly string[]): void {
  process.stdout.write(`${name.padEnd(22)}${cells.map((cell) => cell.padStart(14)).join('')}\n`);
}
