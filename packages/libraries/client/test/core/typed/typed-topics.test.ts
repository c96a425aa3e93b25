import { utf8Decode, utf8Encode } from '@moldau/base';
import { frame, unframe } from '@moldau/registry-client/framing';
import { describe, expect, test } from 'vitest';
import { withClosedObjects, withoutUnknown } from '../../../src/core/typed/closed-objects.ts';
import {
  defineTopic,
  int32,
  MoldauError,
  type SchemaRegistry,
  type StandardSchema,
  string,
} from '../../../src/index.ts';
import { FakeCluster } from '../../support/fake-cluster.ts';

/** Accepts numbers from 0 on, and doubles them. The result waits for the promise of `wait`, if there is one. */
function doubling(wait: (value: number) => Promise<void> | undefined = () => undefined): StandardSchema<number> {
  const resultOf = (value: number) =>
    value >= 0 ? { value: 2 * value } : { issues: [{ message: 'is negative', path: ['a b', { key: 0 }, 'c'] }] };
  const validate = (value: unknown) =>
    wait(Number(value))?.then(() => resultOf(Number(value))) ?? resultOf(Number(value));
  return { '~standard': { version: 1, vendor: 'test', validate, jsonSchema: { input: () => ({ type: 'number' }) } } };
}

function setUp(seed: string, registry?: SchemaRegistry) {
  const cluster = new FakeCluster(seed);
  cluster.addTopic('t', 1);
  const { client } = cluster.client({}, registry);
  const later = (): Promise<void> =>
    new Promise((resolve) => cluster.scheduler.after(cluster.random.between(0, 30), resolve));
  const stored = (): Uint8Array[] =>
    cluster
      .partition('t', 0)
      .records()
      .flatMap(({ value }) => value ?? []);
  const texts = (): string[] => stored().map((bytes) => utf8Decode(unframe(bytes)?.payload ?? bytes));
  return { cluster, client, later, stored, texts };
}

const SEEDS = Array.from({ length: 10 }, (_, seed) => seed);

