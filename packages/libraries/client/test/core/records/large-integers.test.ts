import { inspect } from 'node:util';
import { utf8Encode } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineTopic, int32, int64, json, type StandardSchema, ValidationError } from '../../../src/index.ts';

const read = (text: string): unknown => json().decode(utf8Encode(text));
const readWith = (value: StandardSchema, text: string): unknown =>
  defineTopic('t', { value }).value.decode(utf8Encode(text));

function errorOf(run: () => unknown): unknown {
  try {
    run();
  } catch (error) {
    return error;
  }
  throw new Error('nothing was thrown');
}

describe('integers beyond 2^53', () => {
  test.each([
    '1234567890123456789',
    '{"account":1234567890123456790}',
    '[{"a":[-9007199254740993]}]',
    '{"amount":1234567890123456789.0}',
    '{"amount":12345678901234567.89}',
    '1e999',
  ])('json() refuses %s with the remedy', (text) => {
    expect(() => read(text)).toThrow(/at line 1, column \d+ that is too large .*z\.coerce\.bigint/);
  });

  test.each(['9007199254740991', '"1234567890123456789"', '0.10000000000000001', '6.0221407599999999e+23'])(
    'json() reads %s',
    (text) => expect(read(text)).toBe(JSON.parse(text)),
  );

  test('json() and a schema read every number that they write', async () => {
    const large = fc.bigInt({ min: -(2n ** 72n), max: 2n ** 72n }).map(Number);
    await fc.assert(
      fc.property(fc.oneof(large, fc.double({ noNaN: true, noDefaultInfinity: true })), (n) => {
        const text = JSON.stringify([n]);
        for (const got of [read(text), readWith(z.array(z.number()), text), readWith(z.unknown(), text)])
          expect(got).toEqual(JSON.parse(text));
      }),
    );
  });

  test.each([1234567890123456789n, 1234567890123456790n, 1234567890123456800n, -(2n ** 63n), 7n])(
    'a schema that takes a bigint gets %s exactly',
    (id) => expect(readWith(z.object({ id: z.coerce.bigint() }), `{"id":${id}}`)).toEqual({ id }),
  );

  test('a schema that takes a number refuses one that would be rounded, unless it leaves the field out', () => {
    const text = '{"id":1234567890123456789,"count":2}';
    expect(() => readWith(z.object({ id: z.number() }), text)).toThrow(/\$\.id: .*received bigint/);
    expect(readWith(z.object({ count: z.number() }), text)).toEqual({ count: 2 });
  });
});

describe('errors of codecs quote nothing of the record', () => {
  const CARD = '4111111111111111';
  const validate = (value: unknown) => ({ issues: [{ message: `received ${JSON.stringify(value)}`, path: ['card'] }] });
  const quoting: StandardSchema = { '~standard': { version: 1, vendor: 'other', validate } };

  test.each<[string, () => unknown]>([
    ['json(), short', () => read(`c=${CARD}`)],
    ['json(), long', () => read(`{"name":"${'x'.repeat(100)}","card":x${CARD}}`)],
    ['json(), too large', () => read(`${CARD}111`)],
    ['a schema, not JSON', () => readWith(z.string(), `c=${CARD}`)],
    ['zod', () => readWith(z.object({ card: z.email() }), `{"card":"${CARD}"}`)],
    ['a library that quotes', () => readWith(quoting, `{"card":"${CARD}"}`)],
    ['int32()', () => int32().encode(Number(CARD))],
    ['int64()', () => int64().encode(BigInt(CARD + CARD))],
  ])('%s', (_, run) => expect(inspect(errorOf(run), { depth: null })).not.toContain(CARD.slice(0, 6)));

  test('the program still gets the words of its library', () => {
    const error = errorOf(() => readWith(quoting, `"${CARD}"`));
    expect(error instanceof ValidationError && error.issues).toEqual([
      { message: `received "${CARD}"`, path: ['card'] },
    ]);
  });
});
