/**
 * Converts between the bytes of a message codec and the Buffers of grpc-js.
 *
 * Only a server can send trailers. When a caller closes a stream, it therefore sends the reason as the last message.
 * That message begins with a zero byte, which no protobuf message does, because field number 0 is illegal.
 *
 * ```
 * 0        1
 * +--------+--------------------------------------+
 * | 0x00   | UTF-8 of {"code": .., "message": ..} |
 * +--------+--------------------------------------+
 * ```
 */
import { assert, type RpcCloseReason, utf8Decode, utf8Encode } from '@moldau/base';
import { closeReason } from './close-reason.ts';

const CLOSE_MARK = 0;
/** gRPC's prefix of a message: a compression flag and the length. */
const FRAME_PREFIX_BYTES = 5;

/** Returns the same memory as a Buffer. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Returns the same memory as a plain array, because `slice` of a Buffer shares memory where callers expect a copy. */
export function asBytes(buffer: Buffer): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
}

/**
 * Returns the memory that belongs to a message alone: the whole buffer if it contains only the message and its frame
 * prefix, otherwise the message itself.
 */
export function memoryOf(message: Uint8Array): Uint8Array {
  const isAlone =
    message.byteOffset <= FRAME_PREFIX_BYTES && message.byteOffset + message.length === message.buffer.byteLength;
  return isAlone ? new Uint8Array(message.buffer) : message;
}

export function same<T>(value: T): T {
  return value;
}

export function assertIsMessage(parts: readonly Uint8Array[]): void {
  assert(parts[0]?.[0] !== CLOSE_MARK, 'a message does not begin with a zero byte');
}

export function encodeClose(reason: RpcCloseReason): Buffer {
  const text = utf8Encode(JSON.stringify({ code: reason.code, message: reason.message }));
  const buffer = Buffer.alloc(1 + text.length, CLOSE_MARK);
  buffer.set(text, 1);
  return buffer;
}

/**
 * Returns undefined for an ordinary message. An unreadable reason becomes `failed`, because the peer is not trusted.
 */
export function decodeClose(bytes: Uint8Array): RpcCloseReason | undefined {
  if (bytes.length === 0 || bytes[0] !== CLOSE_MARK) return undefined;
  try {
    const { code, message } = JSON.parse(utf8Decode(bytes.subarray(1))) as Record<string, unknown>;
    return closeReason(code, message);
  } catch {
    return { code: 'failed', message: 'the peer closed with a reason that cannot be read' };
  }
}
