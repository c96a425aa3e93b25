import path from 'node:path';
import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { LOADS, type Load } from './loads.ts';

/** Options of `npm run bench -- paired`. {@link PAIRED_USAGE} explains them. */
export interface PairedOptions {
  readonly checkouts: { readonly a: string; readonly b: string };
  readonly load: Load;
  readonly tls: boolean;
  readonly together: boolean;
  readonly counts: boolean;
  readonly rounds: number;
  readonly warmUpSeconds: number;
  readonly seconds: number;
  readonly plantedPercent: number | undefined;
  readonly data: string;
}

export const PAIRED_USAGE: string = `Usage: npm run bench -- paired CHECKOUT_A CHECKOUT_B [options]

Starts a cluster from each checkout, and gives both the same load in short slices. Prints what a batch costs the servers
of each, and the ratio of B to A with its 95 % confidence interval. Each round starts new clusters. It needs Linux, and
both checkouts need their dependencies installed.

  --load NAME      default batches
${[...LOADS].map(([name, { description }]) => `      ${name.padEnd(13)}${description}`).join('\n')}
  --tls            TLS for the client and between the nodes
  --together       load both sides at the same time, not in turns: less noise, but no throughput and no latency
  --counts         count system calls, allocations and copies, and measure no time; needs perf and root
  --rounds N       default 6, with --counts 1; an interval needs at least 2
  --warm-up N      seconds of load before each measurement, default 15, with --counts 4
  --seconds N      seconds of each measurement, default 10, with --counts 4
  --plant PERCENT  check the method: the nodes of B waste this share of their processor time
  --data DIR       directory for the clusters' data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function pairedOptions(argv: string[]): PairedOptions {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: {
      load: { type: 'string', default: 'batches' },
      tls: { type: 'boolean', default: false },
      together: { type: 'boolean', default: false },
      counts: { type: 'boolean', default: false },
      rounds: { type: 'string' },
      'warm-up': { type: 'string' },
      seconds: { type: 'string' },
      plant: { type: 'string' },
      data: { type: 'string', default: '.' },
    },
  });
  const { tls, together, counts, plant, data } = values;
  const [a, b] = positionals;
  if (!a || !b || positionals.length > 2) throw new DevUsageError('name the directories of exactly two checkouts');
  const load = LOADS.get(values.load);
  if (!load)
    throw new DevUsageError(`--load is one of ${[...LOADS.keys()].join(', ')}, not ${JSON.stringify(values.load)}`);
  if (counts && plant !== undefined) throw new DevUsageError('--plant wastes time, which --counts does not measure');
  if (data === '') throw new DevUsageError('--data must not be empty');
  return {
    checkouts: { a: path.resolve(a), b: path.resolve(b) },
    load,
    tls,
    together,
    counts,
    rounds: wholeNumber('--rounds', values.rounds ?? (counts ? '1' : '6'), 1),
    warmUpSeconds: wholeNumber('--warm-up', values['warm-up'] ?? (counts ? '4' : '15'), 0),
    seconds: wholeNumber('--seconds', values.seconds ?? (counts ? '4' : '10'), 1),
    plantedPercent: plant === undefined ? undefined : wholeNumber('--plant', plant, 1),
    data,
  };
}
