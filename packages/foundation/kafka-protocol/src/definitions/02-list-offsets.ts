import { defineApi } from '../definition/api.ts';

/**
 * Finds offsets by timestamp. Negative timestamps have a special meaning: -1 the end, -2 the start, -3 the record with
 * the largest timestamp, -4 the start on local disks, -5 the end in tiered storage, -6 the first offset that is not in
 * tiered storage yet.
 */
export const listOffsets = defineApi({
  key: 2,
  name: 'ListOffsets',
  versions: '1-11',
  flexibleFrom: 6,
  request: {
    /** -1 for clients. */
    replicaId: { type: 'int32', default: -1 },
    /** With 0 the end is the high watermark, with 1 the last stable offset. */
    isolationLevel: { type: 'int8', versions: '2+', default: 0 },
    /** Offsets to find, by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Offsets to find, by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Leader epoch that the client knows; -1 if it knows none. */
            currentLeaderEpoch: { type: 'int32', versions: '4+', ignorable: true, default: -1 },
            /** Finds the first record with at least this timestamp. Or one of the negative values. */
            timestamp: { type: 'int64Clamped' },
          },
        },
      },
    },
    /** How long tiered storage may take. */
    timeoutMs: { type: 'int32', versions: '10+', ignorable: true, default: 0 },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '2+', ignorable: true, default: 0 },
    /** Results by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Results by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Timestamp of the record; -1 for a start or an end. */
            timestamp: { type: 'int64', default: -1 },
            /** The offset; -1 if no record is new enough. */
            offset: { type: 'int64', default: -1 },
            /** Leader epoch of the record. */
            leaderEpoch: { type: 'int32', versions: '4+', ignorable: true, default: -1 },
          },
        },
      },
    },
  },
});
