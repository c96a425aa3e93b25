import { INT32_MAX } from '@moldau/base';
import { type ConfigOf, type Fields, field } from '@moldau/connect';
import { patternCheck } from '../services/setting-checks.ts';
import { TLS_FIELDS } from '../services/tls.ts';
import { SERVER_FIELDS, type Server, type SslSetting, tlsOf } from '../sql/server.ts';

const group = 'Connection';

/** The settings with which change capture and the outbox name their database. */
export const DATABASE_FIELDS: typeof TLS_FIELDS &
  Fields<{
    'database.hostname': string;
    'database.port': number;
    'database.user': string;
    'database.password': string;
    'database.dbname': string;
    'database.sslmode': SslSetting;
    'database.channelBinding': NonNullable<Server['channelBinding']>;
    'database.query.timeout.ms': number;
  }> = {
  'database.hostname': field.string({
    doc: 'Name or address of the server.',
    group,
    check: patternCheck(/^[\w.:-]+$/, 'a host'),
  }),
  'database.port': field.int({ doc: 'Port of the server.', default: 5432, min: 1, max: 65_535, group }),
  'database.user': field.string({
    doc: 'A user with the attribute REPLICATION, or on RDS and Aurora with the role rds_replication.',
    group,
    check: patternCheck(/./, 'a name'),
  }),
  'database.password': SERVER_FIELDS.password,
  'database.dbname': field.string({ doc: 'The database to capture.', group, check: patternCheck(/./, 'a name') }),
  'database.sslmode': SERVER_FIELDS.sslMode,
  'database.channelBinding': field.choice(['disable', 'prefer', 'require'], {
    doc: 'Whether the login is bound to its TLS connection, with SCRAM-SHA-256-PLUS. `require` refuses any other login.',
    default: 'disable',
    group,
    lenient: true,
  }),
  ...TLS_FIELDS,
  'database.query.timeout.ms': {
    ...SERVER_FIELDS.queryTimeoutMs,
    doc: `${SERVER_FIELDS.queryTimeoutMs.doc} 0 is no limit.`,
    min: 0,
  },
};

export function serverOf(config: ConfigOf<typeof DATABASE_FIELDS>): Server {
  return {
    host: config['database.hostname'],
    port: config['database.port'],
    database: config['database.dbname'],
    user: config['database.user'],
    password: config['database.password'],
    ...tlsOf(config, { host: config['database.hostname'], setting: config['database.sslmode'] }),
    channelBinding: config['database.channelBinding'],
    queryTimeoutMs: config['database.query.timeout.ms'] || INT32_MAX,
  };
}
