import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

const PARTS = ['etcd', 'nats', 'moldau', 'history'] as const;

/** Options of `npm run bench -- keys`. {@link KEYS_USAGE} explains them. */
export interface KeysOptions {
  readonly parts: readonly (typeof PARTS)[number][];
  readonly partitions: number;
  readonly rounds: number;
  readonly warmUpRounds: number;
  readonly durationMs: number;
  readonly fewKeys: number;
  readonly manyKeys: number;
  readonly histories: number;
  readonly records: number;
  readonly valueBytes: number;
  readonly data: string;
}

export const KEYS_USAGE = `Usage: npm run bench -- keys [PART...] [options]

Measures state by key with three replicas that sync. Prints medians and their range. It needs Linux. Default: all parts.

  etcd, nats, moldau   conditional writes and fresh reads, in turns after a warm-up; the first two need Go
  history              Moldau alone, among few and many keys: a key's history, memory, failover, restart, and rebuild

  --partitions N   of Moldau's topic in the comparison; default 1, as etcd and a bucket of NATS have one log
  --rounds N       default 3
  --warm-up N      rounds that do not count, default 2
  --seconds N      duration of each measurement, default 2
  --data DIR       directory for the servers' data, default the current directory

For history, which uses one partition:
  --few N          keys of the small topic, default 100000
  --many N         keys of the large topic, default 10000000
  --histories N    keys of each topic that have a history and are read, default 100000; the others have one record
  --records N      of each history, spread through the log, default 4
  --bytes N        of each value, default 16
`;

/** @throws DevUsageError, and what parseArgs throws */
export function keysOptions(argv: string[]): KeysOptions {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: {
      partitions: { type: 'string', default: '1' },
      rounds: { type: 'string', default: '3' },
      'warm-up': { type: 'string', default: '2' },
      seconds: { type: 'string', default: '2' },
      data: { type: 'string', default: '.' },
      few: { type: 'string', default: '100000' },
      many: { type: 'string', default: '10000000' },
      histories: { type: 'string', default: '100000' },
      records: { type: 'string', default: '4' },
      bytes: { type: 'string', default: '16' },
    },
  });
  const unknown = positionals.find((word) => !PARTS.some((part) => part === word));
  if (unknown !== undefined)
    throw new DevUsageError(`a part is one of ${PARTS.join(', ')}, not ${JSON.stringify(unknown)}`);
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const fewKeys = wholeNumber('--few', values.few, 1);
  return {
    parts: PARTS.filter((part) => positionals.length === 0 || positionals.includes(part)),
    partitions: wholeNumber('--partitions', values.partitions, 1),
    rounds: wholeNumber('--rounds', values.rounds, 1),
    warmUpRounds: wholeNumber('--warm-up', values['warm-up'], 0),
    durationMs: 1000 * wholeNumber('--seconds', values.seconds, 1),
    fewKeys,
    manyKeys: wholeNumber('--many', values.many, fewKeys + 1),
    histories: wholeNumber('--histories', values.histories, 1),
    records: wholeNumber('--records', values.records, 1),
    valueBytes: wholeNumber('--bytes', values.bytes, 1),
    data: values.data,
  };
}
