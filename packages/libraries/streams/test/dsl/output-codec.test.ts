import { utf8Decode, utf8Encode } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { json } from '../../src/index.ts';
import { outputCodec } from '../../src/topology/output-codec.ts';

const values = outputCodec<unknown>('value');
const keys = outputCodec<unknown>('key');

describe('outputs of schemas', () => {
  test('a value comes back as it was', async () => {
    const leaves = [fc.string(), fc.double().filter((n) => !Object.is(n, -0)), fc.date(), fc.bigInt()];
    const key = fc.constantFrom('a', 'value', '$moldau');
    await fc.assert(
      fc.property(fc.anything({ key, values: leaves, withMap: true, withSet: true, maxDepth: 3 }), (value) => {
        expect(values.decode(values.encode(value))).toEqual(value);
      }),
    );
  });

  test('plain JSON has the bytes of json(), so the state of a topic survives when it gets a schema', () => {
    const value = { b: [1, null, 'ä'], a: { c: true }, missing: undefined };
    expect(values.encode(value)).toEqual(json().encode(value));
  });

  test('a sample of format 1 is read', () => {
    const sample = `[{"$moldau":"Date","value":"0"},{"$moldau":"bigint","value":"5"},{"$moldau":"number","value":"NaN"},
      {"$moldau":"undefined","value":"undefined"},{"$moldau":"Map","value":[[1,2]]},{"$moldau":"Set","value":[3]},
      {"$moldau":"Object","value":[["$moldau","Date"]]}]`;
    const value = [new Date(0), 5n, Number.NaN, undefined, new Map([[1, 2]]), new Set([3]), { $moldau: 'Date' }];
    expect(values.decode(utf8Encode(sample))).toEqual(value);
    expect(utf8Decode(values.encode(value))).toBe(sample.replace(/\s/g, ''));
  });

  test('keys have sorted names, and are plain JSON', () => {
    expect(utf8Decode(keys.encode({ b: { d: 1, c: 2 }, a: 3 }))).toBe('{"a":3,"b":{"c":2,"d":1}}');
    expect(() => keys.encode(1n)).toThrow('a key with a bigint');
  });
});
