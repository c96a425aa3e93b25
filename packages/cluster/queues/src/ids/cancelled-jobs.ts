import { type Offset, utf8DecodeLossy } from '@moldau/base';
import { fateAt } from '@moldau/metadata';
import type { ShareFates } from '@moldau/proto';
import type { BatchHeader } from '@moldau/records';
import type { Partition } from '../broker-view.ts';
import { queueStart } from '../state/declared-queues.ts';
import type { IdWindow } from './id-window.ts';
import { walkJobs } from './job-records.ts';

/** Returns the stored fates of a queue. A cancellation that is not stored could be undone. @throws RequestError */
export type ReadFates = (partition: Partition, groupId: string) => Promise<ShareFates | undefined>;

/** A job in the log whose id is sent again, and the only queue that gets it. */
interface EarlierJob {
  readonly offset: Offset;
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
    if (offset !== undefined) earlier.push({ offset, group: job.group && utf8DecodeLossy(job.group) });
  });
  return earlier;
}

/**
 * Returns the offsets of the jobs that were cancelled, or that lie before the start of their queue, as after its deletion.
 * A job that names no queue was sent to the one with the name of the
 * topic. If there is none, all queues must have cancelled it, or the others would run it twice.
 *
 * @throws RequestError
 */
export async function cancelledAmong(
  jobs: readonly EarlierJob[],
  partition: Partition,
  readFates: ReadFates,
): Promise<Set<Offset>> {
  const { queueGroups } = partition.config;
  const unnamed = queueGroups.includes(partition.topic) ? [partition.topic] : queueGroups;
  const queuesOf = ({ group }: EarlierJob): readonly string[] => (group === undefined ? unnamed : [group]);
  const asked = queueGroups.filter((name) => jobs.some((job) => queuesOf(job).includes(name)));
  const fates = new Map(
    await Promise.all(asked.map(async (name) => [name, await readFates(partition, name)] as const)),
  );
  const cancelled = jobs.filter((job) =>
    queuesOf(job).every(
      (name) => fateAt(fates.get(name), job.offset) === 'cancelled' || job.offset < queueStart(partition, name).offset,
    ),
  );
  return new Set(cancelled.map(({ offset }) => offset));
}
