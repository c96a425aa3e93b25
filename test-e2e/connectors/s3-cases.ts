import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import process from 'node:process';
import { gunzipSync } from 'node:zlib';
import { startSeaweed } from '@moldau/bench';
import { string } from '@moldau/client';
import {
  type ConnectRecord,
  checkConfig,
  LOGICAL,
  type RawConfig,
  reviewSettings,
  type Schema,
  SinkDriver,
} from '@moldau/connect';
import { confluentS3Sink, s3Sink } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../support/relay.ts';
import { until } from '../support/until.ts';
import { failureOf, python, range, seaweed } from './services.ts';
import { client, runInWorker, secrets } from './shared-worker.ts';

/** Without threads: one of Arrow's that still holds a Python object when Python ends aborts the process. */
const READ_PARQUET = `
import io, json, sys, pyarrow.parquet as pq
for line in sys.stdin:
    table = pq.ParquetFile(io.BytesIO(bytes.fromhex(line)), pre_buffer=False).read(use_threads=False)
    for each in table.schema: print(each.name, each.type, json.dumps(table[each.name].to_pylist(), default=str))
    print('--')`;

const READ_AVRO = `
import fastavro, io, sys
for line in sys.stdin:
    records = list(fastavro.reader(io.BytesIO(bytes.fromhex(line))))
    print(len(records), records[-1])`;
const PARTITIONER = 'io.confluent.connect.storage.partitioner';

let port: number;
// Before the cases of the other services, because SeaweedFS takes its first object only after 15 seconds.
beforeAll(async () => {
  if (seaweed.missing !== undefined) return undefined;
  const server = await startSeaweed(seaweed.folder);
  port = server.port;
  return server.stop;
});

