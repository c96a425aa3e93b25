import { defineApi } from '../definition/api.ts';

/** Lists the transactions that a broker coordinates. A client must ask all brokers. */
export const listTransactions = defineApi({
  key: 66,
  name: 'ListTransactions',
  versions: '0-2',
  flexibleFrom: 0,
  request: {
    /** Only transactions in one of these states; empty for all. */
    stateFilters: { type: 'array', of: 'string' },
    /** Only transactions of one of these producer ids; empty for all. */
    producerIdFilters: { type: 'array', of: 'int64Clamped' },
    /** Only transactions that have been open for longer than this, in ms; negative for all. */
    durationFilter: { type: 'int64Clamped', versions: '1+', default: -1 },
    /** Only transactional ids that match this regular expression; null or empty for all. */
    transactionalIdPattern: { type: 'string', versions: '2+', nullable: '2+', default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Requested states that do not exist. */
    unknownStateFilters: { type: 'array', of: 'string' },
    /** The transactions. */
    transactionStates: {
      type: 'array',
      of: {
        /** Transactional id of the producer. */
        transactionalId: { type: 'string' },
        /** Id of the producer. */
        producerId: { type: 'int64' },
        /** State of the transaction, as in DescribeTransactions. */
        transactionState: { type: 'string' },
      },
    },
  },
});
