import type { Overview } from '@moldau/gateway';
import { knownAtMs } from '../api/last-known.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Page } from '../parts/page.tsx';
import { Loaded } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Verdict } from '../problems/verdict.tsx';
import { formatBytes, formatCount } from '../text/format.ts';
import { RecentEvents } from '../timeline/recent-events.tsx';
import { BrokersTable } from './brokers-table.tsx';
import { QuorumTable } from './quorum-table.tsx';
import { useOverview } from './use-overview.ts';

/** The console's first page. It shows whether data flows, the cluster's figures, and its nodes. */
export function OverviewPage() {
  const load = useOverview();
  const { data, oldAtMs } = load;
  const isCurrent = data !== undefined && (oldAtMs ?? knownAtMs(data, 'traffic')) === undefined;
  return (
    <Page
      title="Overview"
      actions={
        <a class="button" href="#/configs">
          Cluster configs
        </a>
      }
    >
      <Verdict recordsPerSecond={isCurrent ? data.traffic?.records_in_per_second : undefined} />
      <Loaded load={load}>
        {(overview) => (
          <>
            <Figures overview={overview} />
            <SeriesCharts scope="cluster" />
            <BrokersTable overview={overview} />
            {overview.quorum !== null && (
              <div class="columns">
                <QuorumTable
                  quorum={overview.quorum}
                  isOld={(oldAtMs ?? knownAtMs(overview, 'quorum')) !== undefined}
                />
                <RecentEvents />
              </div>
            )}
            <Gaps gaps={overview.gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Figures({ overview }: { readonly overview: Overview }) {
  const { brokers, offline_partitions_count: offline, under_replicated_partitions_count: lagging } = overview;
  const online = brokers.filter(({ state }) => state !== 'FENCED').length;
  return (
    <Stats>
      <Stat label="Brokers online" tone={online < brokers.length ? 'bad' : undefined}>
        {online} of {brokers.length}
      </Stat>
      <Stat label="Topics">{formatCount(overview.topics_count)}</Stat>
      <Stat label="Partitions">{formatCount(overview.partitions_count)}</Stat>
      <Stat label="Offline" tone={offline > 0 ? 'bad' : undefined}>
        {formatCount(offline)}
      </Stat>
      <Stat label="Lacking a copy" tone={lagging > 0 ? 'warn' : undefined}>
        {formatCount(lagging)}
      </Stat>
      <Stat label="Moving">{formatCount(overview.moving_partitions_count)}</Stat>
      <Stat label="Size on disk" knownAtMs={knownAtMs(overview, 'size_bytes')}>
        {formatBytes(overview.size_bytes)}
      </Stat>
    </Stats>
  );
}
