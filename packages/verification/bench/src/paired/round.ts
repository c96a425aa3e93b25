import { mkdtempDisposableSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { DevError } from '@moldau/local-cluster';
import { WORK_COUNTER } from '../work/work-counts.ts';
import { type Figures, startMeasurement } from './measurement.ts';
import type { PairedOptions } from './paired-options.ts';
import { Side } from './side.ts';

/** The figures of one start of both clusters. */
export interface Round {
  readonly a: Figures;
  readonly b: Figures;
}

export interface RoundOptions extends PairedOptions {
  readonly batch: Uint8Array;
  /** Whether B is the first to start and to get its load. */
  readonly swapped: boolean;
  readonly signal: AbortSignal;
}

/** Time that a round may take beyond its warm-up and its measurement. */
const SPARE_SECONDS = 180;
const WATCH_MS = 250;

/** Starts both clusters, warms them up, measures them, and removes them. @throws DevError; the signal's reason */
export async function runRound(options: RoundOptions): Promise<Round> {
  const { swapped, checkouts } = options;
  using data = mkdtempDisposableSync(path.join(options.data, '.moldau-bench-'));
  const start = (name: keyof Round): Promise<Side> =>
    Side.start({
      ...options,
      checkout: checkouts[name],
      directory: path.join(data.path, name),
      nodeArguments: preloadOf(name, options),
    });
  await using first = await start(swapped ? 'b' : 'a');
  await using second = await start(swapped ? 'a' : 'b');
  const ended = new AbortController();
  const running = { ...options, signal: AbortSignal.any([options.signal, ended.signal]) };
  try {
    const figures = await Promise.race([measure([first, second], running), watch([first, second], running)]);
    return swapped ? { a: figures[1], b: figures[0] } : { a: figures[0], b: figures[1] };
  } finally {
    ended.abort();
  }
}

async function measure(sides: readonly [Side, Side], options: RoundOptions): Promise<[Figures, Figures]> {
  await Promise.all(sides.map((side) => side.prepare(options.signal)));
  await runSlices(sides, options.warmUpSeconds, options);
  const ends = await Promise.all([startMeasurement(sides[0], options), startMeasurement(sides[1], options)]);
  await runSlices(sides, options.seconds, options);
  return Promise.all([ends[0](), ends[1]()]);
}

/** Gives both sides the same number of slices. The order is A B B A, in which a steady drift of the machine cancels. */
async function runSlices(sides: readonly Side[], seconds: number, { together }: RoundOptions): Promise<void> {
  const endMs = performance.now() + 1000 * seconds;
  for (let order = sides; performance.now() < endMs; order = order.toReversed()) {
    if (together) await Promise.all(order.map((side) => side.slice()));
    else for (const side of order) await side.slice();
  }
}

/** Rejects when a node ends, when the round takes too long, and when the signal aborts. */
async function watch(sides: readonly Side[], { warmUpSeconds, seconds, signal }: RoundOptions): Promise<never> {
  const secondsMax = warmUpSeconds + seconds + SPARE_SECONDS;
  for (const endMs = performance.now() + 1000 * secondsMax; performance.now() < endMs; await delay(WATCH_MS)) {
    signal.throwIfAborted();
    for (const side of sides) side.pids();
  }
  throw new DevError(`a round did not end within ${secondsMax} s`);
}

function preloadOf(name: keyof Round, { counts, plantedPercent }: PairedOptions): readonly string[] {
  if (counts) return WORK_COUNTER;
  if (plantedPercent === undefined) return [];
  return [`--import=${new URL('./planted-cost.ts', import.meta.url)}?percent=${name === 'b' ? plantedPercent : 0}`];
}
