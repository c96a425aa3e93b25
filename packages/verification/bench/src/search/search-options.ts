import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- search`. */
export interface SearchOptions {
  readonly records: number;
  readonly partitions: number;
  /** The program of the browser. */
  readonly chromium: string;
  /** Directory for the files of the cluster. */
  readonly data: string;
}

export const SEARCH_USAGE = `Usage: npm run bench -- search [options]

Fills a topic of a local cluster with JSON records of about 150 bytes, and searches all of it through the console's page
in Chromium, with several filters. Prints the time, the events of progress, the peak memory of the console and of the
browser, and the latency of another request meanwhile. It needs Linux.

  --records N      default 10000000
  --partitions N   default 6
  --chromium FILE  the browser, default /usr/bin/chromium
  --data DIR       directory for the cluster's data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function searchOptions(argv: string[]): SearchOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      records: { type: 'string', default: '10000000' },
      partitions: { type: 'string', default: '6' },
      chromium: { type: 'string', default: '/usr/bin/chromium' },
      data: { type: 'string', default: '.' },
    },
  });
  const { chromium, data } = values;
  if (data === '') throw new DevUsageError('--data must not be empty');
  if (!existsSync(chromium))
    throw new DevUsageError(`${chromium} does not exist: install Chromium, or name it with --chromium`);
  return {
    records: wholeNumber('--records', values.records, 1),
    partitions: wholeNumber('--partitions', values.partitions, 1),
    chromium,
    data,
  };
}
