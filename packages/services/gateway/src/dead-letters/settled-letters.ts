import type { Call } from '@moldau/admin-plans';
import { type AbortSignalLike, letterTopicsOf } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { partsOf, queueRecords } from '@moldau/client/parts';
import { deadLetterFacts, type SettledTally, tallyKey } from '@moldau/records';
import type { FilterBudget } from '../scan/filter/message-filter.ts';
import { Letters, type Place } from './letters.ts';
import type { LetterSender } from './resend.ts';
import { type ResentRange, readRanges, withTally, writeRanges } from './resent-ranges.ts';

// A letter is settled when it was sent back or discarded. Brokers count each letter of a queue as a failed job until it
// is deleted, or is in a `SettledTally`.

interface KeptRecord {
  readonly partition: number;
  readonly offset: bigint;
}

/** What the declarations on the topics of some letters say. */
interface LetterQueues {
  /** Whether a queue keeps its failed jobs in the dead-letter topic, which then has no retention. */
  keepsFailed: boolean;
  /** The topics whose declarations the caller may not read. */
  readonly hidden: string[];
  readonly deleted: Record<'topic' | 'group', string>[];
}

/** Asks for each topic alone, so that one that is denied hides no other. @throws MoldauError */
export async function queuesOfLetters(
  client: Client,
  letterTopic: string,
  jobTopics: Iterable<string>,
  call: Call,
): Promise<LetterQueues> {
  const found: LetterQueues = { keepsFailed: false, hidden: [], deleted: [] };
  for (const topic of jobTopics) {
    try {
      for (const { record } of await queueRecords(partsOf(client), [topic], call)) {
        if (record.isDeleted) found.deleted.push({ topic, group: record.name });
        else found.keepsFailed ||= record.keepsFailed && letterTopicsOf(record).includes(letterTopic);
      }
    } catch (error) {
      const code = error instanceof MoldauError ? error.code : undefined;
      if (code === 'UNSUPPORTED_VERSION') break;
      if (code !== 'TOPIC_AUTHORIZATION_FAILED') throw error;
      found.hidden.push(topic);
    }
  }
  return found;
}

interface Clearing {
  readonly topic: string;
  readonly places: readonly Place[];
  /** False if the letters are only counted. */
  readonly deletes: boolean;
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
  { topic, places, deletes, ...limits }: Clearing,
  call: Call,
): Promise<KeptRecord[]> {
  const resent = await readRanges(client, topic, places, call);
  const unsettledIn = (parts: readonly Place[]) =>
    new Letters(client, { ...limits, places: parts, resent, filter: {} });
  const blocked: KeptRecord[] = [];
  let failure: MoldauError | undefined;
  for (const place of places) {
    const { partition, first } = place;
    const ranges = resent.get(partition) ?? [];
    if (!ranges.some(({ end }) => end > first)) continue;
    const offset = deletes ? await settledEnd(unsettledIn([{ ...place, start: first }]), first) : first;
    if (offset > first) failure ??= await deleteBefore(client, { topic, partition, offset }, call);
    const start = failure === undefined ? offset : first;
    const tally = await tallyOf(unsettledIn(coveredParts({ ...place, start }, ranges)), Number(start));
    if ((tally ?? ranges[0]?.tally) !== undefined)
      await writeRanges((offsets) => sender.step([], offsets), place, withTally(ranges, tally));
    if (deletes && tally !== undefined) blocked.push({ partition, offset });
  }
  if (failure !== undefined) throw failure;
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
    for (const { headers } of messages.filter((message) => !kept.has(message))) {
      const facts = deadLetterFacts(headers);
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
  for await (const { letters, messages, end } of unsettled.read()) {
    const kept = messages.find(
      (message) => message === letters[0]?.message || deadLetterFacts(message.headers).topic === undefined,
    );
    if (kept !== undefined) return kept.offset;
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
    const message = `the letters that were sent back or discarded no longer count as failed jobs, but cannot be deleted (${cause.message}): repeat the command with the right Delete on ${name.topic}`;
    return new MoldauError(cause.code, message, { cause });
  }
}
