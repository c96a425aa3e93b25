/** Keeps other accounts of the machine away from what nodes and services store. */
import type { Stats } from 'node:fs';
import { chmod, lstat, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { diskError } from './disk-errors.ts';
import { PLATFORM, type Platform } from './platform.ts';

const GROUP_RIGHTS = 0o070;
const OTHERS_RIGHTS = 0o007;
const STICKY = 0o1000;
const SETGID = 0o2000;
/** The path is gone, or its file system has no modes. */
const NOTHING_TO_CHANGE: ReadonlySet<unknown> = new Set(['ENOENT', 'EPERM', 'ENOTSUP', 'ENOSYS']);

/** Makes all files private that this process and its children create. Only for programs: a library has no umask of its own. */
export function createPrivateFiles(): void {
  process.umask(GROUP_RIGHTS | OTHERS_RIGHTS);
}

/**
 * Closes an existing directory to other accounts, and with it all that it holds. In the directory of another owner, such
 * as a volume, it closes the entries of this account. A sticky directory, such as `/tmp`, is shared and stays as it is.
 *
 * @throws DiskError
 */
export async function makePrivate(directory: string, platform: Platform = PLATFORM): Promise<void> {
  if (!platform.hasFileModes) return;
  try {
    const found = await stat(directory).catch(unlessNothingToChange);
    if (found === undefined || !found.isDirectory() || !isOpen(found) || (found.mode & STICKY) !== 0) return;
    if (isOwn(found)) return await close(directory, found);
    for (const name of await readdir(directory)) {
      const path = join(directory, name);
      const entry = await lstat(path).catch(unlessNothingToChange);
      if (entry !== undefined && isOwn(entry) && isOpen(entry) && !entry.isSymbolicLink()) await close(path, entry);
    }
  } catch (error) {
    throw diskError(error, directory, 'make private');
  }
}

function isOwn({ uid }: Stats): boolean {
  return uid === process.geteuid?.();
}

function isOpen(found: Stats): boolean {
  return (found.mode & ungranted(found)) !== 0;
}

/**
 * The setgid bit grants a directory to its group. Kubernetes sets it for `fsGroup`, and would visit every file at each
 * start if the group had lost its rights.
 */
function ungranted({ mode }: Stats): number {
  return (mode & SETGID) === 0 ? GROUP_RIGHTS | OTHERS_RIGHTS : OTHERS_RIGHTS;
}

async function close(path: string, found: Stats): Promise<void> {
  await chmod(path, found.mode & 0o7777 & ~ungranted(found)).catch(unlessNothingToChange);
}

function unlessNothingToChange(error: NodeJS.ErrnoException): undefined {
  if (!NOTHING_TO_CHANGE.has(error.code)) throw error;
  return undefined;
}
