import { defineApi } from '../definition/api.ts';

/** Lists the delegation tokens that the caller may see. */
export const describeDelegationToken = defineApi({
  key: 41,
  name: 'DescribeDelegationToken',
  versions: '1-3',
  flexibleFrom: 2,
  request: {
    /** Only tokens of these principals; null: all. */
    owners: {
      type: 'array',
      nullable: '0+',
      of: {
        /** Type of the owner: `User`. */
        principalType: { type: 'string' },
        /** Name of the owner. */
        principalName: { type: 'string' },
      },
    },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** The tokens. */
    tokens: {
      type: 'array',
      of: {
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
      },
    },
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
  },
});
