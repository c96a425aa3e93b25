import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { asSent, knownAtMs } from '../api/last-known.ts';
import { formatCount } from '../text/format.ts';
import { compareKeys, type SortKey } from '../text/order.ts';
import { Button } from './button.tsx';
import { LacksRows, LastKnown } from './last-known.tsx';
import { Empty } from './states.tsx';

/**
 * The number of rows on one page of a table. Pages, unlike a virtual list, work with screen readers and the browser's
 * search.
 */
const PAGE_ROWS = 100;
/** The number of rows from which a table has a filter. */
const FILTER_ROWS_MIN = 8;

export interface Column<Row> {
  readonly title: string;
  /** Returns the value by which the column is sorted and filtered. The value is also shown, unless `cell` is given. */
  readonly value?: (row: Row) => SortKey;
  readonly cell?: (row: Row) => ComponentChildren;
  /**
   * The column's style. `number` is right-aligned, and sorts the largest first. `prose` wraps. `actions` is
   * right-aligned, and has a title for screen readers only.
   */
  readonly kind?: 'number' | 'prose' | 'actions';
}

interface TableProps<Row> {
  readonly title: string;
  readonly rows: readonly Row[];
  /** The columns. The first one names the row, and those that are `false` are left out. */
  readonly columns: readonly (Column<Row> | false)[];
  readonly rowKey: (row: Row) => string | number;
  /** The title of the column by which the table is sorted at first. Default: the order of `rows`. */
  readonly sortBy?: string;
  /** Shown in place of a table without rows. */
  readonly empty?: ComponentChildren;
  /** Controls beside the filter. */
  readonly tools?: ComponentChildren;
}

interface Order {
  readonly title: string | undefined;
  readonly reversed: boolean;
}

/** A table in a card. It sorts and filters all rows, and shows one page of them. */
export function Table<Row>({ title, rows, columns: given, rowKey, sortBy, empty, tools }: TableProps<Row>) {
  const columns = given.filter((column) => column !== false);
  const [filter, setFilter] = useState('');
  const [order, setOrder] = useState<Order>({ title: sortBy, reversed: false });
  const [wantedPage, setPage] = useState(0);
  const lacksRows = useContext(LacksRows);
  const sorting = columns.find((column) => column.title === order.title);
  const descending = (sorting?.kind === 'number' && sorting !== columns[0]) !== order.reversed;
  const found = sortRows(filterRows(rows, columns, filter), sorting, descending);
  const page = Math.max(0, Math.min(wantedPage, Math.ceil(found.length / PAGE_ROWS) - 1));
  const sort = (column: Column<Row>): void => {
    setOrder({ title: column.title, reversed: column === sorting && !order.reversed });
    setPage(0);
  };
  return (
    <div class="card">
      <div class="card-head">
        <div class="row">
          <h2>{title}</h2>
          <span class="badge" role={filter === '' ? undefined : 'status'}>
            {filter === '' ? formatCount(rows.length) : `${formatCount(found.length)} of ${formatCount(rows.length)}`}
            {lacksRows && ' known'}
          </span>
        </div>
        <div class="row">
          {tools}
          {(rows.length >= FILTER_ROWS_MIN || filter !== '') && columns.some(({ value }) => value) && (
            <input
              type="search"
              class="input filter"
              placeholder="Filter"
              aria-label={`Filter: ${title}`}
              value={filter}
              onInput={(event) => {
                setFilter(event.currentTarget.value);
                setPage(0);
              }}
            />
          )}
        </div>
      </div>
      {rows.length === 0 && (empty ?? <Empty title="None" />)}
      {rows.length > 0 && found.length === 0 && <Empty title="No row matches">Shorten or clear the filter.</Empty>}
      {found.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table
        <section class="scroll" aria-label={title} tabIndex={0}>
          <table aria-label={title} class={columns.some(({ kind }) => kind === 'actions') ? 'with-actions' : undefined}>
            <thead>
              <tr>
                {columns.map((column) => (
                  <th
                    key={column.title}
                    scope="col"
                    class={classOf(column)}
                    aria-sort={column === sorting ? (descending ? 'descending' : 'ascending') : undefined}
                  >
                    {column.value === undefined ? (
                      <span class={column.kind === 'actions' ? 'unseen' : ''}>{column.title}</span>
                    ) : (
                      <button type="button" class="sort" onClick={() => sort(column)}>
                        {column.title}
                      </button>
                    )}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS).map((row) => (
                <TableRow key={rowKey(row)} row={row} columns={columns} />
              ))}
            </tbody>
          </table>
        </section>
      )}
      {found.length > PAGE_ROWS && <Pager page={page} rowCount={found.length} onPage={setPage} />}
    </div>
  );
}

function TableRow<Row>({ row, columns }: { readonly row: Row; readonly columns: readonly Column<Row>[] }) {
  const [sent, atMs] = [asSent(row), knownAtMs(row)];
  const isOld = ({ value }: Column<Row>): boolean =>
    atMs !== undefined && (sent === undefined || value?.(sent) !== value?.(row));
  return (
    <tr>
      {columns.map((column, index) => {
        const Cell = index === 0 ? 'th' : 'td';
        return (
          <Cell
            key={column.title}
            scope={index === 0 ? 'row' : undefined}
            data-title={column.title}
            class={`${classOf(column)} ${isOld(column) ? 'old' : ''}`}
          >
            {column.cell === undefined ? plain(column, row) : column.cell(row)}
            {index === 0 && atMs !== undefined && <LastKnown atMs={atMs} />}
          </Cell>
        );
      })}
    </tr>
  );
}

function plain<Row>({ value, kind }: Column<Row>, row: Row): ComponentChildren {
  return kind === 'number' ? formatCount(value?.(row)) : value?.(row);
}

function classOf<Row>({ kind }: Column<Row>): string {
  return kind === 'actions' ? 'number actions' : (kind ?? 'nowrap');
}

interface PagerProps {
  readonly page: number;
  readonly rowCount: number;
  readonly onPage: (page: number) => void;
}

function Pager({ page, rowCount, onPage }: PagerProps) {
  const end = Math.min(rowCount, (page + 1) * PAGE_ROWS);
  return (
    <div class="table-foot row apart">
      <span class="muted small" role="status">
        Rows {formatCount(page * PAGE_ROWS + 1)} to {formatCount(end)} of {formatCount(rowCount)}
      </span>
      <div class="row">
        <Button disabled={page === 0} onClick={() => onPage(page - 1)}>
          Previous
        </Button>
        <Button disabled={end === rowCount} onClick={() => onPage(page + 1)}>
          Next
        </Button>
      </div>
    </div>
  );
}

/** Keeps the rows whose texts contain every word of the filter. */
function filterRows<Row>(rows: readonly Row[], columns: readonly Column<Row>[], filter: string): readonly Row[] {
  const words = filter.toLowerCase().split(' ').filter(Boolean);
  if (words.length === 0) return rows;
  const searched = columns.filter(({ kind }, index) => index === 0 || kind !== 'number');
  return rows.filter((row) => {
    const text = searched
      .map(({ value }) => value?.(row) ?? '')
      .join(' ')
      .toLowerCase();
    return words.every((word) => text.includes(word));
  });
}

function sortRows<Row>(rows: readonly Row[], column: Column<Row> | undefined, descending: boolean): readonly Row[] {
  const value = column?.value;
  if (value === undefined) return rows;
  return rows
    .map((row) => ({ row, key: value(row) }))
    .sort((a, b) => (descending ? compareKeys(b.key, a.key) : compareKeys(a.key, b.key)))
    .map(({ row }) => row);
}
