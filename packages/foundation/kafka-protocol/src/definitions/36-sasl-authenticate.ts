import { defineApi } from '../definition/api.ts';

/** Carries one message of a SASL mechanism in each direction. */
export const saslAuthenticate = defineApi({
  key: 36,
  name: 'SaslAuthenticate',
  versions: '0-2',
  flexibleFrom: 2,
  request: {
    /** Message of the client. It is secret and must never be logged. */
    authBytes: { type: 'bytes' },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Message of the server. */
    authBytes: { type: 'bytes' },
    /** The client must log in again within this time (KIP-368); 0: never. */
    sessionLifetimeMs: { type: 'int64Clamped', versions: '1+', default: 0, ignorable: true },
  },
});
