import { compilerPercent, megabytesPerSecond, perGigabyte, type Sample } from './meter.ts';
import { type Point, stillChanging } from './steadiness.ts';

/** How a warm-up went. */
export interface Curve {
  readonly points: readonly Point[];
  /** What still changed when the warm-up reached its limit. Missing if it became steady. */
  readonly stillChanging?: string;
}

export interface WarmUpBounds {
  /** Time for which nothing may change. */
  readonly steadyMs: number;
  /** Limit of the load's time. */
  readonly msMax: number;
}

/** The load runs in pieces, and its data is deleted between them, so that the disk does not fill. */
const PIECE_MS = 10_000;

/** Repeats a load until it is steady or reaches the limit. `load` runs for the given time and returns its samples. */
export async function warmUp(load: (ms: number) => Promise<Sample[]>, bounds: WarmUpBounds): Promise<Curve> {
  const points: Point[] = [];
  for (let leftMs = bounds.msMax; ; leftMs -= PIECE_MS) {
    for (const sample of await load(Math.min(PIECE_MS, leftMs))) {
      points.push({
        atSeconds: (points.at(-1)?.atSeconds ?? 0) + sample.seconds,
        megabytesPerSecond: megabytesPerSecond(sample),
        secondsPerGigabyte: perGigabyte(sample.serverSeconds, sample),
        compilerPercent: compilerPercent(sample),
      });
    }
    const changing = stillChanging(points, bounds.steadyMs / 1000);
    if (changing === undefined) return { points };
    if (leftMs <= PIECE_MS) return { points, stillChanging: changing };
  }
}
