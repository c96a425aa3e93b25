import { parseSchema } from '@moldau/schemas';
import { expectValues, JSON_RULES, NUMBERS, TEXTS, TIME_MS, type ValueRules } from '@moldau/sim-host/test-values';
import { test } from 'vitest';

type Rules = Omit<ValueRules, 'rejection'>;

const WHOLE = { bigint: 1, digits: 1 };
const NOT_FINITE = { nan: 'NaN', infinity: 'Infinity' };
const BOOLEAN = { kept: 'true' };
const INT = { kept: 'zero one negative', converted: WHOLE };
const LONG = { kept: 'zero one negative time long', converted: WHOLE };
/** A field that is declared as a double rounds. */
const DOUBLE = { kept: NUMBERS, converted: { ...WHOLE, ...NOT_FINITE, long: 2 ** 53 } };
const STRING = { kept: TEXTS };
const BYTES = { kept: 'empty', converted: { bytes: 'AP8=' } };

/** The value is an item of a list, because a field may be absent. */
function expectItems(source: Parameters<typeof parseSchema>[0], rules: Rules): Promise<void> {
  const schema = parseSchema(source);
  return expectValues((item) => Object(schema.decode(schema.encode({ a: [item] }))).a[0], {
    ...rules,
    rejection: /\$\.a\[0\]/,
  });
}

test.each<[unknown, Rules]>([
  ['null', { kept: 'null' }],
  ['boolean', BOOLEAN],
  ['int', INT],
  ['long', LONG],
  ['double', DOUBLE],
  ['string', STRING],
  ['bytes', BYTES],
  [{ type: 'array', items: 'int' }, { kept: 'array' }],
  [{ type: 'map', values: 'string' }, { kept: 'object' }],
  [['null', 'string'], { kept: `null ${TEXTS}` }],
  [
    ['double', 'long'],
    {
      converted: {
        ...Object.fromEntries(
          Object.entries({
            zero: 0,
            one: 1,
            bigint: 1,
            negative: -7,
            fraction: 1.5,
            time: TIME_MS,
            unsafe: 2 ** 53 + 2,
            ...NOT_FINITE,
          }).map(([name, double]) => [name, { double }]),
        ),
        long: { long: 2n ** 53n + 1n },
      },
    },
  ],
])('schema values: %j of Avro keeps or rejects each', (items, rules) => {
  const fields = [{ name: 'a', type: { type: 'array', items } }];
  return expectItems({ type: 'AVRO', text: JSON.stringify({ type: 'record', name: 'R', fields }) }, rules);
});

test.each<[string, Rules]>([
  ['bool', BOOLEAN],
  ['int32', INT],
  ['sfixed32', INT],
  ['int64', LONG],
  ['sint64', LONG],
  ['uint64', { ...LONG, kept: 'zero one time long' }],
  ['double', DOUBLE],
  ['string', STRING],
  ['bytes', BYTES],
  [
    'google.protobuf.Value',
    {
      kept: `null true ${NUMBERS} ${TEXTS} object array`,
      converted: { ...NOT_FINITE, bigint: 1, undefined: null },
    },
  ],
])('schema values: %s of Protobuf keeps or rejects each', (type, rules) => {
  const text = `syntax = "proto3"; import "google/protobuf/struct.proto"; message M { repeated ${type} a = 1; }`;
  return expectItems({ type: 'PROTOBUF', text }, rules);
});

test('schema values: JSON Schema keeps or rejects each', () =>
  expectItems(
    { type: 'JSON', text: '{}' },
    { kept: `${JSON_RULES.kept} long huge`, converted: { bigint: 1, unsafe: 2n ** 53n + 2n } },
  ));
