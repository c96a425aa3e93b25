/** Timelines of a run as SVG charts, which share one time axis. */
import { html, type Markup } from '@moldau/harness';
import type { FaultFigures, Figures, LeaderChange } from './figures.ts';

const WIDTH = 960;
const LEFT = 64;
const RIGHT = 22;
const PLOT_HEIGHT = 130;
const TOP = 22;
const BOTTOM = 22;
const ROW_HEIGHT = 18;
/** Width that a number needs. */
const LABEL_WIDTH = 20;
/** Width of the name of a line. */
const NAME_WIDTH = 52;
const PARTITIONS_SHOWN_MAX = 24;
const TICKS = 4;
const TIME_TICKS = 8;

/** Converts a value to a coordinate. */
type Scale = (value: number) => number;

export function throughputChart(figures: Figures): Markup {
  const perSecond = figures.slots.map(({ acknowledged }) => (acknowledged / figures.slotMs) * 1000);
  const outputs = figures.slots.map((slot) => (slot.outputs / figures.slotMs) * 1000);
  const hasOutputs = outputs.some((rate) => rate > 0);
  const highest = Math.max(1, ...perSecond, ...outputs);
  const step = niceStep(highest / TICKS);
  const max = step * Math.ceil(highest / step);
  const y: Scale = (value) => TOP + PLOT_HEIGHT * (1 - value / max);
  const ticks = Array.from({ length: Math.round(max / step) + 1 }, (_, index) => index * step);
  return plot(figures, {
    title: 'Acknowledged records per second',
    ticks: ticks.map((value) => ({ at: y(value), text: value.toLocaleString('en') })),
    lines: hasOutputs
      ? [
          { className: 'second', points: outputs.map(y), name: 'outputs' },
          { className: 'first', points: perSecond.map(y), name: 'inputs' },
        ]
      : [{ className: 'first', points: perSecond.map(y) }],
  });
}

export function latencyChart(figures: Figures): Markup {
  const ofShare = (share: number): (number | undefined)[] =>
    figures.slots.map(({ latency }) => latency.percentile(share));
  const p99 = ofShare(0.99);
  const top = Math.ceil(Math.log10(Math.max(10, ...p99.map((ms) => ms ?? 0))));
  const bottom = -1;
  const y: Scale = (ms) => TOP + PLOT_HEIGHT * (1 - (Math.log10(Math.max(ms, 0.1)) - bottom) / (top - bottom));
  const ticks = Array.from({ length: top - bottom + 1 }, (_, index) => 10 ** (bottom + index));
  const points = (values: readonly (number | undefined)[]) =>
    values.map((ms) => (ms === undefined ? undefined : y(ms)));
  return plot(figures, {
    title: 'Latency in ms, from send to acknowledgement',
    ticks: ticks.map((ms) => ({ at: y(ms), text: ms.toLocaleString('en') })),
    lines: [
      { className: 'second', points: points(p99), name: 'p99' },
      { className: 'first', points: points(ofShare(0.5)), name: 'p50' },
    ],
  });
}

/** One row for each partition, coloured and numbered by the broker that led it. */
export function leadersChart(figures: Figures, load: number, topic: string): Markup {
  const changes = figures.leaders.filter((change) => change.load === load);
  const count = Math.min(changes[0]?.leaders.length ?? 0, PARTITIONS_SHOWN_MAX);
  const height = TOP + count * ROW_HEIGHT + BOTTOM;
  const x = timeScale(figures);
  const rows = Array.from({ length: count }, (_, partition) => {
    const top = TOP + partition * ROW_HEIGHT;
    const spans = leaderSpans(changes, partition, figures.durationMs).map(({ leader, fromMs, toMs }) => {
      const [from, to] = [x(fromMs), x(toMs)];
      const label =
        to - from > LABEL_WIDTH ? html`<text class="inside" x="${from + 6}" y="${top + 13}">${leader}</text>` : '';
      const className = leader < 0 ? 'nobody' : `broker${leader % 9}`;
      return html`<rect class="${className}" x="${oneDecimal(from)}" y="${top + 1}" width="${oneDecimal(Math.max(to - from, 0.5))}" height="${ROW_HEIGHT - 2}"><title>partition ${partition}: ${leader < 0 ? 'no leader' : `led by broker ${leader}`}, ${seconds(fromMs)} to ${seconds(toMs)} s</title></rect>${label}`;
    });
    return html`<text class="axis" x="${LEFT - 6}" y="${top + 13}" text-anchor="end">${partition}</text>${spans}`;
  });
  const title = `Leader of each partition of ${topic}`;
  return svg(title, height, html`${rows}${faultLines(figures, height)}${timeAxis(figures, height)}`);
}

interface Plot {
  readonly title: string;
  readonly ticks: readonly { readonly at: number; readonly text: string }[];
  /** One point for each slot; undefined if nothing was acknowledged. */
  readonly lines: readonly {
    readonly className: string;
    readonly points: readonly (number | undefined)[];
    readonly name?: string;
  }[];
}

