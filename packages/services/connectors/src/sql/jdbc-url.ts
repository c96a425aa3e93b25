/** Reads the URLs of PostgreSQL's, MySQL's and MariaDB's JDBC drivers. A parameter works, has no bearing, or is refused. */

import { INT32_MAX } from '@moldau/base';
import { ConfigError } from '@moldau/connect';
import type { Server, SslMode } from './server.ts';
import { checkTimeZone } from './time-zone.ts';

export interface ServerUrl {
  readonly product: 'postgresql' | 'mariadb';
  readonly addresses: readonly Pick<Server, 'host' | 'port'>[];
  readonly database: string;
  readonly options: Options;
}

type Options = Partial<Omit<Server, 'host' | 'port' | 'database' | 'tls'>> & {
  readonly timeZone?: string;
  readonly role?: 'primary' | 'replica';
};

const SERVER_URL =
  /^(?:jdbc:)?(postgres|postgresql|mysql|mariadb)(?::sequential)?:\/\/([^/?]+)(?:\/([^/?]*))?(?:\?(.*))?$/;
const ADDRESS = /^(?:([\w.-]+)|\[([\da-f:.]+)\])(?::(\d{1,5}))?$/;
const PORTS = { postgresql: 5432, mariadb: 3306 };
const FORM =
  'Write postgresql://HOST:PORT/DATABASE, mariadb://HOST:PORT/DATABASE or sqlite:FILE. User and password have their own settings.';

const SSL_MODES: Readonly<Record<string, SslMode>> = {
  disable: 'disable',
  disabled: 'disable',
  allow: 'allow',
  prefer: 'prefer',
  preferred: 'prefer',
  require: 'require',
  required: 'require',
  trust: 'require',
  'verify-ca': 'verify-ca',
  'verify-full': 'verify-full',
  'verify-identity': 'verify-full',
};
const ROLES = {
  any: undefined,
  primary: 'primary',
  master: 'primary',
  secondary: 'replica',
  slave: 'replica',
} as const;
const FLAGS = { '': true, true: true, false: false };

/** Parameters that tune Java's drivers, and values that mean what the connectors do anyway. */
const NO_BEARING = new Set(
  `allowMultiQueries assumeMinServerVersion autoReconnect autosave binaryTransfer cachePrepStmts
  defaultFetchSize defaultRowFetchSize failOverReadOnly loggerLevel maxReconnects nullCatalogMeansCurrent permitMysqlScheme
  preparedStatementCacheQueries prepareThreshold prepStmtCacheSize prepStmtCacheSqlLimit reWriteBatchedInserts
  rewriteBatchedStatements tcpKeepAlive useBulkStmts useCompression useCursorFetch useJDBCCompliantTimezoneShift
  useLegacyDatetimeCode useServerPrepStmts useUnicode characterEncoding=utf8 characterEncoding=utf-8 loadBalanceHosts=false
  stringtype=unspecified tinyInt1isBit=false yearIsDateType=false zeroDateTimeBehavior=convertToNull
  zeroDateTimeBehavior=convert_to_null`
    .toLowerCase()
    .split(/\s+/),
);

/** Throws `ConfigError`, which quotes no value. */
export function parseUrl(url: string): ServerUrl | { readonly product: 'sqlite'; readonly file: string } {
  const file = /^(?:jdbc:)?sqlite:([^:].*)$/.exec(url)?.[1];
  if (file !== undefined) return { product: 'sqlite', file };
  const [, scheme = '', hosts = '', database = '', query = ''] = SERVER_URL.exec(url) ?? refuse(FORM);
  const product = scheme.startsWith('postgres') ? 'postgresql' : 'mariadb';
  if (product === 'postgresql' && database === '') refuse(FORM);
  const addresses = hosts.split(',').map((text) => {
    const [, name, address = '', digits] = ADDRESS.exec(text) ?? refuse(FORM);
    const port = Number(digits ?? PORTS[product]);
    return port < 1 || port > 65_535 ? refuse(FORM) : { host: name ?? address, port };
  });
  const parameters = new Parameters(query);
  const own = product === 'postgresql' ? postgresOptions(parameters) : mariaOptions(parameters, scheme);
  const all = { user: parameters.text('user'), password: parameters.text('password'), ...own };
  parameters.refuseRest();
  const options = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
  return { product, addresses, database, options };
}

