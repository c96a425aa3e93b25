import { defineApi } from '../definition/api.ts';

/** Deletes the offsets of topics from a share group without members. */
export const deleteShareGroupOffsets = defineApi({
  key: 92,
  name: 'DeleteShareGroupOffsets',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Topics whose offsets are deleted. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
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
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
      },
    },
  },
});
