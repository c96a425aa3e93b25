import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- shards`. */
export interface ShardsOptions {
  readonly shards: number;
  readonly batchRecords: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly warmUpSeconds: number;
  readonly data: string;
}

export const SHARDS_USAGE = `Usage: npm run bench -- shards [options]

Compares the throughput of one broker on one core with that of a unit that has one core for each shard. Replication
factor 1, acks=all, a sync before each acknowledgement. The client repeats prebuilt requests, and runs on any core.
Needs taskset and pgrep.

  --shards N         shards of the unit, default 2
  --batch-records N  records of 1 KiB in a batch, default 16, which is about Kafka's default batch.size
  --rounds N         rounds, in which the two take turns, default 7
  --seconds N        duration of one measurement, default 5
  --warm-up N        seconds of load on each before the first round, default 15
  --data DIR         directory for the data, default the current directory
`;

/** A larger batch would exceed the default of max.message.bytes. */
const BATCH_RECORDS_MAX = 1000;

/** @throws DevUsageError, and what parseArgs throws */
export function shardsOptions(argv: string[]): ShardsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      shards: { type: 'string', default: '2' },
      'batch-records': { type: 'string', default: '16' },
      rounds: { type: 'string', default: '7' },
      seconds: { type: 'string', default: '5' },
      'warm-up': { type: 'string', default: '15' },
      data: { type: 'string', default: '.' },
    },
  });
  const batchRecords = wholeNumber('--batch-records', values['batch-records'], 1);
  if (batchRecords > BATCH_RECORDS_MAX) throw new DevUsageError(`--batch-records must be at most ${BATCH_RECORDS_MAX}`);
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    shards: wholeNumber('--shards', values.shards, 2),
    batchRecords,
    rounds: wholeNumber('--rounds', values.rounds, 1),
    seconds: wholeNumber('--seconds', values.seconds, 1),
    warmUpSeconds: wholeNumber('--warm-up', values['warm-up'], 1),
    data: values.data,
  };
}
