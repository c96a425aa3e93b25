/** npm run bench -- tail: shows how much of the slowest responses is due to the machine, and how much to the brokers. */

import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { runScript, wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { FigureTable } from '../figure-table.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { measureTail } from './measure-tail.ts';

const USAGE = `Usage: npm run bench -- tail CHECKOUT... [options]

Gives a cluster of each checkout full load, and then 1,000 records a second, while retention deletes and checkpoints run.
Beside the records, it makes bare synced writes to the same disk. Ratios refer to the first checkout. It needs Linux, and
the checkouts need their dependencies installed.

  --rounds N       default 3
  --seconds N      duration of each load, default 35
  --data DIR       directory for the clusters' data, default the current directory
`;

interface Options {
  readonly checkouts: readonly string[];
  readonly rounds: number;
  readonly seconds: number;
  readonly data: string;
}

await runScript({ usage: USAGE, read, run: main });

function read(argv: string[]): Options {
  const { values, positionals } = parseArgs({
    args: argv.slice(1),
    allowPositionals: true,
    options: {
      rounds: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '35' },
      data: { type: 'string', default: '.' },
    },
  });
  if (positionals.length === 0) throw new DevUsageError('name the directory of at least one checkout');
  return {
    checkouts: positionals,
    rounds: wholeNumber('--rounds', values.rounds, 1),
    seconds: wholeNumber('--seconds', values.seconds, 10),
    data: path.resolve(values.data),
  };
}

async function main({ checkouts, rounds, seconds, data }: Options): Promise<number> {
  const signal = stopSignal();
  mkdirSync(data, { recursive: true });
  const table = new FigureTable();
  for (let round = 0; round < rounds; round++) {
    for (const checkout of round % 2 === 0 ? checkouts : checkouts.toReversed()) {
      const report = (line: string): boolean => process.stderr.write(`${checkout}, round ${round + 1}: ${line}\n`);
      table.add(checkout, await measureTail({ checkout: path.resolve(checkout), seconds, data, report, signal }));
    }
  }
  await printTable(table.table({ baseline: checkouts[0] }));
  return 0;
}