function plot(figures: Figures, { title, ticks, lines }: Plot): Markup {
  const height = TOP + PLOT_HEIGHT + BOTTOM;
  const x = timeScale(figures);
  const grid = ticks.map(
    ({ at, text }) =>
      html`<line class="grid" x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${oneDecimal(at)}" y2="${oneDecimal(at)}"/><text class="axis" x="${LEFT - 6}" y="${oneDecimal(at + 4)}" text-anchor="end">${text}</text>`,
  );
  const drawn = lines.map(({ className, points }) => {
    let isBegun = false;
    const path = points.map((at, index) => {
      if (at === undefined) {
        isBegun = false;
        return '';
      }
      const command = isBegun ? 'L' : 'M';
      isBegun = true;
      return `${command}${oneDecimal(x((index + 0.5) * figures.slotMs))} ${oneDecimal(at)}`;
    });
    return html`<path class="${className}" d="${path.join('')}"/>`;
  });
  const names = lines.flatMap(({ className, name }, index) =>
    name === undefined
      ? []
      : [
          html`<text class="name ${className}" x="${WIDTH - RIGHT - NAME_WIDTH * index}" y="14" text-anchor="end">${name}</text>`,
        ],
  );
  return svg(title, height, html`${faultBands(figures, height)}${grid}${drawn}${names}${timeAxis(figures, height)}`);
}

function svg(title: string, height: number, body: Markup): Markup {
  return html`<div class="chart"><svg viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${title}"><text class="title" x="${LEFT}" y="14">${title}</text>${body}</svg></div>
`;
}

/** One band from the start of each fault to its repair, and a lighter one until all replicas were in sync again. */
function faultBands(figures: Figures, height: number): Markup {
  const x = timeScale(figures);
  const bottom = height - BOTTOM;
  let labelledTo = 0;
  const bands = figures.faults.map((fault, index) => {
    const { beginsMs, repairsMs, overMs } = endsOf(fault, figures);
    const from = x(beginsMs);
    const hasRoom = from >= labelledTo;
    if (hasRoom) labelledTo = from + LABEL_WIDTH;
    const label = hasRoom
      ? html`<text class="fault-number" x="${oneDecimal(from + 2)}" y="${bottom - 3}">${index + 1}</text>`
      : '';
    return html`${band('fault', from, x(repairsMs), bottom)}${band('repair', x(repairsMs), x(overMs), bottom)}${faultLine(from, height)}${label}`;
  });
  const kills = figures.killsMs.map(
    (atMs) =>
      html`<line class="kill-line" x1="${oneDecimal(x(atMs))}" x2="${oneDecimal(x(atMs))}" y1="${TOP}" y2="${bottom}"/>`,
  );
  return html`${bands}${kills}`;
}

/** Lines instead of bands, which would hide the rows. */
function faultLines(figures: Figures, height: number): Markup {
  const x = timeScale(figures);
  const lines = figures.faults.map(({ beginsMs }) => faultLine(x(beginsMs), height));
  return html`${lines}`;
}

function faultLine(at: number, height: number): Markup {
  return html`<line class="fault-line" x1="${oneDecimal(at)}" x2="${oneDecimal(at)}" y1="${TOP}" y2="${height - BOTTOM}"/>`;
}

function band(className: string, from: number, to: number, bottom: number): Markup {
  return html`<rect class="${className}" x="${oneDecimal(from)}" y="${TOP}" width="${oneDecimal(Math.max(to - from, 0))}" height="${bottom - TOP}"/>`;
}

function endsOf(
  { beginsMs, repairsMs, overMs }: FaultFigures,
  { durationMs }: Figures,
): { beginsMs: number; repairsMs: number; overMs: number } {
  const end = overMs ?? durationMs;
  return { beginsMs, repairsMs: repairsMs ?? end, overMs: end };
}

function timeAxis(figures: Figures, height: number): Markup {
  const x = timeScale(figures);
  const ticks = timeTicks(figures.durationMs, TIME_TICKS).map(
    ({ atMs, text }) =>
      html`<text class="axis" x="${oneDecimal(x(atMs))}" y="${height - 6}" text-anchor="middle">${text}</text>`,
  );
  return html`${ticks}`;
}

/** Returns round times, in minutes if the run has one for each step. */
export function timeTicks(durationMs: number, stepsMax: number): { readonly atMs: number; readonly text: string }[] {
  const [unit, unitMs] = durationMs >= stepsMax * 60_000 ? ['min', 60_000] : ['s', 1000];
  const step = niceStep(durationMs / unitMs / stepsMax);
  return Array.from({ length: Math.floor(durationMs / unitMs / step) + 1 }, (_, index) => ({
    atMs: index * step * unitMs,
    text: `${index * step} ${unit}`,
  }));
}

function timeScale({ durationMs }: Figures): Scale {
  return (ms) => LEFT + (ms / Math.max(durationMs, 1)) * (WIDTH - LEFT - RIGHT);
}

function leaderSpans(
  changes: readonly LeaderChange[],
  partition: number,
  endMs: number,
): { leader: number; fromMs: number; toMs: number }[] {
  const spans: { leader: number; fromMs: number; toMs: number }[] = [];
  for (const { atMs, leaders } of changes) {
    const last = spans.at(-1);
    const leader = leaders[partition] ?? -1;
    if (last?.leader === leader) continue;
    if (last) last.toMs = atMs;
    spans.push({ leader, fromMs: atMs, toMs: endMs });
  }
  return spans;
}

/** Returns the smallest 1, 2 or 5 times a power of ten that is not below `least`. */
export function niceStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(least, 1)));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= least) ?? 10 * power;
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(1);
}

/** Formats a coordinate with one decimal, because a screen does not show more. */
export function oneDecimal(value: number): string {
  return value.toFixed(1);
}
