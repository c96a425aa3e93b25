import { defineApi, defineStruct } from '../definition/api.ts';

/** Partitions of one topic. */
const TOPIC_PARTITIONS = defineStruct({
  /** Id of the topic. */
  topicId: { type: 'uuid' },
  /** Numbers of the partitions. */
  partitions: { type: 'array', of: 'int32' },
});

/**
 * Joins a consumer group, keeps a member in it, or leaves it (KIP-848). The member sends changed fields only; the
 * coordinator answers with a changed assignment.
 */
export const consumerGroupHeartbeat = defineApi({
  key: 68,
  name: 'ConsumerGroupHeartbeat',
  versions: '0-1',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Id of the member, which it generates itself. In version 0 it may be empty, and the coordinator generates it. */
    memberId: { type: 'string' },
    /** Epoch of the member; 0 to join, -1 to leave, -2 if a static member leaves for a short time. */
    memberEpoch: { type: 'int32' },
    /** Group instance id of a static member; null for a dynamic one, or if it has not changed. */
    instanceId: { type: 'string', nullable: '0+', default: null },
    /** Rack of the member; null if it has none, or if it has not changed. */
    rackId: { type: 'string', nullable: '0+', default: null },
    /** Time that the member has to give up revoked partitions, in ms; -1 if it has not changed. */
    rebalanceTimeoutMs: { type: 'int32', default: -1 },
    /** Names of the subscribed topics; null if they have not changed. */
    subscribedTopicNames: { type: 'array', of: 'string', nullable: '0+', default: null },
    /** Regular expression (RE2) of the subscribed topics; null if it has not changed. */
    subscribedTopicRegex: { type: 'string', versions: '1+', nullable: '1+', default: null },
    /** Assignor that the coordinator should use; null for its default, or if it has not changed. */
    serverAssignor: { type: 'string', nullable: '0+', default: null },
    /** Partitions that the member owns; null if they have not changed. */
    topicPartitions: { type: 'array', of: TOPIC_PARTITIONS, nullable: '0+', default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Id of the member; null with an error. */
    memberId: { type: 'string', nullable: '0+', default: null },
    /** Epoch of the member. */
    memberEpoch: { type: 'int32' },
    /** Time until the next heartbeat, in ms. */
    heartbeatIntervalMs: { type: 'int32' },
    /** Assignment of the member; null if it has not changed. */
    assignment: {
      type: 'struct',
      nullable: '0+',
      default: null,
      fields: {
        /** Partitions that the member may read now. */
        topicPartitions: { type: 'array', of: TOPIC_PARTITIONS },
      },
    },
  },
});
