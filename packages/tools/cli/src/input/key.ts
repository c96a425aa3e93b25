import { bytesOfString, quoted } from '@moldau/base';
import { NO_VERSION, parseVersion } from '@moldau/records';
import { usageError } from '../cli-error.ts';

export interface KeyOptions {
  readonly key?: string;
  readonly keyFormat?: 'text' | 'hex' | 'base64';
}

/** Returns the bytes of `-k`. @throws CliError, InputError */
export function keyOfOptions({ key, keyFormat }: KeyOptions): Uint8Array | undefined {
  if (key !== undefined) return bytesOfString(key, keyFormat ?? 'text', 'the key');
  if (keyFormat !== undefined) throw usageError('--key-format needs -k');
  return undefined;
}

/** Returns the version of a key as the client takes it: null for `none`. @throws CliError */
export function versionOf(text: string): string | null {
  if (text === NO_VERSION) return null;
  if (parseVersion(text) !== undefined) return text;
  throw usageError(`${quoted(text)} is no version`, 'write none, or a version such as 7@0 that consume -k has printed');
}
