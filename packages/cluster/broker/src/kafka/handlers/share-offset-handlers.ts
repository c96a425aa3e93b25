import { type ErrorCode, MalformedBytesError, NO_ERROR, outcomeNumber, RequestError } from '@moldau/base';
import {
  alterShareGroupOffsets,
  deleteShareGroupOffsets,
  describeShareGroupOffsets,
  type ResponseInput,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import {
  DescribePositionsRequest,
  DescribePositionsResponse,
  MirrorSourceRequest,
  MirrorSourceResponse,
} from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { mapGroups } from '../../requests/groups/map-groups.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import { answerTarget } from '../../requests/mirrors/mirror-records.ts';
import { describePositions } from '../../requests/mirrors/mirrored-positions.ts';
import { toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { resetShareOffsets, shareOffsets } from '../share-offsets.ts';

/** Memory that the states of a large group take while they are collected. */
const GROUP_BYTES = 256 * 1024;

const UNKNOWN_TOPIC = {
  errorCode: outcomeNumber('UNKNOWN_TOPIC_OR_PARTITION'),
  errorMessage: 'there is no such partition',
};

type DescribedGroup = ResponseInput<typeof describeShareGroupOffsets>['groups'][number];

/** Handlers for tools that inspect and change the positions of share groups. */
export function shareOffsetHandlers(context: KafkaContext): KafkaHandler[] {
  return [
    kafkaHandler(describeShareGroupOffsets, async ({ groups, failover, positions }, call) => {
      const repeats = new Repeats();
      for (const { groupId } of groups) repeats.count(groupId, () => GROUP_BYTES);
      const access = context.authorizer.admit(call);
      return {
        positions: positions && DescribePositionsResponse.encode(positionsFor(context, access, positions)),
        failover: failover && MirrorSourceResponse.encode(await failoverFor(context, access, failover)),
        groups: await mapGroups(groups, ({ groupId, topics }) => describe(context, access, groupId, topics)),
      };
    }),
    kafkaHandler(alterShareGroupOffsets, async ({ groupId, topics }, call) => {
      const { found, rejectionAt } = topicsToChange(context, call, topics);
      const states = topics.flatMap(({ partitions }, index) => {
        const topic = found[index];
        return partitions.flatMap(({ partitionIndex: partition, startOffset }) => {
          if (topic?.partitions[partition] === undefined) return [];
          return [{ topicId: topic.topicId, partition, startOffset: Math.max(0, startOffset) }];
        });
      });
      return await orRejected(async () => {
        const errors = (
          await resetShareOffsets(context, call, { groupId, action: 'alterGroupOffsets' }, states)
        ).values();
        const responses = topics.map(({ topicName, partitions }, index) => ({
          topicName,
          topicId: found[index]?.topicId ?? ZERO_UUID,
          partitions: partitions.map(({ partitionIndex }) => {
            const exists = found[index]?.partitions[partitionIndex] !== undefined;
            return { partitionIndex, ...(exists ? codeToErrorFields(errors.next().value) : rejectionAt(index)) };
          }),
        }));
        return { errorCode: NO_ERROR, responses };
      });
    }),
    kafkaHandler(deleteShareGroupOffsets, async ({ groupId, topics }, call) => {
      const { found, rejectionAt } = topicsToChange(context, call, topics);
      const states = [...new Set(found)].flatMap((topic) => {
        return (topic?.partitions ?? []).map(({ topicId, partition }) => ({ topicId, partition, startOffset: -1 }));
      });
      return await orRejected(async () => {
        const errors = await resetShareOffsets(context, call, { groupId, action: 'deleteGroupOffsets' }, states);
        const failed = new Map(
          errors.flatMap((error, at) => (error === undefined ? [] : [[states[at]?.topicId, error]])),
        );
        const responses = topics.map(({ topicName }, index) => {
          const topicId = found[index]?.topicId;
          return {
            topicName,
            topicId: topicId ?? ZERO_UUID,
            ...(topicId === undefined ? rejectionAt(index) : codeToErrorFields(failed.get(topicId))),
          };
        });
        return { errorCode: NO_ERROR, responses };
      });
    }),
  ];
}

/** Answers the question of a mirror. */
function positionsFor(context: KafkaContext, access: Access, request: Uint8Array): DescribePositionsResponse {
  try {
    return describePositions(context, access, DescribePositionsRequest.decode(request));
  } catch (error) {
    if (!(error instanceof RequestError || error instanceof MalformedBytesError)) throw error;
    return DescribePositionsResponse.create({ errorCode: outcomeNumber('INVALID_REQUEST') });
  }
}

async function failoverFor(context: KafkaContext, access: Access, request: Uint8Array): Promise<MirrorSourceResponse> {
  try {
    return MirrorSourceResponse.create(await answerTarget(context, access, MirrorSourceRequest.decode(request)));
  } catch (error) {
    if (!(error instanceof RequestError || error instanceof MalformedBytesError)) throw error;
    const errorCode = outcomeNumber(error instanceof RequestError ? error.code : 'INVALID_REQUEST');
    return MirrorSourceResponse.create({ errorCode, message: error.message });
  }
}

/** Finds the topics whose offsets the client may change. The others are undefined, and `rejectionAt` says why. */
function topicsToChange(
  { requests, authorizer }: KafkaContext,
  call: KafkaCall,
  topics: readonly { readonly topicName: string }[],
) {
  const access = authorizer.admit(call);
  const denials = topics.map(({ topicName }) => access.rejection('alterTopicOffsets', topicName));
  return {
    found: topics.map(({ topicName }, index) =>
      denials[index] === undefined ? topicByName(requests.image(), topicName) : undefined,
    ),
    rejectionAt: (index: number) => (denials[index] === undefined ? UNKNOWN_TOPIC : toErrorFields(denials[index])),
  };
}

async function describe(
  context: KafkaContext,
  access: Access,
  groupId: string,
  wanted: Parameters<typeof shareOffsets>[3],
): Promise<DescribedGroup> {
  try {
    const topics = (await shareOffsets(context, access, groupId, wanted)).map(
      ({ topic, topicName, offsets, denial }) => ({
        topicName,
        topicId: topic?.topicId ?? ZERO_UUID,
        partitions: offsets.map(({ partition, startOffset, leaderEpoch, lag }) => {
          return { partitionIndex: partition, startOffset, leaderEpoch, lag, ...toErrorFields(denial) };
        }),
      }),
    );
    return { groupId, topics, errorCode: NO_ERROR };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return { groupId, topics: [], errorCode: outcomeNumber(error.code), errorMessage: error.message };
  }
}

async function orRejected<T extends { readonly responses: readonly unknown[] }>(
  work: () => Promise<T>,
): Promise<T | { readonly errorCode: number; readonly errorMessage: string; readonly responses: [] }> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return { errorCode: outcomeNumber(error.code), errorMessage: error.message, responses: [] };
  }
}

function codeToErrorFields(error: ErrorCode | undefined): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  return { errorCode: outcomeNumber(error), errorMessage: error ?? null };
}
