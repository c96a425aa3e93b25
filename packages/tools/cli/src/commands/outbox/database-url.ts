import path from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { hostOfUrl } from '@moldau/host/http';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { readSmallFile } from '../../input/small-file.ts';

/** The parameters of libpq that name a file, and the settings that take its text. */
const PEM_FILES: ReadonlyMap<string, string> = new Map([
  ['sslrootcert', 'ssl.truststore.certificates'],
  ['sslcert', 'ssl.keystore.certificate.chain'],
  ['sslkey', 'ssl.keystore.key'],
]);

/** The parameters of libpq whose value is that of a setting. */
const SETTINGS: ReadonlyMap<string, string> = new Map([
  ['host', 'database.hostname'],
  ['port', 'database.port'],
  ['user', 'database.user'],
  ['password', 'database.password'],
  ['dbname', 'database.dbname'],
  ['sslmode', 'database.sslmode'],
  ['channel_binding', 'database.channelBinding'],
]);

/**
 * Parameters that tune the pool or the sessions of the application. None says who logs in where, or how safely. Neon's
 * `options=endpoint=` repeats the name of the host, which TLS sends.
 */
const APPLICATION_ONLY =
  /^((connection_limit|pool_\w+|pgbouncer|statement_cache_size|\w+_timeout|max_\w+_lifetime|(fallback_)?application_name|keepalives\w*|client_encoding|target_session_attrs|sslnegotiation|uselibpqcompat|supa|schema)=.*|gssencmode=(disable|prefer)|sslaccept=accept_invalid_certs|options=(endpoint|project)=[\w-]+)$/;
/** How libpq, Prisma and pg ask to check the certificate of the server and its name. */
const VERIFYING = /^(sslrootcert=system|sslaccept=strict|ssl=(true|1))$/;

export type DatabaseSettings = Record<string, string> & { readonly 'database.dbname': string };

/** Returns the settings of a connector for a URL of PostgreSQL. @throws CliError, which does not quote the URL */
export async function databaseSettings(
  context: { readonly io: Pick<Context['io'], 'env' | 'directory'>; readonly note: Context['note'] },
  given: string | undefined,
): Promise<DatabaseSettings> {
  const { env, directory } = context.io;
  const url = URL.parse(given ?? env['DATABASE_URL'] ?? '');
  if (url === null || !/^postgres(ql)?:$/.test(url.protocol)) throw incomplete();
  const settings: DatabaseSettings = {
    'database.hostname': hostOfUrl(url),
    'database.port': url.port || '5432',
    'database.user': percentDecoded(url.username),
    'database.password': percentDecoded(url.password) || (env['PGPASSWORD'] ?? ''),
    ...(env['PGSSLMODE'] && { 'database.sslmode': env['PGSSLMODE'] }),
    'database.dbname': percentDecoded(url.pathname.slice(1)),
  };
  const unused: string[] = [];
  let isVerified = false;
  for (const [name, value] of url.searchParams) {
    const [parameter, setting, pem] = [`${name}=${value}`, SETTINGS.get(name), PEM_FILES.get(name)];
    // Prisma writes this into its URLs, and it is the default here too.
    if (parameter === 'schema=public') continue;
    if (VERIFYING.test(parameter)) isVerified = true;
    else if (APPLICATION_ONLY.test(parameter)) unused.push(name);
    else if (setting !== undefined) settings[setting] = parameter === 'sslmode=no-verify' ? 'require' : value;
    else if (pem !== undefined) settings[pem] = String(await readSmallFile(path.resolve(directory, value)));
    else {
      const hint = 'give --database a URL without it; --set takes the settings of the connector';
      throw usageError(`the parameter ${name} in the URL of the database is not supported`, hint);
    }
  }
  if (settings['database.user'] === '' || settings['database.dbname'] === '') throw incomplete();
  if (unused.length > 0) context.note(`the outbox does not use these parameters of the URL: ${unused.join(', ')}`);
  return isVerified ? { ...settings, 'database.sslmode': 'verify-full' } : settings;
}

function incomplete(): Error {
  return usageError(
    'the URL of the database is missing or incomplete',
    'write --database postgres://USER@HOST:PORT/DATABASE',
  );
}
