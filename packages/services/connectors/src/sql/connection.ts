/** The settings with which the SQL source and sink name their database. */

import {
  allowedPath,
  ConfigError,
  type ConfigField,
  type ConfigOf,
  type ConfigProblems,
  type ForeignSettings,
  field,
  RetriableError,
} from '@moldau/connect';
import { TLS_FIELDS } from '../services/tls.ts';
import { serverStateOf } from './catalog.ts';
import type { Database } from './database.ts';
import { parseUrl, type ServerUrl } from './jdbc-url.ts';
import { checkSslMode, SERVER_FIELDS, type Server, type SslSetting, tlsOf } from './server.ts';
import { checkTimeZone, TimeZone } from './time-zone.ts';

type TextName = `connection.${'url' | 'user' | 'password'}` | 'db.timezone';

export const CONNECTION_FIELDS: Readonly<Record<TextName, ConfigField<string>>> &
  typeof TLS_FIELDS & {
    readonly 'connection.sslmode': ConfigField<SslSetting>;
    readonly 'query.timeout.ms': ConfigField<number>;
    readonly 'quote.sql.identifiers': ConfigField<'always' | 'never'>;
  } = {
  'connection.url': field.string({
    doc: '`jdbc:postgresql://HOST:PORT/DATABASE`, `jdbc:mariadb://HOST:PORT/DATABASE`, the same with `mysql`, or `jdbc:sqlite:FILE`. The port and `jdbc:` are optional.',
    group: 'Connection',
    check: checkUrl,
  }),
  'connection.user': field.string({ doc: 'User of PostgreSQL or MariaDB.', default: '', group: 'Connection' }),
  'connection.password': SERVER_FIELDS.password,
  'connection.sslmode': SERVER_FIELDS.sslMode,
  ...TLS_FIELDS,
  'query.timeout.ms': SERVER_FIELDS.queryTimeoutMs,
  'db.timezone': field.string({
    doc: 'Time zone of the timestamps in columns that have none, such as `Europe/Prague`.',
    default: 'UTC',
    lenient: true,
    check: checkTimeZone,
  }),
  'quote.sql.identifiers': field.choice(['always', 'never'], {
    doc: 'With `never` a name stands for its lower case in PostgreSQL, unless a table or column has exactly that name.',
    default: 'always',
    lenient: true,
    importance: 'low',
  }),
};

/** The other settings that Confluent's source and sink share. */
export const CONNECTION_FOREIGN: Required<ForeignSettings> = {
  noBearing: [
    {
      names: [
        'connection.attempts',
        'connection.backoff.ms',
        'query.retry.attempts',
        'max.retries',
        'retry.backoff.ms',
      ],
      why: 'After a failure that may pass, the worker starts the task again until it works.',
    },
  ],
  unsupported: [
    {
      names: ['connection.*'],
      instead: "Write the driver's properties as parameters of connection.url, and the user as connection.user.",
    },
    {
      names: ['dialect.name'],
      instead: 'Remove it. The URL selects PostgreSQL, MariaDB or SQLite.',
      harmless: [
        'PostgreSqlDatabaseDialect',
        'MySqlDatabaseDialect',
        'SqliteDatabaseDialect',
        'GenericDatabaseDialect',
      ],
    },
    {
      names: ['jdbc.credentials.provider.*'],
      instead: 'Give connection.password by a config provider, which is read again when the task restarts.',
      harmless: ['io.confluent.connect.jdbc.util.DefaultJdbcCredentialsProvider'],
    },
  ],
  warned: [
    { names: ['date.calendar.system'], why: 'Dates before 1582 are Gregorian too.', harmless: ['PROLEPTIC_GREGORIAN'] },
  ],
};

type ConnectionConfig = ConfigOf<typeof CONNECTION_FIELDS>;

