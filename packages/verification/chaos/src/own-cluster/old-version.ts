import { existsSync } from 'node:fs';
import path from 'node:path';
import { DevUsageError } from '@moldau/local-cluster';
import type { Scenario } from '../scenarios/scenario.ts';

/** In a checkout, whose `lib` may be stale; in a project that has installed Moldau; and in the package itself. */
const SERVER_FILES = ['packages/cluster/server/src/main.ts', 'node_modules/moldau/lib/main.js', 'lib/main.js'];

/** Returns the file that the nodes run until the upgrade; undefined if the scenario has none. @throws DevUsageError */
export function oldServerFile({ name, opening }: Scenario, folder: string | undefined): string | undefined {
  if (!opening.some(({ kind }) => kind === 'upgrade')) {
    if (folder === undefined) return undefined;
    throw new DevUsageError(`--upgrade-from needs a scenario with an upgrade, and ${name} has none`);
  }
  const hint = 'name a folder in which the old version is installed: --upgrade-from FOLDER';
  if (folder === undefined) throw new DevUsageError(`${name} begins on an old version of Moldau`, { hint });
  const file = SERVER_FILES.map((each) => path.resolve(folder, each)).find((each) => existsSync(each));
  if (file === undefined) throw new DevUsageError(`${folder} has none of ${SERVER_FILES.join(', ')}`, { hint });
  return file;
}
