import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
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

/** Whether the directory is the cluster's alone. One that the user has named and filled may be their project. */
export function isOwnDirectory(data: string): boolean {
  return !existsSync(data) || readdirSync(data).length === 0 || path.basename(data) === DATA_DEFAULT;
}

/** Makes git ignore the directory, because it has a secret. Creates it if it is missing. */
export function ignoreInGit(data: string): void {
  const file = path.join(data, '.gitignore');
  mkdirSync(data, { recursive: true });
  if (!existsSync(file)) writeFileSync(file, '*\n');
}

/** Returns the option that selects this directory in printed commands: empty, or ` --data DIR`. */
export function dataOption(data: string, platform: Platform = PLATFORM): string {
  return data === DATA_DEFAULT ? '' : ` --data ${platform.shellWord(data)}`;
}
