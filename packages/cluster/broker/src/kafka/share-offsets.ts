import {
  type Denial,
  type ErrorCode,
  enforce,
  errorCodeFromNumber,
  NO_ERROR,
  RequestError,
  type TopicId,
} from '@moldau/base';
import { type TopicImage, topicById, topicByName } from '@moldau/metadata';
import type { ShareStateSummary } from '@moldau/proto';
import type { SharedPartition } from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';
import type { KafkaContext } from './kafka-context.ts';
import type { KafkaCall } from './kafka-handler.ts';

/** Maximum number of partitions whose offsets one request changes. */
const PARTITIONS_MAX = 10_000;

/** The position of a share group in one partition. */
interface ShareOffset extends SharedPartition {
  /** -1: the group has not read the partition. */
  readonly startOffset: number;
  readonly leaderEpoch: number;
  /** Number of records that are not done; -1 if unknown. */
  readonly lag: number;
}

export interface TopicOffsets {
  readonly topic: TopicImage | undefined;
  readonly topicName: string;
  readonly offsets: readonly ShareOffset[];
  readonly denial?: Denial;
}

/** Returns the positions of a group, for the given partitions or for all that it has read. @throws RequestError */
export async function shareOffsets(
  { share, requests }: KafkaContext,
  access: Access,
  groupId: string,
  wanted: readonly { readonly topicName: string; readonly partitions: readonly number[] }[] | null,
): Promise<readonly TopicOffsets[]> {
  enforce(access.rejection('describeGroupOffsets', groupId));
  const image = requests.image();
  const states = new Map((await share.states.list(groupId)).map((state) => [partitionKey(state), state]));
  const highWatermarks = await share.states.highWatermarks([...states.values()]);
  const offsetOf = (of: SharedPartition): ShareOffset => {
    const state = states.get(partitionKey(of));
    if (state === undefined) return { ...of, startOffset: -1, leaderEpoch: -1, lag: -1 };
    const { startOffset, leaderEpoch } = state;
    return { ...of, startOffset, leaderEpoch, lag: lagOf(state, highWatermarks.get(state)) };
  };
  const all =
    wanted ??
    readTopics(states.values(), (id) => topicById(image, id)?.name).filter(({ topicName }) =>
      access.allows('describeTopicOffsets', topicName),
    );
  return all.map(({ topicName, partitions }) => {
    const denial = access.rejection('describeTopicOffsets', topicName);
    if (denial !== undefined)
      return {
        topic: undefined,
        topicName,
        offsets: partitions.map((partition) => offsetOf({ topicId: '', partition })),
        denial,
      };
    const topic = topicByName(image, topicName);
    const topicId = topic?.topicId;
    const offsets = topicId === undefined ? [] : partitions.map((partition) => offsetOf({ topicId, partition }));
    return { topic, topicName, offsets };
  });
}

/** Replaces or deletes positions (`startOffset` -1), and returns the errors in their order. */
export async function resetShareOffsets(
  { share, groups }: KafkaContext,
  call: KafkaCall,
  { groupId, action }: { readonly groupId: string; readonly action: 'alterGroupOffsets' | 'deleteGroupOffsets' },
  states: readonly (SharedPartition & { readonly startOffset: number })[],
): Promise<readonly (ErrorCode | undefined)[]> {
  throwFault(groups(call).shareOffsetsFault(groupId, action));
  if (states.length > PARTITIONS_MAX) {
    throw new RequestError('INVALID_REQUEST', `change the offsets of at most ${PARTITIONS_MAX} partitions at once`);
  }
  // Tools find, describe and delete the positions through their group.
  if (action === 'alterGroupOffsets' && states.length > 0) throwFault(await groups(call).createShareGroup(groupId));
  const codes = await share.states.reset(groupId, states);
  return codes.map((code) => (code === NO_ERROR ? undefined : errorCodeFromNumber(code)));
}

function throwFault(fault: ErrorCode | undefined): void {
  if (fault !== undefined) throw new RequestError(fault, MESSAGES[fault] ?? fault);
}

const MESSAGES: Partial<Record<ErrorCode, string>> = {
  GROUP_AUTHORIZATION_FAILED: 'the client may not change the offsets of this group; ask an administrator for an ACL',
  GROUP_ID_NOT_FOUND: 'the group is not a share group; use another id',
  NON_EMPTY_GROUP: 'the group has members; stop them first',
};

function readTopics(
  states: Iterable<ShareStateSummary>,
  topicName: (topicId: TopicId) => string | undefined,
): readonly { readonly topicName: string; readonly partitions: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topicId, partition } of states) {
    const name = topicName(topicId);
    if (name !== undefined) topics.set(name, [...(topics.get(name) ?? []), partition]);
  }
  return [...topics].map(([name, partitions]) => ({ topicName: name, partitions: partitions.sort((a, b) => a - b) }));
}

function lagOf({ startOffset, completedCount }: ShareStateSummary, highWatermark: number | undefined): number {
  if (highWatermark === undefined || startOffset < 0) return -1;
  return Math.max(0, highWatermark - startOffset - completedCount);
}

function partitionKey({ topicId, partition }: SharedPartition): string {
  return `${topicId} ${partition}`;
}
