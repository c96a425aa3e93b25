import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

const BROKERS = ['kafka', 'moldau'] as const;

/** Options of `npm run bench -- clients`. */
export interface ClientsOptions {
  readonly broker: (typeof BROKERS)[number];
  readonly rounds: number;
  readonly seconds: number;
  /** Directory for the broker's data. */
  readonly data: string;
}

export const CLIENTS_USAGE = `Usage: npm run bench -- clients [options]

Compares clients for JavaScript at one broker by the Kafka protocol: @moldau/client, kafkajs and @platformatic/kafka. The
clients take turns, and each measurement has its own process. Prints medians, the range, and the ratio to @moldau/client.

  --broker NAME    kafka (Apache Kafka, needs Java and Maven) or moldau, default kafka
  --rounds N       default 3
  --seconds N      duration of each measurement, default 5
  --data DIR       directory for the broker's data, default the current directory
`;

/** @throws DevUsageError, and what parseArgs throws */
export function clientsOptions(argv: string[]): ClientsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      broker: { type: 'string', default: 'kafka' },
      rounds: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '5' },
      data: { type: 'string', default: '.' },
    },
  });
  const broker = BROKERS.find((name) => name === values.broker);
  if (broker === undefined)
    throw new DevUsageError(`--broker must be ${BROKERS.join(' or ')}, not ${JSON.stringify(values.broker)}`);
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const rounds = wholeNumber('--rounds', values.rounds, 1);
  return { broker, rounds, seconds: wholeNumber('--seconds', values.seconds, 1), data: values.data };
}
