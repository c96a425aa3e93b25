import { defineApi, defineStruct } from '../definition/api.ts';

/** Assignment of one member. */
const ASSIGNMENT = defineStruct({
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
});

/** Describes consumer groups (KIP-848) with their members. */
export const consumerGroupDescribe = defineApi({
  key: 69,
  name: 'ConsumerGroupDescribe',
  versions: '0-1',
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
        errorMessage: { type: 'prose', nullable: '0+', default: null },
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Empty, Assigning, Reconciling, Stable or Dead; the empty string with an error. */
        groupState: { type: 'string' },
        /** Epoch of the group. It grows when members, subscriptions or subscribed topics change. */
        groupEpoch: { type: 'int32' },
        /** Group epoch for which the target assignment was computed. */
        assignmentEpoch: { type: 'int32' },
        /** Assignor that the coordinator uses. */
        assignorName: { type: 'string' },
        /** Its members. */
        members: {
          type: 'array',
          of: {
            /** Id of the member. */
            memberId: { type: 'string' },
            /** Group instance id of a static member; null for a dynamic one. */
            instanceId: { type: 'string', nullable: '0+', default: null },
            /** Rack of the member; null if it has none. */
            rackId: { type: 'string', nullable: '0+', default: null },
            /** Epoch of the member. */
            memberEpoch: { type: 'int32' },
            /** Client id of the member's connection. */
            clientId: { type: 'string' },
            /** Address of the member, after a slash. */
            clientHost: { type: 'string' },
            /** Names of the subscribed topics. */
            subscribedTopicNames: { type: 'array', of: 'string' },
            /** Regular expression of the subscribed topics; null if there is none. */
            subscribedTopicRegex: { type: 'string', nullable: '0+', default: null },
            /** Current assignment. */
            assignment: { type: 'struct', fields: ASSIGNMENT },
            /** Assignment that the member gets when other members have given up its partitions. */
            targetAssignment: { type: 'struct', fields: ASSIGNMENT },
            /** Protocol of the member: 0 classic, 1 consumer, -1 unknown. */
            memberType: { type: 'int8', versions: '1+', ignorable: true, default: -1 },
          },
        },
        /** Bit field of the authorized operations; the lowest number if they were not requested. */
        authorizedOperations: { type: 'int32', default: -2_147_483_648 },
      },
    },
  },
});
