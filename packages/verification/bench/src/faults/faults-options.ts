import { tmpdir } from 'node:os';
import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { FAULTS } from './faults.ts';
import { SYSTEMS, type System } from './steps.ts';

/** Options of `npm run bench -- faults`. */
export interface FaultsOptions {
  readonly runs: number;
  readonly seconds: number;
  readonly faults: readonly string[];
  readonly systems: readonly System[];
  readonly data: string;
}

/** A trial keeps all its acknowledgements in memory. */
const SECONDS_MAX = 600;

export const FAULTS_USAGE: string = `Usage: npm run bench -- faults [options]

Measures for how long a partition takes no records while one part of a cluster in three zones is sick or dead.
Needs root on Linux, loop devices, iproute2, nftables and Python; for Kafka also Java and Maven.
The exit code is 1 if an acknowledged record is lost, a node of Moldau ends by itself, or a trial could not be made.

  --runs N         trials of each fault, default 3
  --seconds N      duration of a fault, default 45, at most ${SECONDS_MAX}
  --systems LIST   default ${SYSTEMS.join()}
  --data DIR       directory for the images of the disks; default the system's temporary directory
  --only LIST      faults, separated by commas; default all:
${[...FAULTS.keys()].map((name) => `                     ${name}\n`).join('')}`;

/** @throws DevUsageError, and what parseArgs throws */
export function faultsOptions(argv: string[]): FaultsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      runs: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '45' },
      systems: { type: 'string' },
      data: { type: 'string', default: tmpdir() },
      only: { type: 'string' },
    },
  });
  const seconds = wholeNumber('--seconds', values.seconds, 1);
  if (seconds > SECONDS_MAX) throw new DevUsageError(`--seconds must be at most ${SECONDS_MAX}, not ${seconds}`);
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    data: values.data,
    runs: wholeNumber('--runs', values.runs, 1),
    seconds,
    faults: chosen('--only', [...FAULTS.keys()], values.only),
    systems: chosen('--systems', SYSTEMS, values.systems),
  };
}

function chosen<T extends string>(option: string, known: readonly T[], list: string | undefined): readonly T[] {
  if (list === undefined) return known;
  return [...new Set(list.split(','))].map((name) => {
    const found = known.find((each) => each === name);
    if (found === undefined)
      throw new DevUsageError(`${option} takes ${known.join(', ')}, not ${JSON.stringify(name)}`);
    return found;
  });
}
