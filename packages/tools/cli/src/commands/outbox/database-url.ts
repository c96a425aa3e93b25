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

/** Returns the settings of a connector for a URL of PostgreSQL. @throws CliError, which does not quote the URL */
export async function databaseSettings(
  { io }: Context,
  given: string | undefined,
): Promise<Record<string, string> & { readonly 'database.dbname': string }> {
  const url = URL.parse(given ?? io.env['DATABASE_URL'] ?? '');
  if (url === null || !/^postgres(ql)?:$/.test(url.protocol) || url.username === '' || url.pathname.length < 2)
    throw usageError(
      'the URL of the database is missing or incomplete',
      'write --database postgres://USER@HOST:PORT/DATABASE',
    );
  const settings: Record<string, string> = {
    'database.hostname': hostOfUrl(url),
    'database.port': url.port || '5432',
    'database.user': percentDecoded(url.username),
    'database.password': percentDecoded(url.password) || (io.env['PGPASSWORD'] ?? ''),
    'database.sslmode': io.env['PGSSLMODE'] || 'prefer',
  };
  for (const [name, value] of url.searchParams) {
    const setting = PEM_FILES.get(name);
    if (setting !== undefined) settings[setting] = String(await readSmallFile(path.resolve(io.directory, value)));
    else if (name === 'sslmode') settings['database.sslmode'] = value;
    // Prisma writes this into its URLs, and it is the default here too.
    else if (name !== 'schema' || value !== 'public') {
      const hint = 'give --database a URL with only sslmode, sslrootcert, sslcert and sslkey; --table takes a schema';
      throw usageError(`the parameter ${name} in the URL of the database is not supported`, hint);
    }
  }
  return { ...settings, 'database.dbname': percentDecoded(url.pathname.slice(1)) };
}
