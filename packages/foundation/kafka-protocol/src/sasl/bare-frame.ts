import { framed } from '../message/framed.ts';

/** Encodes a SASL message as it is sent after SaslHandshake version 0: its size, and no header. */
export function encodeBareFrame(message: Uint8Array): Uint8Array[] {
  return framed((writer) => writer.bytes(message));
}
