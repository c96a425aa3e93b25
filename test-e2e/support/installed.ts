import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { withLock } from '@moldau/harness';

/** Timeout of one step of one tool. All installs run at the same time, so this also limits the total wait. */
export const STEP_TIMEOUT_MS = 150_000;
const WORDS_KEPT = 300;

/** A folder with the installed packages, or the reason why there is none. */
export type Installed = { readonly folder: string; readonly missing?: never } | { readonly missing: string };

/** Fills the folder unless that has been completed before. Test files that run at the same time take turns. */
export function cached(folder: string, install: (folder: string) => Promise<void>): Promise<Installed> {
  return withLock(`${folder}.lock`, () => fill(folder, install));
}

async function fill(folder: string, install: (folder: string) => Promise<void>): Promise<Installed> {
  const complete = path.join(folder, '.complete');
  if (existsSync(complete)) return { folder };
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  try {
    await install(folder);
  } catch (error) {
    if (!(error instanceof StepError)) throw error;
    return { missing: error.message };
  }
  writeFileSync(complete, '');
  return { folder };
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
