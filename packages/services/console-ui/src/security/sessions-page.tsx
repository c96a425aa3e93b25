import type { EndedSession, ListedSession, Listing } from '@moldau/console';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { reloadAll, useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, ErrorNote, Loaded, Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { formatTime } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';

/** Who is signed in to the console. */
export function SessionsPage() {
  const load = useGet<Listing<ListedSession>>('/sessions');
  const action = useAction();
  const [ended, setEnded] = useState<EndedSession & { readonly user: string }>();
  const end = async ({ id, user }: ListedSession): Promise<void> => {
    setEnded({ user, ...(await send<EndedSession>('DELETE', `/sessions/${id}`)) });
    reloadAll();
  };
  const endButton = (row: ListedSession) => (
    <Button
      look="quiet"
      danger
      label={`End the session of ${visible(row.user)}`}
      onClick={() => action.run(() => end(row))}
    >
      End
    </Button>
  );
  return (
    <Page title="Sessions">
      <ErrorNote error={action.error} />
      {ended && (
        <Note tone={ended.warnings.length === 0 ? 'info' : 'warn'} alert>
          The session of {visible(ended.user)} has ended. {ended.warnings.map(sentence).join(' ')}
        </Note>
      )}
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            <Table
              title="Signed in to the console"
              rows={data}
              rowKey={(row) => row.id}
              empty={<Empty title="No sessions">This cluster needs no sign-in, so there are none.</Empty>}
              columns={[
                { title: 'User', value: (row) => row.user, cell: (row) => <Name>{row.user}</Name> },
                {
                  title: 'Signed in',
                  value: (row) => `${formatTime(row.started_ms)} ${wayOf(row)}`,
                  cell: (row) => (
                    <>
                      {formatTime(row.started_ms)}
                      <div class="muted small">{wayOf(row)}</div>
                    </>
                  ),
                },
                {
                  title: 'Actions',
                  kind: 'actions',
                  cell: (row) => (row.is_current ? <Badge tone="info">This browser</Badge> : endButton(row)),
                },
              ]}
            />
            <Gaps gaps={gaps} />
            <p class="muted small">A session with a password or a token is listed only by the instance that has it.</p>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function wayOf({ method, address }: ListedSession): string {
  return `${method}, ${address}`;
}
