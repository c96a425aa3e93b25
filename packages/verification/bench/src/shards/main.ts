/** npm run bench -- shards: measures how the throughput of a machine grows with its shards and cores. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { counted } from '@moldau/base';
import { runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { summarize } from '../against/statistics.ts';
import { FigureTable } from '../figure-table.ts';
import { allowedCores } from '../storage/separate-cores.ts';
import { printTable } from '../table.ts';
import { startPinnedUnit } from './pinned-unit.ts';
import { SHARDS_USAGE, type ShardsOptions, shardsOptions } from './shards-options.ts';

/** Share of their cores below which the shards have mostly waited for something else. */
const BUSY_SHARE_MIN = 0.8;

await runScript({ usage: SHARDS_USAGE, read: (argv) => shardsOptions(argv.slice(1)), run: main });

async function main(options: ShardsOptions): Promise<number> {
  const cores = allowedCores().slice(0, options.shards);
  if (cores.length < options.shards)
    throw new DevError(`${options.shards} shards need as many cores, and this process may use ${cores.length}`);
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    await compare(cores, { ...options, data });
  } finally {
    rmSync(data, { recursive: true });
  }
  return 0;
}

async function compare(cores: readonly number[], options: ShardsOptions): Promise<void> {
  await using alone = await startPinnedUnit(cores.slice(0, 1), options);
  await using several = await startPinnedUnit(cores, options);
  const sides = [
    { unit: alone, shards: 1, usedCores: [] as number[] },
    { unit: several, shards: cores.length, usedCores: [] as number[] },
  ];
  const table = new FigureTable();
  for (const { unit } of sides) await unit.measure(options.warmUpSeconds);
  for (let round = 1; round <= options.rounds; round++) {
    for (const { unit, shards, usedCores } of round % 2 === 1 ? sides : sides.toReversed()) {
      const { megabytesPerSecond, serverCores, clientCores } = await unit.measure(options.seconds);
      const figures = {
        'producing, MB/s': megabytesPerSecond,
        'processor time of the shards, s/GB': (1000 * serverCores) / megabytesPerSecond,
        'cores that the shards used': serverCores,
        'cores that the client used': clientCores,
      };
      usedCores.push(serverCores);
      table.add(counted(shards, 'shard'), figures);
      process.stderr.write(`round ${round}, ${counted(shards, 'shard')}: ${JSON.stringify(figures)}\n`);
    }
  }
  const notes = sides
    .filter(({ shards, usedCores }) => (summarize(usedCores)?.median ?? 0) < shards * BUSY_SHARE_MIN)
    .map(
      ({ shards }) =>
        `${counted(shards, 'shard')} left processor time unused, and waited for the disk, the client or another program.`,
    );
  await printTable({ ...table.table({ baseline: counted(1, 'shard'), isPaired: true }), notes });
}
