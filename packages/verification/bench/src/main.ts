/**
 * npm run bench: measures a cluster of three brokers and the limits of this machine in the same run. It is a benchmark,
 * not a test: it does not fail because something is slow.
 */

import { mkdirSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { arch, availableParallelism, cpus } from 'node:os';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { BENCH_USAGE, type BenchOptions, benchOptions } from './bench-options.ts';
import { measureLatency, measureThroughput } from './cluster-bench.ts';
import type { Figure } from './raw/figures.ts';
import { measureDisk } from './raw/raw-disk.ts';
import { measureNetwork } from './raw/raw-network.ts';
import { STOP_SIGNALS } from './stop-signal.ts';

/** Maximum duration of each measurement of the machine's limits. They are stable at once. */
const RAW_MS_MAX = 2_000;
/** Type of tmpfs in the result of statfs on Linux. */
const TMPFS_TYPE = 0x01021994;

// A benchmark without a handler of its own must still exit, because only that ends the servers that it has started.
for (const name of STOP_SIGNALS) process.on(name, () => process.listenerCount(name) === 1 && process.exit(1));

// These benchmarks have their own options.
if (process.argv[2] === 'backup') await import('./backup/main.ts');
else if (process.argv[2] === 'faults') await import('./faults/main.ts');
else if (process.argv[2] === 'features') await import('./features/main.ts');
else if (process.argv[2] === 'full-load') await import('./full-load/main.ts');
else if (process.argv[2] === 'keys') await import('./keys/main.ts');
else if (process.argv[2] === 'page') await import('./page/main.ts');
else if (process.argv[2] === 'paired') await import('./paired/main.ts');
else if (process.argv[2] === 'partitions') await import('./partitions/main.ts');
else if (process.argv[2] === 'search') await import('./search/main.ts');
else if (process.argv[2] === 'shards') await import('./shards/main.ts');
else if (process.argv[2] === 'storage') await import('./storage/main.ts');
else if (process.argv[2] === 'tail') await import('./tail/main.ts');
else if (process.argv.some((word) => /^--against(=|$)/.test(word))) await import('./against/main.ts');
else await runScript({ usage: BENCH_USAGE, read: benchOptions, run: main });

async function main(options: BenchOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  const out = options.output === 'json' ? process.stderr : process.stdout;
  if (statfsSync(data).type === TMPFS_TYPE)
    process.stderr.write(
      `${data} is in memory, where a flush costs nothing: choose a directory on a disk with --data DIR\n`,
    );
  const figures: Figure[] = [];
  const report = (...measured: Figure[]): void => {
    for (const figure of measured) {
      figures.push(figure);
      out.write(`${figure.name.padEnd(70)} ${figure.value.toFixed(2).padStart(10)} ${figure.unit}\n`);
    }
  };
  try {
    await measure(data, options.seconds * 1_000, report);
  } finally {
    rmSync(data, { recursive: true });
  }
  const machine = { cpu: cpus()[0]?.model, cores: availableParallelism(), arch: arch(), node: process.version };
  const document = `${JSON.stringify({ machine, seconds: options.seconds, figures }, undefined, 2)}\n`;
  if (options.json !== undefined) writeFileSync(options.json, document);
  // Writes to a pipe are asynchronous, and the process ends when this function returns.
  if (options.output === 'json') await new Promise<void>((resolve) => process.stdout.write(document, () => resolve()));
  return 0;
}

async function measure(data: string, durationMs: number, report: (...measured: Figure[]) => void): Promise<void> {
  const rawMs = Math.min(RAW_MS_MAX, durationMs);
  report(...(await measureDisk(data, rawMs)));
  report(...(await measureNetwork(rawMs)));
  const cluster = await LocalCluster.start({
    data: path.join(data, 'cluster'),
    brokers: 3,
    controllers: 3,
    port: 0,
    restart: false,
  });
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    for (const durability of ['flushed', 'replicated'] as const) {
      report(await measureThroughput(client, durability, durationMs));
      report(...(await measureLatency(client, durability, durationMs)));
    }
  } finally {
    await cluster.close();
  }
}
