/** Computes the ticks of a chart's axes, at round values and times. It does not use the DOM. */
import { formatBytes, formatCount, formatRate, formatSeconds, formatTime } from '../text/format.ts';

export type Unit = 'count' | 'rate' | 'bytes' | 'byte-rate' | 'seconds';

export interface Tick {
  readonly at: number;
  readonly text: string;
}

/** The most intervals between the ticks of the time axis. More do not fit on a phone. */
const INTERVALS_MAX = 4;
const SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];
const DAY_SECONDS = 86_400;
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

export function formatValue(value: number, unit: Unit): string {
  if (unit === 'seconds') return formatSeconds(value);
  if (unit === 'count') return formatCount(Math.round(value));
  return `${unit === 'rate' ? formatRate(value) : formatBytes(value)}${unit === 'bytes' ? '' : '/s'}`;
}

/** Returns ticks from 0 to at least `highest`. */
export function valueTicks(highest: number, unit: Unit): Tick[] {
  const least = Math.max(highest / INTERVALS_MAX, unit === 'rate' && highest > 0 ? 0.1 : 1);
  const ticks = (step: number, text: (value: number) => string): Tick[] =>
    Array.from({ length: Math.max(1, Math.ceil(highest / step)) + 1 }, (_, index) => ({
      at: index * step,
      text: index === 0 ? '0' : text(index * step),
    }));
  if (unit === 'count' || unit === 'rate') return ticks(roundUp(least), COMPACT.format);
  if (unit === 'seconds') {
    const step = roundUpSeconds(least);
    const [size, name] = (
      [
        [DAY_SECONDS, 'd'],
        [3_600, 'h'],
        [60, 'min'],
      ] as const
    ).find(([each]) => step >= each) ?? [1, 's'];
    return ticks(step, (value) => `${value / size} ${name}`);
  }
  const power = Math.floor(Math.log2(Math.max(1, highest)) / 10);
  const size = 1024 ** power;
  const name = formatBytes(size).split(' ')[1];
  return ticks(roundUp(least / size) * size, (value) => `${value / size} ${name}`);
}

/** Returns ticks at round local times between the two Unix times. */
export function timeTicks(startMs: number, endMs: number): Tick[] {
  const stepMs = 1000 * roundUpSeconds((endMs - startMs) / 1000 / INTERVALS_MAX);
  const zoneMs = new Date(endMs).getTimezoneOffset() * 60_000;
  const ticks: Tick[] = [];
  for (let at = (Math.floor((startMs - zoneMs) / stepMs) + 1) * stepMs + zoneMs; at <= endMs; at += stepMs)
    ticks.push({ at, text: formatClock(at).slice(0, stepMs < 60_000 ? 8 : 5) });
  return ticks;
}

/** Formats a time of day, such as `14:05:09`. */
export function formatClock(unixMs: number): string {
  return formatTime(unixMs).slice(-8);
}

function roundUpSeconds(least: number): number {
  return SECONDS.find((each) => each >= least) ?? roundUp(least / DAY_SECONDS) * DAY_SECONDS;
}

/** Rounds to 1, 2 or 5 times a power of ten. */
function roundUp(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((each) => each * power >= least) ?? 10);
}
