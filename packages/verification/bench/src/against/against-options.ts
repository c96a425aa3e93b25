import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { ROWS, type Row, type Times } from './rows.ts';

const RIVALS = ['kafka', 'nats'] as const;
type Rival = (typeof RIVALS)[number];

/** Options of `npm run bench -- --against`. */
export interface AgainstOptions {
  readonly rivals: readonly Rival[];
  /** Whether Moldau takes part with TLS and with TLS + SCRAM, instead of its second durability. */
  readonly security: boolean;
  /** Whether Moldau takes part without the validation of batches, instead of its second durability. */
  readonly validation: boolean;
  readonly rows: readonly Row[];
  readonly rounds: number;
  readonly times: Times;
  /** Whether to print only the names of the rows. */
  readonly list: boolean;
  readonly data: string;
  readonly json: string | undefined;
  readonly html: string | undefined;
}

const ROUNDS = 3;
const SECONDS = 10;
/** Kafka's brokers become faster during most of the first minute of load, while Java compiles their code. */
const WARM_UP_SECONDS = 30;
const HISTORY_BYTES = 1.2e9;
const RESTART_BYTES = 5e9;
const STORED_BYTES = 15e9;
const ADDED_PARTITIONS = 10_000;
const QUICK = { rounds: 1, warmUpSeconds: 5, seconds: 3, share: 0.1 };

export const AGAINST_USAGE: string = `Usage: npm run bench -- --against kafka,nats [options]

Starts Moldau and each rival in turn on free ports of this machine, with new data for each row, three nodes for records and
replication factor 3. Prints the median, lowest and highest value of the rounds, and the ratio to Kafka. Kafka and Moldau
are measured with the same client, NATS with its own tool.

  --against LIST   kafka, nats or both; none measures only Moldau
  --security       measure Moldau (flushed) without TLS, with TLS also between its nodes, and with TLS + SCRAM; rivals have no TLS
  --validation     measure Moldau (flushed) with and without the validation of batches
  --list           print only the names of the rows
  --rows NAME,...  rows to measure, default all
  --rounds N       measurements of each row, default ${ROUNDS}
  --seconds N      duration of each measurement, default ${SECONDS}
  --warm-up N      seconds of load before each measurement, default ${WARM_UP_SECONDS}
  --quick          one round of ${QUICK.seconds} s with little warm-up and a tenth of the data: a trial, not a valid result
  --data DIR       directory for data, whose disk is measured; default the current directory
  --json FILE      write all results to this file
  --html FILE      write a page with plots of all results to this file
`;

/** @throws DevUsageError, and what parseArgs throws */
export function againstOptions(argv: string[]): AgainstOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      against: { type: 'string', default: '' },
      list: { type: 'boolean', default: false },
      security: { type: 'boolean', default: false },
      validation: { type: 'boolean', default: false },
      rows: { type: 'string' },
      rounds: { type: 'string' },
      seconds: { type: 'string' },
      'warm-up': { type: 'string' },
      quick: { type: 'boolean', default: false },
      data: { type: 'string', default: '.' },
      json: { type: 'string' },
      html: { type: 'string' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const usual = values.quick ? QUICK : { rounds: ROUNDS, warmUpSeconds: WARM_UP_SECONDS, seconds: SECONDS, share: 1 };
  return {
    rivals: rivalsOf(values.against),
    security: values.security,
    validation: values.validation,
    rows: rowsOf(values.rows),
    rounds: wholeNumber('--rounds', values.rounds ?? String(usual.rounds), 1),
    times: {
      warmUpMs: 1000 * wholeNumber('--warm-up', values['warm-up'] ?? String(usual.warmUpSeconds), 1),
      durationMs: 1000 * wholeNumber('--seconds', values.seconds ?? String(usual.seconds), 1),
      historyBytes: HISTORY_BYTES * usual.share,
      restartBytes: RESTART_BYTES * usual.share,
      storedBytes: STORED_BYTES * usual.share,
      addedPartitions: ADDED_PARTITIONS * usual.share,
    },
    list: values.list,
    data: values.data,
    json: values.json,
    html: values.html,
  };
}

function rivalsOf(text: string): Rival[] {
  if (text === 'none') return [];
  const names = text.split(',');
  for (const name of names) {
    if (!RIVALS.some((rival) => rival === name)) {
      throw new DevUsageError(`--against must be ${RIVALS.join(', ')} or none, not ${JSON.stringify(name)}`);
    }
  }
  return RIVALS.filter((rival) => names.includes(rival));
}

function rowsOf(text: string | undefined): readonly Row[] {
  if (text === undefined) return ROWS;
  const names = text.split(',');
  const unknown = names.find((name) => !ROWS.some((row) => row.name === name));
  if (unknown !== undefined) {
    throw new DevUsageError(`there is no row ${JSON.stringify(unknown)}: --list prints all rows`);
  }
  return ROWS.filter(({ name }) => names.includes(name));
}
