import type { AbortSignalLike, Offset } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { askLeaders, type LeaderSource } from './leader-calls.ts';

/** Records of a partition to delete: those below `beforeOffset`. */
export interface DeletionQuery {
  readonly topic: string;
  /** Default: the id of the topic that has the name at each attempt. */
  readonly topicId?: string | undefined;
  readonly partition: number;
  readonly beforeOffset: Offset;
}

/**
 * Share of the call's timeout that the leader may wait for replicas. If they need longer, the call is repeated, which
 * is safe: the same deletion again changes nothing.
 */
const WAIT_SHARE = 0.8;

/**
 * Returns the new start offsets of the logs, in the order of the queries. @throws MoldauError see {@link askLeaders}
 */
export async function deleteRecords(
  source: LeaderSource,
  queries: readonly DeletionQuery[],
  {
    skipsBucket = false,
    ...options
  }: { readonly skipsBucket?: boolean; readonly timeoutMs: number; readonly signal?: AbortSignalLike | undefined },
): Promise<readonly Offset[]> {
  const { metadata } = source;
  const found = await askLeaders(source, queries, {
    ...options,
    what: 'records deleted',
    call: async (channel, asked, timeoutMs) => {
      const items = asked.map(({ topic, topicId, partition, beforeOffset }) => ({
        topicId: topicId || (metadata.topic(topic)?.topicId ?? ''),
        partition,
        beforeOffset,
      }));
      const request = { items, skipsBucket, timeoutMs: Math.floor(timeoutMs * WAIT_SHARE) };
      return (await channel.call(ApiService.deleteRecords, request, { timeoutMs })).results;
    },
  });
  return queries.map((query) => found.get(query)?.logStartOffset ?? -1);
}
