import { defineApi } from '../definition/api.ts';

/**
 * Acquires records for a member of a share group, and acknowledges records that it acquired earlier (KIP-932). In a
 * share session, a request names only the partitions that changed since the previous request, or that have
 * acknowledgements.
 */
export const shareFetch = defineApi({
  key: 78,
  name: 'ShareFetch',
  versions: '1-2',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string', nullable: '1+', default: null },
    /** Id of the member. */
    memberId: { type: 'string', nullable: '1+' },
    /** Number of the request in its share session; 0 starts a session, -1 ends it. */
    shareSessionEpoch: { type: 'int32' },
    /** How long to wait for minBytes, in ms. */
    maxWaitMs: { type: 'int32' },
    /** Smallest amount of data that is worth a response. */
    minBytes: { type: 'int32' },
    /** Limit of the response. One batch is always returned, however large it is. */
    maxBytes: { type: 'int32', default: 0x7fff_ffff },
    /** Maximum number of records to acquire. The last batch may exceed it unless shareAcquireMode is 1. */
    maxRecords: { type: 'int32' },
    /** Preferred number of records per item of acquiredRecords. */
    batchSize: { type: 'int32' },
    /** 0 acquires whole batches; 1 never acquires more than maxRecords (KIP-1206). */
    shareAcquireMode: { type: 'int8', versions: '2+', ignorable: true, default: 0 },
    /**
     * Whether the request renews acquisition locks (KIP-1222). Such a request fetches nothing: maxWaitMs, minBytes,
     * maxBytes and maxRecords must be 0.
     */
    isRenewAck: { type: 'bool', versions: '2+', default: false },
    /** Partitions to fetch from, by topic. In a session: the added ones and those with acknowledgements. */
    topics: {
      type: 'array',
      of: {
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Partitions to fetch from. */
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
    /** Partitions to remove from the session. */
    forgottenTopicsData: {
      type: 'array',
      of: {
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Numbers of the partitions. */
        partitions: { type: 'array', of: 'int32' },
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
    acquisitionLockTimeoutMs: { type: 'int32' },
    /** Acquired records by topic. */
    responses: {
      type: 'array',
      of: {
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Acquired records by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code of the fetch, or 0. */
            errorCode: { type: 'int16' },
            /** Error message of the fetch. */
            errorMessage: { type: 'prose', nullable: '1+', default: null },
            /** Error code of the acknowledgements, or 0. */
            acknowledgeErrorCode: { type: 'int16' },
            /** Error message of the acknowledgements. */
            acknowledgeErrorMessage: { type: 'prose', nullable: '1+', default: null },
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
            /** Complete batches. They may contain records that were not acquired. Unlike in Fetch, never null. */
            records: { type: 'records' },
            /** Records that the member has acquired. */
            acquiredRecords: {
              type: 'array',
              of: {
                /** Offset of the first record. */
                firstOffset: { type: 'int64' },
                /** Offset of the last record. */
                lastOffset: { type: 'int64' },
                /** How often the records have been delivered, this time included. */
                deliveryCount: { type: 'int16' },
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
