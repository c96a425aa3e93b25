import { chownSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePort, runTool } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { READY_DEADLINE_MS } from '../../against/contestants/contestant.ts';
import type { Services } from '../../features-run/services.ts';
import { checkSettings } from '../../stated-settings.ts';
import type { Site } from './site.ts';

const NOBODY = 65_534;
const DEFAULTS = { fsync: 'on', synchronous_commit: 'on' };

/** Starts Debian's PostgreSQL. It does not run as root, so its data is in the temporary folder, which every user reaches. */
export async function startPostgres(site: Site): Promise<Services['postgres']> {
  const programs = globSync('/usr/lib/postgresql/*/bin').sort().at(-1);
  if (programs === undefined) throw new DevError('PostgreSQL is not installed', { hint: 'apt-get install postgresql' });
  const files = mkdtempSync(path.join(tmpdir(), 'moldau-bench-'));
  site.stops.push(() => rmSync(files, { recursive: true, maxRetries: 20, retryDelay: 100 }));
  const isRoot = process.getuid?.() === 0;
  if (isRoot) chownSync(files, NOBODY, NOBODY);
  const asOwner = isRoot ? ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups'] : [];
  // These short commands ignore the signal of the run, because one of them ends the server after it.
  const { signal } = new AbortController();
  const run = ([program = '', ...argv]: readonly string[]): Promise<string> =>
    runTool({ program, argv, directory: files, deadlineMs: READY_DEADLINE_MS, signal });
  const data = ['-D', path.join(files, 'data')];
  await run([
    ...asOwner,
    `${programs}/initdb`,
    ...data,
    '-U',
    'postgres',
    '-A',
    'trust',
    '-E',
    'UTF8',
    '--locale',
    'C',
    '--no-sync',
  ]);
  const settings = {
    listen_addresses: '127.0.0.1',
    port: await freePort(),
    wal_level: 'logical',
    unix_socket_directories: '',
  };
  const url = `postgres://postgres@127.0.0.1:${settings.port}/postgres`;
  const probe = (): Promise<string> =>
    run([`${programs}/psql`, url, '-XAtc', 'SELECT json_object_agg(name, setting) FROM pg_settings']);
  const flags = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
  const pids = await site.start({
    name: 'postgres',
    argv: [...asOwner, `${programs}/postgres`, ...data, ...flags],
    probe,
  });
  // After SIGKILL its children and its shared memory would stay. This stop runs first.
  site.stops.push(() => run([...asOwner, `${programs}/pg_ctl`, ...data, 'stop', '--mode=immediate']));
  checkSettings('PostgreSQL', { stated: { ...settings, ...DEFAULTS }, actual: JSON.parse(await probe()) });
  return { url, pids, programs, files };
}
