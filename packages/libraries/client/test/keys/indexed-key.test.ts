import { utf8Decode } from '@moldau/base';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { isSchemaPart } from '../../src/core/typed/topic-part.ts';
import type { Form } from '../../src/core/typed/typed-topic.ts';
import { defineTopic, json, string } from '../../src/index.ts';

const keyOf = (key: Form, keyIndex: 'last' | undefined) => defineTopic('t', { key, value: string(), keyIndex }).key;
const account = z.object({ number: z.int(), bank: z.string().default('x') });

test.each([
  ['the order of properties', account, { number: 1, bank: 'b' }, { bank: 'b', number: 1 }, '{"bank":"b","number":1}'],
  ['defaults and unknown properties', account, { number: 1 }, { number: 1, more: 2 }, '{"bank":"x","number":1}'],
  ['a transform', z.string().toLowerCase(), 'Ann', 'ANN', '"ann"'],
  [
    'the order in json()',
    json(),
    [{ b: 1, a: { d: 2, c: 3 } }],
    [{ a: { c: 3, d: 2 }, b: 1 }],
    '[{"a":{"c":3,"d":2},"b":1}]',
  ],
])('indexed keys: %s makes no second key', (_, form, one, other, text) => {
  expect([one, other].map((key) => utf8Decode(keyOf(form, 'last').encode(key)))).toEqual([text, text]);
});

test.each([
  ['is no input', z.string().transform(Number), '7', '"7"'],
  ['changes again', z.number().transform((n) => n + 1), 1, '1'],
  [
    'is not JSON',
    z.record(z.string(), z.int()).transform((all) => new Map(Object.entries(all))),
    { b: 1, a: 2 },
    '{"a":2,"b":1}',
  ],
])('indexed keys: the input is written if the output %s', (_, form, key, text) => {
  expect(utf8Decode(keyOf(form, 'last').encode(key))).toBe(text);
});

test('indexed keys: no registry frames them, and topics without an index keep their bytes', () => {
  expect([isSchemaPart(keyOf(account, 'last')), isSchemaPart(keyOf(account, undefined))]).toEqual([false, true]);
  expect(utf8Decode(keyOf(account, undefined).encode({ number: 1, bank: 'b' }))).toBe('{"number":1,"bank":"b"}');
  expect(() => keyOf(account, 'last').encode({ number: 'one' })).toThrow('number');
});
