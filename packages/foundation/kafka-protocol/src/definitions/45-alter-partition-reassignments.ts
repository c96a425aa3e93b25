import { defineApi } from '../definition/api.ts';

/** Moves replicas of partitions to other brokers, or cancels a reassignment. */
export const alterPartitionReassignments = defineApi({
  key: 45,
  name: 'AlterPartitionReassignments',
  versions: '0-1',
  flexibleFrom: 0,
  request: {
    /** How long to wait until the reassignments have started. */
    timeoutMs: { type: 'int32', default: 60_000 },
    /** Whether the replication factor of a partition may change. */
    allowReplicationFactorChange: { type: 'bool', versions: '1+', default: true },
    /** Reassignments by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Reassignments by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Ids of the target brokers, the preferred leader first; null to cancel the reassignment. */
            replicas: { type: 'array', of: 'int32', nullable: '0+', default: null },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** As in the request. */
    allowReplicationFactorChange: { type: 'bool', versions: '1+', ignorable: true, default: true },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Outcomes by topic. */
    responses: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Outcomes by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', nullable: '0+', default: null },
          },
        },
      },
    },
  },
});
