import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import type { Table } from '../table.ts';
import type { Section } from './sections.ts';

const BENCH = path.join(import.meta.dirname, '../main.ts');
/** Twice the time of the longest benchmark on two cores. */
const RUN_MS_MAX = 3_600_000;

export interface Place {
  /** The checkout. */
  readonly root: string;
  readonly data: string;
  readonly chromium: string | undefined;
  readonly signal: AbortSignal;
}

/** Runs each command of the section in a process of its own. @throws DevError unless each gives a complete table */
export async function runSection({ runs, program = BENCH, takes = ['data'] }: Section, place: Place): Promise<Table[]> {
  const tables: Table[] = [];
  for (const run of Object.values(runs)) {
    place.signal.throwIfAborted();
    // A benchmark that fails may leave gigabytes behind.
    const given = { ...place, data: mkdtempSync(path.resolve(place.data, '.moldau-bench-')) };
    const own = run.trim().split(' ');
    const passed = takes.flatMap((name) =>
      given[name] && !own.includes(`--${name}`) ? `--${name}=${given[name]}` : [],
    );
    try {
      tables.push(await tableOf(path.resolve(place.root, program), [...own, ...passed], place));
    } finally {
      rmSync(given.data, { recursive: true, maxRetries: 20, retryDelay: 100 });
    }
  }
  return tables;
}

async function tableOf(program: string, argv: readonly string[], { root, signal }: Place): Promise<Table> {
  const child = fork(program, argv, { cwd: root, stdio: ['ignore', 2, 2, 'ipc'], timeout: RUN_MS_MAX });
  const tables: Table[] = [];
  child.on('message', (message) => tables.push(message as Table));
  const stop = (): boolean => child.kill();
  signal.addEventListener('abort', stop);
  const [code, endedBy] = await once(child, 'close');
  signal.removeEventListener('abort', stop);
  signal.throwIfAborted();
  const [table] = tables;
  if (child.killed) throw new DevError(`it did not end within ${RUN_MS_MAX / 60_000} minutes`);
  if (code !== 0) throw new DevError(`it ended with ${endedBy ?? `exit code ${code}`}; see its output above`);
  if (table?.failures?.length) throw new DevError(table.failures.join(' '));
  if (!table?.rows.length) throw new DevError('it gave no figures');
  return table;
}
