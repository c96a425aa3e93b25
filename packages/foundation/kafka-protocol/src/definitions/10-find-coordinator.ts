import { defineApi } from '../definition/api.ts';

/** Finds the coordinator of a group or a transaction: for one key up to version 3, for several from version 4 on. */
export const findCoordinator = defineApi({
  key: 10,
  name: 'FindCoordinator',
  versions: '0-6',
  flexibleFrom: 3,
  request: {
    /** Name of the group, or the transactional id. */
    key: { type: 'string', versions: '0-3', default: '' },
    /** Type of the keys: 0 groups, 1 transactions, 2 share groups. */
    keyType: { type: 'int8', versions: '1+', default: 0 },
    /** Names of groups, or transactional ids. */
    coordinatorKeys: { type: 'array', of: 'string', versions: '4+', default: [] },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16', versions: '0-3', default: 0 },
    /** Error message. */
    errorMessage: { type: 'prose', versions: '1-3', nullable: '1-3', ignorable: true, default: null },
    /** Id of the coordinator; -1 with an error. */
    nodeId: { type: 'int32', versions: '0-3', default: 0 },
    /** Host to connect to. */
    host: { type: 'string', versions: '0-3', default: '' },
    /** Port to connect to. */
    port: { type: 'int32', versions: '0-3', default: 0 },
    /** Coordinators by key. */
    coordinators: {
      type: 'array',
      versions: '4+',
      default: [],
      of: {
        /** The requested key. */
        key: { type: 'string' },
        /** Id of the coordinator; -1 with an error. */
        nodeId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '4+', default: null },
      },
    },
  },
});
