import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { type ConnectRecord, checkConfig, type RawConfig, SinkDriver, SourceDriver } from '@moldau/connect';
import { redisSink, redisSource } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { startRelay } from '../support/relay.ts';
import { NIGHTLY } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { stopsAtGap } from './gaps.ts';
import {
  certificates,
  debian,
  debianEnv,
  failureOf,
  range,
  recordingLogger,
  startServer,
  tlsSettings,
} from './services.ts';
import { firstRecords, runInWorker } from './shared-worker.ts';

describe.skipIf(debian.missing !== undefined)('with Redis', () => {
  const folder = debian.missing ?? debian.folder;
  const env = debianEnv(folder);
  let port: number;
  let tlsPort: number;
  let stop: () => Promise<void>;

  beforeAll(async () => {
    [port, tlsPort] = [await freePort(), await freePort()];
    const { caFile, serverFile } = certificates;
    const settings = Object.entries({
      bind: '127.0.0.1',
      port,
      'tls-port': tlsPort,
      'tls-cert-file': serverFile,
      'tls-key-file': serverFile,
      'tls-ca-cert-file': caFile,
      dir: certificates.folder,
      save: '',
    }).flatMap(([name, value]) => [`--${name}`, String(value)]);
    stop = await startServer([path.join(folder, 'usr/bin/redis-server'), ...settings], { port, env });
    // The connectors have only the commands that the guide names.
    cli('ACL SETUSER ann on >s3cret ~* +select +xread +xinfo|stream +multi +exec +xadd');
  });
  afterAll(() => stop());
  beforeEach(() => void cli('FLUSHALL'));

  /** Runs commands with the client of Redis, and returns the last reply as JSON. */
  function cli(...commands: string[]): string {
    const argv = ['-h', '127.0.0.1', '-p', `${port}`, '-n', '1', '--json'];
    const options = { env, input: commands.join('\n'), encoding: 'utf8' } as const;
    return String(execFileSync(path.join(folder, 'usr/bin/redis-cli'), argv, options).trim().split('\n').at(-1));
  }
  const add = (start: number, end: number, stream = 's'): string =>
    cli(...range(start, end).map((n) => `XADD ${stream} ${n}-0 n ${n}`));
  const entries = (stream = 't'): string[] =>
    JSON.parse(cli(`XRANGE ${stream} - +`)).map(([, fields]: [string, string[]]) => fields.join(' '));
  const config = (more: RawConfig = {}): RawConfig => ({
    'redis.url': `redis://127.0.0.1:${port}/1`,
    'redis.username': 'ann',
    'redis.password': 's3cret',
    'redis.streams': 's',
    topic: 't',
    ...more,
  });
  const values = (records: readonly ConnectRecord[]): unknown[] => records.map(({ value }) => value);
  const objects = (...numbers: number[]): unknown[] => numbers.map((n) => ({ n: String(n) }));

  test('RedisStreamSource: delivers fields, or the bytes of one, over TLS', async () => {
    const tls = { 'redis.url': `rediss://127.0.0.1:${tlsPort}/1`, ...tlsSettings(certificates.client) };
    await using source = new SourceDriver(redisSource, config(tls));
    await source.readFor(50);
    cli('XADD s 5-1 user ann __proto__ x');
    const headers = [
      { name: 'redis.stream', value: 's' },
      { name: 'redis.id', value: '5-1' },
    ];
    const value = JSON.parse('{"user":"ann","__proto__":"x"}');
    expect(await source.read(1)).toEqual([{ topic: 't', key: 's', value, headers }]);
    cli('XADD b * user ann data "\\xff\\x00"');
    const fields = { 'redis.streams': 'b', 'key.field': 'user', 'value.field': 'data' };
    await using raw = new SourceDriver(redisSource, config(fields));
    expect(await raw.read(1)).toMatchObject([{ key: 'ann', value: Buffer.of(255, 0) }]);
  });

  test('RedisStreamSource: resumes after each batch, and entries that it has read may be trimmed', async () => {
    add(1, 8);
    await using source = new SourceDriver(redisSource, config({ 'batch.size': '2' }));
    for (const left of [5, 3, 1, 0]) {
      await source.read(1);
      await source.stop();
      cli(`XTRIM s MAXLEN ${left}`);
    }
    add(8, 9);
    await source.read(1);
    expect(values(source.records)).toEqual(objects(...range(1, 9)));
    expect(source.offsets).toEqual([
      { partition: { stream: 's' }, offset: { id: '8-0', count: 8, entry: expect.any(String) } },
    ]);
  });

  test.each([
    ['XTRIM s MAXLEN 2', 'has lost 3 entries', [6, 7]],
    ['XDEL s 4-0 5-0 7-0', 'has lost 3 entries', [3, 6]],
    ['DEL s\nXADD s 1-0 n 1', 'was replaced', [1]],
    ['DEL s\nXADD s 9-0 n 9', 'was replaced', [9]],
    ['DEL s\nXADD s 1-0 n 11\nXADD s 2-0 n 12\nXADD s 3-0 n 13', 'was replaced', [11, 12, 13]],
  ])('RedisStreamSource: resumes after %j, and stops at the gap', async (command, report, left) => {
    add(1, 3);
    const logger = recordingLogger();
    await using first = new SourceDriver(redisSource, config());
    await first.read(2);
    await first.stop();
    add(3, 8);
    cli(command);
    const accepted = await stopsAtGap(first, report);
    await using source = new SourceDriver(redisSource, config(accepted), { offsets: first.offsets, logger });
    expect(values(await source.read(left.length))).toEqual(objects(...left));
    expect(logger.lines.filter((line) => line.startsWith('source.gap'))).toEqual([expect.stringContaining(report)]);
    expect(source.status.warnings).toEqual([expect.stringContaining(report)]);
  });

  test('RedisStreamSource: resumes at an id that an operator has written into its offset', async () => {
    add(1, 4);
    await using source = new SourceDriver(redisSource, config());
    await source.read(3);
    const offsets = source.offsets.map(({ partition, offset }) => ({
      partition,
      offset: { ...offset, id: '2-0', count: 2 },
    }));
    await using moved = new SourceDriver(redisSource, config(), { offsets });
    expect(values(await moved.read(1))).toEqual(objects(3));
  });

  test('RedisStreamSource: reports a deleted stream once, and says that it waits for it', async () => {
    add(1, 3);
    await using first = new SourceDriver(redisSource, config());
    await first.read(2);
    await first.stop();
    cli('DEL s');
    const accepted = await stopsAtGap(first, 'was deleted');
    await using source = new SourceDriver(redisSource, config(accepted), { offsets: first.offsets });
    await until('it waits', () => source.status.note === 'waiting for streams that do not exist: s');
    add(3, 4);
    expect(values(await source.read(1))).toEqual(objects(3));
    expect([source.status.note, source.status.warnings]).toEqual([undefined, [expect.stringContaining('was deleted')]]);
  });

  test('RedisStreamSource: tasks divide the streams', async () => {
    for (const stream of ['a', 'b', 'c']) add(1, 2, stream);
    for (const [taskId, keys] of [['a', 'c'], ['b']].entries()) {
      await using source = new SourceDriver(redisSource, config({ 'redis.streams': 'a,b,c' }), {
        taskId,
        taskCount: 2,
      });
      await source.read(keys.length);
      await source.readFor(20);
      expect(source.records.map(({ key }) => key)).toEqual(keys);
    }
  });

  test('RedisStreamSource: lost server', async () => {
    await using relay = await startRelay(port);
    add(1, 2);
    await using source = new SourceDriver(redisSource, config({ 'redis.url': `redis://${relay.address}/1` }));
    await source.read(1);
    await relay.cut();
    add(2, 3);
    expect(await failureOf(source.read(1))).toMatch(/^RetriableError: The connection to 127/);
    expect(await failureOf(source.read(1))).toMatch(/^RetriableError: .*ECONNREFUSED/);
    await relay.mend();
    expect(values(await source.read(1))).toEqual(objects(2));
  });

  test('RedisStreamSource: bad input', async () => {
    cli('XADD s 1-0 n "\\xff"', 'XADD s 2-0 n 2');
    await using source = new SourceDriver(redisSource, config({ 'errors.tolerance': 'all' }));
    expect(values(await source.read(1))).toEqual(objects(2));
    expect(source.rejected.map(({ input }) => input)).toEqual(['{"stream":"s","id":"1-0","fields":[["bg==","/w=="]]}']);
  });

  test('RedisStreamSource: bad config', async () => {
    cli('SET text 1');
    expect(redisSource.checkOffset?.({ partition: { stream: 's' }, offset: { id: '$' } })).toMatch(/must be like/);
    for (const [more, failure] of [
      [{ 'redis.password': 'wr0ng' }, /^Error: (?!.*wr0ng).*WRONGPASS.*Check redis.username/],
      [{ 'redis.streams': 'text' }, /^Error: .*The key is no stream/],
      [{ 'redis.url': `rediss://127.0.0.1:${tlsPort}` }, /^Error: TLS with/],
    ] as const) {
      await using source = new SourceDriver(redisSource, config(more));
      expect(await failureOf(source.read(1))).toMatch(failure);
    }
  });

  test('RedisStreamSink: delivers fields, or the value as one, and trims', async () => {
    await using sink = new SinkDriver(redisSink, config({ 'redis.stream': `\${topic}:\${key}` }));
    await sink.put([{ topic: 't', key: 'k', value: { a: 'x', b: [1], c: null } }]);
    expect(entries('t:k')).toEqual(['a x b [1]']);
    await using raw = new SinkDriver(redisSink, config({ 'value.field': 'v', 'stream.length.max': '100' }));
    await raw.put(range(0, 2500).map((value) => ({ topic: 't', value })));
    expect(entries()).toEqual(range(2400, 2500).map((n) => `v ${n}`));
  });

  test('RedisStreamSink: resumes at the committed offset', async () => {
    await using sink = new SinkDriver(redisSink, config());
    await sink.put([{ topic: 't', value: { n: 1 } }]);
    await sink.commit();
    await sink.put([{ topic: 't', value: { n: 2 } }]);
    await sink.restart();
    expect(entries()).toEqual(['n 1', 'n 2', 'n 2']);
  });

  test('RedisStreamSink: lost server, and one without memory', async () => {
    await using relay = await startRelay(port);
    await using sink = new SinkDriver(redisSink, config({ 'redis.url': `redis://${relay.address}/1` }));
    await sink.put([]);
    await relay.cut();
    expect(await failureOf(sink.put([{ topic: 't', value: { n: 1 } }]))).toMatch(/^RetriableError/);
    await relay.mend();
    cli('CONFIG SET maxmemory 1');
    const failure = await failureOf(sink.commit());
    cli('CONFIG SET maxmemory 0');
    expect(failure).toMatch(/^RetriableError: .*OOM/);
    await sink.commit();
    expect(entries()).toEqual(['n 1']);
  });

  test('RedisStreamSink: bad input', async () => {
    await using sink = new SinkDriver(redisSink, config({ 'errors.tolerance': 'all' }));
    await sink.put([1, {}, { n: 1 }].map((value) => ({ topic: 't', value })));
    expect(values(sink.rejected.map(({ record }) => record))).toEqual([1, {}]);
    expect(entries()).toEqual(['n 1']);
  });

  test('RedisStreamSink: bad config', async () => {
    expect(checkConfig(redisSink, config({ 'redis.url': 'redis://127.0.0.1/x' })).problems).toHaveProperty([
      'redis.url',
    ]);
    cli('SET t 1');
    await using sink = new SinkDriver(redisSink, config());
    expect(await failureOf(sink.put([{ topic: 't', value: { n: 1 } }]))).toMatch(/^Error: .*The key is no stream/);
  });

  test('RedisStreamSink: tombstones are entries with only the key', async () => {
    const tombstones = [{ topic: 't', key: 'k', value: null }];
    expect(await failureOf(new SinkDriver(redisSink, config()).put(tombstones))).toMatch(
      /^DataError: .*tombstone.*key.field/,
    );
    await using sink = new SinkDriver(redisSink, config({ 'key.field': 'id' }));
    await sink.put(tombstones);
    expect(entries()).toEqual(['id k']);
  });

  // Each task's thread loads the sources. In CI, other connectors stand for this one in a worker.
  test('RedisStreamSource: delivers to the RedisStreamSink in a worker', NIGHTLY, async () => {
    add(1, 4);
    const both = config({ topic: 'entries', topics: 'entries' });
    await using _source = await runInWorker('redis-in', { ...both, 'connector.class': 'RedisStreamSource' });
    await firstRecords('entries', 3);
    await using _sink = await runInWorker('redis-out', { ...both, 'connector.class': 'RedisStreamSink' });
    await until('the entries have come', () => entries('entries').length >= 3);
    expect(entries('entries')).toEqual(['n 1', 'n 2', 'n 3']);
  });
});
