import { RequestError, withTimeout } from '@moldau/base';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';

/**
 * Limits the wait for work that may need the bucket or the storage coordinator, whose calls can take longer than a
 * request may. The work goes on, so the next request finds its downloads in the cache.
 *
 * @throws RequestError REQUEST_TIMED_OUT
 */
export function withBucketDeadline<T>(
  { clock, timers }: RequestContext,
  { history }: Partition,
  deadlineMs: number,
  work: () => Promise<T>,
): Promise<T> {
  if (!history.isTiered) return work();
  const timeoutMs = deadlineMs - clock.nowMs();
  const late = (): Error => new RequestError('REQUEST_TIMED_OUT', 'object storage has not answered in time; try again');
  return timeoutMs > 0 ? withTimeout(timers, work(), { timeoutMs, late }) : Promise.reject(late());
}
