import { defineApi } from '../definition/api.ts';

/** Writes the markers that end transactions to partitions. A transaction coordinator sends this to their leaders. */
export const writeTxnMarkers = defineApi({
  key: 27,
  name: 'WriteTxnMarkers',
  versions: '1-2',
  flexibleFrom: 1,
  request: {
    /** Markers to write. */
    markers: {
      type: 'array',
      of: {
        /** Id of the producer. */
        producerId: { type: 'int64' },
        /** Producer epoch of the marker. */
        producerEpoch: { type: 'int16' },
        /** Whether the transaction was committed; otherwise it was aborted. */
        transactionResult: { type: 'bool' },
        /** Partitions that get the marker, by topic. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic. */
            name: { type: 'string' },
            /** Numbers of the partitions. */
            partitionIndexes: { type: 'array', of: 'int32' },
          },
        },
        /** Leader epoch in which the coordinator leads its partition of the transaction log. */
        coordinatorEpoch: { type: 'int32' },
        /** Level of `transaction.version` under which the transaction ended. */
        transactionVersion: { type: 'int8', versions: '2+', ignorable: true, default: 0 },
      },
    },
  },
  response: {
    /** Outcomes by marker. */
    markers: {
      type: 'array',
      of: {
        /** Id of the producer. */
        producerId: { type: 'int64' },
        /** Outcomes by topic. */
        topics: {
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
              },
            },
          },
        },
      },
    },
  },
});
