import { defineApi } from '../definition/api.ts';

/** Keeps the session of a member alive, and tells it whether the group is rebalancing. */
export const heartbeat = defineApi({
  key: 12,
  name: 'Heartbeat',
  versions: '0-4',
  flexibleFrom: 4,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Generation of the member. */
    generationId: { type: 'int32' },
    /** Id of the member. */
    memberId: { type: 'string' },
    /** Group instance id of a static member; null for a dynamic one. */
    groupInstanceId: { type: 'string', versions: '3+', nullable: '3+', default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** REBALANCE_IN_PROGRESS if the member must rejoin, another error code if it is not in the group, or 0. */
    errorCode: { type: 'int16' },
  },
});
