import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import type { Row } from '../features-run/row.ts';
import { GROUPS } from './groups.ts';

/** Options of `npm run bench -- features`. */
export interface FeaturesOptions {
  /** The chosen rows of each group that has some. */
  readonly groups: readonly (readonly [group: string, rows: readonly Row[]])[];
  readonly checkout: string | undefined;
  readonly before: string | undefined;
  readonly rounds: number;
  readonly isQuick: boolean;
  readonly data: string;
}

export const FEATURES_USAGE: string = `Usage: npm run bench -- features [GROUP | GROUP.ROW]... [options]

Measures each feature through the interfaces that users call, with a small and a ten times larger input, beside a peer or
a floor. The sides take turns after a warm-up. Default: all rows. It needs Linux, Java with Maven, Go, micromamba and
Debian's PostgreSQL. The exit code is 1 if a side fails, unless it is that of --before.

  --before DIR     another installed checkout, as a further side; it is only read
  --checkout DIR   the installed checkout to measure, default this one
  --rounds N       default 3
  --quick          a trial: one round, and no warm-up
  --data DIR       directory for the servers' data, default the current directory

${Object.entries(GROUPS)
  .map(([group, rows]) => `  ${group.padEnd(9)}${rows.map(({ name }) => name).join(' ')}\n`)
  .join('')}`;

/** @throws DevUsageError, and what parseArgs throws */
export function featuresOptions(argv: string[]): FeaturesOptions {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: {
      before: { type: 'string' },
      checkout: { type: 'string' },
      rounds: { type: 'string', default: '3' },
      quick: { type: 'boolean', default: false },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const chosenBy = (words: readonly string[]): FeaturesOptions['groups'] =>
    Object.entries(GROUPS)
      .map(
        ([group, rows]) =>
          [group, rows.filter(({ name }) => words.includes(group) || words.includes(`${group}.${name}`))] as const,
      )
      .filter(([, rows]) => rows.length > 0);
  const unknown = positionals.find((word) => chosenBy([word]).length === 0);
  if (unknown !== undefined) throw new DevUsageError(`there is no group or row ${JSON.stringify(unknown)}`);
  return {
    groups: chosenBy(positionals.length > 0 ? positionals : Object.keys(GROUPS)),
    checkout: values.checkout,
    before: values.before,
    rounds: values.quick ? 1 : wholeNumber('--rounds', values.rounds, 1),
    isQuick: values.quick,
    data: values.data,
  };
}
