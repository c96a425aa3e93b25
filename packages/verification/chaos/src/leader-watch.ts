import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, MoldauError } from '@moldau/client';
import { partitionsOf } from '@moldau/harness';
import type { HistoryWriter } from './history-file/history-writer.ts';

/** Interval between two checks. Changes within it are recorded as one. */
const POLL_MS = 100;
/** Short, because the cluster may be in the middle of a fault. */
const TIMEOUT_MS = 2_000;

/**
 * Records the partition leaders of these workloads' topics now and after each change. Resolves after the first record.
 */
export async function watchLeaders(
  client: Client,
  topics: ReadonlyMap<number, string>,
  history: HistoryWriter,
): Promise<{ close(): Promise<void> }> {
  const told = new Map<number, string>();
  const look = async (timeoutMs?: number): Promise<void> => {
    for (const [load, topic] of topics) {
      const leaders = (await partitionsOf(client, topic, timeoutMs)).map(({ leader }) => leader);
      if (told.get(load) === leaders.join()) continue;
      told.set(load, leaders.join());
      history.write({ kind: 'leaders', atMs: history.atMs, load, leaders });
    }
  };
  await look();
  let isClosed = false;
  const watching = (async () => {
    while (!isClosed) {
      await sleep(POLL_MS);
      try {
        await look(TIMEOUT_MS);
      } catch (error) {
        // The cluster does not answer. The next check tries again.
        if (!(error instanceof MoldauError)) throw error;
      }
    }
  })();
  return {
    close: async () => {
      isClosed = true;
      await watching;
    },
  };
}