type Found = { readonly [Name in keyof Options]?: Options[Name] | undefined };

function postgresOptions(parameters: Parameters): Found {
  const unchecked = parameters.choice('sslfactory', { 'org.postgresql.ssl.nonvalidatingfactory': 'require' } as const);
  const isUsed = parameters.choice('ssl', FLAGS);
  const byFlag = isUsed === undefined ? undefined : isUsed ? (unchecked ?? 'verify-full') : 'disable';
  const connectMs = parameters.timeoutMs('connectTimeout', 1000);
  return {
    sslMode: parameters.choice('sslmode', SSL_MODES) ?? byFlag,
    searchPath: parameters.text('currentSchema'),
    applicationName: parameters.text('ApplicationName'),
    role: parameters.choice('targetServerType', ROLES),
    connectTimeoutMs: parameters.timeoutMs('loginTimeout', 1000) ?? connectMs,
    queryTimeoutMs: parameters.timeoutMs('socketTimeout', 1000),
  };
}

function mariaOptions(parameters: Parameters, scheme: string): Found {
  const flags = ['useSSL', 'requireSSL', 'verifyServerCertificate', 'trustServerCertificate'];
  const [isUsed, isRequired, isVerified, isTrusted] = flags.map((name) => parameters.choice(name, FLAGS));
  // With `useSSL` alone MariaDB's driver checks the certificate, and MySQL's does not.
  const usual = scheme === 'mariadb' && !isTrusted && isVerified !== false ? 'verify-full' : 'require';
  const byFlags = isUsed === false ? 'disable' : isVerified ? 'verify-ca' : isUsed || isRequired ? usual : undefined;
  const olderZone = parameters.text('serverTimezone');
  const timeZone = parameters.text('connectionTimeZone') ?? olderZone;
  const problem = timeZone === undefined ? undefined : checkTimeZone(timeZone);
  if (problem !== undefined) refuse(`${problem} In a URL, + is %2B.`);
  return {
    sslMode: parameters.choice('sslMode', SSL_MODES) ?? byFlags,
    timeZone,
    allowsKeyRetrieval: parameters.choice('allowPublicKeyRetrieval', FLAGS),
    connectTimeoutMs: parameters.timeoutMs('connectTimeout', 1),
    queryTimeoutMs: parameters.timeoutMs('socketTimeout', 1),
  };
}

/** The parameters of a URL that were not yet read. */
class Parameters {
  readonly #rest: Map<string, readonly [name: string, value: string]>;

  constructor(query: string) {
    this.#rest = new Map([...new URLSearchParams(query)].map((pair) => [pair[0].toLowerCase(), pair]));
  }

  text(name: string): string | undefined {
    const value = this.#rest.get(name.toLowerCase())?.[1];
    this.#rest.delete(name.toLowerCase());
    return value;
  }

  choice<T>(name: string, choices: Readonly<Record<string, T>>): T | undefined {
    const text = this.text(name)?.toLowerCase().replaceAll('_', '-');
    if (text === undefined) return undefined;
    if (Object.hasOwn(choices, text)) return choices[text];
    return refuse(`The parameter ${name} must be one of: ${Object.keys(choices).filter(Boolean).join(', ')}.`);
  }

  /** To the drivers 0 is no limit. */
  timeoutMs(name: string, unitMs: number): number | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    if (!/^\d+$/.test(text)) refuse(`The parameter ${name} must be a whole number.`);
    return Math.min(INT32_MAX, Number(text) * unitMs || INT32_MAX);
  }

  refuseRest(): void {
    for (const [key, [name, value]] of this.#rest) {
      if (NO_BEARING.has(key) || NO_BEARING.has(`${key}=${value.toLowerCase()}`)) continue;
      if (value === '') refuse('A parameter has no value. In a password, & is %26.');
      const instead = /cert|store|sslkey/.test(key)
        ? 'Give PEM text in ssl.truststore.certificates, ssl.keystore.certificate.chain and ssl.keystore.key.'
        : 'Remove it. Settings of a session belong to the user in the database.';
      refuse(`The parameter ${JSON.stringify(name)} is not supported with this value. ${instead}`);
    }
  }
}

function refuse(problem: string): never {
  throw new ConfigError({ 'connection.url': problem });
}
