import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { retryWhileBusySync } from '@moldau/host';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import { CliError, usageError } from '../cli-error.ts';
import { readSmallText } from '../input/small-file.ts';
import type { CliIo } from '../io.ts';
import { checkProfile, type Profile } from './profile.ts';

/** A name is part of the name of a file. */
const NAME = /^\w[\w.-]{0,63}$/;
const EXTENSION = '.json';
const CURRENT = 'current';
const WRITABLE_BY_OTHERS = 0o022;

/** The profiles of a user: a directory with `NAME.json` for each, and `current` with the name of the one in use. */
export class ProfileStore {
  readonly #directory: string | undefined;
  readonly #platform: Platform;

  constructor(env: CliIo['env'], platform: Platform = PLATFORM) {
    this.#platform = platform;
    const shared = platform.configDirectory(env);
    const own = env['MOLDAU_CONFIG_DIR'] || (shared && path.join(shared, 'moldau'));
    this.#directory = own ? path.join(own, 'profiles') : undefined;
  }

  /** Returns the names of all profiles, sorted. */
  names(): readonly string[] {
    if (this.#directory === undefined || !existsSync(this.#directory)) return [];
    // An archive from a Mac may have a file ._NAME.json beside each profile.
    const files = readdirSync(this.#directory).filter((file) => file.endsWith(EXTENSION) && !file.startsWith('._'));
    return files.map((file) => path.basename(file, EXTENSION)).sort();
  }

  /** @throws CliError */
  mustHave(name: string): void {
    if (!this.names().includes(name)) throw usageError(`there is no profile ${name}`, 'npx moldau profile list');
  }

  /** @throws CliError */
  async read(name: string): Promise<Profile> {
    this.mustHave(name);
    const file = this.#fileOf(name);
    // Whoever can change a profile can run commands as this user, and can redirect the password.
    const open = [file, path.dirname(file)].find((each) => (statSync(each).mode & WRITABLE_BY_OTHERS) !== 0);
    if (this.#platform.hasFileModes && open !== undefined)
      throw usageError(`other users can change ${open}`, 'check it, then run chmod go= on it');
    try {
      const profile: unknown = JSON.parse(await readSmallText(file));
      checkProfile(profile);
      return profile;
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof CliError)) throw error;
      // The message of the parser would quote the file.
      const why = error instanceof CliError ? error.message : 'it is not JSON';
      throw usageError(`${file} is not a profile: ${why}`, 'correct it, or create the profile again');
    }
  }

  /** @throws CliError */
  write(name: string, profile: Profile): void {
    const file = this.#fileOf(name);
    if (existsSync(file) && !this.names().includes(name))
      throw usageError(
        `another profile differs from ${name} only in case, which this file system ignores`,
        'choose another name; npx moldau profile list shows those in use',
      );
    replaceFile(file, JSON.stringify(profile, undefined, 2));
  }

  async delete(name: string): Promise<void> {
    if ((await this.current()) === name) this.use(undefined);
    removeFile(this.#fileOf(name));
  }

  async current(): Promise<string | undefined> {
    if (this.#directory === undefined || !existsSync(this.#path(CURRENT))) return undefined;
    return (await readSmallText(this.#path(CURRENT))).trim() || undefined;
  }

  use(name: string | undefined): void {
    if (name === undefined) removeFile(this.#path(CURRENT));
    else replaceFile(this.#path(CURRENT), name);
  }

  #fileOf(name: string): string {
    if (NAME.test(name)) return this.#path(name + EXTENSION);
    throw usageError(`a profile cannot be named ${name}`, 'use up to 64 letters, digits, dots, - and _');
  }

  #path(file: string): string {
    if (this.#directory !== undefined) return path.join(this.#directory, file);
    throw usageError('there is no directory for profiles', 'set HOME or MOLDAU_CONFIG_DIR');
  }
}

/** The file is never incomplete, and never readable by others. */
function replaceFile(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
  const draft = `${file}.${randomUUID()}`;
  writeFileSync(draft, `${text}\n`, { mode: 0o600, flag: 'wx', flush: true });
  retryWhileBusySync(() => renameSync(draft, file));
}

function removeFile(file: string): void {
  retryWhileBusySync(() => rmSync(file, { force: true }));
}
