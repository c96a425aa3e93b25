import { defineApi } from '../definition/api.ts';

/** Removes a broker that will not return from the cluster. */
export const unregisterBroker = defineApi({
  key: 64,
  name: 'UnregisterBroker',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Id of the broker. */
    brokerId: { type: 'int32' },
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
