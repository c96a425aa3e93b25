/**
 * Limit on the memory that one decoded message may take. The remaining bytes bound every length and count, but a
 * structure of three bytes becomes an object of more than a hundred, so a frame of 100 MiB could become gigabytes.
 */
export interface DecodeLimits {
  /** Objects that one message may create: structures, strings, ids, views, arrays and their elements. */
  readonly objectsMax: number;
}

/**
 * Limits for requests from clients. An OffsetCommit of 120,000 partitions reaches them: it takes 25 MiB of heap and 30
 * ms. No client sends that much in one request, and the event loop should not be blocked for longer.
 */
export const REQUEST_LIMITS: DecodeLimits = { objectsMax: 250_000 };

/**
 * Limits for responses from brokers. Metadata of 100,000 partitions with three replicas each creates a million objects.
 */
export const RESPONSE_LIMITS: DecodeLimits = { objectsMax: 4_000_000 };

/**
 * Most tagged fields in one structure. Real messages have three; without a limit, an attacker pays two bytes per field.
 */
export const TAGS_MAX = 128;

/** Longest string: its length has 16 bits, and flexible versions keep that limit. */
export const STRING_BYTES_MAX = 32_767;

/**
 * A longer client id is cut, because it appears in log lines and metrics. It cannot be rejected: Kafka's Java client puts
 * its group id or transactional id into it, and reconnects without end when its connection is closed.
 */
export const CLIENT_ID_BYTES_MAX = 1024;

/** Cuts a text before the character that crosses the limit. Bytes 10xxxxxx continue a character. */
export function cutText(text: Uint8Array, bytesMax = STRING_BYTES_MAX): Uint8Array {
  if (text.length <= bytesMax) return text;
  let end = bytesMax;
  while (end > 0 && ((text[end] ?? 0) & 0b1100_0000) === 0b1000_0000) end -= 1;
  return text.subarray(0, end);
}
