import { defineApi } from '../definition/api.ts';

/** Deletes the committed offsets of a group for partitions that it no longer reads. */
export const offsetDelete = defineApi({
  key: 47,
  name: 'OffsetDelete',
  versions: '0',
  flexibleFrom: 'never',
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Partitions by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** The partitions. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
          },
        },
      },
    },
  },
  response: {
    /** Error code of the group, or 0. */
    errorCode: { type: 'int16' },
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
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
          },
        },
      },
    },
  },
});
