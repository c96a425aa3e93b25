import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- compaction`. */
export interface CompactionOptions {
  /** Number of records in the compacted topic. The other one gets a fifth. */
  readonly records: number;
  /** Number of different keys. */
  readonly keys: number;
  /** Maximum number of records per second. */
  readonly rate: number;
  /** Directory for the files of the cluster. */
  readonly data: string;
}

export const COMPACTION_USAGE = `Usage: npm run bench -- compaction [options]

Writes the same load to a topic that is not compacted and to one that is, on a cluster of three brokers. Prints the
throughput, the latency of records that are sent at the same time, and the size on disk. Then reads the compacted topic
and checks the last value of each key.

  --records N      records in the compacted topic, default 10000000; the other one gets a fifth
  --keys N         different keys, default 100000
  --rate N         records per second, default 50000
  --data DIR       directory for the cluster's data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function compactionOptions(argv: string[]): CompactionOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      records: { type: 'string', default: '10000000' },
      keys: { type: 'string', default: '100000' },
      rate: { type: 'string', default: '50000' },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    records: wholeNumber('--records', values.records, 1),
    keys: wholeNumber('--keys', values.keys, 1),
    rate: wholeNumber('--rate', values.rate, 1),
    data: values.data,
  };
}
