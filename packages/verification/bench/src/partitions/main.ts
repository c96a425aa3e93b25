/** npm run bench -- partitions: measures what many partitions cost a cluster of real processes. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { FigureTable } from '../figure-table.ts';
import { printTable } from '../table.ts';
import { measurePartitions } from './measure-partitions.ts';
import { PARTITIONS_USAGE, type PartitionsOptions, partitionsOptions } from './partitions-options.ts';

/** An overloaded broker may take a minute to stop. A kill before that would leave nothing to measure. */
const STOP_MS_MAX = 70_000;

await runScript({ usage: PARTITIONS_USAGE, read: (argv) => partitionsOptions(argv.slice(1)), run: main });

async function main(options: PartitionsOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const nodes = { brokers: 3, controllers: 3, port: 0, restart: false };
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
