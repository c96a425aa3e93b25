import type { ElectionRequest, Overview, PartitionOutcomes } from '@moldau/gateway';
import { countDone } from '../api/outcomes.ts';
import { CLUSTER, send } from '../api/request.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { Name } from '../parts/name.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { link } from '../state/address.ts';
import { formatByteRate, formatBytes, formatCount, NONE, pluralize } from '../text/format.ts';
import { DiskMeter, fullest } from './disk-meter.tsx';

/** All brokers with their load. */
export function BrokersTable({
  overview: { brokers, unpreferred_leaders_count, traffic },
}: {
  readonly overview: Overview;
}) {
  return (
    <Table
      title="Brokers"
      rows={brokers}
      rowKey={(broker) => broker.broker_id}
      sortBy="Broker"
      tools={unpreferred_leaders_count > 0 && <ElectPreferred count={unpreferred_leaders_count} />}
      columns={[
        {
          title: 'Broker',
          value: (broker) => broker.broker_id,
          cell: ({ broker_id }) => (
            <span class="badged">
              <a href={link`/brokers/${broker_id}`}>Broker {broker_id}</a>
              <ProblemBadge kind="broker" name={String(broker_id)} />
            </span>
          ),
        },
        brokers.some(({ unit }) => unit !== null) && {
          title: 'Unit',
          value: (broker) => broker.unit,
          cell: ({ unit }) => (unit === null ? NONE : `Unit ${unit}`),
        },
        { title: 'State', value: (broker) => broker.state, cell: ({ state }) => <StateBadge state={state} /> },
        { title: 'Address', value: (broker) => broker.kafka_address ?? broker.grpc_address },
        brokers.some(({ rack }) => rack !== null) && {
          title: 'Rack',
          value: (broker) => broker.rack,
          cell: ({ rack }) => <Name>{rack ?? NONE}</Name>,
        },
        { title: 'Leaders', kind: 'number', value: (broker) => broker.leaders_count },
        { title: 'Replicas', kind: 'number', value: (broker) => broker.replicas_count },
        {
          title: 'Out of sync',
          kind: 'number',
          value: (broker) => broker.out_of_sync_replicas_count,
          cell: ({ out_of_sync_replicas_count: count }) => (
            <span class={count > 0 ? 'warn' : ''}>{formatCount(count)}</span>
          ),
        },
        traffic !== null && {
          title: 'In',
          kind: 'number',
          value: (broker) => broker.traffic?.bytes_in_per_second,
          cell: (broker) => formatByteRate(broker.traffic?.bytes_in_per_second),
        },
        traffic !== null && {
          title: 'Out',
          kind: 'number',
          value: (broker) => broker.traffic?.bytes_out_per_second,
          cell: (broker) => formatByteRate(broker.traffic?.bytes_out_per_second),
        },
        {
          title: 'Size',
          kind: 'number',
          value: (broker) => broker.size_bytes,
          cell: (broker) => formatBytes(broker.size_bytes),
        },
        {
          title: 'Disk used',
          kind: 'number',
          value: (broker) => fullest(broker.directories),
          cell: ({ directories }) => <DiskMeter directories={directories} />,
        },
      ]}
    />
  );
}

function ElectPreferred({ count }: { readonly count: number }) {
  const elect = async (): Promise<string> => {
    const request: ElectionRequest = { type: 'PREFERRED', partitions: 'all' };
    return `Elected the preferred leader of ${countDone(await send<PartitionOutcomes>('POST', `${CLUSTER}/elections`, request))}.`;
  };
  return (
    <ConfirmButton text="Elect preferred leaders" question="Elect the preferred leaders?" onConfirm={elect}>
      The leader of {pluralize(count, 'partition')} is not the first replica. That replica becomes the leader where it
      is in sync. Clients follow it, and no record is lost.
    </ConfirmButton>
  );
}
