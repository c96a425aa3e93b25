import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { SCENARIOS, type Scenario } from '../jobs-run/driver.ts';

/** Options of `npm run bench -- jobs`. */
export interface JobsOptions {
  readonly scenarios: readonly Scenario[];
  /** The sizes of Moldau's clusters. */
  readonly brokers: readonly number[];
  readonly concurrency: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly data: string;
}

export const JOBS_USAGE = `Usage: npm run bench -- jobs [options]

Compares a declared queue with BullMQ on Redis with appendfsync always: jobs a second, and the time from send to start.
The systems take turns after a warm-up. Prints medians, the range, and the ratio to BullMQ. Needs micromamba.

  --scenario NAME   plain; delayed, beside a million delayed jobs; or ordered, with 10,000 keys, which BullMQ runs
                    without order. Default: all three
  --brokers N       1 or 3, default both
  --concurrency N   of the worker, default 200
  --rounds N        default 5
  --seconds N       duration of each measurement, default 3
  --data DIR        directory for the servers' data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function jobsOptions(argv: string[]): JobsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      scenario: { type: 'string' },
      brokers: { type: 'string' },
      concurrency: { type: 'string', default: '200' },
      rounds: { type: 'string', default: '5' },
      seconds: { type: 'string', default: '3' },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    scenarios: chosen('--scenario', SCENARIOS, values.scenario),
    brokers: chosen('--brokers', [1, 3], values.brokers),
    concurrency: wholeNumber('--concurrency', values.concurrency, 1),
    rounds: wholeNumber('--rounds', values.rounds, 1),
    seconds: wholeNumber('--seconds', values.seconds, 1),
    data: values.data,
  };
}

function chosen<T>(flag: string, all: readonly T[], given: string | undefined): T[] {
  const found = all.filter((each) => given === undefined || String(each) === given);
  if (found.length === 0) throw new DevUsageError(`${flag} must be ${all.join(' or ')}, not ${JSON.stringify(given)}`);
  return found;
}
