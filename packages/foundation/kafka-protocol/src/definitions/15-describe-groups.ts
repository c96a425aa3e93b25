import { defineApi } from '../definition/api.ts';

/** Describes groups of the classic protocol with their members. */
export const describeGroups = defineApi({
  key: 15,
  name: 'DescribeGroups',
  versions: '0-6',
  flexibleFrom: 5,
  request: {
    /** Names of the groups. */
    groups: { type: 'array', of: 'string' },
    /** Whether to include the operations that the client is authorized to perform on each group. */
    includeAuthorizedOperations: { type: 'bool', versions: '3+', default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** The requested groups. */
    groups: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', versions: '6+', nullable: '6+', ignorable: true, default: null },
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Empty, PreparingRebalance, CompletingRebalance, Stable or Dead. */
        groupState: { type: 'string' },
        /** Type of the group: "consumer", "connect", and so on. */
        protocolType: { type: 'string' },
        /** The assignment protocol that was chosen. */
        protocolData: { type: 'string' },
        /** Its members. */
        members: {
          type: 'array',
          of: {
            /** Id of the member. */
            memberId: { type: 'string' },
            /** Group instance id of a static member; null for a dynamic one. */
            groupInstanceId: { type: 'string', versions: '4+', nullable: '4+', ignorable: true, default: null },
            /** Client id of the member's connection. */
            clientId: { type: 'string' },
            /** Address of the member, after a slash. */
            clientHost: { type: 'string' },
            /** Data of the member for the chosen protocol. */
            memberMetadata: { type: 'bytes' },
            /** Assignment of the member. */
            memberAssignment: { type: 'bytes' },
          },
        },
        /** Bit field of the authorized operations; the lowest number if they were not requested. */
        authorizedOperations: { type: 'int32', versions: '3+', default: -2_147_483_648 },
      },
    },
  },
});
