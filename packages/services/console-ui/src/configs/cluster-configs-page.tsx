import { CLUSTER } from '../api/request.ts';
import { Page } from '../parts/page.tsx';
import { ConfigsTable } from './configs-table.tsx';

/** The page of the cluster's configs, which are the defaults of all brokers and topics. */
export function ClusterConfigsPage() {
  return (
    <Page title="Cluster configs" parent={{ label: 'Overview', href: '#/' }}>
      <ConfigsTable path={`${CLUSTER}/broker-configs`} owner="the cluster" ownSource="DYNAMIC_DEFAULT_BROKER_CONFIG" />
    </Page>
  );
}
