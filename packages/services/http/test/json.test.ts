import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { JsonText, parseJson, stringifyJson } from '../src/index.ts';

const RUNS = { numRuns: 300 };

describe('json', () => {
  test('without long integers it is that of JavaScript', async () => {
    const plain = fc.json().filter((text) => !/\d{16}/.test(text));
    await fc.assert(
      fc.property(plain, (text) => {
        expect(parseJson(text)).toEqual(JSON.parse(text));
        expect(stringifyJson(JSON.parse(text))).toBe(JSON.stringify(JSON.parse(text)));
      }),
      RUNS,
    );
  });

  test('64-bit integers keep their digits, and digits in strings stay text', async () => {
    await fc.assert(
      fc.property(fc.bigInt(-(2n ** 63n), 2n ** 64n), fc.string(), (long, name) => {
        const text = `{"__proto__":[${long},"${long}"],"x":{${JSON.stringify(`${name}\\`)}:${long}}}`;
        expect(stringifyJson(parseJson(text))).toBe(text);
      }),
      RUNS,
    );
    expect(parseJson('[9007199254740991,9007199254740993,0.12345678901234567]')).toEqual([
      2 ** 53 - 1,
      2n ** 53n + 1n,
      Number('0.12345678901234567'),
    ]);
  });

  test('given text is written as one line', () => {
    expect(stringifyJson({ a: new JsonText('[\r\n1.10]'), b: undefined })).toBe('{"a":[ 1.10]}');
  });

  test('a rejection does not quote the text', () => {
    expect(() => parseJson('{"password": secret}')).toThrow(/^the text is not valid JSON[^"]*$/);
    expect(() => parseJson(`${'['.repeat(100_000)}${']'.repeat(100_000)}`)).toThrow('more than 200 levels');
  });
});