/** The settings that a URL can have too. */
const IN_URL = [
  ['connection.user', 'user'],
  ['connection.password', 'password'],
  ['connection.sslmode', 'sslMode'],
  ['query.timeout.ms', 'queryTimeoutMs'],
  ['db.timezone', 'timeZone'],
] as const;

/** Returns the file of an SQLite database, by its setting. */
export function databaseFiles(config: ConnectionConfig): Readonly<Record<string, string>> {
  const url = parseUrl(config['connection.url']);
  return url.product === 'sqlite' ? { 'connection.url': url.file } : {};
}

/** Opens the database at the first host that serves. A file of SQLite must lie in the allowed directories. */
export async function openDatabase(
  { config, directories }: { readonly config: ConnectionConfig; readonly directories: readonly string[] },
  access: { readonly isReadOnly: boolean },
): Promise<Database> {
  const url = parseUrl(config['connection.url']);
  if (url.product === 'sqlite') {
    const { SqliteDatabase } = await import('./drivers/sqlite.ts');
    return SqliteDatabase.open(allowedPath(directories, url.file), access);
  }
  const { role = url.addresses.length > 1 && !access.isReadOnly ? 'primary' : undefined } = url.options;
  const failures: string[] = [];
  for (const address of url.addresses) {
    const server = serverOf(config, url, address);
    let database: Database | undefined;
    try {
      database =
        url.product === 'mariadb'
          ? await (await import('./drivers/mariadb.ts')).MariaDatabase.open(server)
          : await (await import('./drivers/postgres.ts')).PostgresDatabase.open(server, {});
      if (role === undefined || (await serverStateOf(database)).isReplica === (role === 'replica')) return database;
      throw new RetriableError(`The server is not a ${role}.`);
    } catch (error) {
      database?.close();
      if (!(error instanceof RetriableError)) throw error;
      failures.push(`${address.host}:${address.port}: ${error.message}`);
    }
  }
  throw new RetriableError(failures.join('; '));
}

/** Returns the zone of the timestamps that have none. */
export function zoneOf(config: ConnectionConfig): TimeZone {
  const url = parseUrl(config['connection.url']);
  return new TimeZone((url.product === 'sqlite' ? undefined : url.options.timeZone) ?? config['db.timezone']);
}

/** Checks what concerns several of the settings. */
export function checkConnection(config: ConnectionConfig): ConfigProblems {
  const url = parseUrl(config['connection.url']);
  if (url.product === 'sqlite') return {};
  for (const [name, option] of IN_URL) {
    const isSet = config[name] !== CONNECTION_FIELDS[name].default;
    if (isSet && (url.options[option] ?? config[name]) !== config[name]) {
      return { [name]: 'A parameter of connection.url has another value for it. Remove one of the two.' };
    }
  }
  const { user = config['connection.user'], sslMode = config['connection.sslmode'] } = url.options;
  return user === '' ? { 'connection.user': 'A database server needs a user.' } : checkSslMode(config, sslMode);
}

export function connectionWarnings(config: ConnectionConfig): ConfigProblems {
  const url = parseUrl(config['connection.url']);
  if (url.product !== 'sqlite' || !url.file.includes('?')) return {};
  return { 'connection.url': 'SQLite takes no parameters here. The text after ? is part of the name of the file.' };
}

function serverOf(
  config: ConnectionConfig,
  { database, options }: ServerUrl,
  { host, port }: Pick<Server, 'host' | 'port'>,
): Server {
  return {
    host,
    port,
    database,
    user: config['connection.user'],
    password: config['connection.password'],
    queryTimeoutMs: config['query.timeout.ms'],
    ...options,
    ...tlsOf(config, { host, setting: options.sslMode ?? config['connection.sslmode'] }),
  };
}

function checkUrl(url: string): string | undefined {
  try {
    parseUrl(url);
    return undefined;
  } catch (error) {
    if (error instanceof ConfigError) return error.problems['connection.url'];
    throw error;
  }
}