describe('typed producer', () => {
  test.each(SEEDS)('seed %i: records keep the order of their sends, whichever validation ends first', async (seed) => {
    const registry = { schemaId: () => later().then(() => 7) };
    const { cluster, client, later, texts } = setUp(`order-${seed}`, seed % 2 === 0 ? registry : undefined);
    const topic = defineTopic('t', { value: doubling((value) => (value % 3 === 0 ? undefined : later())) });
    const producer = client.producer({ value: string(), batchBytesMax: 1024, bufferBytesMax: 1024 });
    const numbers = Array.from({ length: 200 }, (_, n) => (n % 7 === 3 ? -n : n));
    const sent = numbers.map((value) =>
      value > 0 && value % 5 === 0 ? producer.send('t', { value: String(value) }) : producer.send(topic, { value }),
    );
    const outcomes = Promise.allSettled(sent);
    await cluster.settle(producer.flush());
    expect(texts()).toEqual(numbers.filter((n) => n >= 0).map(String));
    expect((await outcomes).map(({ status }) => status)).toEqual(
      numbers.map((n) => (n < 0 ? 'rejected' : 'fulfilled')),
    );
    expect(producer.bufferedBytes).toBe(0);
  });

  test('enqueue throws a synchronous rejection, and flush an asynchronous one', async () => {
    const { cluster, client, later, texts } = setUp('enqueue');
    const topic = defineTopic('t', { value: doubling((value) => (value === -1 ? undefined : later())) });
    const producer = client.producer();
    expect(() => producer.enqueue(topic, { value: -1 })).toThrow(
      'the value for topic t does not fit the schema: $["a b"][0].c',
    );
    for (const value of [1, -2, 3]) expect(producer.enqueue(topic, { value })).toBe(true);
    const error = { name: 'ValidationError', code: 'BAD_RECORD', part: 'value', issues: [{ path: ['a b', 0, 'c'] }] };
    await expect(cluster.settle(producer.flush())).rejects.toMatchObject(error);
    expect(texts()).toEqual(['1', '3']);
  });

  test('a validator that never answers, or that throws, fails only its record', async () => {
    const { cluster, client, texts } = setUp('never');
    const waits = [Promise.withResolvers<void>().promise, Promise.reject(new Error('no database'))];
    const topic = defineTopic('t', { value: doubling((value) => waits[value]) });
    const producer = client.producer({ deliveryTimeoutMs: 1000 });
    const sent = Promise.allSettled([0, 1, 2].map((value) => producer.send(topic, { value })));
    expect(await cluster.settle(sent)).toMatchObject([
      { reason: { code: 'TIMED_OUT' } },
      { reason: { code: 'BAD_RECORD', message: expect.stringContaining('no database') } },
      { value: { offset: 0n } },
    ]);
    expect(texts()).toEqual(['2']);
  });

  test('close fails the records that wait for a validator', async () => {
    const { cluster, client } = setUp('close');
    const producer = client.producer();
    const sent = Promise.allSettled([
      producer.send(defineTopic('t', { value: doubling(() => Promise.withResolvers<void>().promise) }), { value: 1 }),
    ]);
    await cluster.settle(producer.close({ timeoutMs: 100 }));
    expect(await sent).toMatchObject([{ reason: { code: 'CLOSED' } }]);
    expect(producer.bufferedBytes).toBe(0);
  });

  test('a schema is registered once, and again after a failure, before which nothing is sent', async () => {
    const subjects: string[] = [];
    const schemaId = async ({ subject }: { readonly subject: string }): Promise<number> => {
      if (subjects.push(subject) === 1) throw new MoldauError('INCOMPATIBLE_SCHEMA', 'a reason');
      return 9;
    };
    const { cluster, client, stored } = setUp('registry', { schemaId });
    const topic = defineTopic('t', { key: int32(), value: doubling() });
    const producer = client.producer();
    const send = () =>
      cluster.settle(Promise.allSettled([1, 2].map((value) => producer.send(topic, { key: 1, value }))));
    const reason = { code: 'INCOMPATIBLE_SCHEMA', message: expect.stringContaining('a reason') };
    expect(await send()).toMatchObject([{ reason }, { reason }]);
    expect(cluster.requests).toEqual([]);
    await send();
    await send();
    expect(subjects).toEqual(['t-value', 't-value']);
    expect(stored()).toEqual(['1', '2', '1', '2'].map((text) => frame(9, utf8Encode(text))));
  });

  test('topics that share a part register it under their own subjects, and one without a schema has none', async () => {
    const subjects: string[] = [];
    const { client } = setUp('shared', { schemaId: async ({ subject }) => subjects.push(subject) });
    const first = defineTopic('first', { value: doubling() });
    await client.codecsOf(first);
    const { value } = await client.codecsOf(defineTopic('second', { value: first.value }));
    expect(value.encode(5)).toEqual(frame(2, utf8Encode('5')));
    const ensured = client.ensureTopic(defineTopic('third', { value: string() }), { brokerValidation: true });
    await expect(ensured).rejects.toThrow('give topic third a schema');
    expect(subjects).toEqual(['first-value', 'second-value']);
  });
});

