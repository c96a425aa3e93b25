import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const POLL_MS = 200;

/** Does the work while no other process, and no other call, holds the lock file. */
export async function withLock<Result>(
  file: string,
  work: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  mkdirSync(path.dirname(file), { recursive: true });
  while (!tryLock(file)) await delay(POLL_MS, undefined, { signal });
  try {
    return await work();
  } finally {
    rmSync(file, { force: true });
  }
}

/** Returns whether this call has made the lock file. Removes the file of a process that has ended. */
function tryLock(file: string): boolean {
  if (tryCreate(file)) return true;
  // Of two processes that find the same abandoned file, the slower one must not remove the other's new lock.
  const removing = `${file}.removing`;
  if (isAbandoned(removing)) rmSync(removing, { force: true });
  if (isAbandoned(file) && tryCreate(removing)) {
    if (isAbandoned(file)) rmSync(file);
    rmSync(removing);
  }
  return false;
}

function tryCreate(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    return false;
  }
}

/** Whether the file exists, and names a process that has ended. */
function isAbandoned(file: string): boolean {
  try {
    // Signal 0 only checks that the process exists.
    process.kill(Number(readFileSync(file, 'utf8')), 0);
    return false;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // With EPERM, a process of another user has got the number since.
    if (code === 'ESRCH' || code === 'EPERM') return true;
    if (code !== 'ENOENT') throw error;
    return false;
  }
}
