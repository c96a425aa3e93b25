import { defineApi } from '../definition/api.ts';

/** Joins a group, or rejoins it for its next generation. Answered after all members have joined. */
export const joinGroup = defineApi({
  key: 11,
  name: 'JoinGroup',
  versions: '0-9',
  flexibleFrom: 6,
  request: {
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Time without a heartbeat after which the member is removed. */
    sessionTimeoutMs: { type: 'int32' },
    /** Time in which the member must rejoin for the next generation; -1 for the session timeout. */
    rebalanceTimeoutMs: { type: 'int32', versions: '1+', ignorable: true, default: -1 },
    /** Id that the coordinator gave to the member; empty in its first request. */
    memberId: { type: 'string' },
    /** Group instance id of a static member; null for a dynamic one. */
    groupInstanceId: { type: 'string', versions: '5+', nullable: '5+', default: null },
    /** Type of the group: "consumer", "connect", and so on. */
    protocolType: { type: 'string' },
    /** Assignment protocols that the member supports, the preferred one first. */
    protocols: {
      type: 'array',
      of: {
        /** Name of the protocol. */
        name: { type: 'string' },
        /** Data for the group leader; for consumers a `ConsumerSubscription`. */
        metadata: { type: 'bytes' },
      },
    },
    /** Reason for joining. */
    reason: { type: 'prose', versions: '8+', nullable: '8+', ignorable: true, default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '2+', ignorable: true, default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Number of the generation. */
    generationId: { type: 'int32', default: -1 },
    /** Type of the group. */
    protocolType: { type: 'string', versions: '7+', nullable: '7+', ignorable: true, default: null },
    /** The assignment protocol that was chosen, which all members support. */
    protocolName: { type: 'string', nullable: '7+' },
    /** Id of the group leader, which assigns the partitions. */
    leader: { type: 'string' },
    /** Whether the leader must keep the previous assignment. */
    skipAssignment: { type: 'bool', versions: '9+', default: false },
    /** Id of the member. */
    memberId: { type: 'string' },
    /** All members, for the group leader only. */
    members: {
      type: 'array',
      of: {
        /** Id of the member. */
        memberId: { type: 'string' },
        /** Group instance id of a static member; null for a dynamic one. */
        groupInstanceId: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
        /** Data of the member for the chosen protocol. */
        metadata: { type: 'bytes' },
      },
    },
  },
});
