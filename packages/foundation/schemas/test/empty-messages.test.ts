import { create } from '@bufbuild/protobuf';
import { EmptySchema, FileOptionsSchema } from '@bufbuild/protobuf/wkt';
import { checkedJsonText } from '@moldau/base';
import protobuf from 'protobufjs';
import { expect, test } from 'vitest';
import { parseSchema } from '../src/index.ts';

const { root } = protobuf.parse('syntax = "proto3"; message Empty {} message Order { string id = 1; }');

test.each<[string, object]>([
  ['protobufjs without fields', root.lookupType('Empty').create()],
  ['protobufjs with defaults', root.lookupType('Order').create()],
  ['protobuf-es without fields', create(EmptySchema)],
  ['protobuf-es with the inherited defaults of proto2', create(FileOptionsSchema)],
])('JSON: an empty message of %s is no loss', (_, message) => {
  for (const value of [message, { message }]) expect(checkedJsonText(value)).toBe(JSON.stringify(value));
});

test('schemas: an empty message of protobufjs is encoded, but no object whose content only its toJSON shows', () => {
  class Order {
    readonly #id = 'a';

    toJSON(): object {
      return { id: this.#id };
    }
  }
  const schema = parseSchema({ type: 'PROTOBUF', text: 'syntax = "proto3"; message Order { string id = 1; }' });
  expect(schema.encode(root.lookupType('Order').create())).toEqual(schema.encode({}));
  expect(() => schema.encode(new Order())).toThrow('convert it to a plain object');
});

test.each([
  ['PROTOBUF', 'syntax = "proto3"; message Patch { string note = 1; }'],
  ['AVRO', '{"type":"record","name":"Patch","fields":[{"name":"note","type":["null","string"],"default":null}]}'],
  ['JSON', '{"type":"object"}'],
] as const)('schemas: %s encodes an object of a class whose optional fields are unset', (type, text) => {
  class Patch {
    note: string | undefined;
  }
  const schema = parseSchema({ type, text });
  expect(schema.encode(new Patch())).toEqual(schema.encode({}));
});
