import type { Row } from '../features-run/row.ts';
import { ROWS as broker } from '../features-run/rows/broker.ts';
import { ROWS as cli } from '../features-run/rows/cli.ts';
import { ROWS as client } from '../features-run/rows/client.ts';
import { ROWS as connect } from '../features-run/rows/connect.ts';
import { ROWS as gateway } from '../features-run/rows/gateway.ts';
import { ROWS as keys } from '../features-run/rows/keys.ts';
import { ROWS as mirror } from '../features-run/rows/mirror.ts';
import { ROWS as queues } from '../features-run/rows/queues.ts';
import { ROWS as schemas } from '../features-run/rows/schemas.ts';
import { ROWS as streams } from '../features-run/rows/streams.ts';

/** The rows by the name of their file. The rows of a group share their servers. */
export const GROUPS: Readonly<Record<string, readonly Row[]>> = {
  client,
  schemas,
  broker,
  gateway,
  cli,
  connect,
  streams,
  queues,
  keys,
  mirror,
};
