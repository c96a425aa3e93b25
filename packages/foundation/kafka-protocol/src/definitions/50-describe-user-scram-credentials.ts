import { defineApi } from '../definition/api.ts';

/** Lists the SCRAM credentials of users, without their secrets. */
export const describeUserScramCredentials = defineApi({
  key: 50,
  name: 'DescribeUserScramCredentials',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Users to include; null or empty for all. */
    users: {
      type: 'array',
      nullable: '0+',
      of: {
        /** Name of the user. */
        name: { type: 'string' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Credentials by user. */
    results: {
      type: 'array',
      of: {
        /** Name of the user. */
        user: { type: 'string' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
        /** The user's credentials. */
        credentialInfos: {
          type: 'array',
          of: {
            /** 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. */
            mechanism: { type: 'int8' },
            /** Number of hash iterations. */
            iterations: { type: 'int32' },
          },
        },
      },
    },
  },
});
