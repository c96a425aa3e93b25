import {
  type Codec,
  checkedJsonText,
  checkedText,
  isBytes,
  JsonError,
  kindOf,
  MalformedBytesError,
  parseJsonReadings,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import { explainFrame } from './frames.ts';

/** Codec for bytes, which are not changed. The default of producers and consumers. */
export function bytes(): Codec<Uint8Array> {
  return { encode: checkedBytes, decode: (value) => value };
}

function checkedBytes(value: unknown): Uint8Array {
  if (isBytes(value)) return value;
  const advice =
    value === undefined
      ? 'use null for none'
      : 'pass a Uint8Array, or give the producer a codec, such as string() or json()';
  throw new TypeError(`it must be bytes, not ${kindOf(value)}: ${advice}`);
}

/**
 * Returns the codec, or the one for bytes. Without a codec, the types of `client.producer` and `client.consumer` are
 * bytes.
 */
export function codecOrBytes<T>(codec: Codec<T> | undefined): Codec<T> {
  return codec ?? (bytes() as unknown as Codec<T>);
}

/** Codec for text in UTF-8. It rejects other types, and half of a surrogate pair. Other bytes are a bad record. */
export function string(): Codec<string> {
  return {
    encode: encodeText,
    decode(encoded) {
      try {
        return utf8Decode(encoded);
      } catch (error) {
        throw explainFrame(encoded, error);
      }
    },
  };
}

function encodeText(value: unknown): Uint8Array {
  return utf8Encode(checkedText(value));
}

/**
 * Codec for JSON in UTF-8. It rejects what `JSON.stringify` would lose, such as NaN or a Map. A Date comes back as text.
 * An integer beyond 2^53 that would be rounded is a bad record. The codec does not check that a received value is a `T`.
 */
export function json<T>(): Codec<T> {
  return {
    encode: encodeJson,
    decode(encoded) {
      try {
        const { withNumbers } = parseJsonReadings(utf8Decode(encoded));
        if (withNumbers instanceof JsonError) throw new RangeError(largeNumberText(withNumbers));
        return withNumbers as T;
      } catch (error) {
        throw explainFrame(encoded, error);
      }
    },
  };
}

function largeNumberText({ place }: JsonError): string {
  const remedy =
    'read the topic with a schema that takes it as a bigint, such as z.coerce.bigint(), or have it sent as text';
  return `the JSON has a number at ${place} that is too large to keep its digits: ${remedy}`;
}

function encodeJson(value: unknown): Uint8Array {
  return utf8Encode(checkedJsonText(value));
}

/** Codec for 32-bit integers, big-endian, like Kafka's IntegerSerializer. */
export function int32(): Codec<number> {
  return fixedSizeCodec(4, {
    write(view, value) {
      if (typeof value !== 'number') throw wrongType('int32', 'Number', value);
      if (!Number.isInteger(value) || value < -(2 ** 31) || value >= 2 ** 31)
        throw new RangeError('the number is no int32: give a whole number of 32 bits, or use int64() or float64()');
      view.setInt32(0, value);
    },
    read: (view) => view.getInt32(0),
  });
}

/** Codec for 64-bit integers, big-endian, like Kafka's LongSerializer. */
export function int64(): Codec<bigint> {
  return fixedSizeCodec<bigint>(8, {
    write(view, value) {
      if (typeof value !== 'bigint') throw wrongType('int64', 'BigInt', value);
      if (BigInt.asIntN(64, value) !== value)
        throw new RangeError('the bigint is no int64: send a bigint of more than 64 bits as text');
      view.setBigInt64(0, value);
    },
    read: (view) => view.getBigInt64(0),
  });
}

/** Codec for 64-bit floating-point numbers, big-endian, like Kafka's DoubleSerializer. */
export function float64(): Codec<number> {
  return fixedSizeCodec(8, {
    write(view, value) {
      if (typeof value !== 'number') throw wrongType('float64', 'Number', value);
      view.setFloat64(0, value);
    },
    read: (view) => view.getFloat64(0),
  });
}

function wrongType(codec: string, type: 'Number' | 'BigInt', value: unknown): TypeError {
  const advice = `convert it with ${type}(), or use another codec`;
  return new TypeError(`the input of ${codec}() must be a ${type.toLowerCase()}, not ${kindOf(value)}: ${advice}`);
}

function fixedSizeCodec<T>(
  sizeBytes: number,
  parts: { readonly write: (view: DataView, value: T) => void; readonly read: (view: DataView) => T },
): Codec<T> {
  // A view of each small array would move it out of V8's heap, which takes much longer than the copy.
  const scratch = new Uint8Array(sizeBytes);
  const view = new DataView(scratch.buffer);
  return {
    encode(value) {
      parts.write(view, value);
      return scratch.slice();
    },
    decode(encoded) {
      if (encoded.length !== sizeBytes) {
        const message = `a number of ${sizeBytes} bytes is expected, not ${encoded.length} bytes`;
        throw explainFrame(encoded, new MalformedBytesError(message));
      }
      scratch.set(encoded);
      return parts.read(view);
    },
  };
}
