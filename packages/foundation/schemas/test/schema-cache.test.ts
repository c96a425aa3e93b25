import { RegistryError, type SchemaReference } from '@moldau/registry-client';
import { expect, test } from 'vitest';
import { SchemaCache, SchemaError, type SchemaFinder } from '../src/index.ts';

const reference = (name: string): SchemaReference => ({ name, subject: name, version: 1 });

/** A registry in which each id has the same JSON Schema, and each subject refers to the one that `next` names. */
function registry(schema: string, next: (subject: string) => string) {
  const calls: string[] = [];
  const state = { isDown: false };
  const respond = async (call: string, text: string, references: SchemaReference[]) => {
    calls.push(call);
    if (state.isDown) throw new RegistryError('unreachable', 'it is down');
    return { schemaType: 'JSON', schema: text, references, subject: call, version: 1, id: 0 } as const;
  };
  const first = schema.includes('$ref') ? [reference('a')] : [];
  const finder: SchemaFinder = {
    schemaById: (id) => respond(String(id), schema, first),
    schemaByGuid: (guid) => respond(guid, schema, first),
    contextsOfGuid: async () => ['.'],
    storedVersion: (subject) =>
      respond(subject, `{"items":{"$ref":"${next(subject)}"},"type":"array"}`, [reference(next(subject))]),
  };
  return { cache: new SchemaCache(finder), calls, state };
}

test('schema cache: callers share one load, which follows references that form a cycle', async () => {
  const { cache, calls } = registry('{"$ref":"a"}', (subject) => (subject === 'a' ? 'b' : 'a'));
  expect(cache.peek(1)).toBeUndefined();
  const [one, other] = await Promise.all([cache.get(1), cache.get(1)]);
  expect(other).toBe(one);
  expect(cache.peek(1)).toBe(one);
  expect(calls).toEqual(['1', 'a', 'b']);
  expect(one.validate(Buffer.from('[[1]]'))?.path).toBe('$[0][0]');
});

test('schema cache: an invalid schema is kept, and an outage is not', async () => {
  const { cache, calls, state } = registry('{"type":', String);
  state.isDown = true;
  await expect(cache.get('guid')).rejects.toThrow(RegistryError);
  state.isDown = false;
  await expect(cache.get('guid')).rejects.toThrow(SchemaError);
  await expect(cache.get('guid')).rejects.toThrow(SchemaError);
  expect(calls).toHaveLength(2);
});

test('schema cache: references without end are rejected', async () => {
  const { cache } = registry('{"$ref":"a"}', (subject) => String((Number(subject) || 0) + 1));
  await expect(cache.get(1)).rejects.toThrow('more than 1000 direct and indirect references');
});

test('schema cache: when it is full, it keeps the schemas that are in use', async () => {
  const { cache } = registry('{}', String);
  for (let id = 0; id < 3000; id++) {
    await cache.get(id);
    if (id > 0) await cache.get(1);
  }
  const kept = Array.from({ length: 3000 }, (_item, id) => id).filter((id) => cache.peek(id) !== undefined);
  expect(kept).toHaveLength(1000);
  expect(kept).toContain(1);
  expect(kept).toContain(2999);
});
