import { defineApi } from '../definition/api.ts';

/** Adds partitions to topics. */
export const createPartitions = defineApi({
  key: 37,
  name: 'CreatePartitions',
  versions: '0-3',
  flexibleFrom: 2,
  request: {
    /** The topics. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** New total number of partitions. */
        count: { type: 'int32' },
        /** Replica assignments of the new partitions; null to let the cluster choose. */
        assignments: {
          type: 'array',
          nullable: '0+',
          of: {
            /** Ids of the partition's brokers, the preferred leader first. */
            brokerIds: { type: 'array', of: 'int32' },
          },
        },
      },
    },
    /** How long to wait until the partitions exist. */
    timeoutMs: { type: 'int32' },
    /** Whether to only validate the request. */
    validateOnly: { type: 'bool' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by topic. Every topic must be listed, because librdkafka treats a missing one as a failure. */
    results: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
      },
    },
  },
});
