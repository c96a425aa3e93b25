import { defineApi } from '../definition/api.ts';

/** Describes transactions by their transactional ids. Their coordinators answer. */
export const describeTransactions = defineApi({
  key: 65,
  name: 'DescribeTransactions',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Transactional ids to describe. */
    transactionalIds: { type: 'array', of: 'string' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** The requested transactions. */
    transactionStates: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Transactional id of the producer. */
        transactionalId: { type: 'string' },
        /** Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort or PrepareEpochFence. */
        transactionState: { type: 'string' },
        /** Time after which the coordinator aborts the open transaction, in ms. */
        transactionTimeoutMs: { type: 'int32' },
        /** Start time of the transaction; -1 if none is open. */
        transactionStartTimeMs: { type: 'int64' },
        /** Id of the producer. */
        producerId: { type: 'int64' },
        /** Epoch of the producer. */
        producerEpoch: { type: 'int16' },
        /** Partitions of the open transaction. While it ends: those that still lack the marker. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic. */
            topic: { type: 'string' },
            /** Numbers of the partitions. */
            partitions: { type: 'array', of: 'int32' },
          },
        },
      },
    },
  },
});
