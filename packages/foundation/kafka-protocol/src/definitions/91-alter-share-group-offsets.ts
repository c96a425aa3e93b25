import { defineApi } from '../definition/api.ts';

/** Sets the start offsets of a share group without members. */
export const alterShareGroupOffsets = defineApi({
  key: 91,
  name: 'AlterShareGroupOffsets',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Offsets by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
        /** Offsets by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Offset of the next record to deliver. */
            startOffset: { type: 'int64Clamped' },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code of the group, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Outcomes by topic. */
    responses: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
        /** Id of the topic. */
        topicId: { type: 'uuid' },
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
