import { OUTBOX_TABLE_DEFAULT, outboxTable, outboxTableProblem } from '@moldau/client/parts';
import { defineSource, field, type SourceConnector } from '@moldau/connect';
import { DATABASE_FIELDS, serverOf } from '../postgres-cdc/database-fields.ts';
import { ACCEPTED_GAPS } from '../services/gap.ts';
import { checkSslMode } from '../sql/server.ts';
import { untilStopped } from '../sql/until-stopped.ts';

const CONFIG = {
  ...DATABASE_FIELDS,
  'table.name': field.string({
    doc: 'The table that `moldau outbox create` has made, as `TABLE` in the schema public or as `SCHEMA.TABLE`.',
    default: OUTBOX_TABLE_DEFAULT,
    check: outboxTableProblem,
  }),
  'heartbeat.interval.ms': field.int({
    doc: 'Time after which the slot advances without events, so that the server can remove WAL, in ms.',
    default: 10_000,
    min: 1,
  }),
  'accepted.gaps': ACCEPTED_GAPS,
};

/** Publishes the events of `client.outbox()`. */
export const postgresOutboxSource: SourceConnector = defineSource({
  name: 'PostgresOutboxSource',
  version: '1',
  description:
    'Publishes the rows of an outbox table in the order of their commits, and then deletes them. It creates no topics.',
  config: CONFIG,
  defaults: () => ({
    'key.converter': 'ByteArrayConverter',
    'value.converter': 'ByteArrayConverter',
    'header.converter': 'ByteArrayConverter',
    'exactly.once.support': 'required',
    'errors.tolerance': 'none',
    'errors.retry.delay.max.ms': '5000',
  }),
  check: (config) => checkSslMode(config, config['database.sslmode']),
  isExactlyOnce: () => true,
  createsTopics: false,
  isolatesOutages: true,
  checkOffset: ({ offset }) =>
    offset === null ? undefined : 'The offsets of an outbox cannot be set. To leave an event out, delete its row.',
  poll: (context) =>
    untilStopped(context.signal, async function* (own) {
      const { PostgresDatabase } = await import('../sql/drivers/postgres.ts');
      const { InsertFeed } = await import('./insert-feed.ts');
      const { Relay } = await import('./relay.ts');
      const { config } = context;
      const database = own(await PostgresDatabase.open(serverOf(config), {}));
      const table = outboxTable(config['table.name']);
      yield* new Relay({ context, database, table, feed: own(new InsertFeed(context, database, table)) }).batches();
    }),
});
