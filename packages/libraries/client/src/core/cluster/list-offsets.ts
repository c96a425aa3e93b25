import { type AbortSignalLike, errorNumber, NO_ERROR, type Offset, type UnaryMethod } from '@moldau/base';
import { ApiService, type ListOffsetsRequest, type ListOffsetsResponse } from '@moldau/proto';
import type { PurgeState } from '@moldau/records';
import type { ClientParts } from './client-parts.ts';
import type { Isolation } from './isolation.ts';
import { askLeaders, type LeaderSource } from './leader-calls.ts';

/** Kafka's special timestamps. */
export const LATEST = -1;
export const EARLIEST = -2;

/** ListOffsets that also finds records above the high watermark. Kafka's protocol needs a further request for them. */
export const endsWithObstacles: UnaryMethod<ListOffsetsRequest, ListOffsetsResponse> = { ...ApiService.listOffsets };

/** Query for an offset: the timestamp is Unix ms, {@link LATEST} or {@link EARLIEST}. */
export interface OffsetQuery {
  readonly topic: string;
  readonly partition: number;
  readonly timestamp: number;
}

export interface FoundOffset {
  /** -1 if no record has this timestamp or a later one. */
  readonly offset: Offset;
  /** Unix ms of the record found; -1 for latest and earliest. */
  readonly timestamp: number;
  readonly leaderEpoch: number;
  /** For the latest offset: why records do not reach consumers now, or empty. undefined if the leader does not say. */
  readonly obstacle?: string | undefined;
  /** How far the leader has dropped tombstones and markers. undefined for Apache Kafka. */
  readonly purge?: PurgeState | undefined;
}

/**
 * Returns offsets in the order of the queries. The end of a partition is that for consumers with this isolation; default
 * `read-committed`.
 *
 * @throws MoldauError see {@link askLeaders}
 */
export async function listOffsets(
  source: LeaderSource,
  queries: readonly OffsetQuery[],
  options: {
    readonly timeoutMs: number;
    readonly signal?: AbortSignalLike | undefined;
    readonly isolation?: Isolation;
    readonly method?: typeof endsWithObstacles;
  },
): Promise<readonly FoundOffset[]> {
  const { metadata } = source;
  const { method = ApiService.listOffsets } = options;
  const readCommitted = options.isolation !== 'read-uncommitted';
  const found = await askLeaders(source, queries, {
    ...options,
    what: 'offsets',
    call: async (channel, asked, timeoutMs) => {
      const items = asked.map(({ topic, partition, timestamp }) => ({
        topicId: metadata.topic(topic)?.topicId ?? '',
        partition,
        leaderEpoch: metadata.leader(topic, partition)?.leaderEpoch ?? -1,
        timestamp,
      }));
      const { results } = await channel.call(method, { items, readCommitted }, { timeoutMs });
      return results.map((result, index) => {
        // Only a time can be without an offset: every log has both ends.
        const timestamp = items[index]?.timestamp;
        const isVoid =
          result.errorCode === NO_ERROR && result.offset < 0 && (timestamp === EARLIEST || timestamp === LATEST);
        return isVoid
          ? { ...result, errorCode: errorNumber('LEADER_NOT_AVAILABLE'), message: 'the leader has named no offset' }
          : result;
      });
    },
  });
  return queries.map((query) => found.get(query) ?? { offset: -1, timestamp: -1, leaderEpoch: -1 });
}

/** Like {@link listOffsets}. The ends include the transactions that this client has committed before the call. */
export async function listOffsetsAfterOwnCommits(
  source: ClientParts,
  queries: readonly OffsetQuery[],
  options: Parameters<typeof listOffsets>[2],
): Promise<readonly FoundOffset[]> {
  const { ownCommits, metadata } = source;
  const ends = queries.map((query) => (query.timestamp === LATEST ? ownCommits.endOf(query) : undefined));
  if (options.isolation === 'read-uncommitted' || !ends.some(Boolean))
    return await listOffsets(source, queries, options);
  const found = await ownCommits.readUntilVisible(async (timeoutMs) => {
    const result = await listOffsets(source, queries, { ...options, timeoutMs });
    const hidden = ends.find(
      (end, index) =>
        end && end.topicId === metadata.topic(end.topic)?.topicId && (result[index]?.offset ?? -1) < end.offset,
    );
    return { result, hidden };
  }, options);
  for (const end of ends) if (end !== undefined) ownCommits.forgetEnd(end);
  return found;
}
