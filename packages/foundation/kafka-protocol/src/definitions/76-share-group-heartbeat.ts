import { defineApi } from '../definition/api.ts';

/**
 * Joins a share group, keeps a member in it, or leaves it (KIP-932). The member sends changed fields only; the
 * coordinator answers with a changed assignment.
 */
export const shareGroupHeartbeat = defineApi({
  key: 76,
  name: 'ShareGroupHeartbeat',
  versions: '1',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Id of the member, which it generates itself. */
    memberId: { type: 'string' },
    /** Epoch of the member; 0 to join, -1 to leave. */
    memberEpoch: { type: 'int32' },
    /** Rack of the member; null if it has none, or if it has not changed. */
    rackId: { type: 'string', nullable: '1+', default: null },
    /** Names of the subscribed topics; null if they have not changed. */
    subscribedTopicNames: { type: 'array', of: 'string', nullable: '1+', default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '1+', default: null },
    /** Id of the member; null with an error. */
    memberId: { type: 'string', nullable: '1+', default: null },
    /** Epoch of the member. */
    memberEpoch: { type: 'int32' },
    /** Time until the next heartbeat, in ms. */
    heartbeatIntervalMs: { type: 'int32' },
    /** Assignment of the member; null if it has not changed. */
    assignment: {
      type: 'struct',
      nullable: '1+',
      default: null,
      fields: {
        /** Partitions to fetch from. Other members may have the same ones. */
        topicPartitions: {
          type: 'array',
          of: {
            /** Id of the topic. */
            topicId: { type: 'uuid' },
            /** Numbers of the partitions. */
            partitions: { type: 'array', of: 'int32' },
          },
        },
      },
    },
  },
});
