import { defineApi } from '../definition/api.ts';

/** Deletes groups without members, and their committed offsets. */
export const deleteGroups = defineApi({
  key: 42,
  name: 'DeleteGroups',
  versions: '0-3',
  flexibleFrom: 2,
  request: {
    /** Names of the groups. */
    groupsNames: { type: 'array', of: 'string' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by group. */
    results: {
      type: 'array',
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', versions: '3+', nullable: '3+', ignorable: true, default: null },
      },
    },
  },
});
