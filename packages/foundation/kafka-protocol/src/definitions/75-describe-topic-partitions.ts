import { defineApi, defineStruct } from '../definition/api.ts';

/** Position at which the next page of a description starts. */
const CURSOR = defineStruct({
  /** Name of the topic. */
  topicName: { type: 'string' },
  /** Number of the first partition of the next page. */
  partitionIndex: { type: 'int32' },
});

/** Describes topics with their eligible leader replicas, page by page. */
export const describeTopicPartitions = defineApi({
  key: 75,
  name: 'DescribeTopicPartitions',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Topics to describe; empty for all. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
      },
    },
    /** Maximum number of partitions per page. */
    responsePartitionLimit: { type: 'int32', default: 2000 },
    /** Position to continue at; null to start with the first topic. */
    cursor: { type: 'struct', nullable: '0+', default: null, fields: CURSOR },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** The topics, sorted by name. */
    topics: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Name of the topic. */
        name: { type: 'string', nullable: '0+' },
        /** Id of the topic. */
        topicId: { type: 'uuid' },
        /** Whether the brokers keep their own state in the topic. */
        isInternal: { type: 'bool', default: false },
        /** Its partitions. */
        partitions: {
          type: 'array',
          of: {
            /** LEADER_NOT_AVAILABLE, or 0. */
            errorCode: { type: 'int16' },
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** The leader; -1 if there is none. */
            leaderId: { type: 'int32' },
            /** Leader epoch of this leader. */
            leaderEpoch: { type: 'int32', default: -1 },
            /** Ids of the brokers with a replica, the preferred leader first. */
            replicaNodes: { type: 'array', of: 'int32' },
            /** Replicas that are in sync. */
            isrNodes: { type: 'array', of: 'int32' },
            /** Eligible leader replicas: not in sync, but with all acknowledged records. */
            eligibleLeaderReplicas: { type: 'array', of: 'int32', nullable: '0+', default: null },
            /** Replicas that were last known to be eligible. */
            lastKnownElr: { type: 'array', of: 'int32', nullable: '0+', default: null },
            /** Replicas whose broker is unavailable or has lost the replica's disk. */
            offlineReplicas: { type: 'array', of: 'int32' },
          },
        },
        /** Bit field of the authorized operations; the lowest number if they were not requested. */
        topicAuthorizedOperations: { type: 'int32', default: -2_147_483_648 },
      },
    },
    /** Start of the next page; null if this is the last one. */
    nextCursor: { type: 'struct', nullable: '0+', default: null, fields: CURSOR },
  },
});
