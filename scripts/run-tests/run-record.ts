/** The record of past runs of the long tiers: a JSON file for each tier or part, in a folder outside the checkout. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { env, pid } from 'node:process';
import type { FileTime } from './times.ts';

export interface Run {
  readonly commit: string;
  readonly endedAtMs: number;
  readonly durationMs: number;
  readonly hasPassed: boolean;
  readonly fileTimes: readonly FileTime[];
}

interface PastRuns {
  readonly last?: Run;
  readonly lastPassed?: Run | undefined;
}

export class RunRecord {
  readonly folder: string;

  constructor(folder: string = defaultFolder()) {
    this.folder = folder;
  }

  read(name: string): PastRuns {
    const file = this.#fileOf(name);
    try {
      return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
    } catch (cause) {
      throw new Error(`the record ${file} cannot be read: delete it`, { cause });
    }
  }

  add(name: string, run: Run): void {
    const runs: PastRuns = { last: run, lastPassed: run.hasPassed ? run : this.read(name).lastPassed };
    const file = this.#fileOf(name);
    mkdirSync(this.folder, { recursive: true });
    // All checkouts share the folder, so a file appears whole.
    writeFileSync(`${file}.${pid}`, JSON.stringify(runs, undefined, 2));
    renameSync(`${file}.${pid}`, file);
  }

  /** Sorts by the time of the last run. By the last pass, a part that keeps failing would keep all others from running. */
  stalestFirst<Part extends { readonly name: string }>(parts: readonly Part[]): Part[] {
    const timeOf = (run: Run | undefined): number => run?.endedAtMs ?? 0;
    return parts
      .map((part) => ({ part, ...this.read(part.name) }))
      .sort((a, b) => timeOf(a.last) - timeOf(b.last))
      .map(({ part }) => part);
  }

  /** Says when and on which commit a part last passed, and whether it has failed since. */
  describe(name: string): string {
    const { last, lastPassed } = this.read(name);
    const passed = lastPassed === undefined ? 'never passed' : `passed ${describeRun(lastPassed)}`;
    return last === undefined || last.hasPassed ? passed : `${passed}; failed ${describeRun(last)}`;
  }

  #fileOf(name: string): string {
    return path.join(this.folder, `${name}.json`);
  }
}

function defaultFolder(): string {
  return (
    env['TEST_RECORD_DIR'] || path.join(env['XDG_CACHE_HOME'] || path.join(homedir(), '.cache'), 'moldau/test-runs')
  );
}

function describeRun({ endedAtMs, commit, durationMs }: Run): string {
  const time = new Date(endedAtMs).toISOString().replace(/:[^:]+$/, 'Z');
  return `at ${time} on ${commit} in ${(durationMs / 60_000).toFixed(1)} minutes`;
}
