import { defineApi } from '../definition/api.ts';

/** Makes a controller that was an observer a voter of the quorum. */
export const addRaftVoter = defineApi({
  key: 80,
  name: 'AddRaftVoter',
  versions: '0-1',
  flexibleFrom: 0,
  request: {
    /** Cluster that the client expects to reach; null if it does not say. */
    clusterId: { type: 'string', nullable: '0+' },
    /** How long to wait until the controller is a voter. */
    timeoutMs: { type: 'int32' },
    /** Id of the controller. */
    voterId: { type: 'int32' },
    /** Directory id of the controller. With a new disk, a controller is a different voter. */
    voterDirectoryId: { type: 'uuid' },
    /** Listeners at which the other controllers reach it. */
    listeners: {
      type: 'array',
      of: {
        /** Name of the listener. */
        name: { type: 'string' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'uint16' },
      },
    },
    /** Whether to answer after the new voter set is committed, instead of when the leader has written it. */
    ackWhenCommitted: { type: 'bool', versions: '1+', default: true },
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
