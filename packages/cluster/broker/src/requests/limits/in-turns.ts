import { type Clock, type Timers, yieldToIo } from '@moldau/base';

/** Time after which other work gets a turn. */
const TURN_MS = 2;

/**
 * Works on the items one after the other, and lets other work run in between. A search of records that are in memory
 * needs only microtasks, so many of them would keep the broker from its heartbeats.
 */
export async function inTurns<Item, Result>(
  { clock, timers }: { readonly clock: Clock; readonly timers: Timers },
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  let turnMs = clock.nowMs();
  for (const item of items) {
    results.push(await work(item));
    if (clock.nowMs() - turnMs < TURN_MS) continue;
    await yieldToIo(timers);
    turnMs = clock.nowMs();
  }
  return results;
}
