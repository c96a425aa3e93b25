import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient, defineQueue, defineTopic, string } from '@moldau/client';
import { ApiService } from '@moldau/proto';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { capitalizeFirstValue } from './differing-replica.ts';
import { jsonOf, runCommand } from './run-command.ts';

const PATIENT = { timeout: 60_000, interval: 100 };
const KEY = 'k\u001b[2J\u009b';
const disk = mkdtempSync(path.join(tmpdir(), 'moldau-replicas-'));
const settings = {
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'log.cleaner.backoff.ms': 50,
  'log.retention.check.interval.ms': 100,
};
const cluster = await startCluster({ brokers: 3, disk, settings });
afterAll(async () => {
  await cluster.close();
  rmSync(disk, { recursive: true });
});
const client = cluster.client();
const admin = client.admin();
const codecs = { key: string(), value: string() };
const producer = client.producer(codecs);

const moldau = (line: string) =>
  runCommand(['-b', cluster.bootstrap.join(), 'replica', ...line.split(' ')], {}, createClient);
const answer = async (line: string) => {
  const { code, out } = await moldau(`${line} -y -o json`);
  return { code, ...jsonOf(out) };
};
const create = (name: string, configs: Record<string, string> = {}) =>
  admin.createTopics([{ name, assignments: [{ partition: 0, brokerIds: [1, 2, 3] }], configs }]);
const stateOf = async (topic: string) => (await admin.describeTopics([topic]))[0]?.partitions[0];

async function valuesOf(topic: string): Promise<(string | null)[]> {
  const values: (string | null)[] = [];
  for await (const { value } of client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    until: 'end',
    ...codecs,
  }))
    values.push(value?.trim() ?? null);
  return values;
}

/** Creates a topic whose first value is its name, and is in capitals on the given brokers. */
async function createDiffering(
  topic: string,
  brokerIds: readonly number[],
  configs: Record<string, string> = {},
): Promise<void> {
  await create(topic, configs);
  // A smaller log would have no segment file.
  await producer.send(topic, { key: KEY, value: topic.padEnd(900_000) });
  for (const id of brokerIds) await capitalizeFirstValue({ cluster, admin, disk }, topic, id);
}

