/**
 * Errors and warnings for plain codecs that meet the frame which a schema registry's serializer puts before a key or
 * value.
 */
import { type Logger, MalformedBytesError } from '@moldau/base';
import { unframe } from '@moldau/registry-client/framing';

const ADVICE = 'read JSON with a schema in defineTopic, and Avro or Protobuf with a codec for that format';

/** Takes the bytes of a key or value, and what its codec has made of them. */
export type FrameWarning = (topic: string, part: 'key' | 'value', bytes: Uint8Array | null, decoded: unknown) => void;

/** Returns the error of a codec, or a better one if the bytes have a frame. */
export function explainFrame(bytes: Uint8Array, error: unknown): unknown {
  const id = schemaIdOf(bytes);
  if (id === undefined) return error;
  const message = `the bytes begin with the frame of a schema registry (a zero byte and the schema id ${id}): ${ADVICE}`;
  return new MalformedBytesError(message, { cause: error });
}

/**
 * Returns a function that warns if a codec has read a frame as text, once for the keys and once for the values of a
 * topic. That is no error, because a text may begin with a zero, and a program may cut the frame off itself.
 */
export function frameWarning(logger: Logger): FrameWarning {
  const warned = new Set<string>();
  return (topic, part, bytes, decoded) => {
    if (typeof decoded !== 'string' || bytes?.[0] !== 0 || !decoded.startsWith('\0')) return;
    const schemaId = schemaIdOf(bytes);
    if (schemaId === undefined || warned.has(`${part} ${topic}`)) return;
    warned.add(`${part} ${topic}`);
    logger.warn('consumer.schema_frame_read_as_text', { topic, part, schemaId, advice: ADVICE });
  };
}

/** A registry counts its ids from 1, and small big-endian numbers look like the id 0. */
function schemaIdOf(bytes: Uint8Array): number | undefined {
  return unframe(bytes)?.id || undefined;
}
