import { defineApi } from '../definition/api.ts';

/** Ends a delegation token, now or later. */
export const expireDelegationToken = defineApi({
  key: 40,
  name: 'ExpireDelegationToken',
  versions: '1-2',
  flexibleFrom: 2,
  request: {
    /** The secret of the token. It must never be logged. */
    hmac: { type: 'bytes' },
    /** The token expires after this time; negative: it is removed now. */
    expiryTimePeriodMs: { type: 'int64Clamped' },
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
