import { parseArgs } from 'node:util';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench`. */
export interface BenchOptions {
  readonly seconds: number;
  /** Directory for data. The benchmark measures its disk, and the cluster writes to it. */
  readonly data: string;
  /** Format on stdout. With `json`, a readable table goes to stderr during the run. */
  readonly output: 'table' | 'json';
  /** File to which the JSON document is also written. */
  readonly json: string | undefined;
}

export const BENCH_USAGE = `Usage: npm run bench -- [options]
       npm run bench -- faults [options]
       npm run bench -- features [GROUP | GROUP.ROW]... [options]
       npm run bench -- full-load [options]
       npm run bench -- keys [options]
       npm run bench -- page [options]
       npm run bench -- search [options]
       npm run bench -- shards [options]
       npm run bench -- storage [options]
       npm run bench -- backup [options]
       npm run bench -- --against kafka,nats [options]

Without a command, measures a local cluster of three brokers, and the limits of this machine's disk and network.
"features" measures each feature through each interface beside a peer, "search" searches ten million records in the
console, and "--against" compares Moldau with other systems.
"faults" measures how long a sick part stops partitions, and "full-load" checks that no busy broker is demoted.
"keys" measures a key's history, failover and rebuild among ten million keys.
"page" measures the tables of the performance page. Add --help to these for their options.

  --seconds N      duration of each measurement, default 10
  --data DIR       directory for data, whose disk is measured; default the current directory
  -o, --output F   table (default) or json, which prints one JSON document to stdout
  --json FILE      write the JSON document to this file
`;

/** @throws DevUsageError, and what parseArgs throws */
export function benchOptions(argv: string[]): BenchOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      seconds: { type: 'string', default: '10' },
      data: { type: 'string', default: '.' },
      output: { type: 'string', short: 'o', default: 'table' },
      json: { type: 'string' },
    },
  });
  const { data, output, json } = values;
  const seconds = Number(values.seconds);
  if (!(seconds > 0))
    throw new DevUsageError(`--seconds must be a number greater than 0, not ${JSON.stringify(values.seconds)}`);
  if (output !== 'table' && output !== 'json') {
    throw new DevUsageError(`--output must be table or json, not ${JSON.stringify(output)}`);
  }
  if (data === '') throw new DevUsageError('--data must not be empty');
  return { seconds, data, output, json };
}
