import { defineApi } from '../definition/api.ts';

/** Creates a delegation token (KIP-48), from version 3 also for another user (KIP-373). */
export const createDelegationToken = defineApi({
  key: 38,
  name: 'CreateDelegationToken',
  versions: '1-3',
  flexibleFrom: 2,
  request: {
    /** Type of the owner. */
    ownerPrincipalType: { type: 'string', versions: '3+', nullable: '3+', default: null },
    /** Name of the owner; null or empty: the caller. */
    ownerPrincipalName: { type: 'string', versions: '3+', nullable: '3+', default: null },
    /** The principals that may renew and expire the token besides its owner. */
    renewers: {
      type: 'array',
      of: {
        /** Type of the renewer: `User`. */
        principalType: { type: 'string' },
        /** Name of the renewer. */
        principalName: { type: 'string' },
      },
    },
    /** Longest life of the token; -1: the broker's maximum. */
    maxLifetimeMs: { type: 'int64Clamped' },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Type of the owner: `User`. */
    principalType: { type: 'string' },
    /** Name of the owner. */
    principalName: { type: 'string' },
    /** Type of the principal that created the token. */
    tokenRequesterPrincipalType: { type: 'string', versions: '3+', ignorable: true },
    /** Name of the principal that created the token. */
    tokenRequesterPrincipalName: { type: 'string', versions: '3+', ignorable: true },
    /** Unix time of the creation. */
    issueTimestampMs: { type: 'int64' },
    /** Unix time at which the token expires unless it is renewed. */
    expiryTimestampMs: { type: 'int64Clamped' },
    /** Unix time beyond which the token cannot be renewed. */
    maxTimestampMs: { type: 'int64Clamped' },
    /** The user name of a login with the token. */
    tokenId: { type: 'string' },
    /** The secret of the token. It must never be logged. */
    hmac: { type: 'bytes' },
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
  },
});
