import { MalformedBytesError } from '@moldau/base';
import { compileDecoder } from '../codec/decoder.ts';
import { compileEncoder } from '../codec/encoder.ts';
import { RESPONSE_LIMITS } from '../codec/limits.ts';
import { WireReader } from '../codec/wire-reader.ts';
import { WireWriter } from '../codec/wire-writer.ts';
import type { Fields } from '../definition/field.ts';
import type { InputOf, StructOf } from '../definition/types.ts';
import { withErrorContext } from './compiled.ts';

/** Encodes and decodes the values of one kind of record. */
export interface StoredValue<F extends Fields> {
  readonly encode: (value: InputOf<F>) => Uint8Array;
  /** @throws MalformedBytesError */
  readonly decode: (bytes: Uint8Array) => StructOf<F>;
}

/**
 * Returns the codec for a kind of record that Kafka's coordinators store in their topics: a 16-bit version, which is 0,
 * and then a flexible structure. Later versions of Kafka add tagged fields, which are skipped.
 */
export function storedValue<const F extends Fields>(name: string, fields: F): StoredValue<F> {
  const wire = { version: 0, flexible: true };
  const encode = compileEncoder(fields, wire, name);
  const decode = compileDecoder(fields, wire, name);
  return {
    encode: (value) => {
      const writer = new WireWriter();
      writer.int16(wire.version);
      encode(writer, value);
      return writer.whole();
    },
    decode: (bytes) => {
      const reader = new WireReader(bytes, RESPONSE_LIMITS);
      return withErrorContext(reader, name, () => {
        const version = reader.int16();
        if (version !== wire.version) throw new MalformedBytesError(`unknown version ${version}`);
        return decode(reader) as StructOf<F>;
      });
    },
  };
}
