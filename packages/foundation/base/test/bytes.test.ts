import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  ByteReader,
  ByteWriter,
  crc32c,
  joinCrc32c,
  MalformedBytesError,
  utf8Decode,
  utf8Encode,
  varlongSize,
} from '../src/index.ts';

const ascii = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));

test('crc32c: known inputs give the check values of RFC 3720', () => {
  expect(crc32c(ascii('123456789'))).toBe(0xe3069283);
  expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
  expect(crc32c(new Uint8Array(32).fill(255))).toBe(0x62a8ab43);
});

test('crc32c: a checksum can be continued at any cut', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat(100), (bytes, cut) => {
      expect(crc32c(bytes.subarray(cut), crc32c(bytes.subarray(0, cut)))).toBe(crc32c(bytes));
    }),
  );
});

test('joinCrc32c: the checksums of two parts give that of their concatenation', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 5000 }), fc.nat(5000), (bytes, cut) => {
      const second = bytes.subarray(cut);
      expect(joinCrc32c(crc32c(bytes.subarray(0, cut)), crc32c(second), second.length)).toBe(crc32c(bytes));
    }),
  );
});

test('byte writer: safe integers survive a 64-bit number, and a varint of the stated size within 52 bits', async () => {
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (value) => {
      expect(new ByteReader(new ByteWriter().int64(value).finish()).int64()).toBe(value);
      const small = Math.trunc(value / 2) + 0; // turns -0 into 0: a varint has no -0
      const written = new ByteWriter(1).varlong(small).finish();
      expect(written.length).toBe(varlongSize(small));
      expect(new ByteReader(written).varlong()).toBe(small);
    }),
  );
});

test('varint: the values around each power of two are read as they were written', () => {
  const around = Array.from({ length: 51 }, (_, bit) => [-1, 0, 1].map((step) => 2 ** (bit + 1) + step)).flat();
  const values = around.flatMap((value) => [value, -value]);
  expect(values.map((value) => new ByteReader(new ByteWriter().varlong(value).finish()).varlong())).toEqual(values);
});

test('varint: zigzag encoding matches the protobuf specification', () => {
  const bytes = (value: number): number[] => [...new ByteWriter().varlong(value).finish()];
  expect([0, -1, 1, -2, 2147483647, -2147483648].map(bytes)).toEqual([
    [0],
    [1],
    [2],
    [3],
    [254, 255, 255, 255, 15],
    [255, 255, 255, 255, 15],
  ]);
});

test('byte reader: a 64-bit number outside the safe integers is rejected', () => {
  const bytes = Uint8Array.of(0x00, 0x20, 0, 0, 0, 0, 0, 1);
  expect(() => new ByteReader(bytes).int64()).toThrow(MalformedBytesError);
  expect(() => new ByteWriter().int64(2 ** 53)).toThrow('safe integer');
});

test('byte reader: reads past the end, negative lengths and endless varints are rejected', () => {
  expect(() => new ByteReader(Uint8Array.of(1, 2, 3)).int32()).toThrow('4 bytes are wanted at 0, 3 are left');
  expect(() => new ByteReader(Uint8Array.of(1)).bytes(-1)).toThrow('a length is negative');
  expect(() => new ByteReader(Uint8Array.of(1)).skip(2)).toThrow(MalformedBytesError);
  expect(() => new ByteReader(new Uint8Array(20).fill(255)).varlong()).toThrow('longer than 10 bytes');
  expect(() => new ByteReader(new ByteWriter().varlong(2 ** 31).finish()).varint()).toThrow('a varint of 32 bits');
});

test('byte writer: a patched length replaces the placeholder', () => {
  const writer = new ByteWriter().uint32(0).bytes(ascii('abc'));
  writer.patchUint32(0, 3);
  expect([...writer.finish()]).toEqual([0, 0, 0, 3, 97, 98, 99]);
  expect(() => new ByteWriter().patchUint32(0, 1)).toThrow('a patch lies within the written bytes');
});

test('utf8: a text of any length and alphabet is decoded as it was encoded', async () => {
  const texts = (['binary-ascii', 'binary'] as const).map((unit) => fc.string({ unit, maxLength: 80, size: 'max' }));
  await fc.assert(
    fc.property(fc.oneof(...texts, fc.constantFrom('\u007f', '\u0080', 'caf\u00e9')), (text) => {
      expect(utf8Decode(utf8Encode(text))).toBe(text);
    }),
  );
});

test('utf8: invalid bytes are rejected, and a byte order mark is kept', () => {
  expect(() => utf8Decode(Uint8Array.of(0xc3, 0x28))).toThrow(TypeError);
  expect(utf8Decode(utf8Encode('\ufeffVltava ☂'))).toBe('\ufeffVltava ☂');
});
