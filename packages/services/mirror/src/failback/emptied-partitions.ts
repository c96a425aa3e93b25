import { present } from '@moldau/base';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { describeMirrored } from '../cluster/mirror-calls.ts';
import { readRange } from '../cluster/read-range.ts';
import { type StoredLink, savedSet } from '../history/history-entries.ts';
import { savePartitions } from '../history/repair.ts';
import type { Tail } from '../history/tails.ts';
import type { SurveyedTopic } from './survey.ts';

/**
 * Saves what partitions have below their tails as their old copies, as a repair does. A forced failover puts those back
 * until the new copies are whole. After that they are deleted, unless the source lacks some of their records.
 *
 * @throws MoldauError
 */
export async function saveOldCopies(of: Clusters & StoredLink, surveyed: SurveyedTopic, call: Call): Promise<void> {
  const { original: topic, partitions, keptEnds, restored } = surveyed;
  const tails = surveyed.tails.filter(({ at, offset }) => offset > (partitions[at.partition]?.target?.start ?? 0));
  const found = await mapConcurrently(tails, async (tail) => ({
    topic,
    at: tail.at,
    copy: { ...(await describeMirrored(of.target, tail.at, call)), endOffset: tail.offset },
    lastEpoch: await epochInSource(of, surveyed, tail, call),
    loss: undefined,
    isStale: keptEnds[tail.at.partition] === 0 && !restored.has(tail.at.partition),
  }));
  const saved = await savePartitions(of, topic, found, call);
  const added = await mapConcurrently(tails, async ({ at, startOffset }) => ({
    ...present(saved.get(at.partition), 'the old copy'),
    wholeOffset: present(partitions[at.partition]?.source, 'the offsets of the source').end,
    // Compaction goes on while the records are saved.
    lacksValues: (await describeMirrored(of.target, at, call)).supersedingEnd > startOffset,
  }));
  await of.store.changeMembers(savedSet(of.name, topic), { added }, call);
}

/** Returns an epoch that the source has as long as it has lost no record below the tail; -1 if none is known. */
async function epochInSource(
  { source }: Clusters,
  of: SurveyedTopic,
  { at, offset }: Tail,
  call: Call,
): Promise<number> {
  const range = { start: offset - 1, end: of.partitions[at.partition]?.source?.end ?? 0 };
  for await (const [first] of readRange(source, { ...at, topicId: of.promoted.topicId }, range, call))
    if (first !== undefined) return first.header.leaderEpoch;
  return -1;
}
