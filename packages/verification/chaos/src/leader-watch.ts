import { type Client, MoldauError } from '@moldau/client';
import type { HistoryWriter } from './history-file/history-writer.ts';
import { repeat } from './waiting.ts';

/** Interval between two checks. Changes within it are recorded as one. */
const POLL_MS = 100;
/** A long run checks less often, because its chart could not show more. */
const POLLS_MAX = 5_000;
/** Short, because the cluster may be in the middle of a fault. */
const TIMEOUT_MS = 2_000;

/**
 * Records the partition leaders of these workloads' topics now and after each change. Resolves after the first record,
 * with the function that ends the watch.
 */
export async function watchLeaders(
  client: Client,
  topics: ReadonlyMap<number, string>,
  {
    history,
    signal,
    durationMs,
  }: { readonly history: HistoryWriter; readonly signal: AbortSignal; readonly durationMs: number },
): Promise<() => Promise<void>> {
  const told = new Map<number, string>();
  const look = async (timeoutMs?: number): Promise<void> => {
    const described = await client.admin().describeTopics([...topics.values()], { timeoutMs });
    for (const [load, topic] of topics) {
      const leaders = described.find(({ name }) => name === topic)?.partitions.map(({ leaderId }) => leaderId) ?? [];
      if (told.get(load) === leaders.join()) continue;
      told.set(load, leaders.join());
      history.write({ kind: 'leaders', atMs: history.atMs, load, leaders });
    }
  };
  await look();
  const lookAgain = async (): Promise<void> => {
    try {
      await look(TIMEOUT_MS);
    } catch (error) {
      // The cluster does not answer. The next check tries again.
      if (!(error instanceof MoldauError)) throw error;
    }
  };
  return repeat(lookAgain, Math.max(POLL_MS, durationMs / POLLS_MAX), signal);
}
