import { defineApi } from '../definition/api.ts';

/** Assigns an id and an epoch to an idempotent producer. */
export const initProducerId = defineApi({
  key: 22,
  name: 'InitProducerId',
  versions: '0-5',
  flexibleFrom: 2,
  request: {
    /** Id under which transactions continue after a restart; null for a producer without transactions. */
    transactionalId: { type: 'string', nullable: '0+' },
    /** Time after which an idle transaction is aborted. */
    transactionTimeoutMs: { type: 'int32' },
    /** Current id of the producer; -1 if it has none. */
    producerId: { type: 'int64', versions: '3+', default: -1 },
    /** Current epoch of the producer. */
    producerEpoch: { type: 'int16', versions: '3+', default: -1 },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Id of the producer; -1 with an error. */
    producerId: { type: 'int64' },
    /** Epoch of the producer; -1 with an error. */
    producerEpoch: { type: 'int16' },
  },
});
