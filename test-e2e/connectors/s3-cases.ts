import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { json } from '@moldau/client';
import { type ConnectRecord, checkConfig, LOGICAL, type RawConfig, type Schema, SinkDriver } from '@moldau/connect';
import { s3Sink } from '@moldau/connectors';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { failureOf, freePort, python, range, startRelay, startServer } from './services.ts';
import { client, runInWorker } from './shared-worker.ts';

/** Without threads: one of Arrow's that still holds a Python object when Python ends aborts the process. */
const READ_PARQUET = `
import io, json, sys, pyarrow.parquet as pq
for line in sys.stdin:
    table = pq.ParquetFile(io.BytesIO(bytes.fromhex(line)), pre_buffer=False).read(use_threads=False)
    for each in table.schema: print(each.name, each.type, json.dumps(table[each.name].to_pylist(), default=str))
    print('--')`;

describe.skipIf(python.missing !== undefined)('with moto', () => {
  const program = path.join(python.missing ?? python.folder, 'bin/python');
  let port: number;
  let stop: () => Promise<void>;
  let bucket: string;
  let count = 0;

  beforeAll(async () => {
    port = await freePort();
    const env = { AWS_EC2_METADATA_DISABLED: 'true' };
    stop = await startServer([program, '-m', 'moto.server', '-H', '127.0.0.1', '-p', `${port}`], { port, env });
  });
  afterAll(() => stop());
  beforeEach(async () => {
    bucket = `bucket-${count++}`;
    await request('', { method: 'PUT' });
  });

  /** Moto takes a request with any signature as one of the owner. */
  async function request(name: string, init: RequestInit = {}): Promise<Buffer> {
    const authorization = 'AWS4-HMAC-SHA256 Credential=key/20260101/us-east-1/s3/aws4_request, Signature=0';
    const response = await fetch(`http://127.0.0.1:${port}/${bucket}${name}`, { ...init, headers: { authorization } });
    expect(response.status).toBe(200);
    return Buffer.from(await response.arrayBuffer());
  }
  const names = async (): Promise<string[]> => String(await request('?list-type=2')).match(/(?<=<Key>)[^<]+/g) ?? [];
  const contents = async (): Promise<Buffer[]> =>
    Promise.all((await names()).map((name) => request(`/${name.replaceAll('+', '%2B')}`)));
  const objects = async (): Promise<unknown[][]> =>
    (await contents()).map((bytes) => JSON.parse(`[${String(bytes).trim().replaceAll('\n', ',')}]`));
  const parquets = async (): Promise<string> => {
    const input = (await contents()).map((bytes) => bytes.toString('hex')).join('\n');
    return execFileSync(program, ['-c', READ_PARQUET], { input, encoding: 'utf8' });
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
    await using second = driver({ 'flush.size': '2' });
    // The task gets nothing of a tombstone, as of a removed record.
    await second.put([...range(0, 10_005).map(() => ({ topic: 't', value: null })), ...numbers(10_005, 10_012)]);
    expect(await objects()).toEqual([range(0, 10_010), [10_010, 10_011]]);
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
    await using behind = driver({ 'flush.size': '1' });
    await behind.put([{ topic: 't', value: null }, ...numbers(1, 2)]);
    await using again = driver();
    const failure = await failureOf(again.put([{ topic: 't', value: null }, ...numbers(50, 51)]));
    expect(failure).toMatch(/^Error: .*0000000001 has other records/);
    expect(await objects()).toEqual([[0], [1]]);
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

  test('S3Sink: tombstones are in envelopes', async () => {
    await using sink = driver({ 'record.form': 'envelope', 'flush.size': '1' });
    await sink.put([{ topic: 't', key: 'k', value: null, timestamp: 5, headers: [{ name: 'h', value: 1 }] }]);
    const headers = [{ name: 'h', value: 1 }];
    expect(await objects()).toEqual([
      [{ topic: 't', partition: 0, offset: 0, timestamp: 5, key: 'k', value: null, headers }],
    ]);
  });

  test('S3Sink: delivers in a worker, also the last records of a quiet topic', async () => {
    await client.admin().createTopics([{ name: 'lake', partitions: 1 }]);
    const producer = client.producer({ value: json<number>() });
    await Promise.all(range(0, 5).map((value) => producer.send('lake', { key: Uint8Array.of(255), value })));
    const more = {
      'connector.class': 'S3Sink',
      topics: 'lake',
      'rotate.age.ms': '200',
      'offset.flush.interval.ms': '50',
    };
    await using _ = await runInWorker('s3', config(more));
    await until('the records are uploaded', async () => (await objects()).flat().length >= 5);
    expect((await objects()).flat()).toEqual(range(0, 5));
  });
});
