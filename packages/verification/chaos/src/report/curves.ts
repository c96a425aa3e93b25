import type { SampleEntry } from '../history-file/entry.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import { type Figures, momentText } from './figures.ts';

export type Quantity = 'latency' | 'memory' | 'heap' | 'external' | 'descriptors' | 'disk';

interface Point {
  readonly atMs: number;
  readonly value: number;
  /** Present if a restart resets the value. */
  readonly pid?: number;
}

/** One quantity of one part over time. */
interface Series {
  readonly quantity: Quantity;
  readonly name: string;
  readonly points: readonly Point[];
}

interface Trend {
  readonly trend: 'levels off' | 'grows' | 'too short to tell' | 'restarted, so not judged';
  readonly detail: string;
}

export interface Curve extends Series, Trend {
  /** The highest value and its time, as text. */
  readonly peak: string;
}

/** The two periods that are compared. */
interface Periods {
  readonly earlierMs: number;
  readonly laterMs: number;
  readonly endMs: number;
}

/**
 * The growth that counts as noise: `share` of the earlier level, or `least` if that is more. The level of a period is its
 * quantile `rank`. A median ignores the peaks of faults and the teeth of segments. Garbage may double a heap over many
 * minutes, so only its low values show what is alive.
 */
export const QUANTITIES: Readonly<
  Record<Quantity, { readonly unit: string; readonly share: number; readonly least: number; readonly rank: number }>
> = {
  latency: { unit: 'ms', share: 0.25, least: 2, rank: 0.5 },
  memory: { unit: 'MiB', share: 0.05, least: 4, rank: 0.5 },
  heap: { unit: 'MiB', share: 0.1, least: 4, rank: 0.05 },
  external: { unit: 'MiB', share: 0.1, least: 4, rank: 0.05 },
  descriptors: { unit: 'open', share: 0.1, least: 4, rank: 0.5 },
  disk: { unit: 'MiB', share: 0.1, least: 2, rank: 0.5 },
};

/** In a shorter run, caches and retentions are still filling after its first third. */
const RUN_MINUTES_MIN = 30;
const POINTS_MIN = 10;
const MIB = 1024 * 1024;

export const RULE: string = `The last two thirds of the run are compared, each shortened to whole cycles of faults if the run has three. A curve levels off if its median (heap and external: its 5th percentile) rises by at most the larger of: ${Object.entries(
  QUANTITIES,
)
  .map(([quantity, { unit, share, least }]) => `${share * 100} % and ${least} ${unit} (${quantity})`)
  .join('; ')}. A run of less than ${RUN_MINUTES_MIN} minutes is too short to tell.`;

/** Returns the curves of a run; none if it took no samples. */
export function curvesOf(samples: readonly SampleEntry[], figures: Figures, scenario: Scenario): Curve[] {
  if (samples.length === 0) return [];
  const periods = periodsOf(figures, scenario);
  return seriesOf(samples, figures).map((series) => ({
    ...series,
    ...trendOf(series, periods),
    peak: peakOf(series, figures),
  }));
}

/** With whole cycles both periods have the same faults, and each fault has happened before them. */
function periodsOf({ faults, durationMs: endMs }: Figures, scenario: Scenario): Periods {
  const cycle = Math.max(1, scenario.faults.length);
  const count = cycle * Math.floor((faults.length - scenario.opening.length) / (3 * cycle));
  if (count <= 0) return { earlierMs: endMs / 3, laterMs: (2 * endMs) / 3, endMs };
  // The run ends when a fault is over, and so do the periods.
  const overMs = (back: number): number => faults.at(-1 - back)?.overMs ?? endMs;
  return { earlierMs: overMs(2 * count), laterMs: overMs(count), endMs };
}

function peakOf({ quantity, points }: Series, { faults }: Figures): string {
  const { value, atMs } = points.reduce((most, point) => (point.value > most.value ? point : most));
  const fault = faults.findLastIndex(({ beginsMs }) => beginsMs <= atMs);
  return `peak ${short(value)} ${QUANTITIES[quantity].unit} ${momentText({ atMs, fault }, faults)}`;
}

function seriesOf(samples: readonly SampleEntry[], { slots, slotMs }: Figures): Series[] {
  const latency = (name: string, share: number): Series => ({
    quantity: 'latency',
    name,
    points: slots.flatMap((slot, index) => {
      const value = slot.latency.percentile(share);
      return value === undefined ? [] : [{ atMs: index * slotMs, value }];
    }),
  });
  const names = [...new Set(samples.map(({ name }) => name))];
  const ofParts = (quantity: Quantity, pointOf: (sample: SampleEntry) => Point | undefined): Series[] =>
    names.map((name) => ({
      quantity,
      name,
      points: samples.filter((each) => each.name === name).flatMap((each) => pointOf(each) ?? []),
    }));
  const ofMemory = (quantity: Quantity, bytesOf: (sample: SampleEntry) => number | undefined): Series[] =>
    ofParts(quantity, (sample) => {
      const bytes = bytesOf(sample);
      return bytes === undefined
        ? undefined
        : sample.process && { atMs: sample.atMs, pid: sample.process.pid, value: bytes / MIB };
    });
  return [
    latency('p50', 0.5),
    latency('p99', 0.99),
    ...ofMemory('memory', ({ process }) => process?.memoryBytes),
    ...ofMemory('heap', ({ heapBytes }) => heapBytes),
    ...ofMemory('external', ({ externalBytes }) => externalBytes),
    ...ofParts('descriptors', ({ atMs, process }) => process && { atMs, pid: process.pid, value: process.descriptors }),
    ...ofParts('disk', ({ atMs, diskBytes }) =>
      diskBytes === undefined ? undefined : { atMs, value: diskBytes / MIB },
    ),
  ].filter(({ points }) => points.length > 0);
}

/** Applies {@link RULE}. */
function trendOf({ quantity, points }: Series, { earlierMs, laterMs, endMs }: Periods): Trend {
  const { unit, share, least, rank } = QUANTITIES[quantity];
  const judged = points.filter(({ atMs }) => atMs >= earlierMs);
  const middle = judged.filter(({ atMs }) => atMs < laterMs);
  const last = judged.slice(middle.length);
  const [before, after] = [quantile(middle, rank), quantile(last, rank)];
  const detail = `${short(before)}, then ${short(after)} ${unit}`;
  if (endMs < RUN_MINUTES_MIN * 60_000 || Math.min(middle.length, last.length) < POINTS_MIN)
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

function quantile(points: readonly Point[], rank: number): number {
  return points.map(({ value }) => value).sort((one, other) => one - other)[Math.floor(points.length * rank)] ?? 0;
}

function short(value: number): number {
  return Number(value.toFixed(1));
}
