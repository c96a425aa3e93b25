import type { OpenTransactionData, PartialList } from '@moldau/gateway';
import { asSent } from '../api/last-known.ts';
import { CLUSTER, send } from '../api/request.ts';
import { onTransaction } from '../api/rights.ts';
import { SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { useGet } from '../api/use-load.ts';
import { Badge, type Tone } from '../parts/badge.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { NameList } from '../parts/name-list.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge, ProblemsOf } from '../problems/problems-of.tsx';
import { link, queryOf } from '../state/address.ts';
import { formatDuration, NONE, pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';

type Open = OpenTransactionData;

const STATES: Partial<Record<Open['state'], readonly [text: string, tone: Tone]>> = {
  ONGOING: ['Open', 'info'],
  PREPARE_COMMIT: ['Committing', 'plain'],
  PREPARE_ABORT: ['Aborting', 'plain'],
  ORPHANED: ['No coordinator', 'bad'],
  MIRRORED: ['Open in the source', 'plain'],
};

/** The page of the open transactions, and of the partitions whose readers wait for them. */
export function TransactionsPage() {
  const load = useGet<PartialList<Open>>(`${CLUSTER}/open-transactions`);
  return (
    <Page title="Transactions">
      <p class="muted">
        Readers of committed records stop at the first record of an open transaction, until it ends. Most end within a
        second.
      </p>
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            {data[0] && <ProblemsOf kind="transaction" name={nameOf(data[0])} />}
            <OpenTable rows={data} />
            {data.length > 0 && <HeldTable open={data} />}
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function OpenTable({ rows }: { readonly rows: readonly Open[] }) {
  return (
    <Table
      title="Open transactions"
      rows={rows}
      rowKey={nameOf}
      sortBy="Open for"
      empty={<Empty title="No open transactions">None that you may see holds up a reader.</Empty>}
      columns={[
        { title: 'Transaction', value: nameOf, cell: (row) => <Name>{nameOf(row)}</Name> },
        {
          title: 'State',
          value: ({ state }) => STATES[state]?.[0],
          cell: (row) => (
            <span class="names">
              <Badge tone={STATES[row.state]?.[1]}>{STATES[row.state]?.[0] ?? 'Unknown'}</Badge>
              <ProblemBadge kind="transaction" name={nameOf(row)} />
            </span>
          ),
        },
        {
          title: 'Open for',
          kind: 'number',
          value: (row) => row.age_ms,
          cell: (row) => `${row.timeout_ms === null ? '≥ ' : ''}${formatDuration(row.age_ms)}`,
        },
        { title: 'Times out', kind: 'number', cell: timeoutText },
        { title: 'Partitions', kind: 'number', value: (row) => row.partitions.length },
        { title: 'Readers held up', value: (row) => readersOf(row).join(' '), cell: (row) => <Readers of={row} /> },
        {
          title: 'Actions',
          kind: 'actions',
          cell: (row) => ['ONGOING', 'ORPHANED'].includes(row.state) && <Abort open={row} />,
        },
      ]}
    />
  );
}

function HeldTable({ open }: { readonly open: readonly Open[] }) {
  return (
    <Table
      title="Partitions that they hold up"
      // If a transaction is only known from an earlier response, its rows are marked as such too.
      rows={open.flatMap((each) =>
        each.partitions.map((partition) => ({
          ...(asSent(each) === undefined && each),
          ...partition,
          by: nameOf(each),
        })),
      )}
      rowKey={(row) => `${row.topic_name}/${row.partition_id} ${row.by}`}
      sortBy="Offsets held back"
      columns={[
        {
          title: 'Topic',
          value: (row) => row.topic_name,
          cell: ({ topic_name, partition_id, first_offset }) => {
            const from = {
              order: 'oldest',
              partitions: `${partition_id}`,
              offset: `${first_offset ?? ''}`,
              isolation: 'read-uncommitted',
            };
            return <Name href={searchLink(topic_name, { ...SEARCH_DEFAULTS, ...from })}>{topic_name}</Name>;
          },
        },
        { title: 'Partition', kind: 'number', value: (row) => row.partition_id },
        { title: 'First offset', kind: 'number', value: (row) => row.first_offset },
        { title: 'Offsets held back', kind: 'number', value: (row) => row.held_offsets_count },
        { title: 'Transaction', value: (row) => row.by, cell: (row) => <Name>{row.by}</Name> },
      ]}
    />
  );
}

function Readers({ of }: { readonly of: Open }) {
  const names = readersOf(of);
  if (names.length === 0) return <span class="muted">{of.consumer_groups && of.queues ? 'None' : 'Unknown'}</span>;
  return <NameList names={names} href={(id) => link`/${of.queues?.includes(id) ? 'queues' : 'groups'}/${id}`} />;
}

function Abort({ open }: { readonly open: Open }) {
  const { transactional_id: id, producer_id, started_ms, partitions, state } = open;
  const abort = async (): Promise<string> => {
    if (id === null || state === 'ORPHANED') await send('POST', `${CLUSTER}/open-transactions:abort`, { producer_id });
    else await send('POST', `${CLUSTER}/transactions/-/abort${queryOf({ name: id, started_ms })}`);
    return `Aborted the transaction of ${nameOf(open)}.`;
  };
  return (
    <ConfirmButton
      needs={onTransaction(id)}
      danger
      look="quiet"
      text="Abort"
      label={`Abort ${visible(nameOf(open))}`}
      question={`Abort the transaction of ${nameOf(open)}?`}
      onConfirm={abort}
    >
      Readers of committed records skip what it has written to {pluralize(partitions.length, 'partition')}, and go on.
      This cannot be undone.{' '}
      {state === 'ORPHANED'
        ? 'No coordinator knows it, so nothing else will end it. If it was committed in other partitions, those keep its records.'
        : 'Its producer gets an error, and must be started again.'}
    </ConfirmButton>
  );
}

function nameOf({ transactional_id, producer_id }: Open): string {
  return transactional_id ?? `producer ${producer_id}`;
}

function readersOf({ consumer_groups, queues }: Open): string[] {
  return [...new Set([...(consumer_groups ?? []), ...(queues ?? [])])];
}

function timeoutText({ state, timeout_ms, age_ms }: Open): string {
  if (state === 'ORPHANED') return 'Never';
  if (state !== 'ONGOING' || timeout_ms === null) return NONE;
  return timeout_ms > age_ms ? `in ${formatDuration(timeout_ms - age_ms)}` : 'Overdue';
}
