import type { SeriesScope } from '@moldau/base';
import type { SeriesData, SeriesList } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { ApiError } from '../api/request.ts';
import { LastKnown } from '../parts/last-known.tsx';
import { Loading, messageOf, Note } from '../parts/states.tsx';
import { formatDuration } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { formatClock, type Unit } from './axes.ts';
import { Chart, type Frame } from './chart.tsx';
import { useMarkedEvents, useSeries } from './use-series.ts';

const MEASURES: Readonly<Record<string, readonly [label: string, unit: Unit]>> = {
  records_in: ['Records in', 'rate'],
  records_out: ['Records out', 'rate'],
  bytes_in: ['Bytes in', 'byte-rate'],
  bytes_out: ['Bytes out', 'byte-rate'],
  lag: ['Offsets behind', 'count'],
  lag_seconds: ['Time behind', 'seconds'],
  consumed: ['Offsets consumed', 'rate'],
  waiting: ['Jobs waiting', 'count'],
  delayed: ['Jobs delayed', 'count'],
  running: ['Jobs running', 'count'],
  oldest_seconds: ['Longest wait', 'seconds'],
  done: ['Jobs done', 'rate'],
  failed: ['Jobs failed so far', 'count'],
  late_records: ['Late records dropped', 'rate'],
  dead_letters: ['Dead letters', 'rate'],
  free_bytes: ['Free space', 'bytes'],
};
/** Measures that get a chart only when they are not zero. */
const RARE = ['late_records', 'dead_letters'];
/** The time ranges that the viewer can choose, as numbers of samples. */
const RANGES = [30, 90, 360];

interface Subject {
  readonly scope: SeriesScope;
  readonly name?: string;
}

/** The charts of the cluster, or of one subject such as a topic or a broker. If there are none, it says why. */
export function SeriesCharts(subject: Subject) {
  const { scope, name } = subject;
  const { data: list, error, oldAtMs } = useSeries(scope, { name, total: scope !== 'disk' });
  if (list === undefined) {
    // Show nothing for disks, because the broker's page already gives the reason in place of its charts of traffic.
    if (scope === 'disk') return null;
    if (error === undefined)
      return (
        <div class="card charts-waiting">
          <Loading />
        </div>
      );
    const unsupported =
      'The Kafka protocol provides no history. For a Moldau cluster, give the console its gRPC addresses.';
    return (
      <Note tone="plain">
        <strong>No charts.</strong> {error instanceof ApiError && error.status === 501 ? unsupported : messageOf(error)}
      </Note>
    );
  }
  const data = list.data.filter((each) => each.measure in MEASURES && firstKnown(each) >= 0 && !isRareAndZero(each));
  if (data.length > 0) return <Charts {...subject} list={{ ...list, data }} oldAtMs={oldAtMs} />;
  if (scope === 'disk') return null;
  return (
    <div class="card charts-waiting">
      <strong>Nothing measured yet</strong>
      <p class="muted">
        The brokers take a sample every {formatDuration(list.step_ms)}.
        {scope === 'group' && ' A group is measured once it has committed an offset.'}
      </p>
      <Missing list={list} />
    </div>
  );
}

function Charts({
  scope,
  name = '',
  list,
  oldAtMs,
}: Subject & { readonly list: SeriesList; readonly oldAtMs: number | undefined }) {
  const { step_ms: stepMs, end_ms: endMs } = list;
  const [range, setRange] = useState(Math.max(...RANGES));
  const [cursor, setCursor] = useState<Frame['cursor']>();
  // If the data covers less time than the chosen range, it is stretched to the whole width.
  const known = list.steps - Math.min(...list.data.map(firstKnown));
  const steps = Math.min(range, known);
  const startMs = endMs - steps * stepMs;
  const marks = useMarkedEvents(scope, name, endMs - known * stepMs);
  const events = (marks.data ?? [])
    .flatMap(({ data }) => data)
    .filter(({ time_ms }) => time_ms >= startMs && time_ms <= endMs)
    .sort((left, right) => left.time_ms - right.time_ms);
  const lacksEvents = marks.error !== undefined || marks.data?.some(({ next }) => next !== null);
  return (
    <section class="card">
      <div class="card-head">
        <div class="row">
          <h2>{scope === 'disk' ? 'Free space' : 'History'}</h2>
          <span class="muted small">since {formatClock(startMs)}</span>
          {oldAtMs !== undefined && <LastKnown atMs={oldAtMs} />}
        </div>
        <div class="chart-tools muted small">
          {(events.length > 0 || lacksEvents) && (
            <span>
              <span class="chart-event" /> {lacksEvents ? 'Not all events' : 'Event'}
            </span>
          )}
          {list.data.some(({ values }) => values.includes(null, -steps)) && (
            <span>
              <span class="chart-unknown" /> Not known
            </span>
          )}
          {known > Math.min(...RANGES) && (
            <span class="chart-ranges">
              {RANGES.map((each) => (
                <button key={each} type="button" aria-pressed={each === range} onClick={() => setRange(each)}>
                  {formatDuration(each * stepMs)}
                </button>
              ))}
            </span>
          )}
        </div>
      </div>
      <div class="charts">
        {list.data.map(({ measure, topic_name: path, values, at_least }) => {
          const [label = measure, unit = 'count'] = MEASURES[measure] ?? [];
          return (
            <Chart
              key={measure + path}
              label={visible(path) || label}
              unit={unit}
              values={values.slice(-steps)}
              parts={values.map((_, step) => at_least[step] ?? null).slice(-steps)}
              frame={{ startMs, stepMs, events, cursor, setCursor }}
            />
          );
        })}
      </div>
      {list.data.some(({ values }) => values.at(-1) === null) && <Missing list={list} />}
    </section>
  );
}

function Missing({ list: { gaps } }: { readonly list: SeriesList }) {
  if (gaps.length === 0) return null;
  return (
    <p class="charts-missing muted small">
      Missing: {gaps.map(({ part, message }) => `${part}, because ${message}`).join('; ')}.
    </p>
  );
}

function firstKnown({ values, at_least }: SeriesData): number {
  return values.findIndex((value, step) => value !== null || step in at_least);
}

function isRareAndZero({ measure, values, at_least }: SeriesData): boolean {
  return RARE.includes(measure) && !values.some((value, step) => value || at_least[step]);
}
