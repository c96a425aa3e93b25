/** The settings with which the SQL source and sink name their database. */

import { isIP } from 'node:net';
import { present } from '@moldau/base';
import { allowedPath, type ConfigField, type ConfigOf, type ConfigProblems, field } from '@moldau/connect';
import { TLS_FIELDS } from '../services/tls.ts';
import type { Database } from './database.ts';
import { checkSslMode, SERVER_FIELDS, type Server, type SslMode, tlsOf } from './server.ts';

type TextName = `connection.${'url' | 'user' | 'password'}`;

export const CONNECTION_FIELDS: Readonly<Record<TextName, ConfigField<string>>> &
  typeof TLS_FIELDS & {
    readonly 'connection.sslmode': ConfigField<SslMode>;
    readonly 'query.timeout.ms': ConfigField<number>;
  } = {
  'connection.url': field.string({
    doc: '`jdbc:postgresql://HOST:PORT/DATABASE`, `jdbc:mariadb://HOST:PORT/DATABASE` or `jdbc:sqlite:FILE`. The port and `jdbc:` are optional.',
    group: 'Connection',
    check: (url) =>
      parseUrl(url) === undefined
        ? 'Write postgresql://HOST:PORT/DATABASE, mariadb://HOST:PORT/DATABASE or sqlite:FILE. User, password and TLS have their own settings.'
        : undefined,
  }),
  'connection.user': field.string({ doc: 'User of PostgreSQL or MariaDB.', default: '', group: 'Connection' }),
  'connection.password': SERVER_FIELDS.password,
  'connection.sslmode': SERVER_FIELDS.sslMode,
  ...TLS_FIELDS,
  'query.timeout.ms': SERVER_FIELDS.queryTimeoutMs,
};

type ConnectionConfig = ConfigOf<typeof CONNECTION_FIELDS>;

type Target =
  | { readonly product: 'sqlite'; readonly file: string }
  | ({ readonly product: 'postgresql' | 'mariadb' } & Pick<Server, 'host' | 'port' | 'database'>);

const SERVER_URL =
  /^(?:jdbc:)?(postgres|postgresql|mariadb):\/\/(?:([\w.-]+)|\[([\da-f:.]+)\])(?::(\d{1,5}))?\/([^/?]+)$/;
const PORTS = { postgresql: 5432, mariadb: 3306 };

/** Opens the database. A file of SQLite must lie in the allowed directories. */
export async function openDatabase(
  { config, directories }: { readonly config: ConnectionConfig; readonly directories: readonly string[] },
  access: { readonly isReadOnly: boolean },
): Promise<Database> {
  const target = present(parseUrl(config['connection.url']), 'a valid URL');
  if (target.product === 'sqlite') {
    const { SqliteDatabase } = await import('./drivers/sqlite.ts');
    return SqliteDatabase.open(allowedPath(directories, target.file), access);
  }
  const server: Server = {
    ...target,
    user: config['connection.user'],
    password: config['connection.password'],
    ...tlsOf(config, config['connection.sslmode']),
    queryTimeoutMs: config['query.timeout.ms'],
  };
  if (target.product === 'mariadb') return (await import('./drivers/mariadb.ts')).MariaDatabase.open(server, access);
  return (await import('./drivers/postgres.ts')).PostgresDatabase.open(server, access);
}

/** Checks what concerns several of the settings. */
export function checkConnection(config: ConnectionConfig): ConfigProblems {
  const target = parseUrl(config['connection.url']);
  if (target === undefined || target.product === 'sqlite') return {};
  if (config['connection.user'] === '') return { 'connection.user': 'A database server needs a user.' };
  const sslMode = config['connection.sslmode'];
  // mysql2 would compare the certificate with the name localhost.
  if (target.product === 'mariadb' && sslMode === 'verify-full' && isIP(target.host) !== 0) {
    return { 'connection.sslmode': 'With MariaDB, verify-full needs a host name. Use one, or verify-ca.' };
  }
  return checkSslMode(config, sslMode);
}

function parseUrl(url: string): Target | undefined {
  const file = /^(?:jdbc:)?sqlite:([^:].*)$/.exec(url)?.[1];
  if (file !== undefined) return { product: 'sqlite', file };
  const [, scheme, name, address, digits, database] = SERVER_URL.exec(url) ?? [];
  const host = name ?? address;
  const product = scheme === 'mariadb' ? 'mariadb' : 'postgresql';
  const port = Number(digits ?? PORTS[product]);
  if (host === undefined || database === undefined || port < 1 || port > 65_535) return undefined;
  return { product, host, port, database };
}
