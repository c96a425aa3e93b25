import { defineApi } from '../definition/api.ts';

/** Acknowledges records that a member of a share group has acquired, without fetching more (KIP-932). */
export const shareAcknowledge = defineApi({
  key: 79,
  name: 'ShareAcknowledge',
  versions: '1-2',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string', nullable: '1+', default: null },
    /** Id of the member. */
    memberId: { type: 'string', nullable: '1+' },
    /** Number of the request in its share session; -1 ends the session. */
    shareSessionEpoch: { type: 'int32' },
    /** Whether the request renews acquisition locks (KIP-1222). */
    isRenewAck: { type: 'bool', versions: '2+', default: false },
    /** Acknowledged records by topic. */
    topics: {
      type: 'array',
      of: {
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Acknowledged records by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Acknowledged records, by ascending offset. */
            acknowledgementBatches: {
              type: 'array',
              of: {
                /** Offset of the first record. */
                firstOffset: { type: 'int64' },
                /** Offset of the last record. */
                lastOffset: { type: 'int64' },
                /** 0 gap, 1 accept, 2 release, 3 reject, 4 renew: one type for all records, or one for each. */
                acknowledgeTypes: { type: 'array', of: 'int8' },
              },
            },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code of the request or its session, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '1+', default: null },
    /** Time after which acquired records become available to other members, in ms. */
    acquisitionLockTimeoutMs: { type: 'int32', versions: '2+', ignorable: true, default: 0 },
    /** Outcomes by topic. */
    responses: {
      type: 'array',
      of: {
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Outcomes by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', nullable: '1+', default: null },
            /** The current leader, with NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH. */
            currentLeader: {
              type: 'struct',
              fields: {
                /** The leader; -1 if there is none, or it is unknown. */
                leaderId: { type: 'int32' },
                /** Leader epoch of this leader. */
                leaderEpoch: { type: 'int32' },
              },
            },
          },
        },
      },
    },
    /** Addresses of the leaders that the partitions name. */
    nodeEndpoints: {
      type: 'array',
      of: {
        /** Id of the broker. */
        nodeId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Rack of the broker; null if it is unknown. */
        rack: { type: 'string', nullable: '1+', default: null },
      },
    },
  },
});
