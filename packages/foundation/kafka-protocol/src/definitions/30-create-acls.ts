import { defineApi } from '../definition/api.ts';

/** Creates access rules (ACLs). */
export const createAcls = defineApi({
  key: 30,
  name: 'CreateAcls',
  versions: '1-3',
  flexibleFrom: 2,
  request: {
    /** The rules. */
    creations: {
      type: 'array',
      of: {
        /**
         * Type of the resource: 2 topic, 3 group, 4 cluster, 5 transactional id, 6 delegation token, 7 user (from
         * version 3).
         */
        resourceType: { type: 'int8' },
        /** Name of the resource, or its prefix. */
        resourceName: { type: 'string' },
        /** Pattern type of the name: 3 literal, 4 prefixed. */
        resourcePatternType: { type: 'int8', default: 3 },
        /** Principal that the rule applies to. */
        principal: { type: 'string' },
        /** Host of the client; * for all. */
        host: { type: 'string' },
        /** Operation: 2 all, 3 read, 4 write, 5 create and so on. */
        operation: { type: 'int8' },
        /** Permission: 2 deny, 3 allow. */
        permissionType: { type: 'int8' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by rule, in the order of the request. */
    results: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '1+', default: null },
      },
    },
  },
});
