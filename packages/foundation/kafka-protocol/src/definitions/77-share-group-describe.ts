import { defineApi } from '../definition/api.ts';

/** Describes share groups with their members. */
export const shareGroupDescribe = defineApi({
  key: 77,
  name: 'ShareGroupDescribe',
  versions: '1',
  flexibleFrom: 0,
  request: {
    /** Names of the groups. */
    groupIds: { type: 'array', of: 'string' },
    /** Whether to include the operations that the client is authorized to perform on each group. */
    includeAuthorizedOperations: { type: 'bool' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** The requested groups. */
    groups: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '1+', default: null },
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Empty, Stable or Dead; the empty string with an error. */
        groupState: { type: 'string' },
        /** Epoch of the group. It grows when members, subscriptions or subscribed topics change. */
        groupEpoch: { type: 'int32' },
        /** Group epoch for which the assignment was computed. */
        assignmentEpoch: { type: 'int32' },
        /** Assignor that the coordinator uses. */
        assignorName: { type: 'string' },
        /** Its members. */
        members: {
          type: 'array',
          of: {
            /** Id of the member. */
            memberId: { type: 'string' },
            /** Rack of the member; null if it has none. */
            rackId: { type: 'string', nullable: '1+', default: null },
            /** Epoch of the member. */
            memberEpoch: { type: 'int32' },
            /** Client id of the member's connection. */
            clientId: { type: 'string' },
            /** Address of the member, after a slash. */
            clientHost: { type: 'string' },
            /** Names of the subscribed topics. */
            subscribedTopicNames: { type: 'array', of: 'string' },
            /** Current assignment. */
            assignment: {
              type: 'struct',
              fields: {
                /** Partitions by topic. */
                topicPartitions: {
                  type: 'array',
                  of: {
                    /** Id of the topic. */
                    topicId: { type: 'uuid' },
                    /** Name of the topic. */
                    topicName: { type: 'string' },
                    /** Numbers of the partitions. */
                    partitions: { type: 'array', of: 'int32' },
                  },
                },
              },
            },
          },
        },
        /** Bit field of the authorized operations; the lowest number if they were not requested. */
        authorizedOperations: { type: 'int32', default: -2_147_483_648 },
      },
    },
  },
});
