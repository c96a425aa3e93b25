import { defineApi } from '../definition/api.ts';

/** Returns where a leader epoch ends in the leader's log, so that a reader can detect truncation (KIP-320). */
export const offsetForLeaderEpoch = defineApi({
  key: 23,
  name: 'OffsetForLeaderEpoch',
  versions: '2-4',
  flexibleFrom: 4,
  request: {
    /** -1 for consumers; -2 in versions without this field. */
    replicaId: { type: 'int32', versions: '3+', ignorable: true, default: -2 },
    /** Epochs to look up, by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topic: { type: 'string' },
        /** Epochs to look up, by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partition: { type: 'int32' },
            /** Leader epoch that the reader knows, or -1. If it is outdated, the reader must refresh its metadata. */
            currentLeaderEpoch: { type: 'int32', default: -1 },
            /** The epoch to look up. */
            leaderEpoch: { type: 'int32' },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Results by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topic: { type: 'string' },
        /** Results by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Number of the partition. */
            partition: { type: 'int32' },
            /** The largest epoch in the log that is not above the requested one; -1 if there is none. */
            leaderEpoch: { type: 'int32', default: -1 },
            /** End offset of that epoch; -1 if there is none. */
            endOffset: { type: 'int64', default: -1 },
          },
        },
      },
    },
  },
});
