import type { LogFields, Logger, Ports } from '@moldau/base';
import { ShareApiService } from '@moldau/proto';
import { bootstrapBrokers, GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import { Client, type DeclaredQueue, defineQueue, defineTopic, json, string } from '../../../src/index.ts';
import { codeOf } from '../../support/outcomes.ts';

const world = new GroupWorld(54);
const value = string();

beforeAll(() => world.open(1));

function connect(ports: Ports, warnings: LogFields[] = []): Client {
  const warn = (event: string, fields?: LogFields): void => void warnings.push({ event, ...fields });
  const logger: Logger = { debug: () => undefined, info: () => undefined, warn, error: warn, child: () => logger };
  return new Client({ ...ports, logger }, { bootstrap: bootstrapBrokers() });
}

/** Runs a worker for a while, and returns the values of its jobs. */
async function work(ports: Ports, queue: DeclaredQueue, warnings: LogFields[] = []): Promise<unknown[]> {
  const got: unknown[] = [];
  await using client = connect(ports, warnings);
  await client.worker(queue, {}, (job) => got.push(job.value)).ready;
  await sleep(ports, 1500);
  return got.sort();
}

test('queue declaration: a deleted queue refuses jobs at once, and its successor runs none of its past', () =>
  world.asAdmin(async (client, ports) => {
    const declared = defineQueue('mails', { value, partitions: 2 });
    const queue = client.queue(declared);
    await queue.send('finished');
    expect(await work(ports, declared)).toEqual(['finished']);
    for (const id of 'abcd') await queue.send('flood', { id });
    await client.admin().deleteGroup('mails');
    await sleep(ports, 100);
    expect(await codeOf(queue.send('late', { id: 'late' }))).toBe('GROUP_ID_NOT_FOUND');
    await client.producer().send(declared.topic, { value: 'between' });
    expect(await work(ports, declared)).toEqual(['between']);
  }));

test('queue declaration: from the end, it gets what follows the declaration, also before its first worker', () =>
  world.asAdmin(async (client, ports) => {
    const topic = defineTopic('orders', { value, partitions: 2 });
    const send = (text: string) =>
      Promise.all([0, 1].map((partition) => client.producer().send(topic, { value: text, partition })));
    await client.ensureTopic(topic);
    await send('old');
    const late = defineQueue('receipts', { topic, from: 'latest' });
    expect(await client.ensureQueue(late)).toEqual({ created: true });
    await send('new');
    expect(await client.queue(late).counts()).toMatchObject({ waiting: 2 });
    const warnings: LogFields[] = [];
    expect([await work(ports, late, warnings), warnings]).toEqual([['new', 'new'], []]);
    expect(await work(ports, defineQueue('audit', { topic }))).toEqual(['new', 'new', 'old', 'old']);
  }));

test('queue declaration: a job for an unknown queue is refused, and the rest of its batch is not', () =>
  world.asAdmin(async (client) => {
    const declared = defineQueue('known', { value });
    await client.ensureQueue(declared);
    const producer = client.producer();
    const sends = ['known', 'unknown', '', Uint8Array.of(0xff)].map((group) =>
      codeOf(producer.send(declared.topic, { value: 'v', headers: { '__job.group': group } })),
    );
    expect(await Promise.all(sends)).toEqual(['no error', 'INVALID_RECORD', 'no error', 'INVALID_RECORD']);
  }));

test('queue declaration: the old version of a program obeys the new one, and says so', () =>
  world.asAdmin(async (client, ports) => {
    const old = defineQueue('versions', { value, partitions: 4, maxBytes: 1e6 });
    await client.ensureQueue(old);
    await client.ensureQueue(defineQueue('versions', { value, partitions: 4, maxBytes: 2e6, orderBy: 'key' }));
    await sleep(ports, 100);
    const warnings: LogFields[] = [];
    const sender = connect(ports, warnings).queue(old);
    const sent = await Promise.all([...'abcdef'].map((id) => sender.send(id, { id, key: 'same' })));
    expect(new Set(sent.map(({ partition }) => partition)).size).toBe(1);
    expect(await work(ports, old, warnings)).toHaveLength(6);
    expect(warnings.filter(({ setting }) => setting === 'queue.max.bytes')).toMatchObject([
      { event: 'queue.differs', actual: '2000000', reason: expect.stringContaining('to go back') },
      { event: 'queue.differs', actual: '2000000', reason: expect.stringContaining('to go back') },
    ]);
    await client.ensureQueue(old, { force: true });
    expect(await client.admin().queueDeclarations(['versions'])).toEqual([old.declaration]);
  }));

test('queue declaration: a job that the old version cannot read gets the retries of the new one', () =>
  world.asAdmin(async (client, ports) => {
    const backoff = { firstMs: 1000, maxMs: 1000 };
    await using old = connect(ports);
    await old.worker(defineQueue('overlap', { value: json(), retries: 1, backoff }), {}, () => {
      throw new Error('down');
    }).ready;
    const next = defineQueue('overlap', { value, retries: 7 });
    const queue = client.queue(next);
    const fateOf = async (id: string) => {
      await queue.send(id, { id });
      await sleep(ports, 15_000);
      return await queue.job(id);
    };
    expect(await fateOf('early')).toMatchObject({ state: 'failed', attempts: 2 });
    await client.ensureQueue(next);
    expect(await fateOf('unreadable')).toMatchObject({ state: 'failed', attempts: 8 });
    expect(await fateOf('"readable"')).toMatchObject({ state: 'failed', attempts: 2 });
  }));

test('queue declaration: an added rule is logged as a change, and a default value is no difference', () =>
  world.asAdmin(async (_, ports) => {
    const warnings: LogFields[] = [];
    await using client = connect(ports, warnings);
    const rules = { rateLimit: { jobs: 10, per: '1s' }, idWindow: '1h', maxBytes: 2 ** 30, orderBy: 'key' } as const;
    await client.ensureQueue(defineQueue('defaults', { value, ...rules }));
    await client.ensureQueue(defineQueue('added', { value }));
    expect(warnings).toEqual([]);
    await client.ensureQueue(defineQueue('added', { value, ...rules }));
    expect(warnings).toMatchObject(
      ['key', '10', '1000', '3600000', '1073741824'].map((to) => ({ event: 'queue.changed', to })),
    );
  }));

test('queue declaration: an old version logs each difference once, and each schedule that it turns back', () =>
  world.asAdmin(async (_, ports) => {
    const start = async (retries: number, every: number, text: string): Promise<LogFields[]> => {
      const warnings: LogFields[] = [];
      await using client = connect(ports, warnings);
      const declared = defineQueue('restarted', { value, retries });
      await client.queue(declared).schedules.set('pulse', { every, value: text });
      await client.worker(declared, {}, () => undefined).ready;
      return warnings;
    };
    expect(await start(1, 5000, 'old')).toEqual([]);
    expect((await start(2, 3000, 'new'))[0]).toMatchObject({ reason: expect.stringContaining('a sender') });
    expect(await start(2, 3000, 'new')).toEqual([]);
    const [ofValue] = await start(2, 3000, 'newer');
    expect(ofValue?.['from']).not.toBe(ofValue?.['to']);
    expect(await start(1, 5000, 'old')).toMatchObject([
      { event: 'queue.differs', setting: 'retries', reason: expect.stringContaining('to go back') },
      {
        event: 'schedule.changed',
        from: ofValue?.['to'],
        to: expect.stringMatching(/^every 5000 ms, missed once, value #\w+$/),
      },
    ]);
  }));

test('queue declaration: ensureQueue puts an earlier limit back', () =>
  world.asAdmin(async (client, ports) => {
    for (const jobs of [10, 100, 10]) {
      await client.ensureQueue(defineQueue('back', { value, rateLimit: { jobs, per: '1s' } }));
      await sleep(ports, 100);
    }
    expect(await client.admin().queueDeclarations(['back'])).toMatchObject([{ rateLimit: { jobs: 10 } }]);
  }));

test('queue declaration: a worker does not run without the order that it declares', () =>
  world.asAdmin(async (client, ports) => {
    const ordered = defineQueue('unordered', { value, orderBy: 'key' });
    await client.ensureQueue(ordered);
    await client.ensureQueue(defineQueue('unordered', { value }), { force: true });
    await sleep(ports, 100);
    expect(await codeOf(work(ports, ordered))).toBe('POLICY_VIOLATION');
  }));

test('queue declaration: a running sender follows an order that is declared later', () =>
  world.asAdmin(async (client, ports) => {
    const sender = client.queue(defineQueue('later', { value, partitions: 4 }));
    await sender.send('first');
    await client.ensureQueue(defineQueue('later', { value, partitions: 4, orderBy: 'key' }));
    await sleep(ports, 5000);
    const sent = await Promise.all([...'abcdef'].map((id) => sender.send(id, { id, key: 'same' })));
    expect(new Set(sent.map(({ partition }) => partition)).size).toBe(1);
  }));

test('queue declaration: a deleted queue refuses jobs also if its own topic has another queue', () =>
  world.asAdmin(async (client, ports) => {
    const own = defineQueue('host', { value });
    await client.ensureQueue(defineQueue('guest', { topic: own.topic }));
    await client.queue(own).send('first');
    await client.admin().deleteGroup('host');
    await sleep(ports, 100);
    const sends = [{ id: 'a' }, {}].map((options) => codeOf(client.queue(own).send('late', options)));
    expect(await Promise.all(sends)).toEqual(['GROUP_ID_NOT_FOUND', 'GROUP_ID_NOT_FOUND']);
    await client.producer().send(own.topic, { value: 'plain', headers: { '__job.id': 'a' } });
  }));

test('queue declaration: a worker that outlives the deletion runs no finished job again', () =>
  world.asAdmin(async (client, ports) => {
    const declared = defineQueue('outlived', { value });
    const got: string[] = [];
    await client.worker(declared, {}, (job) => got.push(job.value)).ready;
    await client.queue(declared).send('paid');
    await sleep(ports, 1000);
    await client.admin().deleteGroup('outlived');
    await client.producer().send(declared.topic, { value: 'plain' });
    await sleep(ports, 20_000);
    expect(got.filter((each) => each === 'paid')).toHaveLength(1);
  }));

test('queue purge: its own waiting jobs are cancelled and free their ids, and a running one goes on', () =>
  world.asAdmin(async (client, ports) => {
    const topic = defineTopic('flooded', { value, partitions: 2 });
    const [declared, neighbour] = [defineQueue('purged', { topic, orderBy: 'key' }), defineQueue('beside', { topic })];
    const queue = client.queue(declared);
    const ended: string[] = [];
    await client.ensureQueue(neighbour);
    await client.worker(declared, { concurrency: 5 }, (job) => sleep(ports, 3000).then(() => ended.push(job.value)))
      .ready;
    for (const text of ['running', 'held']) await client.producer().send(topic, { key: 'k', value: text });
    await queue.send('delayed', { id: 'd', delay: '4s' });
    await sleep(ports, 1000);
    await queue.purge();
    expect(await queue.counts()).toMatchObject({ waiting: 0, delayed: 0, running: 1 });
    expect(await queue.job('d')).toMatchObject({ state: 'cancelled' });
    expect(await queue.send('again', { id: 'd' })).toMatchObject({ duplicate: false });
    await sleep(ports, 7000);
    expect([ended, await work(ports, neighbour)]).toEqual([
      ['running', 'again'],
      ['held', 'running'],
    ]);
  }));

test('share group without a declaration: it gets the first jobs of a partition that was added after its group began', () =>
  world.asAdmin(async (client, ports) => {
    const got: string[] = [];
    /** Fixes the start of the group as a first fetch does. */
    const begin = async (groupId: string): Promise<void> => {
      const [topic] = await client.admin().describeTopics(['grown']);
      for (const { partition, leaderId } of topic?.partitions ?? []) {
        const channel = ports.rpc.connect(bootstrapBrokers()[leaderId - 1] ?? '', {
          purpose: 'client',
          clientId: 'old',
        });
        const request = {
          groupId,
          topicId: topic?.topicId ?? '',
          partitions: [partition],
          start: 'unspecified',
        } as const;
        const { results } = await channel.call(ShareApiService.startShare, request, { timeoutMs: 20_000 });
        expect(results).toMatchObject([{ errorCode: 0 }]);
        channel.close();
      }
    };
    await client.admin().createTopics([{ name: 'grown', partitions: 2, replicationFactor: 3 }]);
    await client.producer({ value }).send('grown', { value: 'old', partition: 1 });
    await begin('early');
    await client.admin().createPartitions([{ name: 'grown', partitions: 3 }]);
    await client.producer({ value }).send('grown', { value: 'added', partition: 2 });
    for (const group of ['early', 'late']) {
      await begin(group);
      await client.worker('grown', { group, value }, (job) => got.push(`${group}: ${job.value}`)).ready;
    }
    await sleep(ports, 1000);
    expect(got).toEqual(['early: added']);
  }));
