import { defineApi } from '../definition/api.ts';

/** Commits or aborts a transaction. From version 5 on, this also raises the producer epoch (KIP-890). */
export const endTxn = defineApi({
  key: 26,
  name: 'EndTxn',
  versions: '0-5',
  flexibleFrom: 3,
  request: {
    /** Transactional id of the producer. */
    transactionalId: { type: 'string' },
    /** Id of the producer. */
    producerId: { type: 'int64' },
    /** Epoch of the producer. */
    producerEpoch: { type: 'int16' },
    /** Whether to commit the transaction; otherwise it is aborted. */
    committed: { type: 'bool' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Producer id for the next transaction; -1 with an error. */
    producerId: { type: 'int64', versions: '5+', ignorable: true, default: -1 },
    /** Producer epoch for the next transaction; -1 with an error. */
    producerEpoch: { type: 'int16', versions: '5+', ignorable: true, default: -1 },
  },
});
