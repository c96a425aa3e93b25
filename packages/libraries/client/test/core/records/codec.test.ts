import type { Codec } from '@moldau/base';
import { frame } from '@moldau/registry-client/framing';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytes, float64, int32, int64, json, string } from '../../../src/index.ts';

async function roundTrips<T>(codec: Codec<T>, values: fc.Arbitrary<T>): Promise<void> {
  await fc.assert(
    fc.property(values, (value) => {
      expect(codec.decode(codec.encode(value))).toEqual(value);
    }),
  );
}

describe('codecs', () => {
  test('decoding returns the encoded value', async () => {
    await roundTrips(string(), fc.string({ unit: 'grapheme' }));
    await roundTrips(bytes(), fc.uint8Array());
    await roundTrips(int32(), fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 }));
    await roundTrips(int64(), fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }));
    await roundTrips(float64(), fc.double());
    await roundTrips(
      json<unknown>(),
      fc.jsonValue().map((value) => JSON.parse(JSON.stringify(value)) as unknown),
    );
  });

  test('numbers are big-endian, as in Kafka', () => {
    expect([...int32().encode(-2)]).toEqual([255, 255, 255, 254]);
    expect([...int64().encode(258n)]).toEqual([0, 0, 0, 0, 0, 0, 1, 2]);
  });

  test('a codec that fails on the frame of a schema says so', () => {
    for (const codec of [json(), string(), int32(), int64(), float64()])
      expect(() => codec.decode(frame(200, Uint8Array.of(49)))).toThrow(
        /frame of a schema registry.*id 200.*defineTopic/,
      );
    expect(() => int32().decode(int64().encode(5n))).toThrow('a number of 4 bytes is expected');
    expect(() => json().decode(string().encode('{'))).toThrow(/^not valid JSON at line 1, column 2/);
  });

  test('a value outside the range of the type is rejected, not truncated', () => {
    expect(() => int32().encode(2 ** 31)).toThrow(/int32/);
    expect(() => int32().encode(1.5)).toThrow(/int32/);
    expect(() => int64().encode(2n ** 63n)).toThrow(/int64/);
    expect(() => int32().decode(new Uint8Array(3))).toThrow(/4 bytes/);
    expect(() => string().decode(new Uint8Array([255]))).toThrow();
    expect(() => json<undefined>().encode(undefined)).toThrow(/to delete a key, send null/);
  });
});
