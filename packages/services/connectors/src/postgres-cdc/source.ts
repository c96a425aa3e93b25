import {
  type ConfigOf,
  type ConfigProblems,
  defineSource,
  field,
  type SourceConnector,
  type SourceContext,
} from '@moldau/connect';
import { ACCEPTED_GAPS, stopAtGaps } from '../services/gap.ts';
import { patternCheck } from '../services/setting-checks.ts';
import { checkSslMode } from '../sql/server.ts';
import { topicName } from '../sql/topic-name.ts';
import { untilStopped } from '../sql/until-stopped.ts';
import { DATABASE_FIELDS, serverOf } from './database-fields.ts';
import { FOREIGN } from './foreign-settings.ts';
import { checkOffset } from './position.ts';
import type { CaptureRules } from './rules.ts';
import { checkMasks, SELECTION_FIELDS, selectionOf } from './selection.ts';

const VERSION = '1';
const lenient = true;
const HEARTBEAT_MS = 10_000;
/** The checks follow a heartbeat that is shorter than its default, down to this. */
const CHECK_INTERVAL_MS_MIN = 50;
const checkTopicPart = patternCheck(/^[\w.-]{1,100}$/, 'up to 100 letters, digits, dots, hyphens and underscores');

const CONFIG = {
  ...DATABASE_FIELDS,
  'topic.prefix': field.string({
    doc: 'Topics are named `PREFIX.SCHEMA.TABLE`. The offset is stored under this name.',
    aliases: ['database.server.name'],
    check: checkTopicPart,
  }),
  'topic.delimiter': field.string({
    doc: 'Joins the parts of the name of a topic.',
    default: '.',
    check: checkTopicPart,
    lenient,
  }),
  'slot.name': field.string({
    doc: 'The replication slot. Each connector needs its own.',
    default: 'debezium',
    importance: 'high',
    check: patternCheck(/^[a-z\d_]{1,63}$/, 'up to 63 small letters, digits and underscores'),
  }),
  'slot.failover': field.choice(['auto', 'true', 'false'], {
    doc: 'Whether standbys of PostgreSQL 17 or newer may copy the slot. `auto` allows it for a new slot, and changes no other.',
    default: 'auto',
    lenient,
  }),
  'publication.name': field.string({ doc: 'The publication that is streamed.', default: 'dbz_publication' }),
  'publication.autocreate.mode': field.choice(['filtered', 'all_tables', 'no_tables', 'disabled'], {
    doc: '`filtered` creates the publication for the captured tables, and adds new ones. `all_tables` needs a superuser. `no_tables` creates it empty.',
    default: 'filtered',
  }),
  'publish.via.partition.root': field.boolean({
    doc: 'Whether a publication that the connector creates gives a partitioned table one topic.',
    default: true,
    lenient,
  }),
  ...SELECTION_FIELDS,
  'snapshot.mode': field.choice(['initial', 'no_data', 'initial_only', 'when_needed', 'always', 'never', 'exported'], {
    doc:
      '`initial` (once `exported`) reads the rows that exist, then the changes. `no_data` (once `never`) reads only the changes, and ' +
      '`initial_only` only the rows. `when_needed` reads the rows again if the slot is lost, and `always` at each start of the task.',
    default: 'initial',
  }),
  'skipped.operations': field.list({
    doc: 'Events to leave out: `c`, `u`, `d`, `t` (truncate), or `none`. With `d` or `t`, rows that vanish without events are no gap.',
    default: ['none'],
    check: (ops) => (ops.every((op) => /^([cudt]|none)$/.test(op)) ? undefined : 'Write c, u, d, t or none.'),
  }),
  'tombstones.on.delete': field.boolean({ doc: 'Whether a tombstone follows each delete event.', default: true }),
  'skip.messages.without.change': field.boolean({
    doc: 'Whether to leave out an update that changes no captured column. It needs REPLICA IDENTITY FULL.',
    default: false,
    lenient,
  }),
  'decimal.handling.mode': field.choice(['precise', 'string', 'double'], {
    doc: '`precise` gives a decimal column with a fixed scale the schema Decimal. `string` makes it text. `double` rounds it.',
    default: 'precise',
  }),
  'time.precision.mode': field.choice(
    ['default', 'adaptive', 'adaptive_time_microseconds', 'connect', 'microseconds', 'nanoseconds', 'isostring'],
    {
      doc: 'The unit of times without a zone. `default` is microseconds. `connect` is ms, and so is `adaptive` for a column with up to 3 digits.',
      default: 'default',
      lenient,
    },
  ),
  'binary.handling.mode': field.choice(['bytes', 'base64', 'base64-url-safe', 'hex'], {
    doc: 'The form of `bytea`.',
    default: 'bytes',
    lenient,
  }),
  'interval.handling.mode': field.choice(['default', 'numeric', 'string'], {
    doc: 'An interval is short ISO 8601 text, microseconds, or ISO 8601 text with all six parts.',
    default: 'default',
    lenient,
  }),
  'hstore.handling.mode': field.choice(['default', 'json'], {
    doc: "An `hstore` is PostgreSQL's text, or JSON.",
    default: 'default',
    lenient,
  }),
  'heartbeat.interval.ms': field.int({
    doc: 'Time after which the offset and the slot advance without captured changes, in ms. 0 is the default time without a query or a topic.',
    default: HEARTBEAT_MS,
    min: 0,
  }),
  'heartbeat.action.query': field.string({
    doc: 'SQL to run at each heartbeat. The slot advances without it too.',
    default: '',
  }),
  'topic.heartbeat.prefix': field.string({
    doc: 'If it is set, each heartbeat writes a record to the topic `THIS.PREFIX`.',
    default: '',
    aliases: ['heartbeat.topics.prefix'],
    check: checkTopicPart,
    lenient,
  }),
  'max.batch.size': field.int({ doc: 'Most changes or rows in a batch.', default: 2048, min: 1, max: 100_000 }),
  'accepted.gaps': ACCEPTED_GAPS,
};

