import { runInNewContext } from 'node:vm';
import { expectValues, JSON_RULES, NUMBERS, TEXTS, type ValueRules } from '@moldau/sim-host/test-values';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { bytes, type Codec, defineTopic, float64, int32, int64, json, string } from '../../../src/index.ts';

const through = <T>(codec: Codec<T>, value: T): T => codec.decode(codec.encode(value));

test.each<[string, Codec<unknown>, ValueRules]>([
  ['bytes', bytes(), { kept: 'bytes', rejection: /must be bytes, not .+: / }],
  ['string', string(), { kept: TEXTS, rejection: /string\(\) must be .+, not .+: / }],
  ['int32', int32(), { kept: 'zero one negative', rejection: /int32.*: / }],
  ['int64', int64(), { kept: 'bigint long', rejection: /int64.*: / }],
  ['float64', float64(), { kept: `${NUMBERS} nan infinity`, rejection: /must be a number, not .+: / }],
  ['json', json(), { ...JSON_RULES, rejection: /JSON cannot represent/ }],
  [
    'a schema',
    defineTopic('t', { value: z.unknown() }).value,
    { ...JSON_RULES, rejection: /value for topic t.*JSON cannot represent/ },
  ],
])('codecs: %s returns each value or rejects it', (_, codec, rules) =>
  expectValues((value) => through(codec, value), rules),
);

test('codecs: JSON names the place of a nested value that it would lose', async () => {
  await expectValues((b) => through(json<{ a: { b: unknown }[] }>(), { a: [{ b }] }).a[0]?.b, {
    ...JSON_RULES,
    converted: { ...JSON_RULES.converted, undefined: undefined, function: undefined },
    rejection: /\$\.a\[0\]\.b: JSON cannot represent .+: |bigint in "b": /,
  });
  await expectValues((item) => through(json<unknown[]>(), [item])[0], {
    ...JSON_RULES,
    converted: { ...JSON_RULES.converted, undefined: null },
    rejection: /\$\[0\]: JSON cannot represent .+: |bigint in "0": /,
  });
  expect(() => json().encode({ toJSON: () => ({ tags: new Set() }) })).toThrow(
    '$.tags: JSON cannot represent a Set: convert it',
  );
  expect(() => json().encode(runInNewContext('({ a: new Map() })'))).toThrow('a Map');
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(() => json().encode(cycle)).toThrow('circular');
});

test.each<[string, unknown]>([
  [
    'an object of a class',
    new (class {
      id = 1;
    })(),
  ],
  ['plain objects that come out empty', [{}, { a: undefined }, runInNewContext('({ a: undefined, b() {} })')]],
  ['an empty dictionary, as parsers of queries make it', Object.create(Object.create(null))],
  ['an object without a prototype', Object.create(null)],
  ['a property named constructor', { constructor: 1, toJSON: 2 }],
  ['objects of another realm', runInNewContext('({ a: {}, b: [new Date(0)] })')],
  ['objects with toJSON', [Buffer.of(1), new URL('a:b'), Object.assign(new Map(), { toJSON: () => 1 })]],
  ['boxed values', [Object(1), Object(''), Object(false)]],
])('codecs: JSON writes %s as JSON.stringify does', (_, value) => {
  expect(string().decode(json().encode(value))).toBe(JSON.stringify(value));
});

test('codecs: JSON rejects an object whose content is all private or inherited', () => {
  class Id {
    readonly #text = 'a';

    toString(): string {
      return this.#text;
    }
  }
  for (const value of [new Id(), new (class extends Id {})(), Object.create({ id: 1 })])
    expect(() => json().encode(value)).toThrow('no enumerable properties');
});

test.each([
  'new (class { #id = 1; equals(other) { return this.#id === other.#id; } })()',
  'new (class { #id = 1; })()',
  'new (class extends class { #id = 1; } {})()',
  'new (class { #id = 1; read = () => this.#id; })()',
  'new (class { #id = 1; note; })()',
  'new (class { [Symbol()] = 1; })()',
  'new (class { constructor(id) { this.read = () => id; } })(1)',
  'new (class { constructor() { Object.defineProperty(this, "id", { value: 1 }); } })()',
  // What tsc and minifying bundlers make of a private field.
  'const ids = new WeakMap(); new (class { constructor() { ids.set(this, "a"); } })()',
  'const i = new WeakMap(), a = (o, m, v) => m.set(o, v); new (class{constructor(){a(this,i,1)}})()',
])('codecs: JSON rejects %s, which it would write as {}', (source) => {
  const value: unknown = runInNewContext(source);
  for (const codec of [json(), defineTopic('t', { value: z.unknown() }).value]) {
    expect(() => codec.encode(value)).toThrow('give it a toJSON method');
    expect(() => codec.encode({ ids: [value] })).toThrow('$.ids[0]: JSON cannot represent');
  }
});

test.each([
  'new (class { note; })()',
  'new (class {})()',
  'new (class extends class { note; } { isEmpty() { return !this.note; } })()',
  'new (class { note; get isEmpty() { return !this.note; } })()',
  'new (class { constructor(fields) { Object.assign(this, fields); Object.freeze(this); } })({})',
  'const f = (o, name) => { o[name] = undefined; }; new (class { constructor() { f(this, "note"); } })()',
])('codecs: JSON writes %s, whose optional fields are unset, as {}', (source) => {
  const options: unknown = runInNewContext(source);
  for (const codec of [json(), defineTopic('t', { value: z.unknown() }).value])
    expect(codec.encode({ id: 1, options })).toEqual(codec.encode({ id: 1, options: {} }));
});
