import { type ErrorCode, outcomeNumber } from '@moldau/base';
import type { OffsetToCommit } from '@moldau/coordinators';

/** Offsets of a topic in the requests OffsetCommit and TxnOffsetCommit. */
interface CommittedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly {
    readonly partitionIndex: number;
    readonly committedOffset: number;
    readonly committedLeaderEpoch: number;
    readonly committedMetadata: string | null;
  }[];
}

/** @param byId whether this version of the request names topics by id */
export function offsetsToCommit(topics: readonly CommittedTopic[], byId: boolean): OffsetToCommit[] {
  return topics.flatMap(({ name, topicId, partitions }) =>
    partitions.map((each) => ({
      topic: byId ? '' : name,
      topicId,
      partition: each.partitionIndex,
      offset: each.committedOffset,
      leaderEpoch: each.committedLeaderEpoch,
      metadata: each.committedMetadata ?? '',
    })),
  );
}

interface AnsweredTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly errorCode: number }[];
}

/** Returns the topics of the response. @param outcomes in the order of {@link offsetsToCommit} */
export function answeredTopics(
  topics: readonly CommittedTopic[],
  outcomes: readonly (ErrorCode | undefined)[],
): AnsweredTopic[] {
  let next = 0;
  return topics.map(({ name, topicId, partitions }) => ({
    name,
    topicId,
    partitions: partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      errorCode: outcomeNumber(outcomes[next++]),
    })),
  }));
}