type Config = ConfigOf<typeof CONFIG>;

/** Captures the changes of a PostgreSQL database. */
export const postgresCdcSource: SourceConnector = defineSource({
  name: 'PostgresCdcSource',
  aliases: ['io.debezium.connector.postgresql.PostgresConnector', 'PostgresConnector'],
  version: VERSION,
  description: 'Reads the rows of PostgreSQL tables, and then each change of them from the write-ahead log.',
  config: CONFIG,
  foreign: FOREIGN,
  check: (config) => ({ ...checkMasks(config), ...checkSslMode(config, config['database.sslmode']) }),
  warnings: warningsOf,
  isExactlyOnce: () => true,
  checkOffset({ partition: { server, page }, offset }) {
    if (typeof server !== 'string') return 'The partition needs `server`, which is the topic.prefix.';
    return offset === null || page !== undefined ? undefined : checkOffset(offset);
  },
  poll: (context) =>
    untilStopped(context.signal, async function* (own) {
      const { capture } = await import('./capture.ts');
      yield* capture(context, rulesOf(context), own);
    }),
});

function warningsOf(config: Config): ConfigProblems {
  const idle = (['heartbeat.action.query', 'topic.heartbeat.prefix'] as const).filter(
    (name) => config[name] !== '' && config['heartbeat.interval.ms'] === 0,
  );
  return {
    ...Object.fromEntries(idle.map((name) => [name, 'It has no effect while heartbeat.interval.ms is 0.'])),
    ...(config['publication.autocreate.mode'] === 'all_tables' && {
      'publication.autocreate.mode':
        'PostgreSQL will reject UPDATE and DELETE on each new table without a key. `filtered` avoids that.',
    }),
  };
}

function rulesOf(context: SourceContext<Config>): CaptureRules {
  const { config } = context;
  const { 'snapshot.mode': mode, 'topic.prefix': topicPrefix, 'topic.delimiter': delimiter } = config;
  const snapshot = mode === 'never' ? 'no_data' : mode === 'exported' ? 'initial' : mode;
  const hasHeartbeat = config['heartbeat.interval.ms'] > 0;
  const intervalMs = config['heartbeat.interval.ms'] || HEARTBEAT_MS;
  const heartbeatPrefix = hasHeartbeat ? config['topic.heartbeat.prefix'] : '';
  return {
    server: serverOf(config),
    slot: config['slot.name'],
    failover: config['slot.failover'],
    publication: {
      name: config['publication.name'],
      mode: config['publication.autocreate.mode'],
      isViaRoot: config['publish.via.partition.root'],
    },
    snapshot,
    skipped: config['skipped.operations'],
    skipsUnchanged: config['skip.messages.without.change'],
    batchChangesMax: config['max.batch.size'],
    heartbeat: {
      intervalMs,
      query: hasHeartbeat ? config['heartbeat.action.query'] : '',
      topic: heartbeatPrefix && heartbeatPrefix + delimiter + topicPrefix,
    },
    checkIntervalMs: Math.max(CHECK_INTERVAL_MS_MIN, Math.min(intervalMs, HEARTBEAT_MS)),
    topicPrefix,
    topicOf: ({ schema, name }) => topicName([topicPrefix, schema, name].join(delimiter)),
    stopAt: (gaps) => stopAtGaps(context, gaps),
    version: VERSION,
    modes: {
      decimal: config['decimal.handling.mode'],
      time: config['time.precision.mode'],
      binary: config['binary.handling.mode'],
      interval: config['interval.handling.mode'],
      hstore: config['hstore.handling.mode'],
    },
    hasTombstones: config['tombstones.on.delete'],
    ...selectionOf(config, snapshot !== 'no_data'),
  };
}
