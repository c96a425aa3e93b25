import { expect, test } from 'vitest';
import { avroText } from '../src/converters/registry/avro-text.ts';

test("avro text: a field has a doc only from its record's parameters, as with Confluent's converter", () => {
  const fields = ['a', 'b'].map((name) => ({ name, schema: { type: 'string', doc: 'of the type' } as const }));
  const parameters = {
    'io.confluent.connect.avro.field.doc.b': 'of the field',
    'io.confluent.connect.avro.record.doc': 'of the record',
  };
  const record = JSON.parse(avroText({ type: 'struct', fields, parameters }, { scrubs: false, keepsFacts: true }));
  const type = { type: 'string', 'connect.doc': 'of the type' };
  expect(record.fields).toEqual([
    { name: 'a', type },
    { name: 'b', type, doc: 'of the field' },
  ]);
  expect(record.doc).toBe('of the record');
});
