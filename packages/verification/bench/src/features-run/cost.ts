/** The ways in which a pass is measured. */

import { execFile } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { percentile } from '../raw/figures.ts';
import type { Figures } from './row.ts';

/** The process of the load. */
export const SELF: readonly number[] = [process.pid];
/** The fractions of its multiples cover the range from 0 to 1 most evenly. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Measures the work, with the processor time of these processes. That of a server includes its children. */
export async function costOf(units: number, pids: readonly number[], work: () => Promise<unknown>): Promise<Figures> {
  const servers = pids.filter((pid) => pid !== process.pid);
  const before = new Map(servers.flatMap(threadsUsOf));
  const [own, startMs] = [process.cpuUsage(), performance.now()];
  await work();
  const [{ user, system }, endMs] = [process.cpuUsage(own), performance.now()];
  let usedUs = pids.includes(process.pid) ? user + system : 0;
  for (const [thread, us] of servers.flatMap(threadsUsOf)) usedUs += us - (before.get(thread) ?? 0);
  return { processor: usedUs / units, elapsed: ((endMs - startMs) * 1000) / units };
}

/**
 * Returns the processor time of each thread of a process and its children. The sum that /proc has for a process counts
 * steps of 10 ms, which is too coarse for the small inputs. A thread that ends during the work is not counted.
 */
function threadsUsOf(pid: number): [string, number][] {
  const threads = globSync(`/proc/${pid}/task/*`);
  return threads.flatMap((thread): [string, number][] => {
    try {
      const us = Number.parseInt(readFileSync(`${thread}/schedstat`, 'utf8'), 10) / 1000;
      const children = readFileSync(`${thread}/children`, 'utf8').match(/\d+/g) ?? [];
      return [[thread, us], ...children.map(Number).flatMap(threadsUsOf)];
    } catch (error) {
      if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH')) return [];
      throw error;
    }
  });
}

/** Measures a command of Bash from its start to its end. `$@` stands for the arguments. @throws if it fails */
export async function commandCost(units: number, script: string, argv: readonly string[]): Promise<Figures> {
  const timed = `set -o pipefail; TIMEFORMAT='%3R %3U %3S'; time { ${script}; }`;
  const { stderr } = await promisify(execFile)('bash', ['-c', timed, 'bash', ...argv], {
    env: { ...process.env, LC_NUMERIC: 'C' },
  });
  const [elapsed = Number.NaN, user = Number.NaN, system = Number.NaN] = stderr
    .trim()
    .split(/\s/)
    .slice(-3)
    .map(Number);
  return { processor: ((user + system) * 1e6) / units, elapsed: (elapsed * 1e6) / units };
}

interface Steps {
  readonly steps: number;
  /** Each step follows a pause of one to two periods, so that the steps meet every phase of a timer. Default: none. */
  readonly periodMs?: number;
  /** Runs before each step, and does not count. */
  readonly prepare?: () => Promise<unknown>;
}

/** Measures one step at a time. */
export async function latencyOf(
  { steps, periodMs = 0, prepare }: Steps,
  step: (index: number) => Promise<unknown>,
): Promise<Figures> {
  const latenciesMs: number[] = [];
  for (let index = 0; index < steps; index++) {
    if (periodMs > 0) await sleep(periodMs * (1 + ((index * GOLDEN_RATIO) % 1)));
    await prepare?.();
    const startMs = performance.now();
    await step(index);
    latenciesMs.push(performance.now() - startMs);
  }
  return percentilesOf(latenciesMs);
}

/**
 * Makes so many sends in one second, without waiting for them. Each gets the time at which it was due, so that a stall
 * shows in all that it delays. The distances differ: Node's timers fire at whole milliseconds, so with equal ones all
 * sends would be late by the same fraction of one, which is more than the sides differ.
 */
export async function sendForOneSecond(count: number, send: (dueMs: number) => Promise<unknown>): Promise<void> {
  const startMs = performance.now();
  const sends: Promise<unknown>[] = [];
  for (let index = 0; index < count; index++) {
    const dueMs = startMs + ((index + ((index * GOLDEN_RATIO) % 1)) * 1000) / count;
    while (performance.now() < dueMs) await sleep(1);
    sends.push(send(dueMs));
  }
  await Promise.all(sends);
}

export function percentilesOf(latenciesMs: readonly number[]): Figures {
  const sorted = Float64Array.from(latenciesMs).sort();
  return { p50: percentile(sorted, 0.5), p99: percentile(sorted, 0.99) };
}
