import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import { DevError, DevUsageError } from './dev-error.ts';

/** Default directory of a local cluster. */
export const DATA_DEFAULT = '.moldau';

/** @throws DevError if the path cannot be the directory of a cluster. A missing directory is valid. */
export function checkDataDirectory(data: string): void {
  const hint = 'name a directory with --data DIR, or leave the option out';
  if (data === '') throw new DevUsageError('--data must not be empty', { hint });
  if (statSync(data, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new DevError(`${data} is not a directory`, { hint });
}

/**
 * Creates the directory, and makes git ignore it, because it has a secret. A directory that the user has named and
 * filled stays as it is: it may be their project.
 *
 * @throws DevError
 */
export function prepareDataDirectory(data: string): void {
  checkDataDirectory(data);
  mkdirSync(data, { recursive: true });
  const names = readdirSync(data);
  const isOwn = names.length === 0 || path.basename(data) === DATA_DEFAULT;
  if (isOwn && !names.includes('.gitignore')) writeFileSync(path.join(data, '.gitignore'), '*\n');
}

/** Returns the option that selects this directory in printed commands: empty, or ` --data DIR`. */
export function dataOption(data: string, platform: Platform = PLATFORM): string {
  return data === DATA_DEFAULT ? '' : ` --data ${platform.shellWord(data)}`;
}
