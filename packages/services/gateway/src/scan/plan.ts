import { crc32c, present, utf8Encode } from '@moldau/base';
import type { Admin, Isolation, OffsetSpec } from '@moldau/client';
import { HttpError } from '@moldau/http';
import { type Cursor, offsetCount, parseCursor, type Range } from './cursor.ts';
import { SCAN_PARTITIONS_MAX } from './limits.ts';
import type { ScanQuery } from './shapes.ts';

/** What a scan is going to read. */
export interface Plan {
  readonly topic: string;
  readonly cursor: Cursor;
  /** What the chosen partitions have. */
  readonly logs: readonly Range[];
  readonly notices: readonly string[];
}

/** Turns the choices of a query, or its cursor, into offsets. @throws HttpError, MoldauError */
export async function planScan(admin: Admin, topic: string, query: ScanQuery, signal: AbortSignal): Promise<Plan> {
  const [described] = await admin.describeTopics([topic], { signal });
  const { topicId, partitions: all } = present(described, 'the description of a topic');
  const topicChecksum = crc32c(utf8Encode(topicId));
  const resumed = query.cursor === undefined ? undefined : checkedCursor(query.cursor, topicChecksum);
  const partitions = selectPartitions(
    resumed?.ranges.map(({ partition }) => [partition]) ?? parseSpans(query.partitions),
    all.length,
  );
  const find = async (at: OffsetSpec['at'] | undefined, isolation: Isolation = query.isolation): Promise<number[]> => {
    if (at === undefined || partitions.length === 0) return [];
    const specs = partitions.map((partition) => ({ topic, partition, at }));
    return (await admin.listOffsets(specs, { signal, isolation })).map(({ offset }) => Number(offset));
  };
  // It is asked first. Otherwise a record that arrives between two requests would look like an open transaction.
  const written = await find(query.isolation === 'read-committed' ? 'latest' : undefined, 'read-uncommitted');
  const [starts, ends, since, after] = await Promise.all([
    find('earliest'),
    find('latest'),
    find(resumed || query.since === undefined ? undefined : { timestamp: query.since }),
    find(resumed || query.until === undefined ? undefined : { timestamp: query.until + 1 }),
  ]);
  const logs = partitions.map((partition, index) => ({ partition, start: starts[index] ?? 0, end: ends[index] ?? 0 }));
  const wanted =
    resumed?.ranges ?? logs.map((log, index) => wantedOf(log, query, { since: since[index], after: after[index] }));
  const order = resumed?.order ?? query.order;
  const ranges = wanted
    .map((range, index) => clampRange(range, present(logs[index], 'the log of a range')))
    .filter(({ start, end }) => start < end);
  const notices = [
    ...noticeOf(
      'The records from an open transaction on are left out',
      logs,
      ({ end }, index) => order !== 'live' && end < (written[index] ?? 0),
    ),
    ...noticeOf(
      'Records were deleted before the scan reached them',
      wanted,
      (range, index) => range.start < (starts[index] ?? 0) && range.start < range.end,
    ),
    ...noticeOf(
      'The log has become shorter',
      wanted,
      (range, index) => order !== 'live' && range.end > (ends[index] ?? 0),
    ),
  ];
  return {
    topic,
    cursor: { order, topicChecksum, total: resumed?.total ?? offsetCount(ranges), ranges },
    logs,
    notices,
  };
}

/** Returns the ranges that the query asks for. A time that no record has reached has the offset -1. */
function wantedOf(
  log: Range,
  { order, offset }: ScanQuery,
  { since, after = -1 }: { readonly since: number | undefined; readonly after: number | undefined },
): Range {
  const sinceOffset = since === -1 ? log.end : since;
  const first = order === 'newest' ? undefined : offset;
  if (order === 'live') {
    const start = first === undefined && sinceOffset === undefined ? log.end : Math.max(first ?? 0, sinceOffset ?? 0);
    return { ...log, start: Math.min(start, log.end), end: Infinity };
  }
  const last = order === 'newest' ? offset : undefined;
  const start = Math.max(first ?? log.start, sinceOffset ?? 0);
  return { ...log, start, end: Math.min(after === -1 ? log.end : after, (last ?? Infinity) + 1, log.end) };
}

function clampRange({ partition, start, end }: Range, log: Range): Range {
  return { partition, start: Math.max(start, log.start), end: end === Infinity ? end : Math.min(end, log.end) };
}

function noticeOf(what: string, ranges: readonly Range[], applies: (range: Range, index: number) => boolean): string[] {
  const partitions = ranges.filter(applies).map(({ partition }) => partition);
  if (partitions.length === 0) return [];
  const more = partitions.length > 10 ? ` and ${partitions.length - 10} more` : '';
  return [`${what}, in partition ${partitions.slice(0, 10).join(', ')}${more}.`];
}

/** @throws HttpError */
function checkedCursor(text: string, topicChecksum: number): Cursor {
  const cursor = parseCursor(text);
  if (cursor === undefined) throw invalid('the cursor is not valid: pass the whole cursor of the last event');
  if (cursor.topicChecksum === topicChecksum) return cursor;
  throw invalid('the cursor is of another topic, or the topic was created again: start without a cursor');
}

function parseSpans(list: string | undefined): number[][] | undefined {
  return list?.split(',').map((span) => span.split('-').map(Number));
}

/** Returns the partitions of spans such as `[5, 9]` and `[2]`, in order; without spans all. @throws HttpError */
function selectPartitions(given: readonly (readonly number[])[] | undefined, count: number): number[] {
  const partitions = new Set<number>();
  for (const [first = 0, last = first] of given ?? [[0, count - 1]]) {
    if (first > last) throw invalid(`the partitions ${first}-${last} are no range: write the lower number first`);
    if (last >= count) throw invalid(`the topic has the partitions 0 to ${count - 1}, not ${last}`);
    for (let partition = first; partition <= last; partition++) {
      if (partitions.add(partition).size <= SCAN_PARTITIONS_MAX) continue;
      throw invalid(
        `a scan reads at most ${SCAN_PARTITIONS_MAX} partitions: choose some, such as 0-${SCAN_PARTITIONS_MAX - 1}`,
      );
    }
  }
  return [...partitions].sort((left, right) => left - right);
}

function invalid(message: string): HttpError {
  return new HttpError(400, 'INVALID_ARGUMENT', message);
}
