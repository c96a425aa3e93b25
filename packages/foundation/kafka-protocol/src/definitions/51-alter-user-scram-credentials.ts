import { defineApi } from '../definition/api.ts';

/** Sets and removes SCRAM credentials of users. */
export const alterUserScramCredentials = defineApi({
  key: 51,
  name: 'AlterUserScramCredentials',
  versions: '0',
  flexibleFrom: 0,
  request: {
    /** Credentials to remove. */
    deletions: {
      type: 'array',
      of: {
        /** Name of the user. */
        name: { type: 'string' },
        /** 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. */
        mechanism: { type: 'int8' },
      },
    },
    /** Credentials to set. */
    upsertions: {
      type: 'array',
      of: {
        /** Name of the user. */
        name: { type: 'string' },
        /** 1 SCRAM-SHA-256, 2 SCRAM-SHA-512. */
        mechanism: { type: 'int8' },
        /** Number of hash iterations. */
        iterations: { type: 'int32' },
        /** Random salt that the client chose. */
        salt: { type: 'bytes' },
        /** The password, salted and hashed by the client. It is secret and must never be logged. */
        saltedPassword: { type: 'bytes' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by user. */
    results: {
      type: 'array',
      of: {
        /** Name of the user. */
        user: { type: 'string' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
      },
    },
  },
});
