import { defineApi } from '../definition/api.ts';

/** Deletes the access rules (ACLs) that match any of the filters. */
export const deleteAcls = defineApi({
  key: 31,
  name: 'DeleteAcls',
  versions: '1-3',
  flexibleFrom: 2,
  request: {
    /** Filters for the rules to delete. */
    filters: {
      type: 'array',
      of: {
        /**
         * Type of the resource: 1 any, 2 topic, 3 group, 4 cluster, 5 transactional id, 6 delegation token, 7 user
         * (from version 3).
         */
        resourceTypeFilter: { type: 'int8' },
        /** Name of the resource; null for all. */
        resourceNameFilter: { type: 'string', nullable: '1+' },
        /** Pattern type of the name: 1 any, 2 all patterns that match the name, 3 literal, 4 prefixed. */
        patternTypeFilter: { type: 'int8', default: 3 },
        /** Principal; null for all. */
        principalFilter: { type: 'string', nullable: '1+' },
        /** Host of the client; null for all. */
        hostFilter: { type: 'string', nullable: '1+' },
        /** Operation: 1 any, 2 all, 3 read, 4 write, 5 create and so on. */
        operation: { type: 'int8' },
        /** Permission: 1 any, 2 deny, 3 allow. */
        permissionType: { type: 'int8' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by filter, in the order of the request. */
    filterResults: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '1+', default: null },
        /** The rules that matched the filter. */
        matchingAcls: {
          type: 'array',
          of: {
            /** Error code of the deletion, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', nullable: '1+', default: null },
            /** Type of the resource. */
            resourceType: { type: 'int8' },
            /** Name of the resource, or its prefix. */
            resourceName: { type: 'string' },
            /** Pattern type of the name: 3 literal, 4 prefixed. */
            patternType: { type: 'int8', default: 3 },
            /** Principal that the rule applies to. */
            principal: { type: 'string' },
            /** Host of the client; * for all. */
            host: { type: 'string' },
            /** Operation, as in the request. */
            operation: { type: 'int8' },
            /** Permission: 2 deny, 3 allow. */
            permissionType: { type: 'int8' },
          },
        },
      },
    },
  },
});
