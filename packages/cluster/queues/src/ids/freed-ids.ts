import { type Offset, utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { fateAt } from '@moldau/metadata';
import type { ShareFates } from '@moldau/proto';
import type { BatchHeader } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { queueStart } from '../state/declared-queues.ts';
import { unnamedQueues } from './id-rules.ts';
import type { IdWindow } from './id-window.ts';
import { walkJobs } from './job-records.ts';
import type { JobSearch } from './job-search.ts';

/** Time for which a batch searches. Its producer then sends it again, and the search continues. */
const SEARCH_MS = 2000;

/** Where a leader learns how earlier jobs have ended. */
export interface FateSource {
  /** Returns the stored fates of a queue. A fate that is not stored could be undone. @throws RequestError */
  readonly read: (partition: Partition, groupId: string) => Promise<ShareFates | undefined>;
  readonly search: JobSearch;
}

/** A job in the log whose id is sent again, and the only queue that gets it. */
interface EarlierJob {
  readonly offset: Offset;
  readonly id: Uint8Array;
  /** Its key, if that is part of its id. */
  readonly key: Uint8Array | undefined;
  readonly group: string | undefined;
}

/** Returns the jobs of the index whose ids a batch repeats. Runs in steps. */
export function* earlierJobs(
  records: Uint8Array,
  header: BatchHeader,
  window: IdWindow,
): Generator<void, EarlierJob[]> {
  const earlier: EarlierJob[] = [];
  yield* walkJobs(records, header, (job) => {
    const offset = job.isUnchecked ? undefined : window.index.find(window.digest(job))?.offset;
    if (offset === undefined) return;
    const key = window.rules.keyOf(job);
    const group = job.group && utf8DecodeLossy(job.group);
    earlier.push({ offset, id: new Uint8Array(job.id), key: key && new Uint8Array(key), group });
  });
  return earlier;
}

/**
 * Returns the offsets of the jobs whose ids are free: they have failed or were cancelled, or lie before the start of their
 * queue, as after its deletion. A job that names no queue was sent to the one with the name of the topic. If there is
 * none, its id must be free in all queues, or the others would run it twice.
 *
 * @throws RequestError
 */
export async function freedAmong(
  broker: BrokerView,
  jobs: readonly EarlierJob[],
  partition: Partition,
  { read, search }: FateSource,
): Promise<Set<Offset>> {
  const { queueGroups } = partition.config;
  const unnamed = unnamedQueues(partition);
  const queuesOf = ({ group }: EarlierJob): readonly string[] => (group === undefined ? unnamed : [group]);
  const asked = queueGroups.filter((name) => jobs.some((job) => queuesOf(job).includes(name)));
  const fates = new Map(await Promise.all(asked.map(async (name) => [name, await read(partition, name)] as const)));
  const deadlineMs = broker.clock.nowMs() + SEARCH_MS;
  const isFreeIn = async (name: string, { offset, id, key }: EarlierJob): Promise<boolean> => {
    const known = fates.get(name);
    if (offset < queueStart(partition, name).offset) return true;
    const isGivenUp = (at: Offset): boolean => ['failed', 'cancelled'].includes(fateAt(known, at));
    if (!isGivenUp(offset)) return false;
    if (known?.failed.length === 0) return true;
    // A failed job with this id may have been resent since, and the index has no resent jobs.
    const query = { id, key, group: utf8Encode(name), startOffset: offset, deadlineMs };
    const found = await search.find(broker.ledPartition(partition), query);
    return found.every((each) => each.offset < offset || isGivenUp(each.offset));
  };
  const freed = new Set<Offset>();
  for (const job of jobs)
    if ((await Promise.all(queuesOf(job).map((name) => isFreeIn(name, job)))).every(Boolean)) freed.add(job.offset);
  return freed;
}
