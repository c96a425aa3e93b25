// The searches that a leader makes for reads and for conditions.
import { RequestError, withTimeout } from '@moldau/base';
import type { BrokerView, Partition } from './broker-view.ts';
import type { Digest, Entry } from './indexing/entry.ts';
import type { KeyIndex } from './indexing/key-index.ts';

/** Searches of the disk that one request runs at a time. */
export const SEARCHES_MAX = 64;

/** Nobody waits for an index that lacks more offsets, because the other reads of the request would wait too. */
const AWAITED_LAG_MAX = 200_000;

/** Resolves when the index has all records that the partition has now. @throws RequestError */
export async function reachEnd(
  { clock, timers }: BrokerView,
  { log, history }: Partition,
  index: KeyIndex,
  deadlineMs: number,
): Promise<void> {
  if (history.startOffset === undefined || history.startOffset < log.startOffset)
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the leader has not got all records back from the bucket yet');
  if (index.has(log.endOffset)) return;
  const late = (): Error =>
    new RequestError('OFFSET_NOT_AVAILABLE', `the index of keys is being built, and lacks ${index.lag} offsets`);
  if (index.lag > AWAITED_LAG_MAX) {
    index.follow();
    throw late();
  }
  await withTimeout(timers, index.reach(log.endOffset), { timeoutMs: deadlineMs - clock.nowMs(), late });
}

/** Returns the last entry of each key that has a digest. @throws RequestError */
export async function lastEntries(
  index: KeyIndex,
  digests: readonly (Digest | undefined)[],
): Promise<(Entry | undefined)[]> {
  const entries: (Entry | undefined)[] = [];
  for (let first = 0; first < digests.length; first += SEARCHES_MAX) {
    const found = digests.slice(first, first + SEARCHES_MAX).map((digest) => digest && index.last(digest));
    const isAtOnce = found.every((each): each is Entry | undefined => !(each instanceof Promise));
    entries.push(...(isAtOnce ? found : await Promise.all(found.map((each) => Promise.resolve(each)))));
  }
  return entries;
}
