import type { Traffic } from '@moldau/gateway';
import { useStore } from '../state/store.ts';
import { formatBytes, formatDuration, formatRate } from '../text/format.ts';
import { type Sample, samples } from './use-overview.ts';

const WIDTH = 300;
const HEIGHT = 44;
/** A longer pause between two samples is a gap in the line: the tab was hidden, or showed another page. */
const GAP_MS = 20_000;
const SPAN_MS_MIN = 30_000;

interface Point {
  readonly timeMs: number;
  readonly value: number;
}

/** Three small charts of the rates since the tab was opened. */
export function TrafficCharts({ trafficOf }: { readonly trafficOf: (sample: Sample) => Traffic | null | undefined }) {
  const all = useStore(samples);
  const points = (rate: keyof Traffic): Point[] =>
    all.flatMap((sample) => {
      const value = trafficOf(sample)?.[rate];
      return value === undefined ? [] : { timeMs: sample.timeMs, value };
    });
  return (
    <div class="charts">
      <Chart label="Records in" points={points('records_in_per_second')} format={formatRate} />
      <Chart label="Bytes in" points={points('bytes_in_per_second')} format={formatBytes} />
      <Chart label="Bytes out" points={points('bytes_out_per_second')} format={formatBytes} />
    </div>
  );
}

interface ChartProps {
  readonly label: string;
  readonly points: readonly Point[];
  readonly format: (value: number) => string;
}

function Chart({ label, points, format }: ChartProps) {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return null;
  const peak = Math.max(...points.map(({ value }) => value));
  const spanMs = Math.max(SPAN_MS_MIN, last.timeMs - first.timeMs);
  const x = ({ timeMs }: Point): number => WIDTH * (1 - (last.timeMs - timeMs) / spanMs);
  const y = ({ value }: Point): number => HEIGHT - 1 - (HEIGHT - 4) * (peak === 0 ? 0 : value / peak);
  const runs = runsOf(points).map((run) => run.map((point) => [x(point), y(point)] as const));
  return (
    <figure class="card chart">
      <figcaption>
        <div class="row apart muted small">
          <span>{label}</span>
          <span>
            last {formatDuration(spanMs)} · peak {format(peak)}/s
          </span>
        </div>
        <div class="stat-value">{format(last.value)}/s</div>
      </figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        <path class="chart-area" d={runs.map((run) => `M${run.join('L')}V${HEIGHT}H${run[0]?.[0]}Z`).join('')} />
        <path class="chart-line" d={runs.map((run) => `M${run.join('L')}h0`).join('')} />
      </svg>
    </figure>
  );
}

function runsOf(points: readonly Point[]): Point[][] {
  const runs: Point[][] = [];
  for (const point of points) {
    const run = runs.at(-1);
    if (point.timeMs - (run?.at(-1)?.timeMs ?? -Infinity) > GAP_MS) runs.push([point]);
    else run?.push(point);
  }
  return runs;
}
