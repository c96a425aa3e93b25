import { defineApi } from '../definition/api.ts';

/** Extends the life of a delegation token. */
export const renewDelegationToken = defineApi({
  key: 39,
  name: 'RenewDelegationToken',
  versions: '1-2',
  flexibleFrom: 2,
  request: {
    /** The secret of the token. It must never be logged. */
    hmac: { type: 'bytes' },
    /** The token expires after this time; -1: the broker's default. */
    renewPeriodMs: { type: 'int64Clamped' },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Unix time at which the token expires unless it is renewed. */
    expiryTimestampMs: { type: 'int64Clamped' },
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
  },
});