describe.skipIf((python.missing ?? seaweed.missing) !== undefined)('with SeaweedFS', () => {
  const program = path.join(python.missing ?? python.folder, 'bin/python');
  let bucket: string;
  let count = 0;

  beforeEach(async () => {
    bucket = `bucket-${count++}`;
    await request('', { method: 'PUT' });
  });

  async function request(name: string, init: RequestInit = {}): Promise<Buffer> {
    const response = await fetch(`http://127.0.0.1:${port}/${bucket}${name}`, init);
    expect(response.ok).toBe(true);
    return Buffer.from(await response.arrayBuffer());
  }
  const names = async (): Promise<string[]> => String(await request('?list-type=2')).match(/(?<=<Key>)[^<]+/g) ?? [];
  const contents = async (): Promise<Buffer[]> =>
    Promise.all((await names()).map((name) => request(`/${encodeURI(name).replaceAll('+', '%2B')}`)));
  const objects = async (): Promise<unknown[][]> =>
    (await contents()).map((bytes) => JSON.parse(`[${String(bytes).trim().replaceAll('\n', ',')}]`));
  const parquets = (): Promise<string> => readWith(READ_PARQUET);
  const readWith = async (script: string): Promise<string> => {
    const input = (await contents()).map((bytes) => bytes.toString('hex')).join('\n');
    return execFileSync(program, ['-c', script], { input, encoding: 'utf8' });
  };
  const config = (more: RawConfig = {}): RawConfig => ({
    'store.url': `http://127.0.0.1:${port}`,
    's3.bucket.name': bucket,
    'aws.access.key.id': 'key',
    'aws.secret.access.key': 'secret',
    ...more,
  });
  const driver = (more?: RawConfig): SinkDriver => new SinkDriver(s3Sink, config(more));
  const numbers = (start: number, end: number, partition = 0): ConnectRecord[] =>
    range(start, end).map((value) => ({ topic: 't', partition, value, timestamp: 1000 + value }));

  /** Stands for another store: `change` may edit the headers of a request to SeaweedFS, or return a rejection. */
  async function otherStore(change: (request: http.IncomingMessage) => readonly [number, string] | undefined) {
    const server = http.createServer((incoming, response) => {
      const [status, code] = change(incoming) ?? [];
      if (status !== undefined) return void response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
      const { authorization: _, ...headers } = incoming.headers;
      const options = { host: '127.0.0.1', port, method: incoming.method, path: incoming.url, headers };
      incoming.pipe(http.request(options, (far) => far.pipe(response.writeHead(Number(far.statusCode), far.headers))));
    });
    const own = await freePort();
    await once(server.listen(own, '127.0.0.1'), 'listening');
    return { url: `http://127.0.0.1:${own}`, [Symbol.dispose]: () => server.close().closeAllConnections() };
  }

  test('S3Sink: delivers JSON lines, and commits only what is uploaded', async () => {
    await using sink = driver({ 'flush.size': '2' });
    await sink.put([...numbers(0, 5), ...numbers(10, 12, 1)]);
    await sink.commit();
    expect(await names()).toEqual([
      'topics/t/partition=0/t+0+0000000000.json',
      'topics/t/partition=0/t+0+0000000002.json',
      'topics/t/partition=1/t+1+0000000000.json',
    ]);
    expect((await contents()).map(String)).toEqual(['0\n1\n', '2\n3\n', '10\n11\n']);
    expect([sink.committed('t', 0), sink.committed('t', 1)]).toEqual([4n, 2n]);
  });

  test('S3Sink: delivers gzip, and rotates by size and by age', async () => {
    await using sink = driver({ compression: 'gzip', 'rotate.bytes': '6' });
    await sink.put(numbers(0, 4));
    await sink.commit();
    expect(sink.committed('t')).toBe(3n);
    // A fake clock would also be that of the shared cluster, which runs in this process.
    await using aging = driver({ compression: 'gzip', 'rotate.age.ms': '200' });
    const startMs = performance.now();
    await aging.put(numbers(3, 4, 1));
    await until('the object is old enough', () => aging.commit().then(() => aging.committed('t', 1) === 1n));
    expect(performance.now() - startMs).toBeGreaterThanOrEqual(200);
    expect((await contents()).map((bytes) => String(gunzipSync(bytes)))).toEqual(['0\n1\n2\n', '3\n']);
  });

  test('S3Sink: delivers the largest object when its partitions fill the buffer', async () => {
    await using sink = driver({ 'buffer.bytes': '1000' });
    await sink.put([...numbers(0, 1, 0), ...numbers(0, 10, 1), ...numbers(0, 6, 2)]);
    expect(await names()).toEqual(['topics/t/partition=1/t+1+0000000000.json']);
  });

  test('S3Sink: delivers Parquet that pyarrow reads, with an object for each schema', async () => {
    const text: Schema = { type: 'string', optional: true };
    const point: Schema = { type: 'struct', optional: true, fields: [{ name: 'label', schema: text }] };
    const columns = {
      flag: [{ type: 'boolean' }, true, false],
      tiny: [{ type: 'int8' }, -128, 127],
      long: [{ type: 'int64' }, -(2n ** 62n), 1],
      real: [{ type: 'float64', optional: true }, 0.1, null],
      text: [text, 'žluť', null],
      raw: [{ type: 'bytes' }, Buffer.from('a'), Buffer.from('')],
      price: [{ type: 'bytes', name: LOGICAL.decimal, parameters: { scale: '2' } }, '-0.05', '12345678901234567890.10'],
      day: [{ type: 'int32', name: LOGICAL.date }, 1, -1],
      time: [{ type: 'int32', name: LOGICAL.time }, 1500, 0],
      at: [{ type: 'int64', name: LOGICAL.timestamp }, 1500, 0],
      points: [{ type: 'array', optional: true, items: point }, [{ label: 'a' }, null, { label: null }], []],
      tags: [{ type: 'map', optional: true, keys: text, values: point }, new Map([['k', { label: 'v' }]]), null],
    } as const;
    const entries = Object.entries(columns);
    const valueSchema: Schema = { type: 'struct', fields: entries.map(([name, [schema]]) => ({ name, schema })) };
    const rows = ([1, 2] as const).map((row) => Object.fromEntries(entries.map(([name, all]) => [name, all[row]])));
    await using sink = driver({ format: 'parquet', compression: 'snappy', 'rotate.age.ms': '0' });
    await sink.put([...rows.map((value) => ({ topic: 't', value, valueSchema })), { topic: 't', value: { a: [1] } }]);
    await using zipped = driver({ format: 'parquet', compression: 'gzip', 'rotate.age.ms': '0' });
    await zipped.put([{ topic: 'u', value: 7, valueSchema: { type: 'int16' } }]);
    expect(await parquets()).toMatchInlineSnapshot(`
      "flag bool [true, false]
      tiny int8 [-128, 127]
      long int64 [-4611686018427387904, 1]
      real double [0.1, null]
      text string ["\\u017elu\\u0165", null]
      raw binary ["b'a'", "b''"]
      price decimal128(38, 2) ["-0.05", "12345678901234567890.10"]
      day date32[day] ["1970-01-02", "1969-12-31"]
      time time32[ms] ["00:00:01.500000", "00:00:00"]
      at timestamp[ms, tz=UTC] ["1970-01-01 00:00:01.500000+00:00", "1970-01-01 00:00:00+00:00"]
      points list<element: struct<label: string>> [[{"label": "a"}, null, {"label": null}], []]
      tags map<string, struct<label: string> ('tags')> [[["k", {"label": "v"}]], null]
      --
      value string ["{\\"a\\":[1]}"]
      --
      value int16 [7]
      --
      "
    `);
  });

  test('S3Sink: resumes after uploads without a commit, also if it then rotates elsewhere', async () => {
    await using first = driver({ 'flush.size': '3' });
    await first.put(numbers(0, 7));
    await using second = driver({ 'flush.size': '4' });
    await second.put(numbers(0, 10));
    await second.rebalance();
    await second.put(numbers(10, 14));
    await second.restart();
    expect(await objects()).toEqual([range(0, 3), range(3, 6), range(6, 10), range(10, 14)]);
  });

  test('S3Sink: resumes within an object whose first records compaction has removed', async () => {
    await using first = driver({ 'flush.size': '10010' });
    await first.put(numbers(0, 10_010));
    await using second = driver({ 'flush.size': '2', 'errors.tolerance': 'all' });
    // The task keeps nothing of a rejected record, as of a removed record.
    await second.put([...range(0, 10_005).map(() => ({ topic: 't', value: null })), ...numbers(10_005, 10_012)]);
    expect(await objects()).toEqual([range(0, 10_010), [10_010, 10_011]]);
  });

  test.each([
    [0, [[0], [1], [2], [3]]],
    [1, [[0], [1], [2], [3]]],
    [2, [[0], [1], [2, 3]]],
  ])('S3Sink: resumes from the start after object %i has expired', async (expired, expected) => {
    await using first = driver({ 'flush.size': '1' });
    await first.put(numbers(0, 3));
    await request(`/topics/t/partition=0/t%2B0%2B000000000${expired}.json`, { method: 'DELETE' });
    await using second = driver({ 'rotate.age.ms': '0' });
    await second.put(numbers(0, 4));
    expect(await objects()).toEqual(expected);
  });

  test("S3Sink: delivers Debezium's times as those of Parquet", async () => {
    const columns = [
      ['Date', 'int32', 1],
      ['Time', 'int32', 1],
      ['MicroTime', 'int64', 1],
      ['NanoTime', 'int64', 1000],
      ['Timestamp', 'int64', 1],
      ['MicroTimestamp', 'int64', 1],
      ['NanoTimestamp', 'int64', 1000],
      ['ZonedTimestamp', 'string', '2024-01-02T03:04:05.123456+01:00'],
    ] as const;
    const fields = columns.map(([name, type]) => ({ name, schema: { type, name: `io.debezium.time.${name}` } }));
    const value = Object.fromEntries(columns.map(([name, , cell]) => [name, cell]));
    for (const [topic, more] of Object.entries({ t: {}, u: { 'parquet.debezium.times': 'false' } })) {
      await using sink = driver({ format: 'parquet', 'flush.size': '1', ...more });
      await sink.put([{ topic, value, valueSchema: { type: 'struct', fields } }]);
    }
    const [typed, plain] = (await parquets()).split('\n--\n');
    expect(typed?.split('\n')).toEqual([
      'Date date32[day] ["1970-01-02"]',
      'Time time32[ms] ["00:00:00.001000"]',
      'MicroTime time64[us] ["00:00:00.000001"]',
      'NanoTime time64[ns] ["00:00:00.000001"]',
      'Timestamp timestamp[ms] ["1970-01-01 00:00:00.001000"]',
      'MicroTimestamp timestamp[us] ["1970-01-01 00:00:00.000001"]',
      'NanoTimestamp timestamp[ns] ["1970-01-01 00:00:00.000001"]',
      'ZonedTimestamp timestamp[us, tz=UTC] ["2024-01-02 02:04:05.123456+00:00"]',
    ]);
    expect(plain).toContain('MicroTimestamp int64 [1]');
  });

  test('S3Sink: an expired token starts the task again, and a wrong secret fails it', async () => {
    using store = await otherStore(() => [400, 'ExpiredToken']);
    expect(await failureOf(driver({ 'store.url': store.url }).put(numbers(0, 1)))).toMatch(
      /^RetriableError: .*Expired/,
    );
    const wrong = await failureOf(driver({ 'aws.secret.access.key': 'wrong' }).put(numbers(0, 1)));
    expect(wrong).toMatch(/^Error: S3 answered 403 SignatureDoesNotMatch/);
  });

  test.each(['ignores', 'rejects'])(
    'S3Sink: warns of a store that %s If-None-Match, and replaces nothing',
    async (how) => {
      using store = await otherStore(({ headers }) => {
        if (how === 'ignores') delete headers['if-none-match'];
        return 'if-none-match' in headers ? [501, 'NotImplemented'] : undefined;
      });
      await using old = driver({ 'store.url': store.url, 'flush.size': '1' });
      await using next = driver({ 'flush.size': '2' });
      await old.put(numbers(0, 1));
      await next.put(numbers(0, 3));
      expect(await failureOf(old.put(numbers(1, 2)))).toMatch(/^RetriableError: .*took the name first/);
      expect(await objects()).toEqual([[0], [1, 2]]);
      expect([old.status.warnings, next.status.warnings]).toEqual([[expect.stringContaining('If-None-Match')], []]);
    },
  );

  test.each([
    [{ 's3.ssea.name': 'AES256' }, 'x-amz-server-side-encryption'],
    [
      { 's3.sse.customer.key': Buffer.alloc(32, 7).toString('base64') },
      'x-amz-server-side-encryption-customer-algorithm',
    ],
  ])('S3Sink: resumes in a bucket that demands encryption, with %j', async (more, header) => {
    using store = await otherStore(({ method, headers }) =>
      method === 'PUT' && headers[header] !== 'AES256' ? [403, 'AccessDenied'] : undefined,
    );
    // An object from the time before the encryption.
    await driver({ 'flush.size': '2' }).put(numbers(0, 2));
    await using sink = driver({ 'store.url': store.url, 'flush.size': '2', ...more });
    await sink.put(numbers(0, 4));
    await sink.restart();
    await sink.commit();
    expect([(await names()).length, sink.committed('t')]).toEqual([2, 4n]);
  });

  test('S3Sink: tasks that both believe to own a partition write each record once', async () => {
    await using old = driver({ 'flush.size': '3' });
    await using next = driver({ 'flush.size': '4' });
    await old.put(numbers(0, 2));
    await next.put(numbers(0, 2));
    await old.put(numbers(2, 8));
    expect(await failureOf(next.put(numbers(2, 10)))).toMatch(/^RetriableError: S3 answered 412/);
    await next.commit();
    expect(await failureOf(old.put(numbers(8, 10)))).toMatch(/^RetriableError: S3 answered 412/);
    expect(await objects()).toEqual([range(0, 3), range(3, 6), range(6, 10)]);
  });

  test('S3Sink: resumes behind the objects of another program, but not over them or those of an earlier topic', async () => {
    await request('/topics/t/partition=0/t%2B0%2B0000000000.json', { method: 'PUT', body: Buffer.from('0\n') });
    await using sink = driver({ 'flush.size': '1' });
    expect(await failureOf(sink.put(numbers(0, 1)))).toMatch(/^Error: .*0000000000 has other records/);
    await using behind = driver({ 'flush.size': '1', 'errors.tolerance': 'all' });
    await behind.put([{ topic: 't', value: null }, ...numbers(1, 2)]);
    await using again = driver({ 'errors.tolerance': 'all' });
    const failure = await failureOf(again.put([{ topic: 't', value: null }, ...numbers(50, 51)]));
    expect(failure).toMatch(/^Error: .*0000000001 has other records/);
    expect(await objects()).toEqual([[0], [1]]);
  });

  test('S3Sink: does not take a new record for a lost one with the same offset and timestamp', async () => {
    await using sink = driver({ 'flush.size': '3' });
    sink.epoch = { topicId: 'id', leaderEpoch: 0 };
    await sink.put(numbers(0, 3));
    await sink.restart();
    await sink.truncate({ topic: 't', partition: 0, offset: 2n });
    sink.epoch = { topicId: 'id', leaderEpoch: 1 };
    expect(await failureOf(sink.put(numbers(2, 3)))).toMatch(/^Error: .*0000000000 has other records/);
  });

  test('S3Sink: lost server', async () => {
    await using relay = await startRelay(port);
    await using sink = driver({ 'flush.size': '2', 'store.url': `http://${relay.address}` });
    await sink.put(numbers(0, 3));
    await relay.cut();
    expect(await failureOf(sink.put(numbers(3, 4)))).toMatch(/^RetriableError: The connection to 127/);
    await relay.mend();
    await sink.commit();
    expect(await objects()).toEqual([range(0, 2), range(2, 4)]);
  });

  test('S3Sink: bad input is rejected alone', async () => {
    await using sink = driver({ format: 'parquet', 'rotate.age.ms': '0', 'errors.tolerance': 'all' });
    await sink.put([1, 128, 'x', 1.5, 2].map((value) => ({ topic: 't', value, valueSchema: { type: 'int8' } })));
    expect(sink.rejected.map(({ record }) => record.value)).toEqual([128, 'x', 1.5]);
    expect(await parquets()).toBe('value int8 [1, 2]\n--\n');
  });

  test('S3Sink: bad config', async () => {
    const bad = { 's3.bucket.name': 'a/b', 'topics.dir': '../x', 'store.url': 'http://a:b@127.0.0.1' };
    expect(Object.keys(checkConfig(s3Sink, config(bad)).problems).sort()).toEqual(Object.keys(bad).sort());
    expect(checkConfig(s3Sink, config({ 'aws.access.key.id': '' })).problems).toHaveProperty(['aws.access.key.id']);
    await using sink = driver({ 's3.bucket.name': 'absent' });
    expect(await failureOf(sink.put(numbers(0, 1)))).toMatch(/^Error: S3 answered 404 NoSuchBucket.*Create the bucket/);
  });

  test('S3Sink: tombstones are in envelopes, and bad records without one', async () => {
    for (const format of ['json', 'parquet'])
      expect(await failureOf(driver({ format }).put([{ topic: 't', value: null }]))).toMatch(
        /^DataError: .*record.form=envelope/,
      );
    await using sink = driver({ 'record.form': 'envelope', 'flush.size': '1' });
    await sink.put([{ topic: 't', key: 'k', value: null, timestamp: 5, headers: [{ name: 'h', value: 1 }] }]);
    const headers = [{ name: 'h', value: 1 }];
    expect(await objects()).toEqual([
      [{ topic: 't', partition: 0, offset: 0, timestamp: 5, key: 'k', value: null, headers }],
    ]);
  });

  const pasted = (more: RawConfig = {}): RawConfig =>
    config({
      'connector.class': 'io.confluent.connect.s3.S3SinkConnector',
      topics: 't',
      's3.part.size': '5242880',
      'flush.size': '3',
      'storage.class': 'io.confluent.connect.s3.storage.S3Storage',
      'format.class': 'io.confluent.connect.s3.format.json.JsonFormat',
      'schema.generator.class': 'io.confluent.connect.storage.hive.schema.DefaultSchemaGenerator',
      'partitioner.class': `${PARTITIONER}.DefaultPartitioner`,
      'schema.compatibility': 'NONE',
      ...more,
    });
  const confluent = (more?: RawConfig): SinkDriver => new SinkDriver(confluentS3Sink, pasted(more));
  const BY_FIELD = { 'partitioner.class': `${PARTITIONER}.FieldPartitioner`, 'partition.field.name': 'k' };
  const order: ConnectRecord = {
    topic: 't',
    value: { price: '0.05', note: null },
    valueSchema: {
      type: 'struct',
      fields: [
        { name: 'price', schema: { type: 'bytes', name: LOGICAL.decimal, parameters: { scale: '2' } } },
        { name: 'note', schema: { type: 'string', optional: true, default: 'none' } },
      ],
    },
  };

  test('S3SinkConnector: delivers Avro that fastavro reads, with each codec', async () => {
    for (const codec of ['null', 'deflate', 'snappy']) {
      const format = { 'format.class': 'io.confluent.connect.s3.format.avro.AvroFormat', 'avro.codec': codec };
      await confluent({ ...format, 'flush.size': '1001', 'topics.dir': codec }).put(range(0, 1001).map(() => order));
    }
    expect(await readWith(READ_AVRO)).toBe("1001 {'price': Decimal('0.05'), 'note': None}\n".repeat(3));
  });

  test("S3SinkConnector: delivers with Confluent's names, decimals and tags", async () => {
    const bytes = { 'format.class': 'ByteArrayFormat', 'format.bytearray.separator': '\r\n', 'file.delim': '-' };
    const tags = { 's3.object.tagging': 'true', 's3.object.tagging.key.value.pairs': 'team:a b' };
    await confluent({ 'topics.dir': 'a/', 'flush.size': '1' }).put([order]);
    await confluent({ 'topics.dir': 'b', 'flush.size': '1', 'json.decimal.format': 'NUMERIC' }).put([order]);
    await confluent({ 'topics.dir': 'c', ...bytes, ...tags }).put(numbers(0, 3));
    await confluent({ 'topics.dir': '', 'format.class': 'ParquetFormat' }).put(numbers(0, 3));
    expect(await names()).toEqual([
      'a/t/partition=0/t+0+0000000000.json',
      'b/t/partition=0/t+0+0000000000.json',
      'c/t/partition=0/t-0-0000000000.bin',
      't/partition=0/t+0+0000000000.snappy.parquet',
    ]);
    expect((await contents()).slice(0, 3).map(String)).toEqual([
      '{"price":"BQ==","note":null}\n',
      '{"price":0.05,"note":null}\n',
      '0\r\n1\r\n2\r\n',
    ]);
    const stored = String(await request('/c/t/partition=0/t-0-0000000000.bin?tagging')).matchAll(
      /<Key>(.*?)<.*?<Value>(.*?)</g,
    );
    expect(Array.from(stored, ([, key, value]) => `${key}=${value}`).sort()).toEqual([
      'endOffset=2',
      'recordCount=3',
      'startOffset=0',
      'team=a b',
    ]);
  });

  test.each([
    [
      { 'partitioner.class': 'HourlyPartitioner' },
      ['year=2024/month=12/day=30/hour=23', 'year=2024/month=12/day=31/hour=00'],
    ],
    [
      { 'path.format': "'Y'=YYYY/MMMM/dd-HHmm/", 'partition.duration.ms': '600000' },
      ['Y=2024/December/30-2350', 'Y=2024/December/31-0000'],
    ],
    [
      { 'path.format': 'YYYY', 'partition.duration.ms': '1', 'rotate.interval.ms': '60000', 'flush.size': '9' },
      ['2024'],
    ],
    [
      { 'partitioner.class': 'DailyPartitioner', 'timestamp.extractor': 'RecordField', 'timestamp.field': 'a.at' },
      ['year=2020/month=07/day=02'],
    ],
  ])('S3SinkConnector: delivers into folders of local time with %j', async (more, folders) => {
    const usual = {
      'partitioner.class': 'TimeBasedPartitioner',
      'timestamp.extractor': 'Record',
      timezone: 'Europe/Prague',
    };
    const value = { a: { at: '2020-07-01T22:30:00Z' } };
    const times = ['22:59', '23:00', '22:58'].map((time) => Date.parse(`2024-12-30T${time}Z`));
    await confluent({ ...usual, ...more }).put(times.map((timestamp) => ({ topic: 't', value, timestamp })));
    expect(await names()).toEqual(folders.map((folder, offset) => `topics/t/${folder}/t+0+000000000${offset}.json`));
  });

  test('S3SinkConnector: resumes with each record once when uploads to some of its folders fail', async () => {
    const all = range(0, 30).map((n) => ({
      topic: 't',
      value: { k: ['a', '../ü b', null][(n * n + (n >> 2)) % 3] ?? null, n },
      timestamp: n,
    }));
    let uploadsLeft = 0;
    using store = await otherStore(({ method }) =>
      method === 'PUT' && uploadsLeft-- <= 0 ? [503, 'SlowDown'] : undefined,
    );
    for (const size of ['7', '3', '5']) {
      uploadsLeft = 3;
      const sink = confluent({ ...BY_FIELD, 'store.url': store.url, 'flush.size': size });
      expect(await failureOf(sink.put(all))).toMatch(/^RetriableError: .*SlowDown/);
    }
    await using sink = confluent({ ...BY_FIELD, 'flush.size': '100', 'rotate.schedule.interval.ms': '50' });
    await sink.put(all);
    await until('the schedule has come', () => sink.commit().then(() => sink.committed('t') === 30n));
    const sorted = (values: unknown[]): string[] => values.map((value) => JSON.stringify(value)).sort();
    expect(sorted((await objects()).flat())).toEqual(sorted(all.map(({ value }) => value)));
    expect(new Set((await names()).map((name) => name.split('/')[2]))).toEqual(
      new Set(['k=a', 'k=..%2Fü b', 'k=null']),
    );
    const later = ['new', 'a'].map((k) => ({ topic: 't', value: { k }, timestamp: 100 }));
    expect(await failureOf(confluent(BY_FIELD).put(later))).toContain('has other records');
  });

  test('S3SinkConnector: another zone or partitioner in one topics.dir skips no record, and is reported', async () => {
    const daily = { 'partitioner.class': 'DailyPartitioner', 'timestamp.extractor': 'Record' };
    // In Tokyo the second record belongs to the day of the others.
    const all = [25, 20, 26].map((hour) => ({ topic: 't', value: hour, timestamp: Date.UTC(2024, 0, 1, hour) }));
    await using same = confluent(daily);
    await same.put(all);
    await same.restart();
    expect(same.status.warnings).toEqual([]);
    expect(await failureOf(confluent({ ...daily, timezone: 'Asia/Tokyo' }).put(all))).toMatch(
      /^Error: .*another partitioner.*topics.dir/,
    );
    await using other = confluent();
    await other.put(all);
    expect(other.status.warnings).toEqual([expect.stringMatching(/another partitioner.*twice/)]);
  });

  test('S3SinkConnector: errors and warnings name no folder, which has the values of fields', async () => {
    const byField = { ...BY_FIELD, 'flush.size': '1' };
    const record = { topic: 't', value: { k: 'secret' }, timestamp: 1 };
    await using first = confluent(byField);
    await first.put([record]);
    await using again = confluent(byField);
    await using other = confluent();
    await other.put([record]);
    expect([await failureOf(again.put([{ ...record, timestamp: 2 }])), ...other.status.warnings]).toEqual([
      expect.stringContaining('The object t+0+0000000000 has other records'),
      expect.stringContaining('The object t+0+0000000000.json is of another partitioner'),
    ]);
  });

  test('S3Sink: an old object that it may not read does not stop it', async () => {
    await driver({ 'flush.size': '1' }).put(numbers(0, 1));
    using store = await otherStore(({ method }) => (method === 'HEAD' ? [403, 'AccessDenied'] : undefined));
    await driver({ 'flush.size': '1', 'store.url': store.url }).put(numbers(1, 2, 1));
    expect(await objects()).toEqual([[0], [1]]);
  });

  test("S3SinkConnector: delivers with the worker's key, and asks STS for a role with it", async () => {
    const logins: unknown[] = [];
    using sts = await otherStore(({ headers }) => {
      logins.push(headers.authorization);
      return [403, 'AccessDenied'];
    });
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
    const env = {
      ACCESS_KEY_ID: 'key',
      SECRET_ACCESS_KEY: 'secret',
      ENDPOINT_URL_STS: sts.url,
      EC2_METADATA_DISABLED: 'true',
      IGNORE_CONFIGURED_ENDPOINT_URLS: 'false',
    };
    for (const [name, value] of Object.entries(env)) vi.stubEnv(`AWS_${name}`, value);
    const keyless = { 'aws.access.key.id': '', 'aws.secret.access.key': '' };
    expect(await failureOf(confluent(keyless).put(numbers(0, 3)))).toContain('--allow-cloud-credentials');
    const allowed = (more: RawConfig) =>
      new SinkDriver(confluentS3Sink, pasted(more), { allowsCloudCredentials: true });
    await allowed(keyless).put(numbers(0, 3));
    expect(await objects()).toEqual([range(0, 3)]);
    const role = {
      's3.credentials.provider.class': 'io.confluent.connect.s3.auth.AwsAssumeRoleCredentialsProvider',
      's3.credentials.provider.sts.role.arn': 'arn:aws:iam::123456789012:role/lake',
    };
    expect(await failureOf(allowed({ ...keyless, ...role }).put(numbers(0, 3)))).toMatch(/^Error: .*STS answered 403/);
    expect(logins).toEqual([expect.stringMatching(/Credential=key.*us-west-2.sts/)]);
  });

  test('S3SinkConnector: tombstones fail unless they are ignored, and the note says why nothing is uploaded', async () => {
    const given = [{ topic: 't', value: null }, ...numbers(1, 2)];
    expect(await failureOf(confluent().put(given))).toContain('behavior.on.null.values=ignore');
    await using sink = confluent({ 'behavior.on.null.values': 'ignore' });
    await sink.put(given);
    expect(sink.status.note).toContain('waiting for more records');
  });

  test.each([
    [{}, [], []],
    [{ 'store.kafka.keys': 'true' }, ['store.kafka.keys'], []],
    [{ 'partitioner.class': 'com.example.Own', timezone: 'Mars' }, ['partitioner.class', 'timezone'], []],
    [
      { 'partitioner.class': 'TimeBasedPartitioner', 'partition.duration.ms': '1', 'path.format': 'ww' },
      ['path.format'],
      [],
    ],
    [{ 's3.ssea.name': 'AES256', 's3.sse.kms.key.id': 'k' }, ['s3.sse.kms.key.id'], []],
    [{ 'partitioner.class': 'DailyPartitioner' }, [], ['timestamp.extractor']],
    [{ 'avro.codec': 'snappy', 'parquet.codec': 'gzip' }, [], ['avro.codec', 'parquet.codec']],
    [
      { 'format.class': 'AvroFormat', 'avro.codec': 'snappy', 'json.decimal.format': 'NUMERIC' },
      [],
      ['json.decimal.format'],
    ],
    [
      { 'format.bytearray.extension': '.x', 's3.compression.level': '1' },
      [],
      ['format.bytearray.extension', 's3.compression.level'],
    ],
    [{ 'rotate.interval.ms': '1', 'schema.compatibility': 'FULL' }, [], ['rotate.interval.ms', 'schema.compatibility']],
  ])('S3SinkConnector: bad config is named in %j', async (more, refused, warned) => {
    const { problems, warnings } = await reviewSettings([confluentS3Sink], pasted(more));
    expect([Object.keys(problems), Object.keys(warnings)]).toEqual([refused, warned]);
  });

  test('S3Sink: goes on in a worker when the file of an expired token is renewed', async () => {
    const file = path.join(secrets, 'token');
    writeFileSync(file, 'expired-token');
    let rejectedCount = 0;
    using store = await otherStore(({ headers }) => {
      const isRenewed = headers['x-amz-security-token'] === 'renewed-token';
      delete headers['x-amz-security-token'];
      if (!isRenewed) rejectedCount++;
      return isRenewed ? undefined : [400, 'ExpiredToken'];
    });
    await client.admin().createTopics([{ name: 'renewed', partitions: 1 }]);
    await client.producer({ value: string() }).send('renewed', { value: '7' });
    const more = { 'connector.class': 'S3Sink', topics: 'renewed', 'flush.size': '1', 'store.url': store.url };
    await using _ = await runInWorker('s3-token', config({ ...more, 'aws.session.token': `\${file:${file}}` }));
    await until('the token is rejected', () => rejectedCount > 0);
    writeFileSync(file, 'renewed-token');
    await until('the record is uploaded', async () => (await names()).length > 0);
    expect(await objects()).toEqual([[7]]);
  });

  test('S3Sink: delivers in a worker, also the last records of a quiet topic', async () => {
    await client.admin().createTopics([{ name: 'lake', partitions: 1 }]);
    const producer = client.producer({ value: string() });
    const values = [...range(0, 4).map(String), '{"delta":169299987.35345112}'];
    await Promise.all(values.map((value) => producer.send('lake', { key: Uint8Array.of(255), value })));
    const more = {
      'connector.class': 'S3Sink',
      topics: 'lake',
      'rotate.age.ms': '200',
      'offset.flush.interval.ms': '50',
    };
    await using _ = await runInWorker('s3', config(more));
    await until('the records are uploaded', async () => (await objects()).flat().length >= 5);
    expect((await contents()).join('')).toBe(`${values.join('\n')}\n`);
  });
});
