import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

const THROUGHPUT_LOADS = ['map', 'count', 'join'] as const;
const LATENCY_LOADS = ['map', 'regroup', 'reduce'] as const;
export type Load = (typeof THROUGHPUT_LOADS | typeof LATENCY_LOADS)[number];

/** Options of `npm run bench -- streams`. */
export interface StreamsOptions {
  readonly loads: readonly Load[];
  readonly isLatency: boolean;
  readonly records: number;
  readonly warmUps: number;
  readonly rounds: number;
  /** Directory for the data of the broker and the state of the applications. */
  readonly data: string;
}

export const STREAMS_USAGE = `Usage: npm run bench -- streams [LOAD...] [options]

Compares @moldau/streams with Kafka Streams at one Moldau broker, exactly once. Each library has one process for each
load, and the two take turns. Prints medians, the range, and the ratio. It needs Linux, and Java with Maven.

  LOAD             map (stateless), count (by key) or join (stream with table); default all
  --latency        measures the time from the send of one record to its committed result, with and without pauses
                   between them. The loads are then map, regroup (repartition and count) and reduce (repartition and
                   a step that depends on the order)
  --records N      records of 100 bytes that each pass reads, default 300000; with --latency 100 at each pace
  --warm-ups N     first passes of each process, which do not count; default 3
  --rounds N       passes that count, default 3
  --data DIR       directory for data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function streamsOptions(argv: string[]): StreamsOptions {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: {
      latency: { type: 'boolean', default: false },
      records: { type: 'string' },
      'warm-ups': { type: 'string', default: '3' },
      rounds: { type: 'string', default: '3' },
      data: { type: 'string', default: '.' },
    },
  });
  const loads: readonly Load[] = values.latency ? LATENCY_LOADS : THROUGHPUT_LOADS;
  const unknown = positionals.find((name) => !loads.some((load) => load === name));
  if (unknown !== undefined)
    throw new DevUsageError(`a load is one of ${loads.join(', ')}, not ${JSON.stringify(unknown)}`);
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    isLatency: values.latency,
    loads: loads.filter((load) => positionals.length === 0 || positionals.includes(load)),
    records: wholeNumber('--records', values.records ?? (values.latency ? '100' : '300000'), 1),
    warmUps: wholeNumber('--warm-ups', values['warm-ups'], 0),
    rounds: wholeNumber('--rounds', values.rounds, 1),
    data: values.data,
  };
}
