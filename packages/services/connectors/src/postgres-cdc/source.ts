import {
  type ConfigField,
  type ConfigOf,
  compilePattern,
  DataError,
  defineSource,
  field,
  type SourceConnector,
} from '@moldau/connect';
import { TLS_FIELDS } from '../services/tls.ts';
import { DECIMAL_MODE } from '../sql/column-type.ts';
import { checkSslMode, SERVER_FIELDS, type Server, tlsOf } from '../sql/server.ts';
import { untilStopped } from '../sql/until-stopped.ts';
import type { CaptureRules } from './capture.ts';
import { checkOffset } from './position.ts';
import { PLACEHOLDER } from './unwrap.ts';

const VERSION = '1';
const group = 'Connection';

const CONFIG = {
  'database.hostname': field.string({
    doc: 'Name or address of the server.',
    group,
    check: matches(/^[\w.:-]+$/, 'a host'),
  }),
  'database.port': field.int({ doc: 'Port of the server.', default: 5432, min: 1, max: 65_535, group }),
  'database.user': field.string({
    doc: 'A user with the attribute REPLICATION.',
    group,
    check: matches(/./, 'a name'),
  }),
  'database.password': SERVER_FIELDS.password,
  'database.dbname': field.string({ doc: 'The database to capture.', group, check: matches(/./, 'a name') }),
  'database.sslmode': SERVER_FIELDS.sslMode,
  ...TLS_FIELDS,
  'database.query.timeout.ms': SERVER_FIELDS.queryTimeoutMs,
  'topic.prefix': field.string({
    doc: 'Topics are named `PREFIX.SCHEMA.TABLE`. The offset is stored under this name.',
    check: matches(/^[\w.-]{1,100}$/, 'up to 100 letters, digits, dots, hyphens and underscores'),
  }),
  'slot.name': field.string({
    doc: 'The replication slot. Each connector needs its own.',
    default: 'debezium',
    importance: 'high',
    check: matches(/^[a-z\d_]{1,63}$/, 'up to 63 small letters, digits and underscores'),
  }),
  'publication.name': field.string({ doc: 'The publication that is streamed.', default: 'dbz_publication' }),
  'publication.autocreate.mode': field.choice(['filtered', 'all_tables', 'disabled'], {
    doc: '`filtered` creates the publication for the captured tables, and adds new ones at each start. `all_tables` needs a superuser.',
    default: 'filtered',
  }),
  'schema.include.list': patterns('Schemas to capture. Default: all.'),
  'schema.exclude.list': patterns('Schemas to leave out.'),
  'table.include.list': patterns('Tables to capture, as `SCHEMA.TABLE`. Default: all.'),
  'table.exclude.list': patterns('Tables to leave out, as `SCHEMA.TABLE`.'),
  'column.include.list': patterns('Columns that values have, as `SCHEMA.TABLE.COLUMN`. Default: all.'),
  'column.exclude.list': patterns('Columns to leave out of values, as `SCHEMA.TABLE.COLUMN`.'),
  'snapshot.mode': field.choice(['initial', 'no_data'], {
    doc: 'Whether a connector without an offset first reads the rows that exist.',
    default: 'initial',
  }),
  'skipped.operations': field.list({
    doc: 'Events to leave out: `c`, `u`, `d`, `t` (truncate), or `none`.',
    default: ['t'],
    check: (ops) => (ops.every((op) => /^([cudt]|none)$/.test(op)) ? undefined : 'Write c, u, d, t or none.'),
  }),
  'tombstones.on.delete': field.boolean({ doc: 'Whether a tombstone follows each delete event.', default: true }),
  'decimal.handling.mode': DECIMAL_MODE,
  'unavailable.value.placeholder': PLACEHOLDER,
  'heartbeat.interval.ms': field.int({
    doc: 'Time without captured changes after which the offset and the slot advance anyway, in ms.',
    default: 10_000,
    min: 1,
  }),
  'max.batch.size': field.int({ doc: 'Most changes or rows in a batch.', default: 2048, min: 1, max: 100_000 }),
};

type Config = ConfigOf<typeof CONFIG>;

/** Captures the changes of a PostgreSQL database. */
export const postgresCdcSource: SourceConnector = defineSource({
  name: 'PostgresCdcSource',
  aliases: ['io.debezium.connector.postgresql.PostgresConnector', 'PostgresConnector'],
  version: VERSION,
  description: 'Reads the rows of PostgreSQL tables, and then each change of them from the write-ahead log.',
  config: CONFIG,
  check: (config) => checkSslMode(config, config['database.sslmode']),
  isExactlyOnce: () => true,
  checkOffset({ partition: { server }, offset }) {
    if (typeof server !== 'string') return 'The partition needs `server`, which is the topic.prefix.';
    return offset === null ? undefined : checkOffset(offset);
  },
  poll: (context) =>
    untilStopped(context.signal, async function* (own) {
      const { capture } = await import('./capture.ts');
      yield* capture(context, rulesOf(context.config), own);
    }),
});

function rulesOf(config: Config): CaptureRules {
  const isSchemaWanted = filterOf(config, 'schema');
  const isTableWanted = filterOf(config, 'table');
  return {
    server: serverOf(config),
    slot: config['slot.name'],
    publication: { name: config['publication.name'], mode: config['publication.autocreate.mode'] },
    hasSnapshot: config['snapshot.mode'] === 'initial',
    skipped: config['skipped.operations'],
    batchChangesMax: config['max.batch.size'],
    heartbeatMs: config['heartbeat.interval.ms'],
    isCaptured: ({ schema = '', name }) => isSchemaWanted(schema) && isTableWanted(`${schema}.${name}`),
    topicPrefix: config['topic.prefix'],
    database: config['database.dbname'],
    version: VERSION,
    decimals: config['decimal.handling.mode'],
    hasTombstones: config['tombstones.on.delete'],
    placeholder: config['unavailable.value.placeholder'],
    isColumnWanted: filterOf(config, 'column'),
  };
}

function serverOf(config: Config): Server {
  return {
    host: config['database.hostname'],
    port: config['database.port'],
    database: config['database.dbname'],
    user: config['database.user'],
    password: config['database.password'],
    ...tlsOf(config, config['database.sslmode']),
    queryTimeoutMs: config['database.query.timeout.ms'],
  };
}

function filterOf(config: Config, level: 'schema' | 'table' | 'column'): (name: string) => boolean {
  const included = config[`${level}.include.list`].map(matcherOf);
  const excluded = config[`${level}.exclude.list`].map(matcherOf);
  return (name) =>
    (included.length === 0 || included.some((each) => each(name))) && !excluded.some((each) => each(name));
}

function matcherOf(pattern: string): (name: string) => boolean {
  const compiled = compilePattern(`(?is)${pattern}`);
  return (name) => compiled.matches(name);
}

function patterns(doc: string): ConfigField<readonly string[]> {
  return field.list({
    doc: `${doc} Each is a regular expression (RE2) for the whole name, in any case.`,
    default: [],
    check(list) {
      try {
        list.forEach(matcherOf);
        return undefined;
      } catch (error) {
        if (!(error instanceof DataError)) throw error;
        return error.message;
      }
    },
  });
}

function matches(pattern: RegExp, what: string): (text: string) => string | undefined {
  return (text) => (pattern.test(text) ? undefined : `Write ${what}.`);
}
