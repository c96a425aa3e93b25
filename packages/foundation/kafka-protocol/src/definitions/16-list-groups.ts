import { defineApi } from '../definition/api.ts';

/** Lists the groups that a broker coordinates. A client must ask all brokers. */
export const listGroups = defineApi({
  key: 16,
  name: 'ListGroups',
  versions: '0-5',
  flexibleFrom: 3,
  request: {
    /** Only groups in one of these states; empty for all. */
    statesFilter: { type: 'array', of: 'string', versions: '4+', default: [] },
    /** Only groups of one of these types; empty for all. */
    typesFilter: { type: 'array', of: 'string', versions: '5+', default: [] },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** The groups. */
    groups: {
      type: 'array',
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Type of the group: "consumer", "connect", and so on. */
        protocolType: { type: 'string' },
        /** Its state. */
        groupState: { type: 'string', versions: '4+', ignorable: true },
        /** Group protocol: "classic", "consumer", and so on. */
        groupType: { type: 'string', versions: '5+', ignorable: true },
      },
    },
  },
});
