import { defineApi } from '../definition/api.ts';

/** Lists the reassignments in progress. */
export const listPartitionReassignments = defineApi({
  key: 46,
  name: 'ListPartitionReassignments',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** How long to wait for the answer. */
    timeoutMs: { type: 'int32', default: 60_000 },
    /** Partitions to include; null for all. */
    topics: {
      type: 'array',
      nullable: '0+',
      default: null,
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Numbers of the partitions. */
        partitionIndexes: { type: 'array', of: 'int32' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Reassignments in progress, by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Reassignments in progress, by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** All current replicas. */
            replicas: { type: 'array', of: 'int32' },
            /** Replicas that are being added. */
            addingReplicas: { type: 'array', of: 'int32' },
            /** Replicas that are being removed. */
            removingReplicas: { type: 'array', of: 'int32' },
          },
        },
      },
    },
  },
});
