import { SeriesCharts } from '../charts/series-charts.tsx';
import type { PageProps } from '../state/page-props.ts';
import { RecentEvents } from '../timeline/recent-events.tsx';
import { TopicFrame } from './topic-frame.tsx';

/** The page with the charts of a topic's last hour. */
export function TrafficPage({ name }: PageProps) {
  return (
    <TopicFrame topic={name} tab="Traffic">
      <SeriesCharts scope="topic" name={name} />
      <RecentEvents about={{ topic: name }} />
    </TopicFrame>
  );
}
