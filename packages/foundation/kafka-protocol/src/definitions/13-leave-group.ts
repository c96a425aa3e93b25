import { defineApi } from '../definition/api.ts';

/** Removes members from a group: one up to version 2, several from version 3 on. */
export const leaveGroup = defineApi({
  key: 13,
  name: 'LeaveGroup',
  versions: '0-5',
  flexibleFrom: 4,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Id of the member. */
    memberId: { type: 'string', versions: '0-2', default: '' },
    /** The members. */
    members: {
      type: 'array',
      versions: '3+',
      default: [],
      of: {
        /** Id of the member; empty if a static member is removed by its group instance id. */
        memberId: { type: 'string' },
        /** Group instance id of a static member; null for a dynamic one. */
        groupInstanceId: { type: 'string', nullable: '3+', default: null },
        /** Reason for leaving. */
        reason: { type: 'prose', versions: '5+', nullable: '5+', ignorable: true, default: null },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Outcomes by member. */
    members: {
      type: 'array',
      versions: '3+',
      default: [],
      of: {
        /** Id of the member. */
        memberId: { type: 'string' },
        /** Group instance id of a static member; null for a dynamic one. */
        groupInstanceId: { type: 'string', nullable: '3+' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
      },
    },
  },
});

/** The `reason` with which Moldau's client removes another member. */
export const PROCESS_ENDED_REASON = 'the process of the member has ended';
