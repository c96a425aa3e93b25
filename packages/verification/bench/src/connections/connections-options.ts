import { parseArgs } from 'node:util';
import { wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';

/** Options of `npm run bench -- connections`. */
export interface ConnectionsOptions {
  /** Number of connections that send one ApiVersions request and are then idle. */
  readonly idle: number;
  /** Number of connections that produce and fetch. */
  readonly active: number;
  /** Requests per second of all active connections together. */
  readonly rate: number;
  readonly seconds: number;
  /** Directory for the broker's files. */
  readonly data: string;
}

export const CONNECTIONS_USAGE = `Usage: npm run bench -- connections [options]

Opens Kafka connections to one broker, which runs in its own process. Prints the broker's memory and the latency of the
active connections.

  --idle N         idle connections, default 5000
  --active N       connections that alternately produce and fetch small records, default 500
  --rate N         requests per second of all active connections together, default 1000
  --seconds N      duration of the measurement, default 10
  --data DIR       directory for the broker's data, default the current directory
`;

/** Maximum number of connections. With more, the source address could run out of ports. */
const CONNECTIONS_MAX = 20_000;

/** @throws DevUsageError, and what parseArgs throws */
export function connectionsOptions(argv: string[]): ConnectionsOptions {
  const { values } = parseArgs({
    args: argv,
    options: {
      idle: { type: 'string', default: '5000' },
      active: { type: 'string', default: '500' },
      rate: { type: 'string', default: '1000' },
      seconds: { type: 'string', default: '10' },
      data: { type: 'string', default: '.' },
    },
  });
  const idle = wholeNumber('--idle', values.idle, 0);
  const active = wholeNumber('--active', values.active, 1);
  if (idle + active > CONNECTIONS_MAX) {
    throw new DevUsageError(`--idle and --active together must be at most ${CONNECTIONS_MAX}, not ${idle + active}`);
  }
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  const rate = wholeNumber('--rate', values.rate, 1);
  return { idle, active, rate, seconds: wholeNumber('--seconds', values.seconds, 1), data: values.data };
}
