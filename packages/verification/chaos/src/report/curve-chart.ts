import { html, type Markup } from '@moldau/harness';
import { niceStep, oneDecimal, timeTicks } from './charts.ts';
import type { Curve } from './curves.ts';
import type { Figures } from './figures.ts';

const WIDTH = 320;
const LEFT = 40;
const RIGHT = 302;
const TOP = 55;
const BOTTOM = 135;
const TIME_TICKS = 5;

/** A small chart of one curve, from 0 up. The line has a gap at each restart. */
export function curveChart(curve: Curve, { durationMs, faults }: Figures): Markup {
  const { quantity, name, points, trend, detail, peak } = curve;
  const highest = points.reduce((most, { value }) => Math.max(most, value), 1);
  const step = niceStep(highest / 4);
  const steps = Math.ceil(highest / step);
  const x = (ms: number): string => oneDecimal(LEFT + ((RIGHT - LEFT) * ms) / Math.max(durationMs, 1));
  const y = (value: number): string => oneDecimal(BOTTOM - ((BOTTOM - TOP) * value) / (step * steps));
  const grid = Array.from({ length: steps + 1 }, (_, index) => index * step).map(
    (value) =>
      html`<line class="grid" x1="${LEFT}" x2="${RIGHT}" y1="${y(value)}" y2="${y(value)}"/><text x="${LEFT - 5}" y="${y(value)}" dy="4" text-anchor="end">${value}</text>`,
  );
  const marks = faults.map(
    (fault, index) =>
      html`<line class="fault-line" x1="${x(fault.beginsMs)}" x2="${x(fault.beginsMs)}" y1="${BOTTOM}" y2="${BOTTOM + 6}"><title>${index + 1}: ${fault.name}</title></line>`,
  );
  const times = timeTicks(durationMs, TIME_TICKS).map(
    ({ atMs, text }) => html`<text x="${x(atMs)}" y="${BOTTOM + 19}" text-anchor="middle">${text}</text>`,
  );
  const line = points.map(
    ({ atMs, value, pid }, index) => `${index > 0 && points[index - 1]?.pid === pid ? 'L' : 'M'}${x(atMs)} ${y(value)}`,
  );
  const colour = trend === 'grows' ? 'second' : 'first';
  return html`<svg viewBox="0 0 ${WIDTH} ${BOTTOM + 28}" role="img" aria-label="${quantity} of ${name}"><text class="title" y="13">${name}</text><text class="${colour}" y="28">${trend}: ${detail}</text><text y="43">${peak}</text>${grid}${marks}${times}<path class="${colour}" d="${line.join('')}"/></svg>
`;
}
