import { execFileSync, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectRecord, checkConfig, configOf, type RawConfig, SinkDriver, SourceDriver } from '@moldau/connect';
import { mqttSink, mqttSource } from '@moldau/connectors';
import { freePort, killOnExit } from '@moldau/harness';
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

describe.skipIf(debian.missing !== undefined)('with Mosquitto', () => {
  const folder = debian.missing ?? debian.folder;
  const env = debianEnv(folder);
  let port: number;
  let tlsPort: number;
  /** Grants only QoS 0. */
  let lossyPort: number;
  let stop: () => Promise<void>;
  /** The first level of the topics of a test, and the name of its connectors. */
  let own: string;
  let count = 0;

  beforeAll(async () => {
    [port, tlsPort, lossyPort] = [await freePort(), await freePort(), await freePort()];
    const file = (name: string, ...lines: string[]): string => {
      writeFileSync(path.join(certificates.folder, name), `${lines.join('\n')}\n`);
      return path.join(certificates.folder, name);
    };
    const passwords = file('passwords', 'ann:s3cret');
    execFileSync(path.join(folder, 'usr/bin/mosquitto_passwd'), ['-U', passwords], { env });
    const settings = file(
      'mosquitto.conf',
      `user ${userInfo().username}`,
      `password_file ${passwords}`,
      `acl_file ${file('acls', 'user ann', 'topic deny locked/#', 'topic readwrite #')}`,
      'max_packet_size 2000000',
      'set_tcp_nodelay true',
      `listener ${tlsPort} 127.0.0.1`,
      `cafile ${certificates.caFile}`,
      `certfile ${certificates.serverFile}`,
      `keyfile ${certificates.serverFile}`,
      'require_certificate true',
      `listener ${lossyPort} 127.0.0.1`,
      'max_qos 0',
      `listener ${port} 127.0.0.1`,
    );
    stop = await startServer([path.join(folder, 'usr/sbin/mosquitto'), '-c', settings], { port, env });
  });
  afterAll(() => stop());
  beforeEach(() => {
    own = `test${count++}`;
  });

  const config = (more: RawConfig = {}): RawConfig => ({
    name: own,
    'mqtt.url': `mqtt://127.0.0.1:${port}`,
    'mqtt.username': 'ann',
    'mqtt.password': 's3cret',
    'mqtt.topics': `${own}/#=t`,
    'mqtt.topic': `${own}/\${topic}`,
    ...more,
  });
  const clientArgs = (topic: string): string[] =>
    `-h 127.0.0.1 -p ${port} -u ann -P s3cret -V 5 -q 1 -t ${own}/${topic}`.split(' ');
  /** Publishes with the client of Mosquitto. */
  const publish = (topic: string, input: string | Buffer, ...more: string[]): void =>
    void execFileSync(path.join(folder, 'usr/bin/mosquitto_pub'), [...clientArgs(topic), ...more], { env, input });
  const publishLines = (lines: readonly unknown[]): void => publish('a', `${lines.join('\n')}\n`, '-l');
  const texts = (records: readonly ConnectRecord[]): string[] => records.map(({ value }) => String(value));

  async function subscribed(more?: RawConfig): Promise<SourceDriver> {
    const logger = recordingLogger();
    const source = new SourceDriver(mqttSource, config(more), { logger });
    await until('the source has subscribed', () =>
      logger.lines.some((line) => line.startsWith('mqtt_source.subscribed')),
    );
    return source;
  }

  /** Subscribes with the client of Mosquitto. It prints a retained message first, which shows that it is ready. */
  async function subscriber() {
    publish('ready', '', '-r', '-m', 'ready');
    const child = spawn(path.join(folder, 'usr/bin/mosquitto_sub'), [...clientArgs('#'), '-F', '%t %p'], { env });
    killOnExit(child);
    let said = '';
    child.stdout.on('data', (text) => {
      said += text;
    });
    const lines = async (wanted: number): Promise<string[]> => {
      await until(`${wanted} messages have come`, () => said.split('\n').length > wanted + 1);
      return said.replaceAll(`${own}/`, '').split('\n').slice(1, -1);
    };
    await lines(0);
    return { lines, [Symbol.dispose]: () => void child.kill() };
  }

  test('MqttSource: delivers by the first matching filter, with user properties, over TLS', async () => {
    const tls = { 'mqtt.url': `mqtts://127.0.0.1:${tlsPort}`, ...tlsSettings(certificates.client) };
    await using source = await subscribed({ ...tls, 'mqtt.topics': `${own}/+/heat=heat, $share/g/${own}/b/#=rest` });
    publish('a/heat', Buffer.of(255, 0), '-s', '-D', 'publish', 'user-property', 'unit', 'K');
    publish('b', 'x', '-s');
    expect(await source.read(2)).toEqual([
      { topic: 'heat', key: `${own}/a/heat`, value: Buffer.of(255, 0), headers: [{ name: 'unit', value: 'K' }] },
      { topic: 'rest', key: `${own}/b`, value: Buffer.from('x'), headers: [] },
    ]);
  });

  test.each(['5', '3.1.1'])('MqttSource: resumes with what was not committed, in version %s', async (version) => {
    await using source = await subscribed({ 'mqtt.version': version });
    publishLines(range(0, 10));
    // The driver has read them, but commits only what is asked for.
    await source.restart();
    expect(texts(await source.read(10))).toEqual(range(0, 10).map(String));
    publishLines([10]);
    await source.stop();
    publishLines(range(11, 1000));
    expect(texts(await source.read(990, 30_000))).toEqual(range(10, 1000).map(String));
  });

  test('MqttSource: delivers several messages for one commit, but at most 8 MiB', async () => {
    // The rejections show how far the task has read.
    await using source = await subscribed({ format: 'json', 'errors.tolerance': 'all' });
    for (const _ of range(0, 10)) publish('a', Buffer.alloc(1024 * 1024), '-s');
    publishLines([1]);
    await until('the buffer is full', () => source.rejected.length >= 8);
    await sleep(100);
    expect(source.rejected).toHaveLength(8);
    expect(await source.read(1)).toMatchObject([{ value: 1 }]);
  });

  test.each([
    [5000, 0],
    // More than the task and the sockets hold.
    [5000, 5000],
  ])('MqttSource: delivers a burst of %i messages with %i further bytes while no commit ends', async (total, bytes) => {
    await using source = await subscribed();
    publishLines(range(0, total).map((n) => `${n}${' '.repeat(bytes)}`));
    expect(texts(await source.read(total, 30_000)).map(Number)).toEqual(range(0, total));
  });

  test('MqttSource: delivers in order what comes while it fetches the rest of a burst', async () => {
    await using source = await subscribed();
    publishLines(range(0, 3000).map((n) => `${n}${' '.repeat(8000)}`));
    let total = 3000;
    await until('the burst has come', async () => {
      publishLines([total++]);
      await source.readFor(100);
      return source.records.length >= 3000;
    });
    await source.read(total - source.records.length, 30_000);
    expect(texts(source.records).map(Number)).toEqual(range(0, total));
    expect(source.status.warnings).toEqual([]);
  });

  test('MqttSource: stops at a burst that the broker has dropped, until that is accepted', async () => {
    const old = { 'mqtt.version': '3.1.1' };
    await using first = await subscribed(old);
    publishLines(range(0, 1100));
    // 20 in flight, and 1,000 in the queue.
    await first.read(1020, 30_000);
    publishLines(['next']);
    const accepted = await stopsAtGap(first, 'skipped 80 packet ids');
    await using source = new SourceDriver(mqttSource, config({ ...old, ...accepted }), { offsets: first.offsets });
    await until('the message after the gap comes', async () => texts(await source.readFor(5)).includes('next'));
    expect(source.status.warnings).toEqual([expect.stringContaining('skipped 80 packet ids')]);
  });

  test('MqttSource: delivers without waiting for commits if it is told to, and warns of the price', async () => {
    const old = { 'mqtt.version': '3.1.1' };
    const early = { ...old, 'mqtt.acknowledge': 'receipt' };
    await using source = await subscribed(early);
    publishLines(range(0, 100));
    // Mosquitto sends 20 messages ahead. The driver commits nothing.
    await expect.poll(() => source.status.gauges.get('mqtt_waiting_messages'), { timeout: 10_000 }).toBe(100);
    expect(texts(await source.read(100))).toEqual(range(0, 100).map(String));
    const warnings = (more: RawConfig) => Object.keys(mqttSource.warnings?.(configOf(mqttSource, config(more))) ?? {});
    expect([{}, old, early].map(warnings)).toEqual([[], ['mqtt.version'], ['mqtt.acknowledge']]);
  });

  test('MqttSource: delivers a message once if one filter includes another, also in an older session', async () => {
    await (await subscribed({ 'mqtt.topics': `${own}/a=t` })).stop();
    await using source = await subscribed({ 'mqtt.topics': `${own}/a=first,${own}/#=rest` });
    publishLines([1]);
    publish('b', '2', '-s');
    expect((await source.read(2)).map(({ topic }) => topic)).toEqual(['first', 'rest']);
  });

  test('MqttSource: delivers the messages of $queue/, and warns of those that no filter selects', async () => {
    // Mosquitto has no $queue/. With the filter that the session keeps, it sends what EMQX would.
    await (await subscribed()).stop();
    await using source = await subscribed({ 'mqtt.topics': `$queue/${own}/a/#=t` });
    publish('b', '0', '-s');
    publish('a/1', '1', '-s');
    expect(await source.read(1)).toMatchObject([{ key: `${own}/a/1` }]);
    expect(source.status.warnings).toEqual([expect.stringContaining('mqtt.topics does not ask for')]);
  });

  test('MqttSource: delivers each message of $share/ to one connector', async () => {
    const shared = { 'mqtt.topics': `$share/g/${own}/#=t` };
    await using one = await subscribed(shared);
    await using other = await subscribed({ ...shared, name: `${own}-other` });
    publishLines(range(0, 4));
    expect(texts([...(await one.read(2)), ...(await other.read(2))]).sort()).toEqual(['0', '1', '2', '3']);
  });

  test('MqttSource: fails if the broker grants a lower QoS', async () => {
    await using source = new SourceDriver(mqttSource, config({ 'mqtt.url': `mqtt://127.0.0.1:${lossyPort}` }));
    expect(await failureOf(source.read(1))).toMatch(/^Error: .*only QoS 0/);
  });

  test('MqttSource: resumes, and reports that the broker has lost the session', async () => {
    await using source = await subscribed();
    publishLines([1]);
    await source.read(1);
    await source.stop();
    // A client with the same id and without a session ends it.
    publish('a', '2', '-s', '-i', `moldau-${own}`);
    const accepted = await stopsAtGap(source, 'no longer has the session');
    publishLines([3]);
    await using next = new SourceDriver(mqttSource, config(accepted), { offsets: source.offsets });
    expect(texts(await next.read(1))).toEqual(['3']);
    expect(next.offsets.map(({ offset }) => offset)).toEqual([{ exists: true }]);
  });

  test('MqttSource: reports a session that was lost before its first message', async () => {
    await using source = await subscribed();
    await until('the offset is stored', () => source.readFor(5).then(() => source.offsets.length > 0));
    await source.stop();
    publish('a', '1', '-s', '-i', `moldau-${own}`);
    await stopsAtGap(source, 'no longer has the session');
  });

  test('MqttSource: resumes without repeating retained messages', async () => {
    publish('a', 'old', '-s', '-r');
    await using source = await subscribed();
    expect(texts(await source.read(1))).toEqual(['old']);
    await source.restart();
    expect(await source.readFor(200)).toEqual([]);
  });

  test('MqttSource: lost server', async () => {
    await using relay = await startRelay(port);
    await using source = await subscribed({ 'mqtt.url': `mqtt://${relay.address}` });
    await relay.cut();
    publishLines([1]);
    expect(await failureOf(source.read(1))).toMatch(/^RetriableError: The connection to 127/);
    expect(await failureOf(source.read(1))).toMatch(/^RetriableError: .*ECONNREFUSED/);
    await relay.mend();
    expect(texts(await source.read(1))).toEqual(['1']);
  });

  test('MqttSource: bad input', async () => {
    await using source = await subscribed({ format: 'json', 'errors.tolerance': 'all' });
    publishLines(['{', '{"a":1}']);
    expect(await source.read(1)).toMatchObject([{ value: { a: 1 } }]);
    expect(source.rejected.map(({ input }) => String(input))).toEqual(['{']);
  });

  test.each(['5', '3.1.1'])('MqttSource: bad config in version %s', async (version) => {
    for (const topics of ['a/#/b=t', 'a+=t', 'a', 'a=t/u'])
      expect(checkConfig(mqttSource, config({ 'mqtt.topics': topics })).problems).toHaveProperty(['mqtt.topics']);
    await using source = new SourceDriver(mqttSource, config({ 'mqtt.version': version, 'mqtt.password': 'wrong' }));
    expect(await failureOf(source.read(1))).toMatch(/^Error: (?!.*wrong).*Check mqtt.username/);
    await using untrusted = new SourceDriver(mqttSource, config({ 'mqtt.url': `mqtts://127.0.0.1:${tlsPort}` }));
    expect(await failureOf(untrusted.read(1))).toMatch(/^Error: TLS with/);
  });

  test('MqttSource: tombstones come from empty messages', async () => {
    await using source = await subscribed();
    publish('a', '', '-n');
    expect(await source.read(1)).toMatchObject([{ key: `${own}/a`, value: null }]);
  });

  test.each([
    ['5', '0'],
    ['5', '2'],
    ['3.1.1', '1'],
    ['3.1.1', '2'],
  ])('MqttSink: delivers in version %s with QoS %s', async (version, qos) => {
    using reader = await subscriber();
    const more = { 'mqtt.version': version, 'mqtt.qos': qos, 'mqtt.topic': `${own}/\${topic}/\${key}` };
    await using sink = new SinkDriver(mqttSink, config(more));
    await sink.put(range(0, 100).map((n) => ({ topic: 't', key: 'k', value: { n } })));
    expect(await reader.lines(100)).toEqual(range(0, 100).map((n) => `t/k {"n":${n}}`));
  });

  test('MqttSink: tasks have their own connections', async () => {
    using reader = await subscriber();
    await using first = new SinkDriver(mqttSink, config(), { taskId: 0, taskCount: 2 });
    await using second = new SinkDriver(mqttSink, config(), { taskId: 1, taskCount: 2 });
    for (const [value, sink] of [first, second, first].entries()) await sink.put([{ topic: 't', value }]);
    expect(await reader.lines(3)).toEqual(['t 0', 't 1', 't 2']);
  });

  test('MqttSink: resumes at the committed offset', async () => {
    using reader = await subscriber();
    await using sink = new SinkDriver(mqttSink, config());
    await sink.put([{ topic: 't', value: 1 }]);
    await sink.commit();
    await sink.put([{ topic: 't', value: 2 }]);
    await sink.restart();
    expect(await reader.lines(3)).toEqual(['t 1', 't 2', 't 2']);
  });

  test('MqttSink: lost server', async () => {
    using reader = await subscriber();
    await using relay = await startRelay(port);
    await using sink = new SinkDriver(mqttSink, config({ 'mqtt.url': `mqtt://${relay.address}` }));
    await sink.put([]);
    await relay.cut();
    expect(await failureOf(sink.put([{ topic: 't', value: 1 }]))).toMatch(/^RetriableError/);
    expect(await failureOf(sink.commit())).toMatch(/^RetriableError: .*ECONNREFUSED/);
    await relay.mend();
    await sink.commit();
    expect(await reader.lines(1)).toEqual(['t 1']);
  });

  test('MqttSink: bad input', async () => {
    using reader = await subscriber();
    await using sink = new SinkDriver(mqttSink, config({ 'mqtt.topic': `${own}/\${key}`, 'errors.tolerance': 'all' }));
    const keys = [null, 'a/b', '#', 'a\0', Buffer.of(255)];
    const large = { topic: 't', key: 'large', value: Buffer.alloc(2_000_001) };
    await sink.put([large, ...[...keys, 'good'].map((key) => ({ topic: 't', key, value: 1 }))]);
    expect(sink.rejected.map(({ record }) => record.key)).toEqual([...keys, 'large']);
    expect(await reader.lines(1)).toEqual(['good 1']);
  });

  test('MqttSink: bad config', async () => {
    for (const topic of ['a/#', `\${value}`])
      expect(checkConfig(mqttSink, config({ 'mqtt.topic': topic })).problems).toHaveProperty(['mqtt.topic']);
    await using sink = new SinkDriver(mqttSink, config({ 'mqtt.topic': 'locked/a', 'errors.tolerance': 'all' }));
    expect(await failureOf(sink.put([{ topic: 't', value: 1 }]))).toMatch(/^Error: .*Not authorized.*permissions/);
  });

  test('MqttSink: tombstones delete retained messages', async () => {
    await using sink = new SinkDriver(mqttSink, config({ 'mqtt.retain': 'true' }));
    await sink.put([
      { topic: 'a', value: 1 },
      { topic: 'b', value: 2 },
      { topic: 'a', value: null },
    ]);
    await using source = await subscribed();
    expect(await source.read(1)).toMatchObject([{ key: `${own}/b` }]);
  });

  // Each task's thread loads the sources. In CI, other connectors stand for this one in a worker.
  test('MqttSource: delivers to the MqttSink in a worker', NIGHTLY, async () => {
    using reader = await subscriber();
    const both = config({ 'mqtt.topics': `${own}/in=readings`, topics: 'readings' });
    await using source = await runInWorker('mqtt-in', { ...both, 'connector.class': 'MqttSource' });
    await source.logged('mqtt_source.subscribed');
    publish('in', 'no JSON', '-s');
    await firstRecords('readings', 1);
    await using _sink = await runInWorker('mqtt-out', { ...both, 'connector.class': 'MqttSink' });
    expect(await reader.lines(2)).toEqual(['in no JSON', 'readings no JSON']);
  });
});
