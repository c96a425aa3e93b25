import { FUTURE_MS_MAX, GRACE_MS_DEFAULT } from '../task/progress.ts';
import type { TimeHost } from '../task/task.ts';

/** Returns the latest time that a right clock can have given a record. A later one says nothing about its order. */
export function plausibleMs(host: Pick<TimeHost, 'horizonMs'>): number {
  return host.horizonMs() - FUTURE_MS_MAX + GRACE_MS_DEFAULT;
}
