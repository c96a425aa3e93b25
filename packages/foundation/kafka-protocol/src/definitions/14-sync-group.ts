import { defineApi } from '../definition/api.ts';

/** Sends the group leader's assignments to the coordinator, and returns each member's own one. */
export const syncGroup = defineApi({
  key: 14,
  name: 'SyncGroup',
  versions: '0-5',
  flexibleFrom: 4,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Generation of the assignments. */
    generationId: { type: 'int32' },
    /** Id of the member. */
    memberId: { type: 'string' },
    /** Group instance id of a static member; null for a dynamic one. */
    groupInstanceId: { type: 'string', versions: '3+', nullable: '3+', default: null },
    /** Type of the group, as the member expects it. */
    protocolType: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
    /** Assignment protocol that the member uses. */
    protocolName: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
    /** Assignments of all members, from the group leader only. */
    assignments: {
      type: 'array',
      of: {
        /** Id of the member. */
        memberId: { type: 'string' },
        /** The assignment; for consumers a `ConsumerAssignment`. */
        assignment: { type: 'bytes' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Type of the group. */
    protocolType: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
    /** The assignment protocol that was chosen. */
    protocolName: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
    /** Assignment of the member. */
    assignment: { type: 'bytes' },
  },
});
