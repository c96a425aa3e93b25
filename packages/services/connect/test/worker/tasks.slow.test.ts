import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { type Client, string } from '@moldau/client';
import { Coordinator, fetchCommitted, partsOf } from '@moldau/client/parts';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { NO_CONNECTOR } from '../../src/storage/connector-record.ts';
import { logRecord } from '../../src/storage/topic-log.ts';
import { eventually, expectNumbers, readAll, TestWorker, told, write } from './rig.ts';

const cluster = await startCluster();
const client: Client = cluster.client();
const folder = mkdtempSync(`${tmpdir()}/moldau-tasks-`);
const rig = await TestWorker.start(cluster.bootstrap, { configProviders: { file: [folder] } });
afterAll(async () => {
  await rig.worker.close();
  await cluster.close();
  rmSync(folder, { recursive: true });
});
const sink = { 'connector.class': 'Collect', 'offset.flush.interval.ms': 20, 'errors.retry.delay.max.ms': 20 };
const deadLetters = (topic: string) => ({
  'errors.tolerance': 'all',
  'errors.deadletterqueue.topic.name': topic,
  'errors.deadletterqueue.context.headers.enable': true,
});

describe.concurrent('source task', () => {
  test('it continues at its offsets after outages, and at those that an operator sets', async () => {
    await rig.put('a', {
      'connector.class': 'numbers',
      topic: 'a',
      count: 20,
      outages: 2,
      'errors.retry.delay.max.ms': 20,
      'topic.creation.groups': 'short',
      'topic.creation.short.include': '.',
      'topic.creation.short.retention.ms': 7_000_000,
      'topic.creation.default.partitions': 3,
    });
    await eventually(() => expect(told('a')).toEqual(['start 0', 'start 0', 'start 0', 'committed 0']));
    await expectNumbers(client, 'a', { count: 20 });
    expect((await client.admin().describeTopics(['a']))[0]?.partitions).toHaveLength(3);
    const [configs] = await client.admin().describeConfigs([{ type: 'topic', name: 'a' }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '7000000' }));
    await rig.tasks('a', 'RUNNING');
    await eventually(async () => expect(await rig.metric('records_written_total', 'a')).toBe(20));
    expect(await rig.metric('restarts_total', 'a')).toBe(2);
    await eventually(async () => expect(await rig.get('/connectors/a/topics')).toEqual({ a: { topics: ['a'] } }));
    expect((await rig.call('PUT', '/connectors/a/topics/reset')).status).toBe(202);
    expect(await rig.get('/connectors/a/topics')).toEqual({ a: { topics: [] } });

    const change = (offset: object) =>
      rig.call('PATCH', '/connectors/a/offsets', { offsets: [{ partition: { part: 0 }, offset }] });
    expect((await change({ next: 18 })).status).toBe(400);
    await rig.call('PUT', '/connectors/a/stop');
    expect((await change({ wrong: 1 })).body.message).toBe('An offset needs next.');
    expect((await change({ next: 18 })).status).toBe(200);
    await rig.call('PUT', '/connectors/a/resume');
    await rig.offsets('a', { next: 20 });
    expect(await readAll(client, 'a')).toHaveLength(22);
    await rig.call('PUT', '/connectors/a/stop');
    expect((await rig.call('DELETE', '/connectors/a/offsets')).status).toBe(200);
    expect(await rig.get('/connectors/a/offsets')).toEqual({ offsets: [] });
  });

  test('the open transaction of a task that no longer exists is aborted', async () => {
    const config = { 'connector.class': 'Numbers', topic: 'b', parts: 2, 'tasks.max': 2 };
    await cluster.createTopic('b');
    await rig.call('POST', '/connectors', { name: 'b', config, initial_state: 'PAUSED' });
    await using zombie = client.producer({ transactionalId: 'moldau-connect/b-1/1' });
    const late = zombie.transaction(async (transaction) => {
      await transaction.send('b', { value: string().encode('1:0') });
      await rig.put('b', { ...config, 'tasks.max': 1 });
      await rig.call('PUT', '/connectors/b/resume');
      await rig.offsets('b', { next: 10 }, { next: 10 });
    });
    await expect(late).rejects.toMatchObject({ code: 'PRODUCER_FENCED' });
    await expectNumbers(client, 'b', { parts: 2 });
  });

  test('without transactions it skips what is tolerated', async () => {
    const config = { 'connector.class': 'Numbers', topic: 'c', 'bad.at': 6, 'exactly.once.support': 'disabled' };
    await rig.put('c', { ...config, 'errors.tolerance': 'all' });
    await rig.offsets('c', { next: 10 });
    expect(await readAll(client, 'c')).toHaveLength(9);
    await eventually(async () => expect(await rig.metric('record_errors_total', 'c')).toBe(2));
  });

  test('with a dead-letter topic it keeps rejected input, and fails at a record that fits no topic', async () => {
    const config = { 'connector.class': 'Numbers', topic: 'big', 'bad.at': 6, 'exactly.once.support': 'disabled' };
    await rig.put('big', { ...config, ...deadLetters('big-dead') });
    await rig.tasks('big', 'FAILED');
    expect(await readAll(client, 'big-dead')).toMatchObject([
      { value: 'unreadable', headers: { '__connect.errors.stage': 'TASK_POLL', '__dlq.errors.topic': '' } },
    ]);
  });

  test('a record that its converter rejects becomes a dead letter, in a topic without retention', async () => {
    await rig.put('unfit', {
      'connector.class': 'Numbers',
      topic: 'unfit',
      count: 1,
      'value.converter': 'IntegerConverter',
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': 'unfit-dead',
    });
    await rig.offsets('unfit', { next: 1 });
    expect(await readAll(client, 'unfit-dead')).toMatchObject([
      { value: '{"topic":"unfit","key":null,"value":"0:0"}', headers: { '__dlq.errors.group': 'connect-unfit' } },
    ]);
    const [configs] = await client.admin().describeConfigs([{ type: 'topic', name: 'unfit-dead' }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '-1' }));
  });
});

