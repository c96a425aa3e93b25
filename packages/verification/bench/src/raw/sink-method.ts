import type { Codec, StreamMethod } from '@moldau/base';

/** Codec that copies the bytes, as the encoding of a message does. Like a protobuf message, none begins with a zero. */
const raw: Codec<Uint8Array> = { encode: (message) => message.slice(), decode: (message) => message };

/** Stream that receives blocks and answers each with one byte, so that the sender can tell when all have arrived. */
export const SINK_METHOD: StreamMethod<Uint8Array, Uint8Array> = {
  kind: 'stream',
  path: '/moldau.bench.Sink/Take',
  request: raw,
  response: raw,
};
