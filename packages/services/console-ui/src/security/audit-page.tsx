import type { AuditEntry, Listing } from '@moldau/console';
import { useGet } from '../api/use-load.ts';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { formatTime, formatWord } from '../text/format.ts';
import { visible } from '../text/visible.ts';

/** The latest changes through this console. */
export function AuditPage() {
  const load = useGet<Listing<AuditEntry>>('/audit');
  return (
    <Page title="Audit">
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            <Table
              title="Changes through this console"
              rows={data.map((entry, index) => ({ ...entry, index }))}
              rowKey={(entry) => entry.index}
              empty={<Empty title="No changes">Each change appears here, also one that was denied.</Empty>}
              columns={[
                { title: 'Time', value: (entry) => formatTime(entry.time_ms) },
                { title: 'User', value: (entry) => entry.user, cell: (entry) => <Name>{entry.user}</Name> },
                {
                  title: 'Outcome',
                  value: (entry) => entry.outcome,
                  cell: (entry) => <StateBadge state={entry.outcome} />,
                },
                { title: 'Action', value: (entry) => formatWord(entry.action) },
                {
                  title: 'Resource',
                  kind: 'prose',
                  value: (entry) => entry.resource,
                  cell: (entry) => <code>{visible(entry.resource)}</code>,
                },
                { title: 'From', value: (entry) => entry.address },
              ]}
            />
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