describe.concurrent('sink task', () => {
  test('it passes over the letter of another group, and its offsets say so', async () => {
    await write(client, 'addressed', 'first');
    await using producer = client.producer({ value: string() });
    for (const group of ['shipping', 'connect-addressed'])
      await producer.send('addressed', {
        value: group,
        headers: { '__job.group': group, '__job.resent': 'addressed' },
      });
    await rig.put('addressed', { ...sink, topics: 'addressed' });
    await rig.offsets('addressed', { kafka_offset: 3 });
    await eventually(() => expect(told('addressed')).toEqual(['addressed first', 'addressed connect-addressed']));
    const coordinator = new Coordinator(partsOf(client), 'connect-addressed');
    const partitions = [{ topic: 'addressed', partition: 0 }];
    expect(await fetchCommitted(coordinator, partitions, { timeoutMs: 30_000 })).toMatchObject([
      { metadata: expect.stringMatching(/ moldau\.addresses=1$/) },
    ]);
  });

  test('its offsets begin with the assignment, and follow an aborted transaction', async () => {
    await cluster.createTopic('quiet', { partitions: 1 });
    await rig.put('quiet', { ...sink, topics: 'quiet' });
    await rig.offsets('quiet', { kafka_offset: 0 });
    await using producer = client.producer({ transactionalId: 'quiet', value: string() });
    const aborted = producer.transaction(async (open) => {
      await open.send('quiet', { value: 'never' });
      throw new Error('declined');
    });
    await expect(aborted).rejects.toThrow('declined');
    await rig.offsets('quiet', { kafka_offset: 2 });
  });

  test('it retries, drops, sends dead letters with their reason, and starts again after an outage', async () => {
    await write(client, 'd-1', '"outage"', '{', '"reject"', '"slow"', '"drop"');
    await write(client, 'not-d-1', '"other"');
    await rig.put('d', {
      ...sink,
      ...deadLetters('d-dead'),
      'topics.regex': 'd-.*',
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': false,
      transforms: 'moody',
      'transforms.moody.type': 'Moody',
      'errors.retry.timeout': -1,
      'errors.log.enable': true,
    });
    await rig.offsets('d', { kafka_offset: 5 });
    await eventually(() => expect(told('d')).toEqual(['d-1 outage', 'd-1 slow']));
    const letters = await readAll(client, 'd-dead');
    // The outage repeats the first one.
    expect(letters.map(({ value }) => value)).toEqual(['{', '{', '"reject"']);
    expect(letters[0]?.headers).toEqual({
      '__dlq.errors.topic': 'd-1',
      '__dlq.errors.partition': '0',
      '__dlq.errors.offset': '1',
      '__dlq.errors.group': 'connect-d',
      '__dlq.errors.delivery.count': '1',
      '__dlq.errors.message': expect.stringMatching(/^DataError: .*JSON/),
      '__dlq.errors.timestamp': expect.stringMatching(/^\d+$/),
      '__dlq.errors.step': 'VALUE_CONVERTER org.apache.kafka.connect.json.JsonConverter',
      '__connect.errors.topic': 'd-1',
      '__connect.errors.partition': '0',
      '__connect.errors.offset': '1',
      '__connect.errors.connector.name': 'd',
      '__connect.errors.task.id': '0',
      '__connect.errors.stage': 'VALUE_CONVERTER',
      '__connect.errors.class.name': 'org.apache.kafka.connect.json.JsonConverter',
      '__connect.errors.exception.class.name': 'DataError',
      '__connect.errors.exception.message': expect.stringContaining('JSON'),
      '__connect.errors.exception.stacktrace': expect.stringContaining('    at '),
    });
    expect(letters[2]?.headers).toMatchObject({ '__connect.errors.stage': 'TASK_PUT' });
    expect(rig.log.filter((line) => line.includes('connect.bad_record')).join()).not.toContain('"content"');
  });

  test('without tolerance it commits up to the bad record and fails, until an operator moves its offset', async () => {
    await write(client, 'e', '1', '{', '3');
    await rig.put('e', {
      ...sink,
      topics: 'e',
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': false,
    });
    const [task] = await rig.tasks('e', 'FAILED');
    expect(task?.trace).toMatch(/offset 1 of e\/0.*VALUE_CONVERTER.*DataError/s);
    await rig.offsets('e', { kafka_offset: 1 });
    await rig.call('PUT', '/connectors/e/stop');
    const offsets = [{ partition: { kafka_topic: 'e', kafka_partition: 0 }, offset: { kafka_offset: 2 } }];
    expect((await rig.call('PATCH', '/connectors/e/offsets', { offsets })).status).toBe(200);
    await rig.call('PUT', '/connectors/e/resume');
    await eventually(() => expect(told('e')).toEqual(['e 1', 'e 3']));
    await rig.call('PUT', '/connectors/e/stop');
    expect((await rig.call('DELETE', '/connectors/e/offsets')).status).toBe(200);
    await rig.offsets('e');
  });

  test.each([
    ['its group', 'lost', {}],
    ['the connector', 'lost-own', { start: 1 }],
  ])('it fails if the records at the offset of %s were deleted, until an operator moves it', async (_, name, own) => {
    const at = { topic: name, partition: 0 };
    await write(client, name, 'a', 'b', 'c', 'd');
    await client.admin().alterGroupOffsets(`connect-${name}`, [{ ...at, offset: 1n }]);
    await client.admin().deleteRecords([{ ...at, before: 3n }]);
    await rig.put(name, { ...sink, topics: name, ...own });
    expect((await rig.tasks(name, 'FAILED'))[0]?.trace).toContain(`has lost 2 records of ${name}/0`);
    await rig.call('PUT', `/connectors/${name}/stop`);
    const offsets = [{ partition: { kafka_topic: name, kafka_partition: 0 }, offset: { kafka_offset: 3 } }];
    expect((await rig.call('PATCH', `/connectors/${name}/offsets`, { offsets })).status).toBe(200);
    await rig.call('PUT', `/connectors/${name}/resume`);
    await eventually(() => expect(told(name)).toEqual([`${name} d`]));
  });

  test('it has lost nothing if only a marker after the offset of the connector was deleted', async () => {
    await cluster.createTopic('marker', { partitions: 1 });
    await using producer = client.producer({ transactionalId: 'marker', value: string() });
    const send = (value: string) => producer.transaction((open) => open.send('marker', { value }));
    await send('a');
    await rig.put('marker', { ...sink, topics: 'marker' });
    await rig.offsets('marker', { kafka_offset: 2 });
    await rig.call('PUT', '/connectors/marker/stop');
    await client.admin().deleteRecords([{ topic: 'marker', partition: 0, before: 2n }]);
    await rig.put('marker', { ...sink, topics: 'marker', start: 1 });
    await rig.call('PUT', '/connectors/marker/resume');
    await send('b');
    await eventually(() => expect(told('marker')).toContain('marker b'));
  });

  test('a dead letter that the cluster rejects keeps its offset from being committed', async () => {
    await cluster.createTopic('f-dead', { configs: { 'max.message.bytes': '100' } });
    await write(client, 'f', 'reject');
    await rig.put('f', { ...sink, topics: 'f', ...deadLetters('f-dead') });
    expect((await rig.tasks('f', 'FAILED'))[0]?.trace).toContain('max.message.bytes');
    await rig.offsets('f', { kafka_offset: 0 });
  });

  test('it commits before it gives a partition to another member of its group', async () => {
    await cluster.createTopic('i', { partitions: 2 });
    await using producer = client.producer({ value: string() });
    await Promise.all([0, 1].map((partition) => producer.send('i', { partition, value: 'x' })));
    await rig.put('i', { ...sink, topics: 'i', 'offset.flush.interval.ms': 1_000_000 });
    await eventually(() => expect(told('i')).toEqual(['i x', 'i x']));
    await rig.offsets('i', { kafka_offset: 0 }, { kafka_offset: 0 });
    await using other = client.consumer({ group: 'connect-i', topics: ['i'] });
    await other.start();
    await eventually(() => expect(told('i')).toEqual(['i x', 'i x', 'revoked']));
    await rig.offsets('i', { kafka_offset: 1 }, { kafka_offset: 1 });
  });

  test('it starts where the connector says, and commits only what is durable', async () => {
    await write(client, 'g', 'a', 'b', 'c', 'd');
    await rig.put('g', { ...sink, topics: 'g', start: 1, durable: 3 });
    await rig.offsets('g', { kafka_offset: 3 });
    await eventually(() => expect(told('g')).toEqual(['g b', 'g c', 'g d']));
    await eventually(async () => {
      const { reports } = await client.admin().describeReports();
      expect(reports.filter(({ isCollecting }) => isCollecting)).toMatchObject([{ name: 'g' }]);
    });
  });
});

