import { eventLoopOf, secondsOf, threadsOf, wakeUpsOf } from '../against/process-usage.ts';
import { KIB, percentile } from '../raw/figures.ts';
import { countSystemCalls } from '../work/system-calls.ts';
import { type WorkCounts, workCountsOf } from '../work/work-counts.ts';
import type { PairedOptions } from './paired-options.ts';
import type { Side } from './side.ts';

/** Figures of one side, by their names in the table. */
export type Figures = ReadonlyMap<string, number>;

/**
 * Starts to measure a side. The counters run through the other side's slices too, so work that a cluster puts off, such
 * as a checkpoint, is charged to that cluster.
 *
 * @returns a function that ends the measurement, and returns the figures for each batch
 */
export async function startMeasurement(
  side: Side,
  { counts, together }: PairedOptions,
): Promise<() => Promise<Figures>> {
  const totals = async (): Promise<Figures> =>
    new Map([...(counts ? await work(side.pids()) : times(side.pids())), ...wakeUps(side.pids())]);
  const before = await totals();
  const systemCalls = counts ? await countSystemCalls(side.pids()) : undefined;
  side.takeTally();
  return async () => {
    const { batches, loadedMs, latenciesMs } = side.takeTally();
    const [calls = [], after] = await Promise.all([systemCalls?.(), totals()]);
    const figures = new Map(
      [...calls, ...after].map(([name, total]) => [name, (total - (before.get(name) ?? 0)) / batches]),
    );
    if (counts || together) return figures;
    const sorted = Float64Array.from(latenciesMs).sort();
    return figures
      .set('batches per second', (1000 * batches) / loadedMs)
      .set('p50 of a request, ms', percentile(sorted, 0.5))
      .set('p99 of a request, ms', percentile(sorted, 0.99));
  };
}

function times(pids: readonly number[]): Figures {
  return new Map([
    ['processor time, µs', 1e6 * secondsOf(pids)],
    ['  of the event loops', 1e6 * secondsOf(pids.flatMap(eventLoopOf))],
    ["  of V8's compiler and collector", 1e6 * secondsOf(pids.flatMap((pid) => threadsOf(pid, /V8Worker/)))],
  ]);
}

function wakeUps(pids: readonly number[]): Figures {
  return new Map([['wake-ups', wakeUpsOf(pids.flatMap((pid) => threadsOf(pid, /./)))]]);
}

async function work(pids: readonly number[]): Promise<Figures> {
  const nodes = await Promise.all(pids.map(workCountsOf));
  const sumOf = (name: keyof WorkCounts): number => nodes.reduce((sum, counts) => sum + counts[name], 0);
  const kibOf = (name: keyof WorkCounts): number => sumOf(name) / KIB;
  return new Map([
    ['allocated buffers, KiB', kibOf('allocatedBytes')],
    ['allocated objects, KiB', kibOf('heapBytes')],
    ['copied, KiB', kibOf('copiedBytes')],
    ['promises', sumOf('promises')],
    ['timers', sumOf('timers')],
  ]);
}
