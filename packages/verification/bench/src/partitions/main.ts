/** npm run bench -- partitions: measures what many partitions cost a cluster of real processes. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { measurePartitions } from './measure-partitions.ts';
import { PARTITIONS_USAGE, type PartitionsOptions, partitionsOptions } from './partitions-options.ts';

await runScript({ usage: PARTITIONS_USAGE, read: (argv) => partitionsOptions(argv.slice(1)), run: main });

async function main(options: PartitionsOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 3, port: 0, restart: false });
    try {
      await cluster.untilReady();
      await measurePartitions(cluster, options, (name, value, unit) => {
        process.stdout.write(`${name.padEnd(70)} ${value.toFixed(unit === '' ? 0 : 2).padStart(10)} ${unit}\n`);
      });
    } finally {
      await cluster.close();
    }
  } finally {
    rmSync(data, { recursive: true });
  }
  return 0;
}
