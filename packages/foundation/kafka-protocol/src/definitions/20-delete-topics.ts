import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/** Deletes topics by name, and from version 6 on also by id. */
export const deleteTopics = defineApi({
  key: 20,
  name: 'DeleteTopics',
  versions: '1-6',
  flexibleFrom: 4,
  request: {
    /** The topics, each by name or by id. */
    topics: {
      type: 'array',
      versions: '6+',
      default: [],
      of: {
        /** Name of the topic; null if its id is given. */
        name: { type: 'string', nullable: '6+', default: null },
        /** Id of the topic; zero if its name is given. */
        topicId: { type: 'uuid', default: ZERO_UUID },
      },
    },
    /** Names of the topics. */
    topicNames: { type: 'array', of: 'string', versions: '1-5', ignorable: true, default: [] },
    /** How long to wait until the topics are deleted. */
    timeoutMs: { type: 'int32' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by topic. */
    responses: {
      type: 'array',
      of: {
        /** Name of the topic; null if the request named an id that the client may not resolve. */
        name: { type: 'string', nullable: '6+' },
        /** Id of the topic. */
        topicId: { type: 'uuid', versions: '6+', ignorable: true },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', versions: '5+', nullable: '5+', ignorable: true, default: null },
      },
    },
  },
});
