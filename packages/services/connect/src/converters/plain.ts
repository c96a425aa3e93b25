/** Converters of one primitive value. Numbers are big-endian. */

import { utf8Encode } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { floatOf, integerOf } from '../data/numbers.ts';
import type { PrimitiveType, Schema, Value } from '../data/schema.ts';
import { textOf, utf8Text } from '../data/text.ts';
import { type Data, mismatch, wholeNumber } from '../data/value.ts';
import { builtIn, NO_ENVELOPE } from '../sdk/built-in.ts';
import { field } from '../sdk/config.ts';
import { type Converter, type ConverterPlugin, defineConverter } from '../sdk/plugin.ts';

export const PLAIN_CONVERTERS: readonly ConverterPlugin[] = [
  defineConverter({
    ...builtIn('storage.StringConverter', 'Text. It writes bytes as base64, times in ISO 8601, and structs as JSON.'),
    config: {
      'converter.encoding': field.choice(['UTF-8', 'UTF8', 'ISO-8859-1'], {
        doc: 'Encoding of the text.',
        default: 'UTF-8',
      }),
    },
    foreign: NO_ENVELOPE,
    create: (config) =>
      config['converter.encoding'] === 'ISO-8859-1'
        ? nullableConverter(
            'string',
            (data) => latin1Bytes(textOf(data)),
            (bytes) => Buffer.from(bytes).toString('latin1'),
          )
        : nullableConverter('string', (data) => utf8Encode(textOf(data)), utf8Text),
  }),
  defineConverter({
    ...builtIn('converters.ByteArrayConverter', 'Bytes, unchanged.'),
    config: {},
    foreign: NO_ENVELOPE,
    create: () => nullableConverter('bytes', bytesOf, (bytes) => bytes),
  }),
  fixedSizeConverter('Boolean', 'boolean', 1, (bytes, value) => bytes.writeUInt8(bitOf(value)), booleanOf),
  fixedSizeConverter(
    'Short',
    'int16',
    2,
    (bytes, value) => bytes.writeInt16BE(Number(integerOf(value, 'int16'))),
    (bytes) => bytes.readInt16BE(),
  ),
  fixedSizeConverter(
    'Integer',
    'int32',
    4,
    (bytes, value) => bytes.writeInt32BE(Number(integerOf(value, 'int32'))),
    (bytes) => bytes.readInt32BE(),
  ),
  fixedSizeConverter(
    'Long',
    'int64',
    8,
    (bytes, value) => bytes.writeBigInt64BE(BigInt(integerOf(value, 'int64'))),
    (bytes) => wholeNumber(bytes.readBigInt64BE()),
  ),
  fixedSizeConverter(
    'Float',
    'float32',
    4,
    (bytes, value) => bytes.writeFloatBE(floatOf(value, 'float32')),
    (bytes) => floatOf(bytes.readFloatBE(), 'float32'),
  ),
  fixedSizeConverter(
    'Double',
    'float64',
    8,
    (bytes, value) => bytes.writeDoubleBE(floatOf(value, 'float64')),
    (bytes) => bytes.readDoubleBE(),
  ),
];

function nullableConverter(
  type: PrimitiveType,
  encode: (data: Data) => Uint8Array,
  decode: (bytes: Uint8Array) => Value,
): Converter {
  const schema: Schema = { type, optional: true };
  return {
    encode: (data) => (data.value === null ? null : encode(data)),
    decode: (bytes) => ({ value: bytes === null ? null : decode(bytes), schema }),
  };
}

function fixedSizeConverter(
  name: string,
  type: PrimitiveType,
  length: number,
  write: (bytes: Buffer, value: Value) => void,
  read: (bytes: Buffer) => Value,
): ConverterPlugin {
  const encode = ({ value }: Data): Uint8Array => {
    const bytes = Buffer.alloc(length);
    write(bytes, value);
    return bytes;
  };
  const decode = (bytes: Uint8Array): Value => {
    if (bytes.length !== length)
      throw new DataError(`${name}Converter needs ${length} bytes, but found ${bytes.length}.`);
    return read(Buffer.from(bytes));
  };
  const description = length === 1 ? 'One byte, 0 or 1.' : `One ${type} in ${length} bytes, big-endian.`;
  return defineConverter({
    ...builtIn(`converters.${name}Converter`, description),
    config: {},
    foreign: NO_ENVELOPE,
    create: () => nullableConverter(type, encode, decode),
  });
}

function latin1Bytes(text: string): Uint8Array {
  if (/[\u0100-\uffff]/.test(text)) throw new DataError('The text has a character that ISO-8859-1 lacks.');
  return Buffer.from(text, 'latin1');
}

function bytesOf({ value }: Data): Uint8Array {
  if (!(value instanceof Uint8Array)) throw mismatch('bytes for ByteArrayConverter', value);
  return value;
}

function bitOf(value: Value): number {
  if (typeof value !== 'boolean') throw mismatch('a boolean', value);
  return Number(value);
}

function booleanOf([byte]: Buffer): boolean {
  if (byte !== 0 && byte !== 1) throw new DataError('The byte of a boolean must be 0 or 1.');
  return byte === 1;
}
