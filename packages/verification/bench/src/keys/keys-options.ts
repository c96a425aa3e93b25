import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- keys`. {@link KEYS_USAGE} explains them. */
export interface KeysOptions {
  readonly rounds: number;
  readonly warmUpRounds: number;
  readonly reads: number;
  readonly fewKeys: number;
  readonly manyKeys: number;
  readonly histories: number;
  readonly records: number;
  readonly valueBytes: number;
  readonly data: string;
}

export const KEYS_USAGE = `Usage: npm run bench -- keys [options]

Measures one partition with three replicas among few and many keys: a key's history, memory, failover, restart, and the
rebuild of the index. Prints medians and their range. It needs Linux.

  --rounds N       default 3
  --warm-up N      rounds that do not count, default 2
  --reads N        of each round, default 500
  --data DIR       directory for the servers' data, default the current directory
  --few N          keys of the small topic, default 100000
  --many N         keys of the large topic, default 10000000
  --histories N    keys of each topic that have a history and are read, default 100000; the others have one record
  --records N      of each history, spread through the log, default 4
  --bytes N        of each value, default 16
`;

/** @throws DevUsageError, and what parseArgs throws */
export function keysOptions(argv: string[]): KeysOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      rounds: { type: 'string', default: '3' },
      'warm-up': { type: 'string', default: '2' },
      reads: { type: 'string', default: '500' },
      data: { type: 'string', default: '.' },
      few: { type: 'string', default: '100000' },
      many: { type: 'string', default: '10000000' },
      histories: { type: 'string', default: '100000' },
      records: { type: 'string', default: '4' },
      bytes: { type: 'string', default: '16' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const fewKeys = wholeNumber('--few', values.few, 1);
  return {
    rounds: wholeNumber('--rounds', values.rounds, 1),
    warmUpRounds: wholeNumber('--warm-up', values['warm-up'], 0),
    reads: wholeNumber('--reads', values.reads, 1),
    fewKeys,
    manyKeys: wholeNumber('--many', values.many, fewKeys + 1),
    histories: wholeNumber('--histories', values.histories, 1),
    records: wholeNumber('--records', values.records, 1),
    valueBytes: wholeNumber('--bytes', values.bytes, 1),
    data: values.data,
  };
}
