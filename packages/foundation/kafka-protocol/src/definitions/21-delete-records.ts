import { defineApi } from '../definition/api.ts';

/** Deletes the records of partitions below given offsets. */
export const deleteRecords = defineApi({
  key: 21,
  name: 'DeleteRecords',
  versions: '0-2',
  flexibleFrom: 2,
  request: {
    /** Offsets by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Offsets by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** New log start offset; -1 for the high watermark. */
            offset: { type: 'int64Clamped' },
          },
        },
      },
    },
    /** How long to wait until all replicas have deleted the records. */
    timeoutMs: { type: 'int32' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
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
            /** Log start offset after the deletion; -1 with an error. */
            lowWatermark: { type: 'int64' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
          },
        },
      },
    },
  },
});
