import { defineApi } from '../definition/api.ts';

/** Selects the SASL mechanism. After version 0 the messages of the login are bare frames, without a header. */
export const saslHandshake = defineApi({
  key: 17,
  name: 'SaslHandshake',
  versions: '0-1',
  flexibleFrom: 'never',
  request: {
    /** Name of the mechanism. */
    mechanism: { type: 'string' },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** The mechanisms of the listener. */
    mechanisms: { type: 'array', of: 'string' },
  },
});
