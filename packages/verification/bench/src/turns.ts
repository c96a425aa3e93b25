/** A comparison whose systems run side by side, and take turns. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { LocalCluster, type LocalClusterOptions } from '@moldau/local-cluster';
import { KEEP_SLOW_FOLLOWERS } from './against/contestants/moldau.ts';
import type { FigureTable } from './figure-table.ts';

/** What the programs of one comparison share. */
export interface Run {
  readonly data: string;
  readonly signal: AbortSignal;
  /** Functions that end them. */
  readonly stops: (() => unknown)[];
}

interface System {
  readonly name: string;
  /** Returns the figures of one round. */
  readonly measure: () => Promise<Record<string, number>>;
}

interface Rounds {
  /** Begins each line of progress. */
  readonly label: string;
  /** Rounds that do not count, in which the code of servers and applications is compiled. */
  readonly warmUpRounds: number;
  readonly rounds: number;
}

/** Does the work in a new folder of `parent`. Then ends the programs, and removes the folder. */
export async function withRun(parent: string, signal: AbortSignal, work: (run: Run) => Promise<void>): Promise<void> {
  mkdirSync(parent, { recursive: true });
  const run: Run = { data: mkdtempSync(path.resolve(parent, '.moldau-bench-')), signal, stops: [] };
  try {
    await work(run);
  } finally {
    for (const each of run.stops.reverse()) await each();
    rmSync(run.data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
}

/** Adds the figures of all rounds to the table. Each round begins with another system. */
export async function takeTurns(
  systems: readonly System[],
  { label, warmUpRounds, rounds }: Rounds,
  table: FigureTable,
): Promise<void> {
  for (let round = -warmUpRounds; round < rounds; round++) {
    const first = Math.max(0, round) % systems.length;
    for (const { name, measure } of [...systems.slice(first), ...systems.slice(0, first)]) {
      const figures = await measure();
      process.stderr.write(
        `${label}, ${round < 0 ? 'warm-up' : `round ${round + 1}`}, ${name}: ${JSON.stringify(figures)}\n`,
      );
      if (round >= 0) table.add(name, figures);
    }
  }
}

/** Returns a cluster that is ready. */
export async function startMoldau(
  folder: string,
  nodes: Pick<LocalClusterOptions, 'brokers' | 'controllers' | 'entryFile' | 'settings'>,
  { data, stops }: Run,
): Promise<LocalCluster> {
  const cluster = await LocalCluster.start({
    ...nodes,
    data: path.join(data, folder),
    port: 0,
    restart: false,
    settings: new Map([KEEP_SLOW_FOLLOWERS, ...(nodes.settings ?? [])]),
  });
  stops.push(() => cluster.killAll());
  await cluster.untilReady();
  return cluster;
}
