import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { downloadFolder, fillOnce } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';

/** Timeout of one step of one tool. */
export const STEP_TIMEOUT_MS = 150_000;
const WORDS_KEPT = 300;

/** A folder with the installed packages, or the reason why there is none. */
export type Installed = { readonly folder: string; readonly missing?: never } | { readonly missing: string };

/** Fills the folder, usually a `downloadFolder`, unless that has been completed before. Callers take turns. */
export async function cached(folder: string, install: (folder: string) => Promise<void>): Promise<Installed> {
  try {
    await fillOnce(folder, () => install(folder));
    return { folder };
  } catch (error) {
    if (!(error instanceof StepError)) throw error;
    process.stderr.write(`cannot install ${folder}: ${error.message}\n`);
    return { missing: error.message };
  }
}

/** Returns the folder that an installation of `@moldau/harness` fills, or the reason why it has failed. */
export async function orMissing(installation: Promise<string>): Promise<Installed> {
  try {
    return { folder: await installation };
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    return { missing: error.message };
  }
}

/**
 * Returns a new folder inside an installed one, with programs that import its packages. Each content has a folder of its
 * own, because other checkouts share the cache.
 *
 * @param programs texts by the names of their files
 * @param build runs once, after the files have been written
 */
export async function withPrograms(
  installed: Installed,
  programs: Readonly<Record<string, string>>,
  build?: (folder: string) => Promise<void>,
): Promise<Installed> {
  if (installed.missing !== undefined) return installed;
  const name = path.basename(downloadFolder('programs', Object.entries(programs).flat()));
  return await cached(path.join(installed.folder, name), async (folder) => {
    for (const [file, text] of Object.entries(programs)) writeFileSync(path.join(folder, file), text);
    await build?.(folder);
  });
}

/** Returns the texts of the folder's files with this ending, by their names. */
export function programsIn(folder: string, ending: string): Record<string, string> {
  const names = readdirSync(folder).filter((name) => name.endsWith(ending));
  return Object.fromEntries(names.map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]));
}

/** Returns the folder. @throws StepError if there is none */
export function required(installed: Installed): string {
  if (installed.missing !== undefined) throw new StepError(installed.missing);
  return installed.folder;
}

/** A tool that is missing, failed, or took too long. */
export class StepError extends Error {}

/** Runs a tool to its end. @throws StepError */
export function step(
  command: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>> = {},
  timeoutMs = STEP_TIMEOUT_MS,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const options = { timeout: timeoutMs, killSignal: 'SIGKILL', env: { ...process.env, ...env } } as const;
    execFile(command, argv, options, (error, _out, err) => {
      if (error === null) resolve();
      else reject(new StepError(`${path.basename(command)}: ${(err.trim() || error.message).slice(-WORDS_KEPT)}`));
    });
  });
}
