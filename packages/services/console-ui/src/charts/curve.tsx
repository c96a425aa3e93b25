export type Values = readonly (number | null)[];

/**
 * The width of the drawing, which is close to its width in pixels. Chromium blurs a line that is stretched far more in
 * one direction.
 */
const WIDTH = 360;

/** Returns the half-open ranges of the steps whose values pass the test. */
export function stretches(values: Values, test: (value: number | null) => boolean): [start: number, end: number][] {
  const found: [number, number][] = [];
  for (const [step, value] of values.entries()) {
    if (!test(value)) continue;
    const last = found.at(-1);
    if (last?.[1] === step) last[1]++;
    else found.push([step, step + 1]);
  }
  return found;
}

/**
 * The line of a chart, which fills its parent element. Each value is drawn in the middle of its time step, and the line
 * has a gap where a value is unknown.
 */
export function Curve({
  values,
  top,
  class: kind = '',
}: {
  readonly values: Values;
  readonly top: number;
  readonly class?: string;
}) {
  const x = (step: number): string => ((step / values.length) * WIDTH).toFixed(1);
  const y = (value: number | null | undefined): string => (100 - ((value ?? 0) / top) * 100).toFixed(1);
  const lines = stretches(values, (value) => value !== null).map(([start, end]) => {
    const points = values.slice(start, end).map((value, index) => `L${x(start + index + 0.5)} ${y(value)}`);
    return { start, path: `M${x(start)} ${y(values[start])}${points.join('')}H${x(end)}` };
  });
  return (
    <svg class={`curve ${kind}`} viewBox={`0 0 ${WIDTH} 100`} preserveAspectRatio="none" aria-hidden="true">
      <path class="curve-area" d={lines.map(({ start, path }) => `${path}V100H${x(start)}Z`).join('')} />
      <path class="curve-line" d={lines.map(({ path }) => path).join('')} />
    </svg>
  );
}
