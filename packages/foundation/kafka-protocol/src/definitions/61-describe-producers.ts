import { defineApi } from '../definition/api.ts';

/** Describes the producers that recently appended to partitions. The leaders answer. */
export const describeProducers = defineApi({
  key: 61,
  name: 'DescribeProducers',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Partitions to describe, by topic. */
    topics: {
      type: 'array',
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
    /** Producers by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Producers by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', nullable: '0+', default: null },
            /** Producers whose state the partition stores. */
            activeProducers: {
              type: 'array',
              of: {
                /** Id of the producer. */
                producerId: { type: 'int64' },
                /** Epoch of the producer. */
                producerEpoch: { type: 'int32' },
                /** Sequence number of its last record; -1 if there is none. */
                lastSequence: { type: 'int32', default: -1 },
                /** Timestamp of its last batch; -1 if there is none. */
                lastTimestamp: { type: 'int64', default: -1 },
                /** Coordinator epoch of its last marker; -1 if there is none. */
                coordinatorEpoch: { type: 'int32' },
                /** First offset of its open transaction; -1 if none is open. */
                currentTxnStartOffset: { type: 'int64', default: -1 },
              },
            },
          },
        },
      },
    },
  },
});
