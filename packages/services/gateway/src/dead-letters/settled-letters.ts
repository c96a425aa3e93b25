import type { Call } from '@moldau/admin-plans';
import type { AbortSignalLike } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { partsOf, storedQueues } from '@moldau/client/parts';
import { deadLetterFacts } from '@moldau/records';
import type { FilterBudget } from '../scan/filter/message-filter.ts';
import { Letters, type Place } from './letters.ts';
import { readRanges } from './resent-ranges.ts';

// A letter is settled when it was sent back or discarded. Brokers count each letter of a queue as a failed job until it
// is deleted, and a log deletes only from its start.

interface KeptRecord {
  readonly partition: number;
  readonly offset: bigint;
}

/** Errors of a cluster that has no declarations, or does not show them to this caller. */
const UNTOLD = ['UNSUPPORTED_VERSION', 'TOPIC_AUTHORIZATION_FAILED', 'UNKNOWN_TOPIC_OR_PARTITION'];

/** Whether a queue of these topics keeps its failed jobs in the dead-letter topic, which then has no retention. */
export async function keepsFailedJobs(
  client: Client,
  letterTopic: string,
  jobTopics: readonly string[],
  call: Call,
): Promise<boolean> {
  try {
    const queues = await storedQueues(partsOf(client), jobTopics, call);
    return queues.some(({ record }) => record.keepsFailed && record.rules?.deadLetterTopic === letterTopic);
  } catch (error) {
    // The letters then stay, and the problem `jobs-failed` goes on.
    if (error instanceof MoldauError && UNTOLD.includes(error.code)) return false;
    throw error;
  }
}

/**
 * Deletes the settled letters at the start of each partition. Returns the first offset that stays, for each partition in
 * which settled letters may lie behind it.
 *
 * @throws MoldauError
 */
export async function deleteSettled(
  client: Client,
  {
    topic,
    places,
    ...limits
  }: {
    readonly topic: string;
    readonly places: readonly Place[];
    readonly signal: AbortSignalLike;
    readonly budget?: FilterBudget;
  },
  call: Call,
): Promise<KeptRecord[]> {
  const resent = await readRanges(client, topic, places, call);
  const blocked: KeptRecord[] = [];
  for (const place of places) {
    const { partition, first } = place;
    const ranges = resent.get(partition) ?? [];
    if (!ranges.some(({ end }) => end > first)) continue;
    const offset = await settledEnd(
      new Letters(client, { ...limits, places: [{ ...place, start: first }], resent, filter: {} }),
      first,
    );
    if (offset > first) await deleteBefore(client, { topic, partition, offset }, call);
    if (ranges.some(({ end }) => end > offset + 1n)) blocked.push({ partition, offset });
  }
  return blocked;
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

async function deleteBefore(
  client: Client,
  { offset, ...name }: Pick<Place, 'topic' | 'partition'> & { readonly offset: bigint },
  call: Call,
): Promise<void> {
  try {
    await client.admin().deleteRecords([{ ...name, before: offset }], { ...call, waitForBucket: false });
  } catch (cause) {
    if (!(cause instanceof MoldauError)) throw cause;
    const message = `the letters that were sent back or discarded still count as failed jobs, because they cannot be deleted (${cause.message}): repeat the command with the right Delete on ${name.topic}`;
    throw new MoldauError(cause.code, message, { cause });
  }
}
