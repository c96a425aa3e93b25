import { type LagTrend, lagTrend, TREND_STEPS } from '@moldau/base';
import { Stat } from '../parts/stats.tsx';
import type { Column } from '../parts/table.tsx';
import { formatRate, formatSeconds, formatWord, NONE } from '../text/format.ts';
import { Curve, type Values } from './curve.tsx';
import { useSeries } from './use-series.ts';

interface GroupTrend {
  readonly values: Values;
  readonly trend: LagTrend | undefined;
}

/** Returns the trends of the lag by group; undefined if the cluster reports none, or the response is out of date. */
function useTrends(of: {
  readonly name?: string;
  readonly topic?: string | undefined;
}): ReadonlyMap<string, GroupTrend> | undefined {
  const { name, topic = '' } = of;
  const { data: list, oldAtMs } = useSeries('group', { name, measure: 'lag', steps: TREND_STEPS, total: topic === '' });
  if (list === undefined) return undefined;
  const current = list.data.filter(({ topic_name }) => topic_name === topic && oldAtMs === undefined);
  return new Map(current.map(({ name, values }) => [name, { values, trend: lagTrend(values, list.step_ms) }]));
}

/** Returns the column that shows, in a table of groups, how each group's lag changes: in all topics, or in one. */
export function useTrendColumn(topic: string | undefined): Column<{ readonly consumer_group_id: string }> | false {
  const trends = useTrends({ topic });
  if (trends === undefined) return false;
  return {
    title: 'Trend',
    value: ({ consumer_group_id }) => wordOf(trends.get(consumer_group_id)?.trend),
    cell: ({ consumer_group_id }) => {
      const { values = [], trend } = trends.get(consumer_group_id) ?? {};
      return (
        <span class="trend">
          <Curve
            values={values}
            top={Math.max(1, ...values.map((each) => each ?? 0))}
            class={toneOf(trend) ?? 'muted'}
          />
          <span class={toneOf(trend)}>{wordOf(trend)}</span>
          <span class="muted small">{detailOf(trend)}</span>
        </span>
      );
    },
  };
}

export function TrendStat({ name }: { readonly name: string }) {
  const trends = useTrends({ name });
  const trend = trends?.get(name)?.trend;
  if (trends === undefined) return null;
  return (
    <Stat label="Trend" tone={toneOf(trend)} detail={detailOf(trend)}>
      {wordOf(trend)}
    </Stat>
  );
}

function wordOf(trend: LagTrend | undefined): string {
  return trend === undefined ? NONE : formatWord(trend.direction);
}

function toneOf(trend: LagTrend | undefined): 'warn' | 'good' | undefined {
  if (trend?.direction === 'rising') return 'warn';
  return trend?.direction === 'falling' ? 'good' : undefined;
}

function detailOf(trend: LagTrend | undefined): string | undefined {
  if (trend?.direction === 'rising') return `by ${formatRate(trend.perSecond * 60)} offsets a minute`;
  const seconds = trend?.catchUpSeconds;
  if (seconds === undefined) return undefined;
  return `catches up in about ${formatSeconds(seconds < 60 ? Math.ceil(seconds) : Math.round(seconds / 60) * 60)}`;
}
