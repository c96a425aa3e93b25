import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';

/** Options of `npm run failover`. */
export interface FailoverOptions {
  readonly rounds: number;
  /** Records per second. */
  readonly rate: number;
  /** Whether the supervisor restarts killed nodes after 300 ms. */
  readonly supervised: boolean;
  /** Whether all brokers are killed together instead of one node after another. */
  readonly allAtOnce: boolean;
}

export const FAILOVER_USAGE = `Usage: npm run failover -- [options]

Produces to a local cluster while nodes are killed with -9 and started again, then reads everything back.

  --rounds N      kills of each kind (default 10)
  --rate N        records per second (default 3000)
  --supervised    restart killed nodes after 300 ms
  --all-at-once   kill all brokers together
`;

/** @throws DevUsageError, or an error of parseArgs */
export function failoverOptions(argv: string[]): FailoverOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      rounds: { type: 'string', default: '10' },
      rate: { type: 'string', default: '3000' },
      supervised: { type: 'boolean', default: false },
      'all-at-once': { type: 'boolean', default: false },
    },
  });
  return {
    // With 0 rounds, a run would pass without a kill.
    rounds: wholeNumber('--rounds', values.rounds, 1),
    rate: wholeNumber('--rate', values.rate, 1),
    supervised: values.supervised,
    allAtOnce: values['all-at-once'],
  };
}