describe('typed consumer', () => {
  async function filled(seed: string, texts: readonly string[]) {
    const world = setUp(seed);
    const producer = world.client.producer({ batchBytesMax: 1024 });
    // Every other record has a frame.
    const values = texts.map((text, n) => (n % 2 === 0 ? utf8Encode(text) : frame(n, utf8Encode(text))));
    await world.cluster.settle(Promise.all(values.map((value) => producer.send('t', { value }))));
    const topic = defineTopic('t', { value: doubling((value) => (value % 3 === 0 ? undefined : world.later())) });
    return { ...world, assignments: [{ topic, from: 'earliest' as const }] };
  }

  test.each(['loop', 'batches', 'run'] as const)(
    '%s: delivers outputs in order, and skips bad records',
    async (way) => {
      const numbers = Array.from({ length: 400 }, (_, n) => (n % 11 === 5 ? -n : n));
      const { cluster, client, assignments } = await filled(way, numbers.map(String));
      const expected = numbers.filter((n) => n >= 0).map((n) => 2 * n);
      const consumer = client.consumer({ assignments, onBadRecord: 'skip' });
      const values: (number | null)[] = [];
      const take = async ({ value }: { readonly value: number | null }): Promise<void> => {
        if (values.push(value) === expected.length) await consumer.close();
      };
      const read = async (): Promise<void> => {
        if (way === 'run') await consumer.run(take);
        else if (way === 'loop') for await (const message of consumer) await take(message);
        else for await (const { messages } of consumer.batches()) for (const message of messages) await take(message);
      };
      await cluster.settle(read());
      expect(values).toEqual(expected);
    },
  );

  test('a bad record ends the loop and keeps the position, until a seek', async () => {
    const { cluster, client, assignments } = await filled('fail', ['1', '-1', '{', '2']);
    const consumer = client.consumer({ assignments });
    const next = async (): Promise<unknown> => {
      for await (const { value } of consumer) return await consumer.commit().then(() => value);
      return undefined;
    };
    expect(await cluster.settle(next())).toBe(2);
    for (let loop = 0; loop < 2; loop++)
      await expect(cluster.settle(next())).rejects.toThrow('the value at offset 1 of t/0 does not fit the schema');
    consumer.seek('t', 0, 2n);
    await expect(cluster.settle(next())).rejects.toThrow('the value at offset 2 of t/0 is not JSON');
    consumer.seek('t', 0, 3n);
    expect(await cluster.settle(next())).toBe(4);
  });
});

test.each<readonly [unknown, string]>([
  [undefined, 'the definition of a topic must be an object'],
  [{ value: {} }, 'value must be a Standard Schema or a codec'],
  [{ value: string(), jsonSchema: { value: {} } }, 'jsonSchema.value needs a schema'],
  [{ key: null, value: doubling() }, 'key must be a Standard Schema or a codec'],
  [{ value: doubling(), jsonSchema: { type: 'number' } }, 'write jsonSchema: { value: SCHEMA }'],
  [{ value: doubling(), partitions: '3' }, 'partitions must be a whole number'],
])('defineTopic: rejects %j', (definition, message) => {
  expect(() => defineTopic('t', definition as { value: StandardSchema })).toThrow(message);
});

describe('closed objects', () => {
  const A = { type: 'object', properties: { a: {} } };
  const B = { type: 'object', properties: { b: {} } };
  const TREE = { definitions: { T: { type: 'object', properties: { t: { $ref: '#/definitions/T' } } } } };
  test.each<readonly [string, object, unknown, unknown]>([
    ['an object', A, { a: { x: 1 }, x: 1 }, { a: { x: 1 } }],
    ['an array', { type: 'array', items: A }, [{ a: 1, x: 1 }, null], [{ a: 1 }, null]],
    ['a tuple', { type: 'array', items: [A, B] }, [{ b: 1 }, { b: 1 }, { x: 1 }], [{}, { b: 1 }, { x: 1 }]],
    ['a map', { type: 'object', additionalProperties: A }, { k: { x: 1 } }, { k: {} }],
    ['a union', { anyOf: [A, B, { type: 'null' }] }, { b: 1, x: 1 }, { b: 1 }],
    ['a recursion', { ...TREE, $ref: '#/definitions/T' }, { t: { t: { x: 1 } } }, { t: { t: {} } }],
    ['an open object', { ...A, additionalProperties: {} }, { x: 1 }, { x: 1 }],
    ['an intersection', { allOf: [A, B] }, { a: 1, b: 1, x: 1 }, { a: 1, b: 1, x: 1 }],
    ['a reference to itself', { $ref: '#' }, { x: 1 }, { x: 1 }],
    ['names of Object', A, JSON.parse('{"__proto__":1,"constructor":1}'), {}],
  ])('what is written of %s', (_, schema, value, written) => {
    expect(withoutUnknown({ value, output: undefined }, withClosedObjects(schema))).toEqual(written);
  });

  test('a property that the validator keeps is written', () => {
    const value = { a: 1, x: 1 };
    expect(withoutUnknown({ value, output: value }, withClosedObjects(A))).toBe(value);
  });

  test('definitions that an intersection uses stay open', () => {
    const schema = { allOf: [A, { $ref: '#/definitions/B' }], definitions: { B } };
    expect(withClosedObjects(schema)).toEqual(schema);
  });
});
