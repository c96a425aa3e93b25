import { Page } from '../parts/page.tsx';
import { QueuesTable } from '../queues/queues-table.tsx';
import { GroupsTable } from './groups-table.tsx';

/** The page that lists all consumer groups. */
export function GroupsPage() {
  return (
    <Page title="Groups">
      <GroupsTable />
      <QueuesTable title="Queues of job workers" only={() => true} />
    </Page>
  );
}
