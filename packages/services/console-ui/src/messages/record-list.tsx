import type { DecodedPart, DecodedRecord } from '@moldau/gateway';
import { useMemo } from 'preact/hooks';
import { fieldsIn, placeText, type SearchQuery, searchLink } from '../api/search-query.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Empty } from '../parts/states.tsx';
import { formatCount, formatTime, NONE, pluralize } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import { fieldTitle } from './column-picker.tsx';
import { PlainText } from './record-text.tsx';
import { LIVE_ROWS_MAX, ROWS_MAX, type SearchState } from './search-state.ts';

interface RecordListProps {
  readonly topic: string;
  readonly query: SearchQuery;
  readonly state: SearchState;
  readonly onContinue: () => void;
}

/** The records that were found, one line each. */
export function RecordList({ topic, query, state, onContinue }: RecordListProps) {
  const { rows, phase, isLive, counts, removed, unseen } = state;
  const body = useMemo(
    () => rows.map((record) => <Row key={placeText(record)} topic={topic} query={query} record={record} />),
    [rows, topic, query],
  );
  if (rows.length === 0) return <NoRecords state={state} isFiltered={query.filter !== ''} />;
  const fields = fieldsIn(query.columns);
  const remarks = isLive
    ? [`The list keeps the newest ${LIVE_ROWS_MAX} records. Records that arrive too fast to show count as dropped.`]
    : [
        `${pluralize(rows.length, 'record')} listed.`,
        removed > 0 && `The list keeps ${formatCount(ROWS_MAX)}, so the first ${formatCount(removed)} have left it.`,
        counts.dropped_records > 0 &&
          `${formatCount(counts.dropped_records + unseen)} more were counted, but are not listed.`,
      ];
  return (
    <>
      <div class="scroll">
        <table class={fields.length === 0 ? 'records' : 'records with-fields'}>
          <caption class="unseen">Records. The link of an offset opens the record.</caption>
          <thead>
            <tr>
              <th scope="col" class="number">
                Partition
              </th>
              <th scope="col" class="number">
                Offset
              </th>
              <th scope="col">Time</th>
              <th scope="col">Key</th>
              {fields.length === 0 && <th scope="col">Value</th>}
              {fields.map((field) => (
                <th key={field} scope="col">
                  {fieldTitle(field)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{body}</tbody>
        </table>
      </div>
      <div class="table-foot row apart">
        <span class="small muted">{remarks.filter(Boolean).join(' ')}</span>
        {!isLive && counts.dropped_records === 0 && (
          <Button disabled={phase === 'running' || phase === 'done'} onClick={onContinue}>
            {phase === 'done' ? 'No more records' : 'Load more'}
          </Button>
        )}
      </div>
    </>
  );
}

function Row({ topic, query, record }: Pick<RecordListProps, 'topic' | 'query'> & { readonly record: DecodedRecord }) {
  // Reuse the rendered row, because Preact then skips it. That keeps the list fast during a live search.
  return useMemo(() => {
    const { partition_id: partition, offset, timestamp, key, value, fields = [] } = record;
    const marked = query.by === 'text' ? query.filter : '';
    const headers = record.headers.length + (record.headers_omitted ?? 0);
    return (
      <tr>
        <td class="number">{partition}</td>
        <th scope="row" class="number">
          <a href={searchLink(topic, query, record)} aria-label={`Offset ${offset} of partition ${partition}`}>
            {offset}
          </a>
        </th>
        <td class="muted">{timestamp < 0 ? NONE : formatTime(timestamp, { exact: true })}</td>
        <td>{key === null ? <span class="muted">no key</span> : <Preview part={key} marked={marked} />}</td>
        {fields.some((text) => text !== null) ? (
          fieldsIn(query.columns).map((field, at) => (
            <td key={field} data-title={fieldTitle(field)}>
              <FieldValue json={fields[at] ?? null} marked={marked} />
            </td>
          ))
        ) : (
          <td colSpan={fields.length || 1}>
            <div class="row tight">
              {value === null ? <Badge tone="warn">tombstone</Badge> : <Preview part={value} marked={marked} />}
              {'version' in record && <Badge>version {String(record.version)}</Badge>}
              {headers > 0 && <Badge>{pluralize(headers, 'header')}</Badge>}
            </div>
          </td>
        )}
      </tr>
    );
  }, [topic, query, record]);
}

/**
 * The value of a JSON field. Numbers stay text, so they keep all their digits. Their colour distinguishes them from
 * strings.
 */
function FieldValue({ json, marked }: { readonly json: string | null; readonly marked: string }) {
  if (json === null) return <span class="muted">{NONE}</span>;
  const isString = json.length > 2 && json.startsWith('"') && json.endsWith('"');
  return (
    <div class={/^["[{]/.test(json) ? 'preview mono' : 'preview mono json-scalar'}>
      <PlainText text={isString ? JSON.parse(json) : json} marked={marked} isOneLine />
    </div>
  );
}

/**
 * If the searched text begins after this many characters of a key or value, the preview starts near it, so that it
 * stays visible.
 */
const MATCH_AT_MAX = 32;
const TAGS: Partial<Record<DecodedPart['type'], string>> = { BINARY: 'base64', HIDDEN: 'hidden' };

function Preview({ part: { type, data, error }, marked }: { readonly part: DecodedPart; readonly marked: string }) {
  const tag = data === '' ? 'empty' : TAGS[type];
  const whole = String(data ?? '');
  const matchAt = whole.toLowerCase().indexOf(marked.toLowerCase());
  const text = matchAt > MATCH_AT_MAX ? `…${whole.slice(matchAt - MATCH_AT_MAX / 2)}` : whole;
  return (
    <div class="preview mono">
      {(tag ?? error) !== undefined && (
        <span title={error && sentence(error)}>
          <Badge tone={error === undefined ? 'plain' : 'warn'}>{tag ?? 'not decoded'}</Badge>{' '}
        </span>
      )}
      <PlainText text={type === 'STRING' ? text : text.replace(/[\r\n]\s*/g, ' ')} marked={marked} isOneLine />
    </div>
  );
}

function NoRecords({ state, isFiltered }: { readonly state: SearchState; readonly isFiltered: boolean }) {
  const { phase, isLive, start, counts } = state;
  if (phase === 'running')
    return isLive && start ? (
      <Empty title="Waiting for new records">They appear here as they are written.</Empty>
    ) : (
      <Empty title="Searching…" />
    );
  if (phase !== 'done') return <Empty title="Nothing found so far">Press Continue to search further.</Empty>;
  if (state.isIndexed)
    return <Empty title="The key is new or deleted">For a key in binary, choose its format in “Key as”.</Empty>;
  if (isFiltered && counts.scanned_records > 0)
    return (
      <Empty title="No record matches">
        All {pluralize(counts.scanned_records, 'record')} were read. Try another filter.
      </Empty>
    );
  const logs = (start?.partitions ?? []).filter((log) => log.end_offset > log.start_offset);
  if (logs.length === 0)
    return <Empty title="No records yet">Produce one, or choose the order Live to wait for them.</Empty>;
  const first = Math.min(...logs.map((log) => log.start_offset));
  const last = Math.max(...logs.map((log) => log.end_offset)) - 1;
  return (
    <Empty title="No records in this range">
      The chosen partitions have the offsets {first} to {last}. Change the offset or the times.
    </Empty>
  );
}
