import { Page } from '../parts/page.tsx';
import { QueuesTable } from './queues-table.tsx';

/** The page that lists all job queues, which are share groups. */
export function QueuesPage() {
  return (
    <Page title="Queues">
      <QueuesTable title="All queues" />
    </Page>
  );
}
