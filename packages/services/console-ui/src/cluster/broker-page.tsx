import type { BrokerSummary } from '@moldau/gateway';
import { CLUSTER } from '../api/request.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { ConfigsTable } from '../configs/configs-table.tsx';
import { Card } from '../parts/card.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Facts, Stat, Stats } from '../parts/stats.tsx';
import { Tabs } from '../parts/tabs.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { Reassign } from '../reassignments/reassign.tsx';
import { link } from '../state/address.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatBytes, formatCount } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import { RecentEvents } from '../timeline/recent-events.tsx';
import { DiskMeter } from './disk-meter.tsx';
import { useOverview } from './use-overview.ts';

/** One broker: its load, its disks and its configs. */
export function BrokerPage({ name, query }: PageProps) {
  const load = useOverview();
  const broker = load.data?.brokers.find(({ broker_id }) => String(broker_id) === name);
  const tab = query.get('tab') === 'configs' ? 'Configs' : 'State';
  const here = link`/brokers/${name}`;
  return (
    <Page
      title={`Broker ${name}`}
      parent={{ label: 'Overview', href: '#/' }}
      badges={broker && <StateBadge state={broker.state} />}
      actions={
        broker && (
          <ChangeButton dialog={(close) => <Reassign plan="DRAIN" broker={name} onClose={close} />}>
            Move replicas away
          </ChangeButton>
        )
      }
    >
      <ProblemsOf kind="broker" name={name} />
      <Tabs label="Broker" tabs={{ State: here, Configs: `${here}?tab=configs` }} current={tab} />
      <Loaded load={load}>
        {() => {
          if (broker === undefined)
            return <Empty title="The cluster has no such broker">The overview lists all brokers.</Empty>;
          if (tab === 'State') return <BrokerState broker={broker} all={load.data?.brokers ?? []} />;
          return (
            <ConfigsTable
              path={`${CLUSTER}/brokers/${broker.broker_id}/configs`}
              owner={`broker ${name}`}
              ownSource="DYNAMIC_BROKER_CONFIG"
            />
          );
        }}
      </Loaded>
    </Page>
  );
}

function BrokerState({ broker, all }: { readonly broker: BrokerSummary; readonly all: readonly BrokerSummary[] }) {
  const { broker_id, out_of_sync_replicas_count: outOfSync, rack, unit } = broker;
  const shards = all.filter((each) => each.unit === unit).map((each) => each.broker_id);
  return (
    <>
      <Stats>
        <Stat label="Leaders">{formatCount(broker.leaders_count)}</Stat>
        <Stat label="Replicas">{formatCount(broker.replicas_count)}</Stat>
        <Stat label="Out of sync" tone={outOfSync > 0 ? 'warn' : undefined}>
          {formatCount(outOfSync)}
        </Stat>
        <Stat label="Size on disk">{formatBytes(broker.size_bytes)}</Stat>
      </Stats>
      <SeriesCharts scope="broker" name={String(broker_id)} />
      <SeriesCharts scope="disk" name={String(broker_id)} />
      <div class="columns">
        <div class="stack">
          <Card title="Addresses">
            <Facts
              facts={{
                Kafka: broker.kafka_address ?? undefined,
                gRPC: broker.grpc_address ?? undefined,
                Rack: rack === null ? undefined : <Name>{rack}</Name>,
                Unit: unit === null ? undefined : `${unit} (shards: ${shards.join(', ')})`,
              }}
            />
          </Card>
          {broker.directories?.map((directory) => (
            <Card key={directory.path} title="Data directory">
              {directory.problem !== null && <Note tone="bad">{sentence(directory.problem)}</Note>}
              <Facts
                facts={{
                  Path: <Name>{directory.path}</Name>,
                  Free: `${formatBytes(directory.usable_bytes)} of ${formatBytes(directory.total_bytes)}`,
                  Used: <DiskMeter directories={[directory]} />,
                }}
              />
            </Card>
          ))}
        </div>
        <RecentEvents about={{ node: String(broker_id) }} />
      </div>
    </>
  );
}
