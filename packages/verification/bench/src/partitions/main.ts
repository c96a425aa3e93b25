/** npm run bench -- partitions: measures what many partitions cost a cluster of real processes. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { FigureTable } from '../figure-table.ts';
import { printTable } from '../table.ts';
import { measurePartitions } from './measure-partitions.ts';
import { PARTITIONS_USAGE, type PartitionsOptions, partitionsOptions } from './partitions-options.ts';

/** As in the Helm chart. With 100,000 replicas, a broker can need more than the default of 10 s. */
const SHUTDOWN_MS = 30_000;
const SETTINGS = new Map([['controlled.shutdown.timeout.ms', String(SHUTDOWN_MS)]]);
/** An overloaded broker may take six times as long. A kill before that would leave nothing to measure. */
const STOP_MS_MAX = 7 * SHUTDOWN_MS;

await runScript({ usage: PARTITIONS_USAGE, read: (argv) => partitionsOptions(argv.slice(1)), run: main });

async function main(options: PartitionsOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const nodes = { brokers: 3, controllers: 3, port: 0, restart: false, settings: SETTINGS };
    const cluster = await LocalCluster.start({ ...nodes, data, stopDeadlineMs: STOP_MS_MAX });
    try {
      await cluster.untilReady();
      const table = new FigureTable();
      await measurePartitions(cluster, options, (name, value, unit) => {
        process.stderr.write(`${name}: ${value.toFixed(2)} ${unit}\n`);
        table.add(`${options.partitions} partitions`, { [`${name}, ${unit}`]: value });
      });
      await printTable(table.table());
    } finally {
      await cluster.close();
    }
  } finally {
    rmSync(data, { recursive: true });
  }
  return 0;
}