test('replica compare: healthy replicas agree during transactions, compaction and the thinning of a queue', async () => {
  const rolling = { 'segment.ms': '100', 'delete.retention.ms': '0' };
  await create('table', { ...rolling, 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' });
  const jobs = defineQueue('jobs', {
    topic: defineTopic('jobs', {
      value: string(),
      partitions: 1,
      configs: { ...rolling, 'retention.ms': '1', 'queue.id.window.ms': '1000' },
    }),
  });
  await client.queue(jobs).send('stays', { delay: '1h' });
  await using _worker = client.worker(jobs, {}, () => undefined);
  const bank = client.producer({ ...codecs, transactionalId: 'bank', compression: 'gzip' });
  let round = 0;
  const write = async (): Promise<void> => {
    const abort = new Error('aborted');
    await client.queue(jobs).send('goes');
    await bank
      .transaction(async (transaction) => {
        await Promise.all(
          [1, 2, 3].map((n) => transaction.send('table', { key: `${(round * n) % 17}`, value: n === 2 ? null : 'v' })),
        );
        if (++round % 3 === 0) throw abort;
      })
      .catch((error: unknown) => expect(error).toBe(abort));
  };
  await write();
  while (round < 30 || (await valuesOf('jobs')).length > round || (await valuesOf('table')).length > round) {
    const [said] = await Promise.all([moldau('compare table jobs'), write()]);
    expect(said.code, said.out).toBe(0);
    // Segments are closed by checkpoints, which are this far apart.
    if (round % 8 === 0) await cluster.clock.advance(30_000);
  }
  const { code, items } = await answer('compare --all');
  expect(code).toBe(0);
  expect(items).toContainEqual(expect.objectContaining({ topic: '__transaction_state', groups: [[1, 2, 3]] }));
});

test('replica compare: a difference is found among many pages, and its key is escaped', async () => {
  await createDiffering('paged', [2], { 'cleanup.policy': 'compact' });
  await Promise.all(Array.from({ length: 25_000 }, (_, n) => producer.send('paged', { key: `${n}`, value: '' })));
  const { code, out } = await moldau('compare paged/0');
  expect(code).toBe(3);
  expect(out).toMatch(/paged +0 +different +1,3\|2 +- +0 +25001 +1\n/);
  expect(out).toContain('key "k\\u001b[2J\\u009b": the value at offset 0 with checksum');
  await producer.send('paged', { key: KEY, value: 'replaced everywhere' });
  expect((await moldau('compare paged')).code).toBe(0);
});

test('replica compare: the partitions of a topic share its description', async () => {
  await admin.createTopics([{ name: 'wide', partitions: 40, replicationFactor: 1 }]);
  const decode = vi.spyOn(ApiService.metadata.response, 'decode');
  onTestFinished(() => decode.mockRestore());
  expect(await moldau('compare wide')).toMatchObject({ code: 0, err: expect.stringContaining('40 same') });
  const descriptions = decode.mock.results.filter(({ value }) => value.topics[0]?.name === 'wide');
  expect(descriptions.length).toBeGreaterThan(0);
  expect(descriptions.length).toBeLessThan(40);
});

test('replica repair: two wrong replicas, of which one leads, are replaced while a producer writes', async () => {
  await createDiffering('ledger', [1, 2]);
  await admin.electLeaders('all');
  const before = await stateOf('ledger');
  expect(await answer('repair ledger/0 --from 3 --dry-run')).toMatchObject({
    code: 0,
    items: [{ groups: [[1, 2], [3]] }],
  });
  for (const line of ['ledger/0 --from 3', 'ledger --from 3 -y', 'ledger/0 --from 4 -y'])
    expect((await moldau(`repair ${line}`)).code).toBe(2);
  expect(await stateOf('ledger')).toEqual(before);
  expect(await valuesOf('ledger')).toEqual(['LEDGER']);
  let isDone = false;
  const repair = answer('repair ledger/0 --from 3').finally(() => {
    isDone = true;
  });
  const values = ['ledger'];
  while (!isDone) {
    const value = String(values.length);
    await producer.send('ledger', { value });
    values.push(value);
  }
  expect(await repair).toMatchObject({ code: 0, items: [{ result: 'same' }] });
  await admin.electLeaders('all');
  expect((await moldau('repair ledger/0 --from 3')).code).toBe(0);
  expect((await stateOf('ledger'))?.leaderId).toBe(1);
  expect(await valuesOf('ledger')).toEqual(values);
});

test('replica repair: a pause of writes needs its flag, and a second run finishes a copy that has stalled', async () => {
  await createDiffering('strict', [2], { 'min.insync.replicas': '3', 'follower.replication.throttled.replicas': '*' });
  for (let count = 0; count < 8; count++) await producer.send('strict', { value: ' '.repeat(900_000) });
  expect(await moldau('repair strict/0 --from 1 -y')).toMatchObject({
    code: 1,
    err: expect.stringContaining('--allow-write-pause'),
  });
  const throttle = (value?: string) =>
    admin.alterConfigs([{ type: 'broker', name: '2', setting: 'follower.replication.throttled.rate', value }]);
  await throttle('1');
  const repair = { topic: 'strict', partition: 0, brokerId: 2, sourceId: 1 };
  await expect(admin.repairReplica(repair, { allowWritePause: true, timeoutMs: 2000 })).rejects.toThrow('no progress');
  await expect(admin.repairReplica({ ...repair, brokerId: 1, sourceId: 2 })).rejects.toThrow('may lack acknowledged');
  await cluster.kill(2);
  await cluster.start(2);
  expect(await answer('compare strict')).toMatchObject({
    code: 4,
    items: [{ unknown: [{ brokerId: 2, isCopying: true }] }],
  });
  // The copy goes on only when the command waits for it. Otherwise it could end before the command has asked.
  const { repairReplica } = admin;
  const isWaiting = Promise.withResolvers<void>();
  using spy = vi.spyOn(Object.getPrototypeOf(admin) as typeof admin, 'repairReplica');
  spy.mockImplementation(function (this: typeof admin, wanted, options) {
    return repairReplica.call(this, wanted, { ...options, onProgress: () => isWaiting.resolve() });
  });
  const running = answer('repair strict/0 --from 1');
  await Promise.race([isWaiting.promise, running]);
  await throttle('4000000');
  const second = await running;
  expect(second, JSON.stringify(second)).toMatchObject({ code: 0, items: [{ result: 'same' }] });
});

test('replica repair: the topics of coordinators and queues are copied anew, and keep working', async () => {
  const queue = defineQueue('mails', { value: string(), partitions: 1 });
  await client.queue(queue).send('waits');
  await create('audit');
  const bank = client.producer({ ...codecs, transactionalId: 'audit' });
  const commit = () => bank.transaction((each) => each.send('audit', { value: 'entry' }));
  await commit();
  const offsets = [{ topic: 'audit', partition: 0, offset: 1n }];
  await admin.alterGroupOffsets('auditors', offsets);
  for (const topic of ['mails', '__consumer_offsets', '__transaction_state']) {
    const brokerId = (await stateOf(topic))?.leaderId ?? -1;
    const other = (brokerId % 3) + 1;
    await admin.repairReplica({ topic, partition: 0, brokerId, sourceId: other });
    await admin.repairReplica({ topic, partition: 0, brokerId: other, sourceId: brokerId });
    expect(await admin.compareReplicas({ topic, partition: 0 })).toMatchObject({ result: 'same' });
  }
  await commit();
  await expect.poll(() => valuesOf('audit'), PATIENT).toHaveLength(2);
  expect(await admin.listGroupOffsets('auditors')).toMatchObject(offsets);
  const done: unknown[] = [];
  await using _worker = client.worker(queue, {}, ({ value }) => {
    done.push(value);
  });
  await expect.poll(() => done, PATIENT).toEqual(['waits']);
});

test('replica compare: a replica that is down is unknown, and so are all by the Kafka protocol', async () => {
  await create('away');
  const byKafka = await runCommand(
    ['-b', `kafka://${cluster.kafka[0]}`, 'replica', 'compare', 'away'],
    {},
    createClient,
  );
  expect(byKafka).toMatchObject({ code: 4, out: expect.stringContaining('the gRPC address') });
  await cluster.stop(3);
  const unknown = { code: 4, items: [{ result: 'unknown', groups: [[1, 2]], unknown: [{ brokerId: 3 }] }] };
  expect(await answer('compare away')).toMatchObject(unknown);
  expect(await answer('repair away/0 --from 1')).toMatchObject(unknown);
  expect((await answer('repair away/0 --from 3')).code).toBe(1);
  await cluster.start(3);
});
