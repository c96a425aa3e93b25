/** Finds the last records of partitions. Offsets do not tell: markers, aborted records, conflicts and compaction leave gaps. */
import { present } from '@moldau/base';
import type { Assignment, Isolation, Message } from '@moldau/client';
import type { Context } from '../context.ts';
import { keyOf } from './partition-arguments.ts';
import type { Place } from './record-places.ts';

/** Each further range of offsets that is read is so many times as long as the one before. */
const GROWTH = 4n;

/** Which records count. */
export interface Counted {
  /** Default `read-committed`. */
  readonly isolation?: Isolation | undefined;
  readonly rack?: string | undefined;
  /** Default: all. */
  readonly isWanted?: ((message: Message) => boolean) | undefined;
}

/** The search in one partition, which goes backwards. */
interface Search {
  readonly place: Place;
  /** The offsets that were read last: `[from, to)`. */
  from: bigint;
  to: bigint;
  /** Records that are still needed. Below 0, the offsets that were read last have so many too many. */
  missing: bigint;
  /** The earliest record that counts, or the end. */
  start: bigint;
}

/** Returns the places, each with the start of its last `count` records, or of all if it has fewer. @throws MoldauError */
export async function atLastRecords(
  context: Context,
  places: readonly Place[],
  count: bigint,
  counted: Counted,
): Promise<readonly Place[]> {
  const searches = places.map(
    (place): Search => ({ place, from: place.end, to: place.end, missing: count, start: place.end }),
  );
  const isOpen = ({ place, from, missing }: Search): boolean => missing > 0n && from > place.first;
  for (let length = count; searches.some(isOpen); length *= GROWTH) {
    const open = searches.filter(isOpen);
    for (const search of open) {
      search.to = search.from;
      search.from = search.to - search.place.first > length ? search.to - length : search.place.first;
    }
    await readRanges(context, open, counted, (search, offset) => {
      search.missing--;
      if (offset < search.start) search.start = offset;
    });
  }
  // A second read needs no memory for the offsets.
  const overshot = searches.filter(({ missing }) => missing < 0n);
  await readRanges(context, overshot, counted, (search, offset) => {
    if (search.missing++ <= 0n) search.start = offset;
  });
  return searches.map(({ place, start }) => ({ ...place, start }));
}

async function readRanges(
  context: Context,
  searches: readonly Search[],
  { isolation = 'read-committed', rack, isWanted = () => true }: Counted,
  onRecord: (search: Search, offset: bigint) => void,
): Promise<void> {
  if (searches.length === 0) return;
  const byPartition = new Map(searches.map((search) => [keyOf(search.place), search]));
  const assignments = searches.map(({ place: { topic, partition, first }, from }): Assignment => {
    return { topic, partition, from: from === first ? 'earliest' : from };
  });
  const until = searches.map(({ place: { topic, partition }, to }) => ({ topic, partition, offset: to }));
  await using consumer = (await context.client()).consumer({
    assignments,
    until,
    isolation,
    rack,
    signal: context.call.signal,
  });
  for await (const batch of consumer.batches()) {
    const search = present(byPartition.get(keyOf(batch)), 'the search of a partition');
    for (const message of batch.messages) if (isWanted(message)) onRecord(search, message.offset);
  }
}
