import { getOrCreate, NO_ERROR, type Offset } from '@moldau/base';
import type { Client, MoldauError } from '@moldau/client';
import { errorFromCall, errorFromWire, LATEST, partitionKey, partsOf } from '@moldau/client/parts';
import { ApiService } from '@moldau/proto';
import { type Call, failureOf, withDeadline } from './call.ts';
import type { CopyPartition } from './mirror-calls.ts';
import { partitionsOf, type Topic } from './topics.ts';

export interface EndOffsets {
  /** By {@link partitionKey}. Lacks the partitions that do not exist under the id of their topic, or did not answer. */
  readonly ends: ReadonlyMap<string, Offset>;
  /** Why a leader did not answer. */
  readonly failure: MoldauError | undefined;
}

/**
 * Asks each leader once, so that one which is down does not hide the others.
 *
 * @param end `stable` for the last stable offsets instead of the high watermarks, or the timestamp to look up in a topic
 */
export async function endOffsets(
  client: Client,
  topics: readonly Topic[],
  call: Call,
  end: 'replicated' | 'stable' | ((topic: string) => number) = 'replicated',
): Promise<EndOffsets> {
  const { metadata, connections } = partsOf(client);
  const ends = new Map<string, Offset>();
  let failure: MoldauError | undefined;
  const ask = async (address: string, partitions: readonly CopyPartition[]): Promise<void> => {
    const items = partitions.map(({ topic, topicId, partition }) => ({
      topicId,
      partition,
      leaderEpoch: -1,
      timestamp: typeof end === 'function' ? end(topic) : LATEST,
    }));
    const request = { items, readCommitted: end === 'stable' };
    const { results } = await connections
      .channel(address)
      .call(ApiService.listOffsets, request, { timeoutMs: call.timeoutMs });
    for (const [index, at] of partitions.entries()) {
      const result = results[index];
      if (result?.errorCode === NO_ERROR) ends.set(partitionKey(at), result.offset);
      else failure ??= errorFromWire(result?.errorCode ?? -1, result?.message ?? '');
    }
  };
  try {
    await withDeadline(client, call, async () => {
      await metadata.ask(topics.map(({ name }) => name));
      const byLeader = new Map<string, CopyPartition[]>();
      for (const at of topics
        .filter((each) => metadata.topic(each.name)?.topicId === each.topicId)
        .flatMap(partitionsOf)) {
        const address = metadata.leader(at.topic, at.partition)?.address;
        if (address !== undefined) getOrCreate(byLeader, address, () => []).push(at);
      }
      const outcomes = await Promise.allSettled([...byLeader].map(([address, partitions]) => ask(address, partitions)));
      for (const outcome of outcomes) if (outcome.status === 'rejected') throw errorFromCall(outcome.reason);
    });
  } catch (error) {
    failure = failureOf(error, call.signal);
  }
  return { ends: new Map(ends), failure };
}
