import type { SampleEntry } from '../history-file/entry.ts';
import type { Figures } from './figures.ts';

export type Quantity = 'latency' | 'memory' | 'descriptors' | 'disk';

interface Point {
  readonly atMs: number;
  readonly value: number;
  /** Present if a restart resets the value. */
  readonly pid?: number;
}

/** One quantity of one part over time. */
export interface Curve {
  readonly quantity: Quantity;
  readonly name: string;
  readonly points: readonly Point[];
}

export interface Trend {
  readonly trend: 'levels off' | 'grows' | 'too short to tell' | 'restarted, so not judged';
  readonly detail: string;
}

/** The growth that counts as noise: `share` of the earlier value, or `least` if that is more. */
export const QUANTITIES: Readonly<
  Record<Quantity, { readonly unit: string; readonly share: number; readonly least: number }>
> = {
  latency: { unit: 'ms', share: 0.25, least: 2 },
  memory: { unit: 'MiB', share: 0.05, least: 4 },
  descriptors: { unit: 'open', share: 0.1, least: 4 },
  disk: { unit: 'MiB', share: 0.1, least: 2 },
};

/** In a shorter run, caches and retentions are still filling after its first third. */
const RUN_MINUTES_MIN = 30;
const POINTS_MIN = 10;
const MIB = 1024 * 1024;

export const RULE: string = `The first third of the run is its warm-up. A curve levels off if the median of its last third exceeds that of its middle third by at most the larger of: ${Object.entries(
  QUANTITIES,
)
  .map(([quantity, { unit, share, least }]) => `${share * 100} % and ${least} ${unit} (${quantity})`)
  .join('; ')}. A run of less than ${RUN_MINUTES_MIN} minutes is too short to tell.`;

/** Returns the curves of a run; none if it took no samples. */
export function curvesOf(samples: readonly SampleEntry[], { slots, slotMs }: Figures): Curve[] {
  if (samples.length === 0) return [];
  const latency = (name: string, share: number): Curve => ({
    quantity: 'latency',
    name,
    points: slots.flatMap((slot, index) => {
      const value = slot.latency.percentile(share);
      return value === undefined ? [] : [{ atMs: index * slotMs, value }];
    }),
  });
  const names = [...new Set(samples.map(({ name }) => name))];
  const ofParts = (quantity: Quantity, pointOf: (sample: SampleEntry) => Point | undefined): Curve[] =>
    names.map((name) => ({
      quantity,
      name,
      points: samples.filter((each) => each.name === name).flatMap((each) => pointOf(each) ?? []),
    }));
  return [
    latency('p50', 0.5),
    latency('p99', 0.99),
    ...ofParts(
      'memory',
      ({ atMs, process }) => process && { atMs, pid: process.pid, value: process.memoryBytes / MIB },
    ),
    ...ofParts('descriptors', ({ atMs, process }) => process && { atMs, pid: process.pid, value: process.descriptors }),
    ...ofParts('disk', ({ atMs, diskBytes }) =>
      diskBytes === undefined ? undefined : { atMs, value: diskBytes / MIB },
    ),
  ].filter(({ points }) => points.length > 0);
}

/** Applies {@link RULE}. Medians ignore the peaks of faults, and the teeth of segments and garbage collections. */
export function trendOf({ quantity, points }: Curve, durationMs: number): Trend {
  const { unit, share, least } = QUANTITIES[quantity];
  const judged = points.filter(({ atMs }) => atMs >= durationMs / 3);
  const middle = judged.filter(({ atMs }) => atMs < (2 * durationMs) / 3);
  const last = judged.slice(middle.length);
  const [before, after] = [median(middle), median(last)];
  const detail = `${short(before)}, then ${short(after)} ${unit}`;
  if (durationMs < RUN_MINUTES_MIN * 60_000 || Math.min(middle.length, last.length) < POINTS_MIN)
    return { trend: 'too short to tell', detail };
  if (new Set(judged.map(({ pid }) => pid)).size > 1) return { trend: 'restarted, so not judged', detail };
  const limit = before + Math.max(before * share, least);
  return { trend: after <= limit ? 'levels off' : 'grows', detail: `${detail} (at most ${short(limit)})` };
}

/** Returns how many cores the sampled processes have kept busy on average. */
export function coresUsed(samples: readonly SampleEntry[]): number {
  const last = new Map<string, NonNullable<SampleEntry['process']>>();
  let seconds = 0;
  for (const { name, process } of samples) {
    if (process === undefined) continue;
    const before = last.get(name) ?? process;
    seconds += process.processorSeconds - (before.pid === process.pid ? before.processorSeconds : 0);
    last.set(name, process);
  }
  return (1000 * seconds) / Math.max(1, (samples.at(-1)?.atMs ?? 0) - (samples[0]?.atMs ?? 0));
}

function median(points: readonly Point[]): number {
  return points.map(({ value }) => value).sort((one, other) => one - other)[Math.floor(points.length / 2)] ?? 0;
}

function short(value: number): number {
  return Number(value.toFixed(1));
}
