/** npm run bench -- search: measures searches over a large topic, from the page of the console. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { chromium } from 'playwright-core';
import { FigureTable } from '../figure-table.ts';
import { printTable } from '../table.ts';
import { startConsoleProcess } from './console-process.ts';
import { measureSearch, type SearchMeasurement } from './measure-search.ts';
import { fillTopic, searchesOf } from './orders.ts';
import { SEARCH_USAGE, type SearchOptions, searchOptions } from './search-options.ts';

const MIB = 1024 * 1024;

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
    const table = new FigureTable();
    for (const search of searchesOf(options.records))
      table.add(search.name, figuresOf(await measureSearch(browser, server, search), options.records));
    await printTable(table.table());
  } finally {
    await cluster.close();
    rmSync(data, { recursive: true });
  }
  return 0;
}

function figuresOf(measured: SearchMeasurement, records: number): Record<string, number> {
  const { seconds, events, gapMsMax, serverBytesMax, browserBytesMax, latencyMs } = measured;
  return {
    seconds,
    'records/s': records / seconds,
    'events of progress': events,
    'longest time between events, ms': gapMsMax,
    'peak memory of the console, MiB': serverBytesMax / MIB,
    'peak memory of the browser, MiB': browserBytesMax / MIB,
    'another request meanwhile, p50, ms': latencyMs.p50,
    'the slowest of those, ms': latencyMs.max,
  };
}
