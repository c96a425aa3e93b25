import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jsonConverter } from '../src/converters/json.ts';
import { simpleHeaderConverter } from '../src/converters/simple-header.ts';
import {
  configOf,
  DataError,
  LOGICAL,
  parseExactJson,
  parseJson,
  type Schema,
  stringifyJson,
  type Value,
  wholeNumber,
} from '../src/index.ts';
import { datePattern } from '../src/transforms/date-pattern.ts';

const json = (config = {}) => jsonConverter.create(configOf(jsonConverter, config));

test('JSON: any value comes back, also next to a 64-bit integer', async () => {
  const plain = fc
    .jsonValue({ maxDepth: 3 })
    .map((value) =>
      JSON.stringify(value, (_, each) => (Math.abs(typeof each === 'number' ? each : 0) > 2 ** 53 ? 0 : each)),
    );
  await fc.assert(
    fc.property(plain, fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), (text, integer) => {
      const both = `[${text},${integer}]`;
      expect(parseJson(both)).toEqual([JSON.parse(text), wholeNumber(integer)]);
      expect(stringifyJson(parseJson(both))).toBe(both);
    }),
  );
});

test.each([
  '[1e5,01]',
  '[1e5,1.]',
  '[1e5,-]',
  '[1e5 2]',
  '{1e5:2}',
  '"\\',
  '',
  '1e999',
  '1'.repeat(1001),
  `0.1${'0'.repeat(1_000_000)}1`,
  '['.repeat(100_000),
])('JSON: %.20s is rejected', (text) => {
  for (const parse of [parseJson, parseExactJson]) expect(() => parse(text)).toThrow(DataError);
});

test('JSON: a whole number with a point keeps its digits', () => {
  expect(parseJson('9007199254740993.0')).toBe(9007199254740993n);
});

test('JSON: 200 levels pass, and a cycle is rejected', () => {
  const deepest = '['.repeat(200) + ']'.repeat(200);
  expect(stringifyJson(parseJson(deepest))).toBe(deepest);
  const cycle: Value[] = [];
  cycle.push(cycle);
  expect(() => stringifyJson(cycle)).toThrow('more than 200 levels');
});

test('JSON: each character is escaped as by JSON.stringify', () => {
  const texts = Array.from({ length: 2 ** 16 }, (_, code) => String.fromCharCode(code));
  expect(stringifyJson(texts) === JSON.stringify(texts)).toBe(true);
});

test('JSON: __proto__ stays a field', () => {
  const text = '{"__proto__":{"id":9007199254740993}}';
  expect(Object.getPrototypeOf(parseJson(text))).toBe(Object.prototype);
  expect(stringifyJson(parseJson(text))).toBe(text);
});

test('JsonConverter: defaults cannot blow up a small record', () => {
  const schema: Schema = { type: 'array', items: { type: 'string', default: 'x'.repeat(2 ** 20) } };
  expect(() => json().encode({ value: Array(100_000).fill(null), schema }, 't')).toThrow('The JSON text has more than');
});

test('JsonConverter: an error names the field and not its value, and records share their schema', () => {
  const schema: Schema = { type: 'struct', fields: [{ name: 'pin', schema: { type: 'int8' } }] };
  const converter = json();
  expect(() => converter.encode({ value: { pin: '1234' }, schema }, 't')).toThrow(
    /^Field "pin": Expected an int8, but found a string.$/,
  );
  const [first, second] = [1, 2].map((pin) => converter.decode(converter.encode({ value: { pin }, schema }, 't'), 't'));
  expect(first).toEqual({ value: { pin: 1 }, schema });
  expect(second?.schema).toBe(first?.schema);
});

test.each(['BASE64', 'NUMERIC'])('JsonConverter: a decimal comes back from %s with every digit', async (format) => {
  const schema: Schema = { type: 'bytes', name: LOGICAL.decimal, parameters: { scale: '8' } };
  const converter = json({ 'decimal.format': format });
  await fc.assert(
    fc.property(fc.bigInt(), fc.stringMatching(/^\d{8}$/), (whole, places) => {
      const value = `${whole}.${places}`;
      expect(converter.decode(converter.encode({ value, schema }, 't'), 't').value).toBe(value);
    }),
  );
  expect(() => converter.encode({ value: '1e999999999', schema }, 't')).toThrow('scale');
});

test('SimpleHeaderConverter: any text keeps its bytes', async () => {
  const converter = simpleHeaderConverter.create({});
  const texts = fc.oneof(
    fc.string(),
    fc.json(),
    fc.stringMatching(/^-?[\d.]{1,25}$/),
    fc.stringMatching(/^\d{4}-[01]\d-[0-3]\d(T[0-2]\d:00:00\.000Z)?$/),
  );
  await fc.assert(
    fc.property(texts, (text) => {
      expect(Buffer.from(converter.encode(converter.decode(Buffer.from(text), 't'), 't') ?? []).toString()).toBe(text);
    }),
    { numRuns: 1000 },
  );
});

test('date pattern: it writes and reads what Date does', async () => {
  const pattern = datePattern("yyyy-MM-dd'T'HH:mm:ss.SSSX");
  await fc.assert(
    fc.property(fc.date({ min: new Date('0001-01-01'), max: new Date('9999-01-01'), noInvalidDate: true }), (date) => {
      expect([pattern.format(date.getTime()), Number(pattern.parseNs(date.toISOString()) / 1_000_000n)]).toEqual([
        date.toISOString(),
        date.getTime(),
      ]);
    }),
  );
});
