import { conflictText, counted, topicConflict } from '@moldau/base';
import { type Admin, MoldauError, type QueueDescription } from '@moldau/client';
import type { Call } from './call.ts';
import { topicsOf } from './queues.ts';

/** What a purge or a deletion was planned on. */
export interface QueueState {
  /** `ends` has the end offset of each partition; it is null if a leader did not answer. */
  readonly topics: { readonly name: string; readonly id: string; readonly ends: number[] | null }[];
  /** The unfinished ones; null if a leader did not answer. */
  readonly jobs: number | null;
}

/** @throws MoldauError */
export async function stateOfQueue(admin: Admin, queue: QueueDescription, call: Call): Promise<QueueState> {
  const [{ counts }, names] = [queue, topicsOf(queue)];
  const topics: QueueState['topics'] = [];
  // For the brokers, an empty list means all topics.
  for (const { name, topicId: id, partitions } of names.length === 0 ? [] : await admin.describeTopics(names, call)) {
    const places = partitions.map(({ partition }) => ({ topic: name, partition, at: 'latest' as const }));
    const ends = counts && (await admin.listOffsets(places, call));
    topics.push({ name, id, ends: ends?.map(({ offset }) => Number(offset)) ?? null });
  }
  return { topics, jobs: counts === undefined ? null : counts.waiting + counts.delayed + counts.running };
}

/** Refuses a deletion that would lose more than was shown. @throws MoldauError CONFLICT */
export function checkNoNewJobs(queue: string, { expected, present }: Record<'expected' | 'present', QueueState>): void {
  for (const { name, id } of expected.topics) {
    const conflict = topicConflict(name, {
      expected: id,
      present: present.topics.find((each) => each.name === name)?.id,
    });
    if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  }
  if (!present.jobs) return;
  const hasGrown = expected.topics.some(({ name, ends }) =>
    present.topics.find((each) => each.name === name)?.ends?.some((end, at) => ends !== null && end > (ends[at] ?? 0)),
  );
  if (!hasGrown && present.jobs <= (expected.jobs ?? present.jobs)) return;
  const difference = `it has got new jobs, and has ${counted(present.jobs, 'unfinished job')} now`;
  throw new MoldauError('CONFLICT', conflictText(`queue ${queue}`, difference));
}
