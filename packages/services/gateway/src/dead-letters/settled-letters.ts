import type { Call } from '@moldau/admin-plans';
import type { AbortSignalLike } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { partsOf, queueRecords } from '@moldau/client/parts';
import { type SettledTally, tallyKey } from '@moldau/records';
import type { FilterBudget } from '../scan/filter/message-filter.ts';
import { factsOf, Letters, type Place } from './letters.ts';
import type { LetterSender } from './resend.ts';
import { type ResentRange, readRanges, withTally, writeRanges } from './resent-ranges.ts';

// A letter is settled when it was sent back or discarded. Brokers count each letter of a queue as a failed job until it
// is deleted, or is in a `SettledTally`.

interface KeptRecord {
  readonly partition: number;
  readonly offset: bigint;
}

/** Returns the deleted queues of those topics whose declarations the caller may read. @throws MoldauError */
export async function deletedQueues(
  client: Client,
  topics: Iterable<string>,
  call: Call,
): Promise<Record<'topic' | 'group', string>[]> {
  const found: Record<'topic' | 'group', string>[] = [];
  // Each topic alone, so that one that is denied hides no other.
  for (const topic of topics) {
    try {
      for (const { record } of await queueRecords(partsOf(client), [topic], call))
        if (record.isDeleted) found.push({ topic, group: record.name });
    } catch (error) {
      const code = error instanceof MoldauError ? error.code : undefined;
      if (code === 'UNSUPPORTED_VERSION') break;
      if (code !== 'TOPIC_AUTHORIZATION_FAILED') throw error;
    }
  }
  return found;
}

interface Clearing {
  readonly topic: string;
  readonly places: readonly Place[];
  readonly signal: AbortSignalLike;
  readonly budget?: FilterBudget;
}

/**
 * Deletes the settled letters at the start of each partition, and stores the tally of the others. Returns the records
 * that keep settled letters from being deleted.
 *
 * @throws MoldauError
 */
export async function clearSettled(
  client: Client,
  sender: LetterSender,
  { topic, places, ...limits }: Clearing,
  call: Call,
): Promise<KeptRecord[]> {
  const resent = await readRanges(client, topic, places, call);
  const unsettledIn = (parts: readonly Place[]) =>
    new Letters(client, { ...limits, places: parts, resent, filter: { withoutHeaders: true } });
  const blocked: KeptRecord[] = [];
  let failure: MoldauError | undefined;
  for (const place of places) {
    const { partition, first } = place;
    const ranges = resent.get(partition) ?? [];
    if (!ranges.some(({ end }) => end > first)) continue;
    const offset = await settledEnd(unsettledIn([{ ...place, start: first }]), first);
    if (offset > first) failure ??= await deleteBefore(client, { topic, partition, offset }, call);
    const start = failure === undefined ? offset : first;
    const tally = await tallyOf(unsettledIn(coveredParts({ ...place, start }, ranges)), Number(start));
    if ((tally ?? ranges[0]?.tally) !== undefined)
      await writeRanges((offsets) => sender.step([], offsets), place, withTally(ranges, tally));
    if (tally !== undefined && failure === undefined) blocked.push({ partition, offset });
  }
  // A service that cannot delete records leaves them to its retention.
  if (failure !== undefined && failure.code !== 'UNSUPPORTED_VERSION') throw failure;
  return blocked;
}

/** Returns the parts of a place that lie in a range, in order and without overlaps. */
function coveredParts(place: Place, ranges: readonly ResentRange[]): Place[] {
  let reached = Number(place.start);
  return ranges
    .toSorted((left, right) => left.start - right.start)
    .map((range) => {
      const start = Math.max(range.start, reached);
      reached = Math.max(start, Math.min(range.end, Number(place.end)));
      return { ...place, start: BigInt(start), end: BigInt(reached) };
    });
}

/** Counts the letters that a reading leaves out; undefined if there are none. */
async function tallyOf(unsettled: Letters, start: number): Promise<SettledTally | undefined> {
  const counts: Record<string, number> = {};
  let last: Pick<SettledTally, 'end' | 'epoch'> | undefined;
  for await (const { letters, messages, end, leaderEpoch } of unsettled.read()) {
    const kept = new Set(letters.map(({ message }) => message));
    for (const facts of messages.filter((message) => !kept.has(message)).map(factsOf)) {
      if (facts.topic === undefined) continue;
      const key = tallyKey(facts);
      counts[key] = (counts[key] ?? 0) + 1;
      last = { end: Number(end), epoch: leaderEpoch };
    }
  }
  return last && { start, ...last, counts };
}

/** Returns the offset of the first record that is not a settled letter, or else the end of what was read. */
async function settledEnd(unsettled: Letters, first: bigint): Promise<bigint> {
  let reached = first;
  for await (const { letters, end } of unsettled.read()) {
    const [kept] = letters;
    if (kept !== undefined) return kept.message.offset;
    if (end > reached) reached = end;
  }
  return reached;
}

/** Returns the error if the letters stay. */
async function deleteBefore(
  client: Client,
  { offset, ...name }: Pick<Place, 'topic' | 'partition'> & { readonly offset: bigint },
  call: Call,
): Promise<MoldauError | undefined> {
  try {
    await client.admin().deleteRecords([{ ...name, before: offset }], { ...call, waitForBucket: false });
    return undefined;
  } catch (cause) {
    if (!(cause instanceof MoldauError)) throw cause;
    const message = `the letters that were sent back or discarded are marked as such, but cannot be deleted (${cause.message}): repeat the command with the right Delete on ${name.topic}`;
    return new MoldauError(cause.code, message, { cause });
  }
}
