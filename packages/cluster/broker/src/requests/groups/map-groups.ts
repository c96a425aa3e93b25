import { checkCount, Semaphore } from '@moldau/base';

/** Maximum number of groups in one request: as many as a broker coordinates by default. */
const GROUPS_MAX = 20_000;
/** Maximum number of groups of one request that the broker works on at the same time. */
const RUNNING_MAX = 32;

/**
 * Does the work for each group of a request, and returns the results in the same order. The work for one group may call
 * every broker, so thousands of groups at once would block the event loop and fill the memory.
 *
 * @throws RequestError INVALID_REQUEST if the request names too many groups
 */
export function mapGroups<Group, Result>(
  groups: readonly Group[],
  work: (group: Group) => Promise<Result>,
): Promise<Result[]> {
  checkCount(groups.length, GROUPS_MAX, 'groups');
  const queue = new Semaphore(RUNNING_MAX);
  return Promise.all(groups.map((group) => queue.run(() => work(group))));
}
