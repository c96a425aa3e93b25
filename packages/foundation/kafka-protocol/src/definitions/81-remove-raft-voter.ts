import { defineApi } from '../definition/api.ts';

/** Removes a controller from the voters of the quorum. */
export const removeRaftVoter = defineApi({
  key: 81,
  name: 'RemoveRaftVoter',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Cluster that the client expects to reach; null if it does not say. */
    clusterId: { type: 'string', nullable: '0+' },
    /** Id of the controller. */
    voterId: { type: 'int32' },
    /** Directory id of the controller. */
    voterDirectoryId: { type: 'uuid' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
  },
});
