/** The table of times that a tier prints, which shows where the time of a run goes. */
import { cpus } from 'node:os';

/** Time of one part of a tier: the checks, the tests or the simulation. */
export interface PartTime {
  readonly name: string;
  readonly ms: number;
  /** Share of the machine's processor time that was in use, from 0 to 1. A low share means that the part waits. */
  readonly busy: number;
}

/** Time of one test file, from the start of its imports to the end of its last hook. */
export interface FileTime {
  /** Path relative to the checkout. */
  readonly file: string;
  readonly project: string;
  readonly ms: number;
}

const SLOWEST_FILES = 20;

/** Starts to time a part. Returns the function that ends the measurement. */
export function startTiming(name: string): () => PartTime {
  const startedAtMs = performance.now();
  const before = processorTime();
  return () => {
    const after = processorTime();
    const busy = (after.busyMs - before.busyMs) / (after.totalMs - before.totalMs || 1);
    return { name, ms: performance.now() - startedAtMs, busy };
  };
}

/** Returns the lines of the table: the parts, the projects, and the slowest files. */
export function timeLines(parts: readonly PartTime[], files: readonly FileTime[]): string[] {
  const projects = [...new Set(files.map(({ project }) => project))].map((name) => {
    const own = files.filter(({ project }) => project === name);
    return {
      name: `${name} (${own.length} ${own.length === 1 ? 'file' : 'files'})`,
      ms: own.reduce((sum, { ms }) => sum + ms, 0),
    };
  });
  const slowest = slowestFirst(files).slice(0, SLOWEST_FILES);
  return [
    ...section(
      'Time of each part',
      parts.map(({ name, ms, busy }) => ({ name: `${name} (processors ${Math.round(busy * 100)} % busy)`, ms })),
    ),
    ...section('Time of each project, summed over files that may run side by side', slowestFirst(projects)),
    ...section(
      'The slowest files',
      slowest.map(({ file, project, ms }) => ({ name: `${file} (${project})`, ms })),
    ),
  ];
}

function section(title: string, rows: readonly { readonly name: string; readonly ms: number }[]): string[] {
  if (rows.length === 0) return [];
  return [`${title}:`, ...rows.map(({ name, ms }) => `${(ms / 1000).toFixed(1).padStart(8)} s  ${name}`)];
}

function slowestFirst<Row extends { readonly ms: number }>(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => b.ms - a.ms);
}

function processorTime(): { readonly busyMs: number; readonly totalMs: number } {
  const all = cpus().map(({ times }) => times);
  const busyMs = all.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  return { busyMs, totalMs: all.reduce((sum, { idle }) => sum + idle, busyMs) };
}
