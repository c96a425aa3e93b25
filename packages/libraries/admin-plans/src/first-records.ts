import { type Client, MoldauError, type PartitionName, partitionKey } from '@moldau/client';
import { LinkedAbortController } from '@moldau/client/parts';
import { type Call, unlessRejected } from './call.ts';

/** Each partition may return a batch of 1 MB or more at the same time. */
const PARTITIONS_AT_ONCE = 100;

export interface RecordPlace extends PartitionName {
  readonly offset: bigint;
}

/** `none`: the log has no record from that offset on. The timestamp is Unix ms, or negative if the record has none. */
export type FirstRecord = { readonly offset: bigint; readonly timestamp: number } | 'none';

/**
 * Finds the first record at or after each place, in the order of the places. A result is undefined if the record was
 * not read within `timeoutMs`, which is the time for all, or cannot be read.
 */
export async function firstRecords(
  client: Client,
  places: readonly RecordPlace[],
  call: Call,
  onMissing?: (error: MoldauError) => void,
): Promise<readonly (FirstRecord | undefined)[]> {
  const found = new Map<RecordPlace, FirstRecord>();
  const signal = new LinkedAbortController(call.signal);
  const late = (): void => signal.abort(new MoldauError('TIMED_OUT', `not all records came in ${call.timeoutMs} ms`));
  const timer = client.ports.timers.after(call.timeoutMs, late);
  try {
    for (const round of roundsOf(places)) {
      const failure = await unlessRejected(call, readRound(client, round, { signal, found }));
      if (failure !== undefined) onMissing?.(signal.reason instanceof MoldauError ? signal.reason : failure);
      if (signal.aborted) break;
    }
  } finally {
    timer.cancel();
    signal.unlink();
  }
  return places.map((place) => found.get(place));
}

type Round = ReadonlyMap<string, RecordPlace>;

/** A consumer has one position in a partition, so a round has each partition once. */
function roundsOf(places: readonly RecordPlace[]): Round[] {
  const rounds: Map<string, RecordPlace>[] = [];
  const nextRounds = new Map<string, number>();
  let firstWithRoom = 0;
  for (const place of places) {
    const key = partitionKey(place);
    while (rounds[firstWithRoom]?.size === PARTITIONS_AT_ONCE) firstWithRoom++;
    const at = Math.max(firstWithRoom, nextRounds.get(key) ?? 0);
    rounds[at] = (rounds[at] ?? new Map()).set(key, place);
    nextRounds.set(key, at + 1);
  }
  return rounds;
}

async function readRound(
  client: Client,
  round: Round,
  { signal, found }: { readonly signal: LinkedAbortController; readonly found: Map<RecordPlace, FirstRecord> },
): Promise<undefined> {
  const open = new Map(round);
  const assignments = [...round.values()].map(({ topic, partition, offset }) => ({ topic, partition, from: offset }));
  await using consumer = client.consumer({ assignments, prefetchBytes: 1, onOffsetOutOfRange: 'earliest', signal });
  for await (const progress of consumer.progress()) {
    const { messages, nextOffset, highWatermark } = progress;
    const [first] = messages;
    const place = open.get(partitionKey(progress));
    const isExhausted = highWatermark >= 0n && nextOffset >= highWatermark;
    if (place === undefined || (first === undefined && !isExhausted)) continue;
    found.set(place, first === undefined ? 'none' : { offset: first.offset, timestamp: first.timestamp });
    open.delete(partitionKey(place));
    if (open.size === 0) return;
    consumer.pause([place]);
  }
}
