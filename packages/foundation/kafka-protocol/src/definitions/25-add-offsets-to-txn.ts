import { defineApi } from '../definition/api.ts';

/** Announces that a transaction will commit offsets of a group. */
export const addOffsetsToTxn = defineApi({
  key: 25,
  name: 'AddOffsetsToTxn',
  versions: '0-4',
  flexibleFrom: 3,
  request: {
    /** Transactional id of the producer. */
    transactionalId: { type: 'string' },
    /** Id of the producer. */
    producerId: { type: 'int64' },
    /** Epoch of the producer. */
    producerEpoch: { type: 'int16' },
    /** Name of the group. */
    groupId: { type: 'string' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
  },
});
