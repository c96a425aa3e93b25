import { Page } from '../parts/page.tsx';
import { GroupsTable } from './groups-table.tsx';

/** All groups. */
export function GroupsPage() {
  return (
    <Page title="Groups">
      <GroupsTable />
    </Page>
  );
}
