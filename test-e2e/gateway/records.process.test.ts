import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { type Client, string } from '@moldau/client';
import { gatewayApp } from '@moldau/gateway';
import { type Registry, startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { type Cluster, startCluster } from '@moldau/testing';
import { Validator } from '@seriousme/openapi-schema-validator';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { until } from '../support/until.ts';
import { type Api, type Json, startApi, valuesOf } from './api.ts';

const LINES = { 'content-type': 'application/x-ndjson' };
let cluster: Cluster;
let client: Client;
let registry: Registry;
let api: Api;
/** A second gateway, over the Kafka protocol. */
let other: Api;
let topics = 0;

beforeAll(async () => {
  cluster = await startCluster({ settings: { 'group.initial.rebalance.delay.ms': 0 } });
  client = cluster.client();
  registry = await startRegistry({ client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0' });
  api = await startApi({ client: { bootstrap: cluster.bootstrap }, registry: { url: registry.url } });
  other = await startApi({ client: { bootstrap: cluster.kafka.map((address) => `kafka://${address}`) } });
});

afterAll(async () => {
  await Promise.all([api.close(), other.close(), registry.close()]);
  await cluster.close();
});

async function newTopic(partitions = 1, configs: Record<string, string> = {}) {
  const name = `topic-${++topics}`;
  // Some records have old timestamps.
  await cluster.createTopic(name, { partitions, configs: { 'retention.ms': '-1', ...configs } });
  return { name, write: `/topics/${name}/records`, read: `/topics/${name}/partitions/0/records` };
}

describe('gateway produce', () => {
  test('a record keeps its key, headers, partition, timestamp and every digit', async () => {
    const { name, write } = await newTopic(2);
    const value = '{"id": 9007199254740993, "price": 1.10}';
    const body = `{"key":"ü","value":${value},"headers":{"__proto__":"a","none":null},"partition_id":1,"timestamp":5}`;
    expect((await api.post(`${write}?header=via%3Dx%3D1`, body)).json).toEqual({
      partition_id: 1,
      offset: 0,
      timestamp: 5,
    });
    const read = await other.get(`/topics/${name}/partitions/1/records`);
    expect(read.text).toContain(`"data":${value}`);
    expect(read.json).toMatchObject({ next_offset: 1, end_offset: 1, records: [{ key: { data: 'ü' }, timestamp: 5 }] });
    const headers = read.json.records[0].headers.map((each: Json) => [each.name, each.value?.data]);
    expect(headers).toEqual([
      ['via', 'x=1'],
      ['__proto__', 'a'],
      ['none', undefined],
    ]);
  });

  test('each kind of body and each format gives the bytes that it names', async () => {
    const { write, read } = await newTopic();
    await api.post(write, { value: 'a' });
    await api.post(`${write}?value_format=json`, { value: 'a' });
    await api.post(`${write}?value_format=base64`, { value: '/wA=' });
    await api.post(`${write}?value_format=hex`, { value: 'FF01' });
    await api.post(`${write}?key=k`, Uint8Array.of(0, 255), { 'content-type': 'application/octet-stream' });
    await api.post(write, { value: null });
    await api.post(write, gzipSync('{"value":"z"}'), { 'content-encoding': 'gzip' });
    await api.post(write, Buffer.from('\ufeff{"value":"é"}\r\n\r\n{"value":1}'), LINES);
    const values = valuesOf(await api.get(`${read}?value_format=hex`));
    expect(values).toEqual(['61', '226122', 'ff00', 'ff01', '00ff', null, '7a', 'c3a9', '31']);
  });

  test('a bad record of a list fails alone', async () => {
    const { write, read } = await newTopic(1, { 'max.message.bytes': '2000' });
    const records = [
      { value: 'a' },
      { valeu: 1 },
      { value: 'x'.repeat(3000) },
      { value: 1, partition_id: 7 },
      { value: 'b' },
    ];
    const { status, json } = await api.post(write, records);
    expect(status).toBe(207);
    expect(json.records.map((each: Json) => each.offset ?? each.error_code)).toEqual([0, 400, 413, 400, 1]);
    expect(valuesOf(await api.get(read))).toEqual(['a', 'b']);
  });

  test('a record that the brokers reject does not fail its neighbours', async () => {
    const { write } = await newTopic(1, { 'cleanup.policy': 'compact' });
    const { json } = await api.post(write, [{ key: 'a', value: 1 }, { value: 2 }, { key: 'c', value: 3 }]);
    expect(json.records.map((each: Json) => each.offset ?? each.error_code)).toEqual([0, 422, 1]);
  });

  test('each rejection has its status and says what to do', async () => {
    const { write, read } = await newTopic();
    const rejections = await Promise.all([
      api.post('/topics/missing/records', [{ value: 1 }]),
      api.post('/topics/missing/records', '{"value":1}', LINES),
      api.post('/topics/a%2Fb/records', { value: 1 }),
      api.post(write, '{"value":'),
      api.post(write, { key: 1 }),
      api.post(write, 'value=1', { 'content-type': 'application/x-www-form-urlencoded' }),
      api.post(`${write}?value_format=base64`, { value: 'a b' }),
      api.post(`${write}?partition=1`, { value: 1 }),
      api.post(write, Array(10_001).fill({ value: 1 })),
      api.post(write, gzipSync(Buffer.alloc(9 * 1024 * 1024, ' ')), { 'content-encoding': 'gzip' }),
      other.post(`${write}?value_format=schema`, { value: 1 }),
      api.post(`${write}?value_format=schema`, { value: 1 }),
      api.get(`${read}?offset=5`),
      api.get(`${read}?offset=-1`),
      api.get(read.replace('/0/', '/3/')),
      other.get('/topics/missing/partitions/0/records'),
    ]);
    expect(
      rejections.map(({ status, json }) => `${status} ${json.message}`.replaceAll(/topic-\d+/g, 'T')),
    ).toMatchInlineSnapshot(`
      [
        "404 topic missing does not exist: create it, or check its name",
        "404 topic missing does not exist: create it, or check its name",
        "404 topic a/b does not exist: create it, or check its name",
        "400 the text is not valid JSON at character 10: check its quotes and brackets",
        "400 the record has no "value": to delete a key, write null",
        "415 the Content-Type must be one of application/json, application/x-ndjson, application/jsonl, application/octet-stream, text/plain",
        "422 the value is not base64: check it, or choose another format",
        "400 the query parameter "partition" is unknown: this path has key, partition_id, timestamp, header, key_format, key_subject, key_schema_id, key_message, value_format, value_subject, value_schema_id, value_message, header_format",
        "413 the body has more than 10000 records: send fewer, or JSON lines to /records without Idempotency-Key",
        "413 the body has more than 8388608 bytes: send less in one request",
        "501 the value needs a schema: start this server with --registry URL",
        "422 Subject "T-value" not found. Check its name.",
        "416 partition 0 of topic T can be read from the offsets 0 to 0, not 5: use one of them, earliest or latest",
        "400 the query is not valid: offset must be a whole number from 0 to 9007199254740991",
        "404 topic T has partitions 0 to 0, not 3",
        "404 topic missing does not exist: create it, or check its name",
      ]
    `);
    expect(valuesOf(await api.get(read))).toEqual([]);
  });

  test('JSON lines are answered while the request is open, and a bad line fails alone', async () => {
    const { write } = await newTopic();
    const request = api.open('POST', write, LINES);
    request.write('{"value":1}\n');
    const [response] = await once(request, 'response');
    const responses = createInterface(response)[Symbol.asyncIterator]();
    const next = async (): Promise<Json> => JSON.parse((await responses.next()).value ?? '');
    expect(await next()).toMatchObject({ offset: 0 });
    request.end('{"value":\n{"value":3}');
    expect([await next(), await next()]).toMatchObject([{ code: 'INVALID_JSON' }, { offset: 1 }]);
  });

  test('a long stream keeps its order', async () => {
    const { write, read } = await newTopic();
    const count = 12_000;
    const { lines } = await api.post(
      write,
      Array.from({ length: count }, (_, at) => `{"value":"${at}"}\n`).join(''),
      LINES,
    );
    expect(lines.filter(({ offset }, at) => offset === at)).toHaveLength(count);
    expect(valuesOf(await api.get(`${read}?offset=11999`))).toEqual(['11999']);
  });

  test.for([
    ['AVRO', '{"type":"record","name":"O","fields":[{"name":"id","type":"long"}]}', ''],
    ['JSON', '{"type":"object","properties":{"id":{"type":"integer"}}}', ''],
    ['PROTOBUF', 'syntax = "proto3"; package a; message X {} message O { int64 id = 1; }', '&value_message=O'],
  ] as const)('a value is encoded by the latest %s schema of its topic', async ([schemaType, schema, query]) => {
    const { name, write, read } = await newTopic();
    const id = await new RegistryClient({ url: registry.url }).register(`${name}-value`, { schemaType, schema });
    const body = '[{"value":{"id":9007199254740993}},{"value":{"id":true}}]';
    const { json } = await api.post(`${write}?value_format=schema${query}`, body);
    expect(json.records).toMatchObject([{ offset: 0 }, { error_code: 422, message: expect.stringContaining('$.id') }]);
    const page = await api.get(read);
    expect(page.json.records[0].value.schema_id).toBe(id);
    expect(page.text).toMatch(/"data":\{"id":"?9007199254740993"?\}/);
  });

  test('a key gets a later version of its schema only if the request names it', async () => {
    const { name, write } = await newTopic();
    const schemas = new RegistryClient({ url: registry.url });
    const send = (query: string) => api.post(`${write}?${query}`, '{"key":1,"value":2}');
    await schemas.register(`${name}-key`, { schema: '"int"' });
    expect((await send('key_format=schema')).json).toMatchObject({ offset: 0 });
    const key = { type: 'AVRO', schema: '"long"', data: 1 };
    const typed = await api.post(
      `/v3/clusters/${(await client.admin().describeCluster()).clusterId}${write}`,
      JSON.stringify({ key }),
    );
    expect(typed.text).toContain(`moldau schema delete ${name}-key 1`);
    const id = await schemas.register(`${name}-key`, { schema: '"long"' });
    expect((await send('key_format=schema')).text).toContain(`moldau schema delete ${name}-key 1`);
    expect((await send(`key_schema_id=${id}`)).json).toMatchObject({ offset: 1 });
  });

  test("Confluent's v3 takes objects one after the other, and reports each", async () => {
    const { name, read } = await newTopic();
    const schema = JSON.stringify({ type: 'record', name: 'U', fields: [{ name: 'a', type: ['null', 'string'] }] });
    const records = [
      {
        partition_id: 0,
        headers: [{ name: 'h', value: btoa('v') }],
        key: { type: 'BINARY', data: btoa('}') },
        value: { type: 'JSON', data: { name: '}"{' } },
        timestamp: '2021-02-05T19:14:42Z',
      },
      { value: { type: 'AVRO', schema, data: { a: { string: 'x' } } } },
      { value: { data: { a: 1 } } },
      { value: { schema_version: 1, data: { a: null } } },
      { key: { type: 'STRING', data: 'k' } },
    ];
    const body = `${records.map((record) => JSON.stringify(record, null, 1)).join(' ')} {"value"`;
    const { clusterId } = await client.admin().describeCluster();
    const { lines } = await api.post(`/v3/clusters/${clusterId}/topics/${name}/records`, body);
    expect(lines.map(({ error_code }) => error_code)).toEqual([200, 200, 422, 200, 200, 400]);
    expect(lines[0]).toEqual({
      error_code: 200,
      cluster_id: clusterId,
      topic_name: name,
      partition_id: 0,
      offset: 0,
      timestamp: '2021-02-05T19:14:42.000Z',
      key: { type: 'BINARY', size: 1 },
      value: { type: 'JSON', size: expect.any(Number) },
    });
    expect(lines[1].value).toMatchObject({ type: 'AVRO', subject: `${name}-value`, schema_version: 1 });
    expect(valuesOf(await api.get(read))).toEqual([{ name: '}"{' }, { a: 'x' }, { a: null }, null]);
    expect((await api.post(`/v3/clusters/another/topics/${name}/records`, {})).status).toBe(404);
  });
});

describe('gateway beside the REST Proxy', () => {
  const avro = (type: unknown) => ({
    type: 'AVRO',
    schema: JSON.stringify({ type: 'record', name: 'R', fields: [{ name: 'f', type }] }),
  });
  const decimal = { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 };

  /** Returns the report of one value, with its payload in hex. */
  async function written(value: object, query = '', by = api) {
    const { name, read } = await newTopic();
    const { json } = await by.post(`/v3/clusters/-/topics/${name}/records${query}`, { value });
    const [hex] = valuesOf(await api.get(`${read}?value_format=hex`));
    return { ...json, payload: String(hex).slice(10) };
  }

  test.for([
    ['abcd', 'bytes', '0861626364', '0669b71d'],
    ['09', decimal, '043039', '040384'],
  ])('%s has the bytes of the named encoding, and is refused without one', async ([f, type, confluent, readable]) => {
    const value = { ...avro(type), data: { f } };
    expect(await written(value)).toMatchObject({
      error_code: 422,
      message: expect.stringContaining('encoding=confluent'),
    });
    expect(await written(value, '?encoding=confluent')).toMatchObject({ payload: confluent });
    const proxy = await startApi({
      client: { bootstrap: cluster.bootstrap },
      registry: { url: registry.url },
      v3Encoding: 'confluent',
    });
    onTestFinished(() => proxy.close());
    expect(await written(value, '', proxy)).toMatchObject({ payload: confluent });
    expect(await written(value, '?encoding=readable', proxy)).toMatchObject({ payload: readable });
  });

  test('a value that only the other encoding reads is rejected with its name, and a plain one is written', async () => {
    expect(await written({ ...avro('bytes'), data: { f: 'ÿ!' } })).toMatchObject({
      error_code: 422,
      message: expect.stringContaining('encoding=confluent'),
    });
    expect(await written({ ...avro('string'), data: { f: 'a' } })).toMatchObject({ payload: '0261' });
  });

  test('a batch reports each entry by its id, and writes nothing if the ids are wrong', async () => {
    const { name, read } = await newTopic();
    const path = `/v3/clusters/-/topics/${name}/records:batch?encoding=confluent`;
    for (const entries of [[], [{}], [{ id: 'a' }, { id: 'a' }]])
      expect((await api.send('POST', path, { body: { entries } })).status).toBe(400);
    const last = JSON.stringify({ id: 'c', value: { ...avro('bytes'), data: { f: 'abcd' } } });
    const body = `{"entries": [{"id":"a","value":{"type":"JSON","data":1.10}}, {"id":"b","vaule":{}}, ${last}]}`;
    expect(await api.post(path, body)).toMatchObject({
      status: 207,
      json: {
        successes: [
          { id: 'a', offset: 0 },
          { id: 'c', offset: 1 },
        ],
        failures: [{ id: 'b', error_code: 400 }],
      },
    });
    expect(valuesOf(await api.get(`${read}?value_format=hex`))).toEqual([
      '312e3130',
      expect.stringMatching(/0861626364$/),
    ]);
  });

  test.for([
    ['/partitions/0/offset?offset_type=earliest_and_latest', 200],
    ['?include_authorized_operations=false', 200],
    ['?include_authorized_operations=true', 400],
  ] as const)('a topic answers %s with %i', async ([rest, status]) => {
    expect((await api.get(`/v3/clusters/-/topics/${(await newTopic()).name}${rest}`)).status).toBe(status);
  });

  test('a FieldMask is a string', async () => {
    const schema =
      'syntax = "proto3"; import "google/protobuf/field_mask.proto"; message M { google.protobuf.FieldMask f = 1; }';
    expect(await written({ type: 'PROTOBUF', schema, data: { f: 'a,b' } })).toMatchObject({
      payload: '000a060a01610a0162',
    });
  });

  test.for([
    ['POST /topics/t', 'POST /topics/{topic}/records'],
    ['POST /topics/t/partitions/0', 'partition_id'],
    ['GET /topics', 'GET /v3/clusters/{cluster_id}/topics'],
    ['GET /topics/t', '{topic_name}'],
    ['GET /topics/t/partitions', '/partitions'],
    ['GET /topics/t/partitions/0', '{partition_id}'],
    ['GET /topics/t/partitions/0/offsets', '/offset'],
    ['GET /brokers', '/brokers'],
    ['POST /consumers/g', '/poll'],
    ['DELETE /consumers/g/instances/i', 'DELETE /groups'],
    ['GET /consumers/g/instances/i/records', '/poll'],
    ['POST /consumers/g/instances/i/subscription', '/poll'],
    ['POST /consumers/g/instances/i/offsets', '/ack'],
    ['GET /consumers/g/instances/i/offsets', '/lags'],
    ['POST /consumers/g/instances/i/positions', 'offsets:reset'],
    ['POST /consumers/g/instances/i/positions/end', 'offsets:reset'],
    ['POST /consumers/g/instances/i/assignments', '/records'],
    ['GET /consumers/g/instances/i/assignments', '/assignments'],
  ] as const)('%s answers with the route that replaces it', async ([line, part]) => {
    const [method = '', path = ''] = line.split(' ');
    const { error_code, message } = JSON.parse((await api.send(method, path)).text);
    expect([error_code, message]).toEqual([404, expect.stringContaining(part)]);
    const [, verb = '', route = ''] = /use ([A-Z]+) (\S+)/.exec(message) ?? [];
    expect(api.document.paths).toHaveProperty([route, verb.toLowerCase()]);
  });
});

describe('gateway Idempotency-Key', () => {
  const key = (name: string) => ({ 'idempotency-key': name });

  test('repetitions at the same time, at two gateways and after a restart write once', async () => {
    const { write, read } = await newTopic();
    const body = [{ value: 'a' }, { value: 'b' }];
    const replies = await Promise.all(
      [api, other, api, other, api, other].map((each) => each.post(write, body, key('k'))),
    );
    const later = await startApi({ client: { bootstrap: cluster.bootstrap } });
    onTestFinished(later.close);
    replies.push(await later.post(write, body, key('k')));
    expect(new Set(replies.map((reply) => `${reply.status} ${reply.text}`)).size).toBe(1);
    expect(replies.filter(({ headers }) => headers['idempotent-replayed'] !== 'true')).toHaveLength(1);
    expect((await later.post(write, [{ value: 'c' }], key('k'))).json.code).toBe('IDEMPOTENCY_KEY_REUSED');
    expect((await later.post(`${write}?key=x`, body, key('k'))).status).toBe(422);
    expect(valuesOf(await api.get(read))).toEqual(['a', 'b']);
  });

  test('a request that wrote nothing leaves its key free, and each topic has its own keys', async () => {
    const { write, read } = await newTopic();
    expect((await api.post(write, { value: 1, partition_id: 9 }, key('k'))).status).toBe(400);
    expect((await other.post(write, '{"value":"a"}\n', { ...LINES, ...key('k') })).json).toMatchObject({ offset: 0 });
    expect((await api.post(write, '{"value":"a"}\n', { ...LINES, ...key('k') })).json).toMatchObject({ offset: 0 });
    expect(valuesOf(await api.get(read))).toEqual(['a']);
  });

  test('a claim without a receipt, as after a crash, lets no repetition write', async () => {
    const { write, read } = await newTopic();
    const at = 'latest' as const;
    await api.post(write, { value: 'first' }, key('opens the log'));
    const [end] = await client.admin().listOffsets([{ topic: '_moldau-idempotency', partition: 0, at }]);
    await api.post(write, { value: 1, partition_id: 9 }, key('k'));
    const assignments = [{ topic: '_moldau-idempotency', from: end?.offset ?? 0n }];
    await using consumer = client.consumer({ assignments, key: string() });
    const claim = (await consumer[Symbol.asyncIterator]().next()).value;
    await using producer = client.producer({ key: string() });
    await producer.send('_moldau-idempotency', { key: claim.key, value: null, timestamp: Date.now() - 600_000 });
    expect((await other.post(write, { value: 1, partition_id: 9 }, key('k'))).json).toMatchObject({
      error_code: 409,
      code: 'OUTCOME_UNKNOWN',
    });
    expect(valuesOf(await api.get(read))).toEqual(['first']);
  });
});

describe('gateway read', () => {
  test('pages follow one another, and begin at an offset, a time or the end', async () => {
    const { write, read } = await newTopic();
    await api.post(
      write,
      ['a', 'b', 'c'].map((value, at) => ({ value, timestamp: 1000 * at })),
    );
    const pages = await Promise.all(
      [
        'max_records=2',
        'offset=2',
        'max_bytes=1',
        'timestamp=500',
        'timestamp=9000',
        'offset=latest',
        'offset=3&wait_ms=30',
      ].map(async (query) => {
        const reply = await api.get(`${read}?${query}`);
        return `${valuesOf(reply).join('')} ${reply.json.next_offset}`;
      }),
    );
    expect(pages).toEqual(['ab 2', 'c 3', 'a 1', 'bc 3', ' 3', ' 3', ' 3']);
  });

  test('a long poll ends with the first record', async () => {
    const { write, read } = await newTopic();
    const polled = other.get(`${read}?wait_ms=60000`);
    await until('the poll waits', async () => (await other.metric('moldau_gateway_reads')) === 1);
    await api.post(write, { value: 'a' });
    expect(valuesOf(await polled)).toEqual(['a']);
  });

  test('aborted records are read only on request, and the markers of transactions are passed', async () => {
    const { name, read } = await newTopic();
    await using producer = client.producer({ transactionalId: name, value: string() });
    await producer.transaction((transaction) => transaction.send(name, { value: 'kept' }));
    const aborted = producer.transaction(async (transaction) => {
      await transaction.send(name, { value: 'aborted' });
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    await until('both have ended', async () => (await api.get(`${read}?offset=latest`)).json.next_offset === 4);
    for (const each of [api, other]) {
      const committed = await each.get(read);
      expect([valuesOf(committed), committed.json.next_offset]).toEqual([['kept'], 4]);
      expect((await each.get(`${read}?offset=1`)).json).toEqual({ records: [], next_offset: 4, end_offset: 4 });
      expect(valuesOf(await each.get(`${read}?isolation=read_uncommitted`))).toEqual(['kept', 'aborted']);
    }
  });

  test('events continue after Last-Event-ID, also that of a stream which got no record', async () => {
    const { write, read } = await newTopic();
    await api.post(write, { value: 'old' });
    const first = api.listen(`${read}?offset=latest`);
    await until('the stream has an id', () => first.text.includes('id: 0\n\n'));
    first.close();
    await api.post(write, { value: '{\n"a":\r\n1}' });
    const second = other.listen(`${read}?offset=latest`, { 'last-event-id': '0' });
    await api.post(write, { value: 'x\n\ndata: y' });
    await until('both records have come', () => /id: 2\n.*\n\n/.test(second.text));
    second.close();
    const events = [...second.text.matchAll(/^data: (.*)$/gm)].map(([, data = '']) => JSON.parse(data).value.data);
    expect(events).toEqual([{ a: 1 }, 'x\n\ndata: y']);
  });

  test('more streams than one connection to a broker carries all get a record', async () => {
    const { write, read } = await newTopic();
    const streams = Array.from({ length: 260 }, () => api.listen(read));
    await until('all are open', () => streams.every((stream) => stream.text.includes('id: -1')));
    await api.post(write, { value: 'for all' });
    await until('all have it', () => streams.every((stream) => stream.text.includes('for all')));
    for (const stream of streams) stream.close();
    await until('all are gone', async () => (await api.metric('moldau_gateway_reads')) === 0);
    expect(valuesOf(await api.get(read))).toEqual(['for all']);
  });

  test('readers that stall or vanish leave nothing behind', async () => {
    const { name, write, read } = await newTopic();
    await using producer = client.producer();
    await Promise.all(Array.from({ length: 100 }, () => producer.send(name, { value: Buffer.alloc(100_000, 'x') })));
    const requests = [
      api.open('GET', read, { accept: 'text/event-stream' }).end(),
      api.open('GET', `${read}?offset=latest`, { accept: 'text/event-stream' }).end(),
      api.open('GET', `${read}?offset=latest&wait_ms=60000`).end(),
      api.open('POST', write, LINES),
    ];
    for (const request of requests)
      request.on('error', () => undefined).on('response', (response: IncomingMessage) => response.pause());
    requests[3]?.write('{"value":');
    const open = async (): Promise<string> =>
      (await Promise.all(['gateway_reads', 'gateway_uploads'].map((each) => api.metric(`moldau_${each}`)))).join();
    await until('all are open', async () => (await open()) === '3,1');
    for (const request of requests) request.destroy();
    await until(
      'all are gone',
      async () => (await open()) === '0,0' && (await api.metric('moldau_http_requests_open')) === 1,
    );
    expect((await api.get(`${read}?offset=latest`)).json.next_offset).toBe(100);
  });

  test('a stop ends polls, streams and uploads with a response', async () => {
    const { write, read } = await newTopic();
    const stopping = await startApi({ client: { bootstrap: cluster.bootstrap } });
    const upload = stopping.open('POST', write, LINES).on('error', () => undefined);
    upload.write('{"value":1}\n');
    const [response] = await once(upload, 'response');
    const responses = text(response);
    const polled = stopping.get(`${read}?offset=1&wait_ms=60000`);
    const stream = stopping.listen(read);
    await until('both wait', async () => (await stopping.metric('moldau_gateway_reads')) === 2);
    await stopping.close();
    expect((await polled).json).toMatchObject({ records: [], next_offset: 1 });
    expect(
      (await responses)
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toMatchObject([{ offset: 0 }, { code: 'SERVER_STOPPING' }]);
    await until('the stream has ended', () => stream.isOver);
  });
});

describe('gateway groups', () => {
  const at = (group: string, consumer = 'c') => `/groups/${group}/consumers/${consumer}`;
  const poll = (gateway: Api, path: string, body: object, query = 'wait_ms=60000') =>
    gateway.post(`${path}/poll?${query}`, body);

  test('records come again until they are acknowledged, at whichever gateway', async () => {
    const { name, write } = await newTopic();
    const [path, body] = [at('..'), { topics: [name] }];
    await api.post(
      write,
      ['a', 'b', 'c'].map((value) => ({ value })),
    );
    const first = await poll(api, path, body, 'wait_ms=60000&max_records=2');
    expect(valuesOf(first)).toEqual(['a', 'b']);
    expect((await poll(api, path, body, 'max_records=2')).json).toEqual(first.json);
    expect((await other.post(`${path}/ack`, first.json.ack)).status).toBe(204);
    const second = await poll(api, path, body);
    expect(valuesOf(second)).toEqual(['c']);
    expect((await api.post(`${path}/ack`, second.json.ack)).status).toBe(204);
    expect((await api.post(`${path}/ack`, first.json.ack)).status).toBe(204);
    expect((await client.admin().describeGroup('..')).partitions).toMatchObject([{ committedOffset: 3n }]);
    const beyond = { ...body, offsets: [{ topic_name: name, partition_id: 0, offset: 4 }] };
    expect((await api.post(`${path}/ack`, beyond)).status).toBe(416);
    const foreign = { ...body, offsets: [{ topic_name: name, partition_id: 1, offset: 1 }] };
    expect((await api.post(`${path}/ack`, foreign)).json.code).toBe('PARTITION_NOT_ASSIGNED');
    expect((await api.ask('DELETE', path)).status).toBe(204);
    expect((await client.admin().describeGroup('..')).members).toEqual([]);
    await api.post(write, { value: 'd' });
    expect(valuesOf(await poll(other, path, body))).toEqual(['d']);
  });

  test('two consumers share the partitions, and together get every record', async () => {
    const { name, write } = await newTopic(2);
    const body = { topics: [name] };
    await Promise.all([poll(api, at(name, 'a'), body, 'wait_ms=0'), poll(other, at(name, 'b'), body, 'wait_ms=0')]);
    await until('each has a partition', async () => {
      const { members } = await client.admin().describeGroup(name);
      return members.filter(({ assignment }) => assignment.length === 1).length === 2;
    });
    await api.post(
      write,
      [0, 1].map((partition_id) => ({ value: `p${partition_id}`, partition_id })),
    );
    const replies = await Promise.all([poll(api, at(name, 'a'), body), poll(other, at(name, 'b'), body)]);
    expect(replies.map(valuesOf).sort()).toEqual([['p0'], ['p1']]);
  });

  test('a member reads on after it has held all that it may', async () => {
    const { name } = await newTopic(2);
    await using producer = client.producer();
    const value = Buffer.alloc(100_000, 'x');
    await Promise.all(Array.from({ length: 80 }, (_, index) => producer.send(name, { value, partition: index % 2 })));
    const seen: string[] = [];
    while (seen.length < 80) {
      const { json } = await poll(api, at(name), { topics: [name] }, 'wait_ms=60000&max_length=1');
      seen.push(...json.records.map((record: Json) => `${record.partition_id} ${record.offset}`));
      await api.post(`${at(name)}/ack`, json.ack);
    }
    expect(new Set(seen).size).toBe(80);
  });

  test('an idle consumer leaves, and what it got from `latest` goes to the next', async () => {
    const { name, write } = await newTopic();
    const brief = await startApi({ client: { bootstrap: cluster.bootstrap }, consumerIdleMs: 50 });
    onTestFinished(brief.close);
    const body = { topics: [name], from: 'latest' };
    await api.post(write, { value: 'old' });
    let first: Json;
    const polled = poll(brief, at(name), body).then(({ json }) => {
      first = json.records[0];
    });
    await until('a new record has come', async () => (await api.post(write, { value: 'new' })) && first !== undefined);
    await polled;
    await until('it has left', async () => (await brief.metric('moldau_gateway_consumers')) === 0);
    expect((await client.admin().describeGroup(name)).members).toEqual([]);
    expect(first.value.data).toBe('new');
    expect((await poll(api, at(name, 'next'), body)).json.records[0]).toEqual(first);
  });

  test('a missing topic is rejected', async () => {
    expect((await poll(api, at('g'), { topics: ['missing'] })).status).toBe(404);
  });
});

describe('gateway OpenAPI', () => {
  test('the document is valid OpenAPI 3.1', async () => {
    const validator = new Validator();
    expect(await validator.validate(structuredClone(api.document))).toEqual({ valid: true });
    expect(validator.version).toBe('3.1');
    expect((await api.get('/health')).status).toBe(200);
  });

  test('it has every route of the app once, with all parameters of its path', () => {
    const { app } = gatewayApp({ callerOf: () => Promise.reject(new Error('no request is made')) });
    const served = app.routes.map(
      ({ method, path }) =>
        `${method.toLowerCase()} ${path.replace(/:(\w+)(\{(.+?)\})?/g, (_, name, __, only) => only ?? `{${name}}`)}`,
    );
    const operations = Object.entries<Json>(api.document.paths).flatMap(([path, methods]) =>
      Object.entries<Json>(methods).map(([method, operation]) => ({ method, path, ...operation })),
    );
    expect(operations.map(({ method, path }) => `${method} ${path}`).sort()).toEqual(
      [...served, 'get /health', 'get /metrics'].sort(),
    );
    expect(new Set(operations.map(({ operationId }) => operationId)).size).toBe(operations.length);
    for (const { path, parameters = [] } of operations) {
      const named = parameters.filter((each: Json) => each.in === 'path').map((each: Json) => `{${each.name}}`);
      expect(named.sort(), path).toEqual((path.match(/\{\w+\}/g) ?? []).sort());
    }
  });

  test('the responses of the admin routes fit it', async () => {
    const { name, write } = await newTopic();
    await api.post(write, { value: 1 });
    await api.post(`/groups/${name}/consumers/c/poll`, { topics: [name] });
    const values: Json = {
      cluster_id: '-',
      topic_name: name,
      consumer_group_id: name,
      partition_id: 0,
      broker_id: 1,
      name: 'compression.type',
    };
    const paths = Object.keys(api.document.paths).filter(
      (path) => path.startsWith('/v3') && api.document.paths[path].get,
    );
    const replies = await Promise.all(
      paths.map((path) => api.get(path.replace(/\{(\w+)\}/g, (_, each) => values[each] ?? 'x'))),
    );
    expect(replies.filter(({ status }) => status === 200).length).toBeGreaterThan(25);
  });
});
