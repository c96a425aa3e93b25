/** npm run bench -- paired: compares what a batch costs the servers of two checkouts. */

import { mkdirSync } from 'node:fs';
import { runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { stopSignal } from '../stop-signal.ts';
import { PAIRED_USAGE, type PairedOptions, pairedOptions } from './paired-options.ts';
import { type Round, runRound } from './round.ts';
import { tableOf } from './table.ts';

await runScript({ usage: PAIRED_USAGE, read: (argv) => pairedOptions(argv.slice(1)), run: main });

async function main(options: PairedOptions): Promise<number> {
  if (process.platform !== 'linux') throw new DevError('this benchmark reads /proc, so it needs Linux');
  const signal = stopSignal();
  mkdirSync(options.data, { recursive: true });
  const batch = await options.load.batch();
  const { a, b } = options.checkouts;
  process.stdout.write(`A is ${a}, B is ${b}; a batch has ${batch.length} bytes\n`);
  const rounds: Round[] = [];
  try {
    while (rounds.length < options.rounds) {
      const round = await runRound({ ...options, batch, swapped: rounds.length % 2 === 1, signal });
      rounds.push(round);
      process.stderr.write(`${tableOf([round])[1]}   round ${rounds.length} of ${options.rounds}\n`);
    }
  } finally {
    if (rounds.length > 0) process.stdout.write(`\n${tableOf(rounds).join('\n')}\n`);
  }
  return 0;
}