describe.concurrent('task in trouble', () => {
  const guarded = { ...sink, 'connector.class': 'Guarded' };
  const noted = (name: string, note: RegExp) =>
    eventually(async () => expect((await rig.get(`/connectors/${name}/tasks/0/status`)).note ?? '').toMatch(note));
  const reported = (name: string, state: string, reason: RegExp) =>
    eventually(async () => {
      const report = (await client.admin().describeReports()).reports.find((each) => each.name === name);
      expect(report?.tasks).toMatchObject([{ state, reason: expect.stringMatching(reason) }]);
    });

  test('it starts again when its secret file changes, from a back-off and from a failure', async () => {
    const setSecret = (secret: string): void => writeFileSync(`${folder}/secret`, secret);
    setSecret('expired');
    await rig.put('j', {
      ...guarded,
      topics: 'j',
      password: `\${file:${folder}/secret}`,
      'errors.retry.delay.max.ms': 60_000,
    });
    await noted('j', /^waiting .* before it starts again: no login/);
    setSecret('wrong');
    await rig.tasks('j', 'FAILED');
    setSecret('right');
    await noted('j', /^waiting for partitions/);
    await reported('j', 'running', /^$/);
    await write(client, 'j', 'a');
    await rig.offsets('j', { kafka_offset: 1 });
    await noted('j', /^$/);
  });

  test('a stored connector with a value that is no longer valid runs, and only a change of it is refused', async () => {
    const config = { name: 'l', 'connector.class': 'Numbers', topic: 'l', 'config.action.reload': 'always' };
    await using producer = client.producer();
    const record = { ...NO_CONNECTOR, revision: 1, epoch: 1, state: 'RUNNING', taskCount: 1, config };
    await producer.send('moldau-connect-configs', logRecord('["connector","l","k"]', record));
    await rig.offsets('l', { next: 10 });
    const warnings = [expect.stringContaining('config.action.reload: The connector runs without it.')];
    expect((await rig.get('/connectors/l/status')).connector).toMatchObject({ warnings });
    await rig.call('PUT', '/connectors/l/stop');
    await reported('l', 'paused', /stopped/);
    expect((await rig.call('PUT', '/connector-plugins/Numbers/config/validate', config)).body).toMatchObject({
      error_count: 0,
      warnings,
    });
    expect(await rig.call('PUT', '/connectors/l/config', config)).toMatchObject({ status: 200, body: { config } });
    expect((await rig.call('PATCH', '/connectors/l/config', { count: '11' })).status).toBe(400);
  });

  test('a slow sink says so, gets bounded puts, and commits between them in the group that it names', async () => {
    await write(client, 'k', 'hold', 'b', 'c', 'd', 'e');
    const overrides = { 'consumer.override.max.poll.records': 2, 'consumer.override.group.id': 'own' };
    await rig.put('k', { ...guarded, topics: 'k', password: 'right', file: `${folder}/go`, fiel: 'x', ...overrides });
    await noted('k', /^waiting for Guarded to write 2 records/);
    await reported('k', 'waiting', /^waiting for Guarded/);
    expect(await rig.get('/connectors/k/status')).toMatchObject({
      connector: { warnings: [expect.stringMatching(/^fiel: This setting is unknown/)] },
      tasks: [{ warnings: ['[hidden] is weak'] }],
    });
    expect(await rig.get('/metrics')).toMatch(/task_gauge\{connector="k".*put_records.* 2\n/);
    writeFileSync(`${folder}/go`, '');
    await rig.offsets('k', { kafka_offset: 5 });
    expect(told('k')).toEqual(['2', '2', '1']);
    await eventually(async () => expect(await rig.metric('commits_total', 'k')).toBeGreaterThan(1));
    expect((await client.admin().describeGroup('own')).members).toHaveLength(1);
    expect(rig.log.filter((line) => /"connector":"k".*connect\.(task|setting)_warning/.test(line))).toHaveLength(2);
  });
});

test.concurrent('worker: a source and a sink run over kafka://, and the source says when it waits', async () => {
  await using own = await TestWorker.start(
    cluster.kafka.map((address) => `kafka://${address}`),
    { groupId: 'kafka' },
  );
  const fault = cluster.inject({ api: 'CreateTopics', error: 'NOT_CONTROLLER', times: Infinity });
  await own.put('h', { 'connector.class': 'Numbers', topic: 'h', 'topic.creation.default.partitions': 1 });
  await eventually(async () =>
    expect((await own.get('/connectors/h/tasks/0/status')).note).toMatch(/^waiting for the cluster to commit/),
  );
  fault.cancel();
  await own.offsets('h', { next: 10 });
  await own.put('h-out', { ...sink, topics: 'h' });
  await own.offsets('h-out', { kafka_offset: expect.any(Number) });
  await eventually(() => expect(told('h-out')).toHaveLength(10));
});
