/**
 * Finds the transactions that a forced failover without a consistent point may have split. A log does not say which other partitions a transaction
 * has, so they are found by producer: one is suspect if it has committed in a copy after the time up to which all copies
 * are complete, and has lost records in another partition. Markers have the time of the source's brokers.
 */
import { getOrCreate, type Offset, type ProducerId } from '@moldau/base';
import type { Client } from '@moldau/client';
import { listOffsets, partitionKey, partsOf } from '@moldau/client/parts';
import { isControl, isProducerReset, isTransactional, markerIn } from '@moldau/records';
import { type Call, failureOf, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { type Batch, readRange } from '../cluster/read-range.ts';
import { offsetsOf } from '../sync/groups/group-commits.ts';
import type { RecoveryPoint } from './recovery-points.ts';

/** Allows for the clocks of copier and brokers, and for the time between the markers of one transaction. */
const SLACK_MS = 5_000;
/** Limit of the search in each cluster. The topics are writable, but an operator waits. */
const SEARCH_MS = 5_000;

/** The last transactions of one producer. Each map has the first offset concerned, by {@link partitionKey}. */
export interface SplitTransactions {
  readonly producerId: ProducerId;
  /** Commit markers that the copies have. */
  readonly committed: Map<string, Offset>;
  /** Records that the failover has aborted. */
  readonly aborted: Map<string, Offset>;
  /** Records that only the source has. */
  readonly missing: Map<string, Offset>;
}

export interface Splits {
  readonly producers: readonly SplitTransactions[];
  /** The groups with offsets in the copies, if records of transactions may be lost. Those offsets may have been copied. */
  readonly groupIds: readonly string[];
  /** Why there may be further ones. */
  readonly unknown: string | undefined;
}

type Part = Exclude<keyof SplitTransactions, 'producerId'>;
type Note = (part: Part, at: RecoveryPoint, producerId: ProducerId, offset: Offset) => void;

/** Searches the logs around the points of a failover that has ended. */
export async function findSplits(
  { source, target }: { readonly source: Client | undefined; readonly target: Client },
  points: readonly RecoveryPoint[],
  call: Call,
): Promise<Splits> {
  const incomplete = points.filter((it) => !it.isExact || it.missingRecords + it.abortedTransactions > 0);
  const isConsistent = points.some((it) => it.consistentMs !== undefined);
  if (isConsistent || incomplete.length === 0) return { producers: [], groupIds: [], unknown: undefined };
  const found = new Map<ProducerId, SplitTransactions>();
  const note: Note = (part, at, producerId, offset) => {
    const empty = () => ({ producerId, committed: new Map(), aborted: new Map(), missing: new Map() });
    getOrCreate(getOrCreate(found, producerId, empty)[part], partitionKey(at), () => offset);
  };
  const search = (work: (limits: Call) => Promise<unknown>): Promise<string | undefined> =>
    withDeadline(target, { ...call, timeoutMs: SEARCH_MS }, (signal) => work({ ...call, signal })).then(
      () => undefined,
      (error: unknown) => failureOf(error, call.signal).message,
    );
  const completeMs = incomplete.reduce((oldest, it) => Math.min(oldest, it.completeMs ?? 0), Infinity);
  const sinceMs = Math.max(Math.floor(completeMs) - SLACK_MS, 0);
  const readers: string[] = [];
  const failures = await Promise.all([
    search((limits) => searchCopies(target, { points, sinceMs, note }, limits)),
    search(async (limits) => readers.push(...(await readersOf(target, points, limits)))),
  ]);
  const unread = new Set(incomplete.map(partitionKey));
  const searchSource = async (client: Client, at: RecoveryPoint, limits: Call): Promise<void> => {
    for await (const { header } of batchesOf(client, at, at.divergesAt ?? at.endOffset, undefined, limits))
      if (isTransactional(header) && !isControl(header)) note('missing', at, header.producerId, header.baseOffset);
    unread.delete(partitionKey(at));
  };
  // A partition that cannot be read stays in `unread`, and may have records of any producer.
  const readable = found.size + readers.length === 0 ? [] : incomplete.filter(({ isExact }) => isExact);
  if (source !== undefined)
    await search((limits) => mapConcurrently(readable, (at) => searchSource(source, at, limits)));
  const producers = [...found.values()].filter(({ committed, aborted, missing }) => {
    const lacking = [...aborted.keys(), ...missing.keys(), ...unread];
    return [...committed.keys()].some((key) => lacking.some((other) => other !== key));
  });
  const losesRecords = [...found.values()].some(
    ({ aborted, missing }) => aborted.size + missing.size + unread.size > 0,
  );
  return {
    producers: producers.sort((left, right) => left.producerId - right.producerId),
    groupIds: losesRecords ? readers.sort() : [],
    unknown: failures[0] ?? (losesRecords ? failures[1] : undefined),
  };
}

async function readersOf(target: Client, points: readonly RecoveryPoint[], call: Call): Promise<string[]> {
  const topics = new Set(points.map(({ topic }) => topic));
  const groups = (await target.admin().listGroups(call)).filter(({ protocolType }) => protocolType !== 'share');
  const found = await mapConcurrently(groups, async ({ groupId }) =>
    (await offsetsOf(target, groupId, call)).some(({ topic }) => topics.has(topic)) ? [groupId] : [],
  );
  return found.flat();
}

async function searchCopies(
  target: Client,
  { points, sinceMs, note }: { points: readonly RecoveryPoint[]; sinceMs: number; note: Note },
  call: Call,
): Promise<void> {
  const copies = points.filter(({ endOffset }) => endOffset > 0);
  await mapConcurrently(copies, async (at) => {
    const query = { topic: at.topic, partition: at.partition, timestamp: sinceMs };
    const [first] = await listOffsets(partsOf(target), [query], { ...call, isolation: 'read-uncommitted' });
    const start = first === undefined || first.offset < 0 ? at.endOffset : Math.min(first.offset, at.endOffset);
    // The failover has appended an abort marker for each open transaction.
    for await (const { header, bytes } of batchesOf(target, at, start, at.endOffset + at.abortedTransactions, call)) {
      const { producerId, baseOffset, maxTimestamp } = header;
      const marker = isControl(header) && !isProducerReset(header) ? markerIn(bytes, header) : undefined;
      if (marker?.outcome === 'commit' && maxTimestamp >= sinceMs) note('committed', at, producerId, baseOffset);
      if (marker?.transaction !== undefined && baseOffset >= at.endOffset)
        note('aborted', at, producerId, marker.transaction.firstOffset);
    }
  });
}

async function* batchesOf(
  client: Client,
  { topic, partition }: RecoveryPoint,
  start: Offset,
  end: Offset | undefined,
  call: Call,
): AsyncGenerator<Batch> {
  const range = { start, end: end ?? (await rangeOf(client, { topic, partition }, call)).end };
  // The request for offsets has loaded the topic.
  const at = { topic, partition, topicId: partsOf(client).metadata.topic(topic)?.topicId ?? '' };
  for await (const batches of readRange(client, at, range, call)) yield* batches;
}
