import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/**
 * Reads record batches from partitions. In a fetch session (KIP-227), a request names only the partitions that changed
 * since the previous request, and a response only those with news.
 */
export const fetch = defineApi({
  key: 1,
  name: 'Fetch',
  versions: '4-18',
  flexibleFrom: 12,
  request: {
    /** Cluster that the reader expects to reach; null if it does not say. */
    clusterId: { type: 'string', versions: '12+', nullable: '12+', tag: 0, ignorable: true, default: null },
    /** -1, because consumers are not replicas. Followers do not use the Kafka protocol here. */
    replicaId: { type: 'int32', versions: '4-14', default: -1 },
    /** Replaces replicaId from version 15 on. */
    replicaState: {
      type: 'struct',
      versions: '15+',
      tag: 1,
      fields: {
        /** Broker id of the follower; -1 for consumers. */
        replicaId: { type: 'int32', default: -1 },
        /** Broker epoch of the follower; -1 if it is unknown. */
        replicaEpoch: { type: 'int64', default: -1 },
      },
    },
    /** How long to wait for minBytes. */
    maxWaitMs: { type: 'int32' },
    /** Smallest amount of data that is worth a response. */
    minBytes: { type: 'int32' },
    /** Limit of the response. One batch is always returned, however large it is. */
    maxBytes: { type: 'int32', default: 0x7fff_ffff },
    /**
     * 0 reads up to the high watermark. 1 reads up to the last stable offset, and also returns the aborted
     * transactions.
     */
    isolationLevel: { type: 'int8', default: 0 },
    /** The session to continue; 0 for none. */
    sessionId: { type: 'int32', versions: '7+', ignorable: true, default: 0 },
    /** Number of the request in its session; 0 starts a session, -1 uses none or ends one. */
    sessionEpoch: { type: 'int32', versions: '7+', ignorable: true, default: -1 },
    /** Partitions to read. In a session: the added and changed ones. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 12. */
        topic: { type: 'string', versions: '4-12', ignorable: true, default: '' },
        /** Id of the topic, from version 13 on. */
        topicId: { type: 'uuid', versions: '13+', ignorable: true, default: ZERO_UUID },
        /** Partitions to read. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partition: { type: 'int32' },
            /** Leader epoch that the reader knows; -1 if it knows none. */
            currentLeaderEpoch: { type: 'int32', versions: '9+', ignorable: true, default: -1 },
            /** Offset to start at. */
            fetchOffset: { type: 'int64Clamped' },
            /** Leader epoch of the last batch that was read, to detect diverging logs; -1 if there is none. */
            lastFetchedEpoch: { type: 'int32', versions: '12+', default: -1 },
            /** Log start offset of the follower; -1 for consumers. */
            logStartOffset: { type: 'int64', versions: '5+', ignorable: true, default: -1 },
            /** Limit of the data returned for this partition. */
            partitionMaxBytes: { type: 'int32' },
            /** Directory id of the follower. */
            replicaDirectoryId: { type: 'uuid', versions: '17+', tag: 0, ignorable: true },
            /** High watermark that the follower knows; the largest number if it does not say. */
            highWatermark: {
              type: 'int64Clamped',
              versions: '18+',
              tag: 1,
              ignorable: true,
              default: Number.MAX_SAFE_INTEGER,
            },
          },
        },
      },
    },
    /** Partitions to remove from the session. */
    forgottenTopicsData: {
      type: 'array',
      versions: '7+',
      default: [],
      of: {
        /** Name of the topic, up to version 12. */
        topic: { type: 'string', versions: '7-12', ignorable: true, default: '' },
        /** Id of the topic, from version 13 on. */
        topicId: { type: 'uuid', versions: '13+', ignorable: true, default: ZERO_UUID },
        /** Numbers of the partitions. */
        partitions: { type: 'array', of: 'int32' },
      },
    },
    /** Rack of the consumer, which may be sent to a replica nearby. */
    rackId: { type: 'string', versions: '11+', ignorable: true, default: '' },
    /**
     * For readers that copy partitions: asks for `purge`, and that tombstones and markers which are not read yet stay for
     * a while. Only Moldau has it, so its tag is far from Kafka's.
     */
    keepsTombstones: { type: 'bool', versions: '12+', tag: 19_779, ignorable: true, default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code of the request or its session, or 0. */
    errorCode: { type: 'int16', versions: '7+', ignorable: true },
    /** The session that was started or continued; 0 for none. */
    sessionId: { type: 'int32', versions: '7+', default: 0 },
    /** Fetched data by topic. */
    responses: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 12. */
        topic: { type: 'string', versions: '4-12', ignorable: true },
        /** Id of the topic, from version 13 on. */
        topicId: { type: 'uuid', versions: '13+', ignorable: true },
        /** Fetched data by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** High watermark: all in-sync replicas have everything below it. */
            highWatermark: { type: 'int64' },
            /** Last stable offset: nothing below it belongs to an open transaction. */
            lastStableOffset: { type: 'int64', default: -1 },
            /** Log start offset of the partition. */
            logStartOffset: { type: 'int64', versions: '5+', ignorable: true, default: -1 },
            /** Where the reader's log diverges from this one, if it does. */
            divergingEpoch: {
              type: 'struct',
              versions: '12+',
              tag: 0,
              ignorable: true,
              fields: {
                /** The largest epoch that both logs may share. */
                epoch: { type: 'int32', default: -1 },
                /** End offset of that epoch in this log. */
                endOffset: { type: 'int64', default: -1 },
              },
            },
            /** The current leader, with NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH (KIP-951). */
            currentLeader: {
              type: 'struct',
              versions: '12+',
              tag: 1,
              ignorable: true,
              fields: {
                /** The leader; -1 if there is none, or it is unknown. */
                leaderId: { type: 'int32', default: -1 },
                /** Leader epoch of this leader. */
                leaderEpoch: { type: 'int32', default: -1 },
              },
            },
            /** The snapshot to start with, in the log of a quorum. */
            snapshotId: {
              type: 'struct',
              versions: '12+',
              tag: 2,
              ignorable: true,
              fields: {
                /** End offset of the snapshot. */
                endOffset: { type: 'int64', default: -1 },
                /** Epoch of the last record in the snapshot. */
                epoch: { type: 'int32', default: -1 },
              },
            },
            /** Transactions whose records the reader must skip; null unless isolationLevel is 1. */
            abortedTransactions: {
              type: 'array',
              nullable: '4+',
              default: null,
              of: {
                /** Producer id of the transaction. */
                producerId: { type: 'int64' },
                /** First offset of the transaction. */
                firstOffset: { type: 'int64' },
              },
            },
            /** The broker to read from instead; -1 for this one. */
            preferredReadReplica: { type: 'int32', versions: '11+', default: -1 },
            /** Complete batches. The first one may start below the requested offset. */
            records: { type: 'records', nullable: '4+' },
            /** How far the replica has dropped tombstones and markers. Only Moldau has it, for `keepsTombstones`. */
            purge: {
              type: 'struct',
              versions: '12+',
              tag: 19_779,
              ignorable: true,
              fields: {
                /** One above the highest offset at which one was dropped; -1 if the broker does not tell. */
                purgeOffset: { type: 'int64', default: -1 },
                /** The log has no value that a tombstone below this offset deletes. */
                cleanOffset: { type: 'int64', default: -1 },
                /** One above the highest offset at which a tombstone or a finished job was dropped; 0 if none is known. */
                lossOffset: { type: 'int64', tag: 0 },
                /** Whether that loss is of finished jobs. */
                isThinned: { type: 'bool', tag: 1 },
              },
            },
          },
        },
      },
    },
    /** Addresses of the leaders that the partitions name. */
    nodeEndpoints: {
      type: 'array',
      versions: '16+',
      tag: 0,
      ignorable: true,
      of: {
        /** Id of the broker. */
        nodeId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Rack of the broker; null if it is unknown. */
        rack: { type: 'string', nullable: '16+', default: null },
      },
    },
  },
});
