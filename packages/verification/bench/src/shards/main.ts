/** npm run bench -- shards: measures how the throughput of a machine grows with its shards and cores. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { counted, present } from '@moldau/base';
import { runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { type Summary, summarize } from '../against/statistics.ts';
import { allowedCores } from '../storage/separate-cores.ts';
import { type Measurement, startPinnedUnit } from './pinned-unit.ts';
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
  const [few, many]: [Measurement[], Measurement[]] = [[], []];
  const sides = [
    { unit: alone, shards: 1, rounds: few },
    { unit: several, shards: cores.length, rounds: many },
  ];
  for (const { unit } of sides) await unit.measure(options.warmUpSeconds);
  for (let round = 1; round <= options.rounds; round++) {
    for (const { unit, shards, rounds } of round % 2 === 1 ? sides : sides.toReversed()) {
      const measured = await unit.measure(options.seconds);
      rounds.push(measured);
      print(`round ${round}`, shards, measured);
    }
  }
  for (const { shards, rounds } of sides) {
    const median = (field: keyof Measurement): number => summaryOf(rounds.map((each) => each[field])).median;
    const serverCores = median('serverCores');
    print('median', shards, {
      megabytesPerSecond: median('megabytesPerSecond'),
      serverCores,
      clientCores: median('clientCores'),
    });
    if (serverCores < shards * BUSY_SHARE_MIN)
      process.stdout.write(
        '          the server left its cores partly unused: the disk, the client or another program limited it\n',
      );
  }
  const { median, lowest, highest } = summaryOf(
    many.map((each, round) => each.megabytesPerSecond / present(few[round], 'both ran each round').megabytesPerSecond),
  );
  process.stdout.write(
    `${cores.length} shards to 1: ${median.toFixed(2)}x, the median of rounds from ${lowest.toFixed(2)}x to ${highest.toFixed(2)}x\n`,
  );
}

function summaryOf(values: readonly number[]): Summary {
  return present(summarize(values), 'a run has a round');
}

function print(label: string, shards: number, { megabytesPerSecond, serverCores, clientCores }: Measurement): void {
  const clientPercent = (100 * clientCores) / (clientCores + serverCores);
  const columns = [
    label.padEnd(8),
    counted(shards, 'shard').padEnd(9),
    `${megabytesPerSecond.toFixed(1).padStart(7)} MB/s`,
    `server ${serverCores.toFixed(2)} cores, ${((1000 * serverCores) / megabytesPerSecond).toFixed(2)} s/GB`,
    `client ${clientCores.toFixed(2)} cores, ${clientPercent.toFixed(0)} % of both`,
  ];
  process.stdout.write(`${columns.join('  ')}\n`);
}
