import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { downloadFolder } from '@moldau/harness';
import { cached, type Installed, step } from './installed.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** The first release. */
export const OLD_COMMIT = '375fce7';
export const OLD_VERSION: string = folderOf(OLD_COMMIT);
export const LEVEL_9_COMMIT = '5398f3a8';
export const LEVEL_17_COMMIT = '42947a44';
export const LEVEL_18_COMMIT = 'e32c85bea';
/** The releases that tests run. */
export const RELEASED_COMMITS: readonly string[] = [OLD_COMMIT, LEVEL_9_COMMIT, LEVEL_17_COMMIT, LEVEL_18_COMMIT];

/** Returns the entry file of the command within an old version. */
export function commandIn(checkout: string): string {
  return path.join(
    checkout,
    [OLD_COMMIT, LEVEL_9_COMMIT].map(folderOf).includes(checkout) ? 'packages/cli' : 'packages/tools/cli',
    'src/main.ts',
  );
}

/** Returns the folder of an old version. It must not be below a node_modules, where Node runs no TypeScript. */
export function folderOf(commit: string): string {
  return downloadFolder(`moldau-${commit}`, []);
}

/** Installs an old version with its own bootstrap, which uses the package manager's cache. */
export function installOld(commit: string = OLD_COMMIT): Promise<Installed> {
  return cached(folderOf(commit), async (folder) => {
    await extractCommit(commit, folder);
    await step(process.execPath, [path.join(folder, 'scripts/bootstrap.mjs'), 'moldau', '--help']);
  });
}

/** Writes the files of a commit into a folder: those under `paths`, or else all. */
export async function extractCommit(commit: string, folder: string, paths: readonly string[] = []): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const archive = path.join(folder, 'archive.tar');
  await step('git', ['-C', ROOT, 'archive', '--output', archive, commit, ...paths]);
  await step('tar', ['-x', '-f', archive, '-C', folder]);
  rmSync(archive);
}
