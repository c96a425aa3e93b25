/** The cache of third-party programs. All checkouts and processes of a user share it, so a filled folder is only read. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { withLock } from './lock.ts';

/** The folder of the cache. The variable's name has no `MOLDAU_`, because a node would take it for a setting. */
export const DOWNLOADS: string = path.resolve(
  process.env['TEST_DOWNLOADS_DIR'] ||
    path.join(process.env['XDG_CACHE_HOME'] || path.join(homedir(), '.cache'), 'moldau/downloads'),
);

/** Returns the folder for a download. `key` is all that decides its content, such as packages with their versions. */
export function downloadFolder(name: string, key: readonly string[]): string {
  const hash = createHash('sha256').update(JSON.stringify([process.platform, process.arch, ...key]));
  return path.join(DOWNLOADS, `${name}-${hash.digest('hex').slice(0, 12)}`);
}

/** Fills an empty folder, unless an earlier call has completed that. Calls for the same folder take turns. */
export async function fillOnce(folder: string, fill: () => Promise<void>, signal?: AbortSignal): Promise<void> {
  const complete = path.join(folder, '.complete');
  if (existsSync(complete)) return;
  await withLock(
    `${folder}.lock`,
    async () => {
      if (existsSync(complete)) return;
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });
      await fill();
      writeFileSync(complete, '');
    },
    signal,
  );
}
