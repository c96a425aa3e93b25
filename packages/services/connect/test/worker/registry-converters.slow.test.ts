import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { registerHooks } from 'node:module';
import type { AddressInfo } from 'node:net';
import { present } from '@moldau/base';
import { startRegistry } from '@moldau/registry';
import { frame, RegistryClient, type SchemaType } from '@moldau/registry-client';
import { parseSchema } from '@moldau/schemas';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import {
  BUILT_IN_PLUGINS,
  checkConfig,
  configOf,
  type Data,
  DataError,
  DependencyError,
  LOGICAL,
  parseExactJson,
  type Schema,
  stringifyJson,
  type Value,
} from '../../src/index.ts';
import { findPlugin } from '../../src/sdk/plugin.ts';
import { eventually, readAll, TestWorker, told } from './rig.ts';
import { ROW, ROW_SCHEMA } from './typed-rows.ts';

const cluster = await startCluster();
const client = cluster.client();
const server = await startRegistry({ client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0' });
const registry = new RegistryClient({ url: server.url });
const rig = await TestWorker.start(cluster.bootstrap, { plugins: [new URL('./typed-rows.ts', import.meta.url)] });
afterAll(async () => {
  await rig.worker.close();
  await server.close();
  await cluster.close();
});

const FORMATS = ['Avro', 'Protobuf', 'JsonSchema'];
const LATEST = { 'auto.register.schemas': 'false', 'use.latest.version': 'true' };
const pluginOf = (name: string) => present(findPlugin(BUILT_IN_PLUGINS, ['converter'], name), 'the converter');
const struct = (fields: Record<string, Schema>, name?: string): Schema => ({
  type: 'struct',
  ...(name !== undefined && { name }),
  fields: Object.entries(fields).map(([field, schema]) => ({ name: field, schema })),
});

function converter(name: string, settings: Record<string, string> = {}) {
  const plugin = pluginOf(name);
  const made = plugin.create(configOf(plugin, { 'schema.registry.url': server.url, ...settings }));
  return {
    made,
    encode: async (data: Data, topic: string) => await made.encode(data, topic),
    decode: async (bytes: Uint8Array | null) => await made.decode(bytes, 'topic'),
    roundTrip: async (data: Data, topic: string) => await made.decode(await made.encode(data, topic), topic),
  };
}

/** Registers a schema, and returns a record of it as another program would write it. */
async function foreign(subject: string, type: SchemaType, json: object | string, value: unknown): Promise<Uint8Array> {
  const text = typeof json === 'string' ? json : JSON.stringify(json);
  const id = await registry.register(subject, { schemaType: type, schema: text });
  return frame(id, parseSchema({ type, text }).encode(value), type === 'PROTOBUF' ? [0] : undefined);
}

describe('registry converters', () => {
  test('a key is written only with the first version of its subject', async () => {
    const plugin = pluginOf('AvroConverter');
    const encode = async (type: 'int32' | 'int64', settings = {}) => {
      const config = configOf(plugin, { 'schema.registry.url': server.url, ...settings });
      const made = plugin.create(config, { part: 'key', signal: new AbortController().signal });
      return await made.encode({ value: type === 'int32' ? 1 : 1n, schema: { type } }, 'keyed');
    };
    const first = await encode('int32');
    expect(await encode('int32', LATEST)).toEqual(first);
    await expect(encode('int64')).rejects.toThrow('moldau schema delete keyed-key 1');
    await registry.register('keyed-key', { schema: '"long"' });
    await expect(encode('int32', LATEST)).rejects.toThrow('moldau schema delete keyed-key 1');
    expect(await encode('int32')).toEqual(first);
  });

  test('Protobuf: a time keeps all its digits, or is refused', async () => {
    const text =
      'syntax = "proto3"; import "google/protobuf/timestamp.proto"; message M { google.protobuf.Timestamp at = 1; }';
    const bytes = await foreign('fine-value', 'PROTOBUF', text, { at: '2024-01-01T00:00:00.000007Z' });
    await expect(converter('Protobuf').decode(bytes)).rejects.toThrow(/"at".*finer time.precision/);
    expect(await converter('Protobuf', { 'time.precision': 'microseconds' }).decode(bytes)).toMatchObject({
      value: { at: 1_704_067_200_000_007 },
      schema: { fields: [{ schema: { name: 'io.debezium.time.MicroTimestamp' } }] },
    });
    const { value } = await converter('Protobuf', { 'time.precision': 'nanoseconds' }).decode(bytes);
    expect(value).toEqual({ at: 1_704_067_200_000_007_000n });
  });

  test('JSON Schema: a property that is not declared is refused, unless it may be left out', async () => {
    const schema = { type: 'object', properties: { id: { type: 'integer' } } };
    const bytes = await foreign('open-value', 'JSON', schema, { id: 1, note: 'more' });
    await expect(converter('JsonSchema').decode(bytes)).rejects.toThrow('does not declare');
    const lenient = converter('JsonSchema', { 'json.fail.unknown.properties': 'false' });
    expect((await lenient.decode(bytes)).value).toEqual({ id: 1 });
  });

  test('an exact number without a schema keeps its digits in a decimal, and becomes a double in a double', async () => {
    const fields = [
      { name: 'sum', type: ['null', { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 }] },
      { name: 'share', type: 'double' },
    ];
    await foreign('exact-value', 'AVRO', { type: 'record', name: 'R', fields }, { sum: null, share: 0 });
    const value = parseExactJson('{"sum":99999999999999.99,"share":0.10000000000000001}');
    expect((await converter('Avro', LATEST).roundTrip({ value }, 'exact')).value).toEqual({
      sum: '99999999999999.99',
      share: 0.1,
    });
  });

  test.each(FORMATS)(
    '%s keeps the value and the schema of each type, and waits only for the first record',
    async (name) => {
      const { made, roundTrip } = converter(name);
      const data = { value: ROW, schema: ROW_SCHEMA };
      const { value, schema } = await roundTrip(data, `all-${name}`);
      expect(value).toEqual(ROW);
      // Protobuf adds zero values as defaults, and each of its messages is optional.
      const isMessage = (part: Schema): boolean => part.type === 'struct' || part.name?.startsWith('org.') === true;
      const fields = ROW_SCHEMA.fields.map((field) => ({
        ...field,
        schema: { ...field.schema, ...(isMessage(field.schema) && { optional: true }) },
      }));
      if (name === 'Protobuf') expect(schema).toMatchObject({ ...ROW_SCHEMA, fields });
      else expect(schema).toEqual(ROW_SCHEMA);
      const bytes = made.encode({ value: ROW, schema: structuredClone(ROW_SCHEMA) }, `all-${name}`);
      expect(bytes instanceof Uint8Array && made.decode(bytes, '')).toEqual({ value, schema });
    },
  );

  test.each(FORMATS)('%s writes primitives and defaults, and rejects what does not fit', async (name) => {
    const { roundTrip, encode, decode } = converter(name);
    const schema = struct({ a: { type: 'int8', optional: true, default: 1 } });
    expect((await roundTrip({ value: 'text' }, `text-${name}`)).value).toBe('text');
    expect((await roundTrip({ value: { a: null }, schema }, `a-${name}`)).value).toEqual({ a: 1 });
    const keeping = converter(name, { 'ignore.default.for.nullables': 'true' });
    expect((await keeping.roundTrip({ value: { a: null }, schema }, `a-${name}`)).value).toEqual({ a: null });
    await expect(encode({ value: { a: 128 }, schema }, `a-${name}`)).rejects.toThrow(
      'Field "a": The number does not fit',
    );
    await expect(encode({ value: { a: 1 } }, `a-${name}`)).rejects.toThrow('The value has no schema');
    await expect(encode({ value: true }, `text-${name}`)).rejects.toThrow('The registry rejected the schema');
    await expect(decode(Buffer.from('plain'))).rejects.toThrow('do not begin with 0');
    await expect(decode(frame(99_999, Uint8Array.of(0)))).rejects.toThrow(DataError);
    expect(await decode(null)).toEqual({ value: null });
  });

  test("the Avro schema has the layout of Confluent's converter", async () => {
    const schema = struct({
      a: { type: 'int16', optional: true },
      b: { type: 'int32', name: LOGICAL.date, version: 1 },
    });
    await converter('Avro').encode({ value: { a: null, b: 0 }, schema }, 'layout');
    expect(JSON.parse((await registry.version('layout-value', 1)).schema)).toEqual({
      type: 'record',
      name: 'ConnectDefault',
      namespace: 'io.confluent.connect.avro',
      fields: [
        { name: 'a', type: ['null', { type: 'int', 'connect.type': 'int16' }], default: null },
        { name: 'b', type: { type: 'int', 'connect.version': 1, 'connect.name': LOGICAL.date, logicalType: 'date' } },
      ],
    });
  });

  test("a decimal and a default have the attributes of Confluent's converter, in its order", async () => {
    const schema = struct({
      a: { type: 'bytes', name: LOGICAL.decimal, version: 1, parameters: { scale: '2' } },
      b: { type: 'string', name: 'n.Enum', version: 1, optional: true, default: 'x' },
    });
    await converter('Avro').encode({ value: { a: '1', b: null }, schema }, 'order');
    const { schema: text } = await registry.version('order-value', 1);
    expect(text).toContain(
      `{"type":"bytes","scale":2,"precision":64,"connect.version":1,"connect.parameters":{"scale":"2"},"connect.name":"${LOGICAL.decimal}","logicalType":"decimal"}`,
    );
    expect(text).toContain(
      '[{"type":"string","connect.version":1,"connect.default":"x","connect.name":"n.Enum"},"null"],"default":"x"',
    );
  });

  test('use.schema.id selects the schema, and a wrong id is not the fault of a record', async () => {
    const fixed = (id: number) => converter('Avro', { 'auto.register.schemas': 'false', 'use.schema.id': String(id) });
    const id = await registry.register('fixed-value', { schema: '"int"' });
    await registry.register('fixed-value', { schema: '"double"' });
    expect(await fixed(id).encode({ value: 1 }, 'fixed')).toEqual(frame(id, Uint8Array.of(2)));
    await expect(fixed(id).encode({ value: 'x' }, 'fixed')).rejects.toThrow(DataError);
    for (const wrong of [99_999, await registry.register('fixed-json', { schemaType: 'JSON', schema: 'true' })])
      await expect(fixed(wrong).encode({ value: 1 }, 'fixed')).rejects.toMatchObject({
        name: 'DependencyError',
        retriable: false,
      });
  });

  test.each([
    ['wrapper.for.nullables', 'true', '  google.protobuf.Int32Value a = 1;', null],
    ['optional.for.nullables', 'true', '  optional int32 a = 1;', null],
    ['optional.for.nullables', 'false', '  int32 a = 1;', 0],
  ])('with %s=%s an optional scalar is%s', async (setting, flag, line, absent) => {
    const { roundTrip } = converter('Protobuf', { [setting]: flag });
    const [schema, topic] = [struct({ a: { type: 'int32', optional: true } }), `${setting}-${flag}`];
    expect((await roundTrip({ value: { a: null }, schema }, topic)).value).toEqual({ a: absent });
    expect((await roundTrip({ value: { a: 0 }, schema }, topic)).value).toEqual({ a: 0 });
    expect((await registry.version(`${topic}-value`, 1)).schema).toContain(line);
  });

  test('a value that the registered schema would change is rejected', async () => {
    const fields = [
      { name: 'at', type: { type: 'long', logicalType: 'local-timestamp-millis' }, default: 0 },
      { name: 'blob', type: 'bytes', default: '' },
      { name: 'tags', type: { type: 'map', values: 'int' }, default: {} },
    ];
    await registry.register('changed-value', { schema: JSON.stringify({ type: 'record', name: 'R', fields }) });
    const write = (name: string, value: Value, own?: Schema) =>
      converter('Avro', LATEST).roundTrip(
        { value: { [name]: value }, schema: own && struct({ [name]: own }) },
        'changed',
      );
    expect((await write('at', 5, { type: 'int64', name: LOGICAL.timestamp })).value).toMatchObject({ at: 5 });
    await expect(write('at', 5, { type: 'int32', name: LOGICAL.date })).rejects.toThrow('The value is a date');
    await expect(write('blob', 'text', { type: 'string' })).rejects.toThrow('Field "blob": ');
    await expect(write('tags', new Map([['a', 1]]))).rejects.toThrow('but found a Map');
    const schema = struct({ a: { type: 'map', keys: { type: 'string' }, values: { type: 'int32', optional: true } } });
    await expect(
      converter('Protobuf').encode({ value: { a: new Map([['x', null]]) }, schema }, 'nulls'),
    ).rejects.toThrow('A map cannot hold null');
  });

  test('an Avro default that Connect cannot hold does not make the records bad', async () => {
    const fields = [
      { name: 'a', type: { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 }, default: '' },
    ];
    const bytes = await foreign('f0', 'AVRO', { type: 'record', name: 'R', fields }, { a: '1.50' });
    expect((await converter('Avro').decode(bytes)).value).toEqual({ a: '1.50' });
  });

  test('code that cannot be loaded is not the fault of a record', async () => {
    const hooks = registerHooks({
      resolve: (specifier, context, next) => next(specifier === './avro.ts' ? './gone.ts' : specifier, context),
    });
    try {
      await expect(converter('Avro').encode({ value: 1 }, 'gone')).rejects.toThrow(DependencyError);
    } finally {
      hooks.deregister();
    }
  });

  test('strategies name the subject, and invalid names are scrubbed on request', async () => {
    const data = {
      value: { 'a b': 1 },
      schema: { ...struct({ 'a b': { type: 'int32' } }, 'n.Named'), optional: true },
    };
    await expect(converter('Avro').encode(data, 'named')).rejects.toThrow('Set scrub.invalid.names=true');
    for (const strategy of ['io.confluent.kafka.serializers.subject.RecordNameStrategy', 'TopicRecordNameStrategy']) {
      const { roundTrip } = converter('Avro', {
        'value.subject.name.strategy': strategy,
        'scrub.invalid.names': 'true',
      });
      expect((await roundTrip(data, 'named')).value).toEqual({ a_b: 1 });
    }
    expect(await registry.subjects()).toEqual(expect.arrayContaining(['n.Named', 'named-n.Named']));
  });

  test('with use.latest.version the value takes the form of the registered schema', async () => {
    const fields = [
      { name: 'kind', type: { type: 'enum', name: 'Kind', symbols: ['A', 'B'] } },
      { name: 'at', type: { type: 'long', logicalType: 'timestamp-micros' }, default: 5 },
      { name: 'either', type: ['null', 'int', 'string'], default: null },
    ];
    const bytes = await foreign(
      'latest-value',
      'AVRO',
      { type: 'record', name: 'R', fields },
      { kind: 'A', either: 'x' },
    );
    const { roundTrip, encode, decode } = converter('Avro', LATEST);
    const read = await decode(bytes);
    expect(read.value).toEqual({ kind: 'A', at: 5, either: { int: null, string: 'x' } });
    expect(await encode(read, 'latest')).toEqual(bytes);
    for (const schema of [undefined, struct({ kind: { type: 'string' } })])
      expect((await roundTrip({ value: { kind: 'B' }, schema }, 'latest')).value).toEqual({
        kind: 'B',
        at: 5,
        either: null,
      });
    const rejected = (name: string, schema: Schema, value: Value) =>
      encode({ value: { [name]: value }, schema: struct({ [name]: schema }) }, 'latest');
    await expect(rejected('at', { type: 'int64', name: LOGICAL.timestamp }, 1)).rejects.toThrow(
      'has a timestamp-micros',
    );
    await expect(rejected('more', { type: 'int32' }, 1)).rejects.toThrow(
      'Field "more": The schema in the registry lacks',
    );
    await expect(
      converter('Avro', { 'auto.register.schemas': 'false' }).encode({ value: 1 }, 'latest'),
    ).rejects.toThrow(DataError);
    expect(await registry.versions('latest-value')).toEqual([1]);
  });

  test('schemas of other programs are read, and those that Connect cannot describe give plain values', async () => {
    const proto = 'syntax = "proto3"; message A { uint32 n = 1; oneof o { string s = 2; E e = 3; } enum E { X = 0; } }';
    const message = await foreign('f1', 'PROTOBUF', proto, { n: 2 ** 32 - 1, e: 'X' });
    expect((await converter('Protobuf').decode(message)).value).toEqual({ n: 2 ** 32 - 1, s: null, e: 'X' });
    await expect(converter('Avro').decode(message)).rejects.toThrow('has the type PROTOBUF');

    const object = { type: 'object', properties: { a: { type: 'integer' }, b: { enum: ['x'] } }, required: ['a'] };
    expect(await converter('JsonSchema').decode(await foreign('f2', 'JSON', object, { a: 1 }))).toEqual({
      value: { a: 1, b: null },
      schema: struct({ a: { type: 'int64' }, b: { type: 'string', optional: true } }),
    });
    const list = { type: 'record', name: 'List', fields: [{ name: 'next', type: ['null', 'List'] }] };
    const value = { next: { next: null } };
    expect(await converter('Avro').decode(await foreign('f3', 'AVRO', list, value))).toEqual({ value });
    expect(await converter('JsonSchema').decode(await foreign('f4', 'JSON', {}, value))).toEqual({ value });
  });

  test('a wrong setting is found before a task starts', () => {
    const problems = (settings: Record<string, string>) =>
      Object.keys(checkConfig(pluginOf('Avro'), settings).problems);
    expect(problems({ 'schema.registry.url': 'ftp://host' })).toEqual(['schema.registry.url']);
    expect(problems({ 'basic.auth.user.info': 'ann', 'key.subject.name.strategy': 'Other' })).toEqual([
      'schema.registry.url',
      'basic.auth.user.info',
      'key.subject.name.strategy',
    ]);
  });
});

// Each task starts a thread and is restarted, which is slow on a busy machine.
describe('registry converters in a worker', { timeout: 180_000 }, () => {
  const ROWS = [0, 1, 2].map((key) => stringifyJson([key, ROW]));
  const settingsFor = (url: string, more = {}) => ({
    'key.converter': 'io.confluent.connect.protobuf.ProtobufConverter',
    'key.converter.schema.registry.url': url,
    'value.converter': 'io.confluent.connect.avro.AvroConverter',
    'value.converter.schema.registry.url': url,
    'errors.tolerance': 'all',
    'errors.retry.delay.max.ms': 50,
    ...more,
  });

  /** Stands before the registry. It breaks connections, answers with a status, or passes requests on. */
  async function gate() {
    const state: { mode: 'down' | 'up' | number; logins: Set<string | undefined> } = {
      mode: 'down',
      logins: new Set(),
    };
    const proxy = createServer((incoming, response) => {
      state.logins.add(incoming.headers.authorization);
      if (state.mode === 'down') incoming.socket.destroy();
      else if (state.mode !== 'up') response.writeHead(state.mode).end();
      else {
        // The registry may close a kept connection just when it is used again.
        const options = { method: incoming.method, headers: { 'content-type': 'application/json' }, agent: false };
        incoming.pipe(
          request(server.url + incoming.url, options, (answer) =>
            answer.pipe(response.writeHead(answer.statusCode ?? 500)),
          ).on('error', (error) => response.destroy(error)),
        );
      }
    }).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    return { state, url, [Symbol.dispose]: () => proxy.close().closeAllConnections() };
  }

  test('an outage of the registry skips no record, and a bad record becomes a dead letter', async () => {
    using door = await gate();
    const settings = settingsFor(door.url, { 'value.converter.basic.auth.user.info': 'ann:se:cret' });
    await client.admin().createTopics([{ name: 'rows', partitions: 1 }]);
    await rig.put('source', { 'connector.class': 'Rows', topic: 'rows', ...settings });
    await eventually(async () =>
      expect((await rig.get('/connectors/source/tasks/0/status')).note).toMatch(/^waiting .*registry/),
    );
    expect((await rig.tasks('source', 'RESTARTING'))[0]?.trace).toContain('cannot use the schema registry');
    door.state.mode = 'up';
    await rig.offsets('source', { isDone: true });
    expect(await registry.subjects({ subjectPrefix: 'rows-' })).toEqual(['rows-key', 'rows-value']);
    expect(door.state.logins).toContain(`Basic ${btoa('ann:se:cret')}`);

    await using producer = client.producer();
    await producer.send('rows', { value: Buffer.from('plain') });
    door.state.mode = 503;
    await rig.put('sink', {
      'connector.class': 'Tell',
      topics: 'rows',
      'errors.deadletterqueue.topic.name': 'dead',
      ...settings,
    });
    await rig.tasks('sink', 'RESTARTING');
    door.state.mode = 'up';
    await rig.offsets('sink', { kafka_offset: 4 });
    await eventually(() => expect(told('sink')).toEqual(ROWS));
    expect((await readAll(client, 'dead')).map(({ value }) => value)).toEqual(['plain']);
  });

  test('a token is sent instead of a password', async () => {
    using door = await gate();
    door.state.mode = 'up';
    const login = { 'schema.registry.url': door.url, 'bearer.auth.token': 't.1', 'basic.auth.user.info': 'ann:x' };
    expect((await converter('Avro', login).roundTrip({ value: 'a' }, 'token')).value).toBe('a');
    expect([...door.state.logins]).toEqual(['Bearer t.1']);
  });

  test('a rejected login fails the task, also if errors are tolerated', async () => {
    using door = await gate();
    door.state.mode = 401;
    await rig.put('refused', { 'connector.class': 'Rows', topic: 'refused', ...settingsFor(door.url) });
    expect((await rig.tasks('refused', 'FAILED'))[0]?.trace).toContain(
      'Check schema.registry.url, the login and its rights',
    );
    await rig.offsets('refused');
  });
});
