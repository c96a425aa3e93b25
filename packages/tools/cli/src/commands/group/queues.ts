import { counted, durationText } from '@moldau/base';
import { type Admin, MoldauError, type QueueCounts, type QueueDescription } from '@moldau/client';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import { partialList } from '../../output/partial-list.ts';
import type { Column } from '../../output/table.ts';

/** A row of a group. Only those of queues have `queue`; null: a leader did not answer. */
export interface QueueRow {
  readonly queue?: QueueCounts | null;
}

export const QUEUE: readonly Column<QueueRow>[] = [
  column('WAITING', ({ waiting }) => waiting),
  column('DELAYED', ({ delayed }) => delayed),
  column('RUNNING', ({ running }) => running),
  column('FAILED', ({ failed }) => failed ?? '?'),
  // One word, so that awk counts the columns correctly.
  column('OLDEST', ({ waiting, oldestSeconds }) =>
    waiting === 0 ? '-' : durationText(oldestSeconds * 1000).replaceAll(' ', ''),
  ),
];

function column(header: string, value: (counts: QueueCounts) => string | number): Column<QueueRow> {
  return {
    header,
    right: true,
    value: ({ queue }) => (queue === undefined ? '-' : queue === null ? '?' : value(queue)),
  };
}

/**
 * Returns the queues by their group. It returns none if the cluster cannot describe them, so that the other groups still
 * show, and a note says why.
 *
 * @param isExpected whether the note is due also for a cluster without this call
 */
export async function findQueues(
  context: Context,
  admin: Admin,
  {
    names,
    isExpected,
    errors,
  }: { readonly errors: JsonError[]; readonly names: readonly string[] | 'all'; readonly isExpected: boolean },
): Promise<ReadonlyMap<string, QueueDescription>> {
  try {
    return new Map(
      (await admin.describeQueues(names, partialList(context, errors))).map((queue) => [queue.groupId, queue]),
    );
  } catch (error) {
    if (!(error instanceof MoldauError) || error.code === 'ABORTED' || error.retriable) throw error;
    if (isExpected || error.code !== 'UNSUPPORTED_VERSION') context.note(`queues are not shown: ${error.message}`);
    return new Map();
  }
}

/** Returns the highest number of workers that a partition has. */
export function workersOf({ partitions }: QueueDescription): number {
  return partitions.reduce((most, { counts }) => Math.max(most, counts?.workers ?? 0), 0);
}

/** Workers with a gRPC address join no coordinator, so only the leaders know the state. */
export function stateOf(queue: QueueDescription): 'Stable' | 'Empty' | 'Unknown' {
  if (workersOf(queue) > 0) return 'Stable';
  return queue.counts === undefined ? 'Unknown' : 'Empty';
}

/** Says on stderr what the columns do not show. */
export function noteLosses(context: Context, { groupId, partitions }: QueueDescription): void {
  const note = (name: 'deleted' | 'expired' | 'expiring' | 'unread', text: string): void => {
    const count = partitions.reduce((sum, { counts }) => sum + (counts?.[name] ?? 0), 0);
    if (count > 0) context.note(`${groupId}: ${counted(count, 'job')} ${text}`);
  };
  note('deleted', 'did not finish before retention or a deletion of records');
  note('expired', 'expired, because no worker finished before the timeout of the request');
  note('expiring', 'will be due only after retention.ms; raise it for the topic');
  note('unread', 'could not be read in time, and may be waiting or delayed');
}
