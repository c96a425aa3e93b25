import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- partitions`. */
export interface PartitionsOptions {
  readonly partitions: number;
  /** Whether librdkafka sends the records, instead of `@moldau/client`. */
  readonly librdkafka: boolean;
  /** Duration of each measurement at a steady rate or at rest. */
  readonly seconds: number;
  /** Directory for the files of the cluster. */
  readonly data: string;
}

/** Partitions of the small cluster with which the large one is compared. */
export const FEW_PARTITIONS = 6;

export const PARTITIONS_USAGE: string = `Usage: npm run bench -- partitions [options]

Starts three controllers and three brokers, each in its own process, and creates partitions with three replicas. Prints
what they cost: creation, a record into each, memory, processor time at rest and under a light load, a kill -9, a restart
and a clean stop. The light load also runs before, on ${FEW_PARTITIONS} partitions.

  --partitions N   partitions of the cluster, default 10000
  --librdkafka     instead, measure rounds in which librdkafka sends a request for each partition, the cluster at rest,
                   and a round that begins with a kill -9; installs confluent-kafka, and needs Python
  --seconds N      duration of each measurement under load or at rest, default 30: a shorter one may miss the checkpoints
  --data DIR       directory for the cluster's data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function partitionsOptions(argv: string[]): PartitionsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      partitions: { type: 'string', default: '10000' },
      librdkafka: { type: 'boolean', default: false },
      seconds: { type: 'string', default: '30' },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    partitions: wholeNumber('--partitions', values.partitions, FEW_PARTITIONS + 1),
    seconds: wholeNumber('--seconds', values.seconds, 1),
    librdkafka: values.librdkafka,
    data: values.data,
  };
}
