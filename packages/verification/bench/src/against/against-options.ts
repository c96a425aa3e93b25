import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import type { Row, Times } from './rows/row.ts';
import { ROW_GROUPS, ROWS } from './rows/rows.ts';

const RIVALS = ['kafka', 'nats'] as const;
type Rival = (typeof RIVALS)[number];

/** Options of `npm run bench -- --against`. */
export interface AgainstOptions {
  readonly rivals: readonly Rival[];
  /** Whether Moldau takes part with TLS and with TLS + SCRAM, instead of its second durability. */
  readonly security: boolean;
  /** Whether Moldau takes part without the validation of batches, instead of its second durability. */
  readonly validation: boolean;
  /** Whether Moldau takes part only with its default durability. */
  readonly flushed: boolean;
  /** Whether Kafka also takes part with a sync before each acknowledgement. */
  readonly kafkaFlushed: boolean;
  /** Whether Moldau and Kafka use TLS for the load and between their nodes. */
  readonly tls: boolean;
  readonly rows: readonly Row[];
  readonly rounds: number;
  readonly times: Times;
  /** Whether to print only the names of the rows. */
  readonly list: boolean;
  readonly data: string;
  readonly json: string | undefined;
  readonly html: string | undefined;
  readonly markdown: string | undefined;
}

const ROUNDS = 3;
const SECONDS = 10;
const WARM_UP_SECONDS = 30;
/** On two cores, Java needs minutes of full load to compile Kafka's brokers. */
const FIRST_WARM_UP_TIMES = 8;
const HISTORY_BYTES = 1.2e9;
const RESTART_BYTES = 5e9;
const STORED_BYTES = 15e9;
const ADDED_PARTITIONS = 10_000;
const QUICK = { rounds: 1, warmUpSeconds: 2, seconds: 3, share: 0.1 };

export const AGAINST_USAGE: string = `Usage: npm run bench -- --against kafka,nats [options]

Starts Moldau and each rival on free ports of this machine, with three nodes for records and replication factor 3. Each
system gets a row's load until its throughput and processor time have stopped changing. Then the systems take turns, while
the others wait idle. Prints the curves of the warm-ups, the median, lowest and highest value of the rounds, the ratio to
Kafka, and a Markdown table. Kafka and Moldau are measured with the same client, NATS with its own tool.

  --against LIST     kafka, nats or both, each with the floor; none measures only Moldau
  --flushed          measure Moldau only with its default durability, not also with "replicated"
  --kafka-flushed    also measure a Kafka that syncs before each acknowledgement (flush.messages=1)
  --tls              Moldau and Kafka use TLS, for the client and between their nodes; the floor does not take part
  --security         measure Moldau (flushed) without TLS, with TLS also between its nodes, and with TLS + SCRAM; rivals have no TLS
  --validation       measure Moldau (flushed) with and without the validation of batches
  --list             print only the names of the rows
  --rows NAME,...    rows to measure, default all; "main" stands for the most important ones
  --rounds N         measurements of each row, default ${ROUNDS}
  --seconds N        duration of each measurement, default ${SECONDS}
  --warm-up N        limit in seconds of the warm-up for each row, default ${WARM_UP_SECONDS}
  --first-warm-up N  limit in seconds of a cluster's first warm-up, default ${FIRST_WARM_UP_TIMES} times --warm-up
  --quick            one round of ${QUICK.seconds} s with little warm-up and a tenth of the data: a trial, not a valid result
  --data DIR         directory for data, whose disk is measured; default the current directory
  --json FILE        write all results to this file, again after each measurement
  --html FILE        the same for a page with plots
  --markdown FILE    the same for the Markdown table
`;

/** @throws DevUsageError, and what parseArgs throws */
export function againstOptions(argv: string[]): AgainstOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      against: { type: 'string', default: '' },
      list: { type: 'boolean', default: false },
      flushed: { type: 'boolean', default: false },
      'kafka-flushed': { type: 'boolean', default: false },
      tls: { type: 'boolean', default: false },
      security: { type: 'boolean', default: false },
      validation: { type: 'boolean', default: false },
      rows: { type: 'string' },
      rounds: { type: 'string' },
      seconds: { type: 'string' },
      'warm-up': { type: 'string' },
      'first-warm-up': { type: 'string' },
      quick: { type: 'boolean', default: false },
      data: { type: 'string', default: '.' },
      json: { type: 'string' },
      html: { type: 'string' },
      markdown: { type: 'string' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const usual = values.quick ? QUICK : { rounds: ROUNDS, warmUpSeconds: WARM_UP_SECONDS, seconds: SECONDS, share: 1 };
  const warmUpSeconds = wholeNumber('--warm-up', values['warm-up'] ?? String(usual.warmUpSeconds), 1);
  const firstWarmUp = values['first-warm-up'] ?? String(FIRST_WARM_UP_TIMES * warmUpSeconds);
  const rivals = rivalsOf(values.against);
  if (values['kafka-flushed'] && !rivals.includes('kafka'))
    throw new DevUsageError('--kafka-flushed needs --against kafka');
  if (values.tls && rivals.includes('nats'))
    throw new DevUsageError('--tls is not available for NATS: use --against kafka');
  if (values.tls && values.security)
    throw new DevUsageError('--security compares with a Moldau without TLS: leave out --tls');
  return {
    rivals,
    kafkaFlushed: values['kafka-flushed'],
    tls: values.tls,
    security: values.security,
    validation: values.validation,
    flushed: values.flushed,
    rows: rowsOf(values.rows),
    rounds: wholeNumber('--rounds', values.rounds ?? String(usual.rounds), 1),
    times: {
      firstWarmUpMs: 1000 * wholeNumber('--first-warm-up', firstWarmUp, 1),
      warmUpMs: 1000 * warmUpSeconds,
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
    markdown: values.markdown,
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
  const names = text.split(',').flatMap((name) => ROW_GROUPS.get(name) ?? name);
  const unknown = names.find((name) => !ROWS.some((row) => row.name === name));
  if (unknown !== undefined) {
    throw new DevUsageError(`there is no row ${JSON.stringify(unknown)}: --list prints all rows`);
  }
  return ROWS.filter(({ name }) => names.includes(name));
}
