import { type Ports, present } from '@moldau/base';
import { unframe } from '@moldau/registry-client/framing';
import {
  BROKER_IDS,
  bootstrapBrokers,
  bootstrapKafka,
  brokerHost,
  clientMachine,
  GroupWorld,
  sleep,
} from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import {
  Client,
  defineQueue,
  defineTopic,
  type RunningJob,
  type StandardSchema,
  string,
  type Worker,
} from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';

// With this seed all clocks are right.
const world = new GroupWorld(54);
const value = string();

beforeAll(() => world.open(1));

async function until(ports: Ports, isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await sleep(ports, 10);
}

test('queue: queues that start at once on one topic each get its records, and only their own jobs', () =>
  world.asAdmin(async (client, ports) => {
    const topic = defineTopic('orders', { value, partitions: 3, replicationFactor: 3 });
    const names = ['mail', 'shipping', 'stock'];
    const got: string[] = [];
    const connect = () => new Client(ports, { bootstrap: bootstrapBrokers() });
    const starts = names.flatMap((name) => {
      const queue = defineQueue(name, { topic });
      return [
        connect().worker(queue, {}, (job) => got.push(`${name}: ${job.value}`)).ready,
        connect().queue(queue).send(name),
      ];
    });
    await Promise.all(starts);
    await client.producer().send(topic, { value: 'all' });
    await sleep(ports, 500);
    expect(got.toSorted()).toEqual(names.flatMap((name) => [`${name}: all`, `${name}: ${name}`]));
    const [found] = await client.admin().describeConfigs([{ type: 'topic', name: 'orders' }]);
    expect(
      found?.entries
        .find(({ name }) => name === 'queue.groups')
        ?.value.split(',')
        .toSorted(),
    ).toEqual(names);
  }));

test('queue: with a registry, jobs have the id of their schema, and keep their order during the setup', () =>
  world.asAdmin(async (client, ports) => {
    const validate = (input: unknown) => sleep(ports, 300 - 100 * Number(input)).then(() => ({ value: Number(input) }));
    const schema: StandardSchema<number> = {
      '~standard': { version: 1, vendor: 'test', validate, jsonSchema: { input: () => ({ type: 'number' }) } },
    };
    const declared = defineQueue('registered', { value: schema });
    const registry = { schemaId: () => Promise.resolve(7) };
    const queue = new Client({ ...ports, registry }, { bootstrap: bootstrapBrokers() }).queue(declared);
    await Promise.all([1, 2, 3].map((number) => queue.send(number)));
    const [first] = await take(client.consumer({ assignments: [{ topic: 'registered', from: 'earliest' }] }), 1);
    expect(first?.value && unframe(first.value)).toMatchObject({ id: 7 });
    const got: number[] = [];
    client.worker(declared, {}, (job) => got.push(job.value));
    await until(ports, () => got.length === 3);
    expect(got).toEqual([1, 2, 3]);
  }));

test.each(['gRPC', 'Kafka'])(
  'worker over %s: a job that times out holds back its key until its handler has ended',
  (name) =>
    world.asAdmin(async (client, ports) => {
      await client.admin().createTopics([{ name, partitions: 1, replicationFactor: 3 }]);
      const producer = client.producer({ key: value, value });
      for (const job of ['a1', 'a2', 'b1']) await producer.send(name, { key: job[0], value: job });
      const bootstrap = name === 'gRPC' ? bootstrapBrokers() : bootstrapKafka().map((address) => `kafka://${address}`);
      await client.admin().declareQueue({ name, topic: name, orderBy: 'key' });
      const options = {
        timeout: 100,
        concurrency: 5,
        backoff: { firstMs: 0 },
      } as const;
      const ended: string[] = [];
      new Client(ports, { bootstrap }).worker(name, { group: name, value, ...options }, async (job) => {
        if (job.value === 'a1' && job.attempt === 1) await sleep(ports, 400);
        ended.push(`${job.value} ${job.signal.reason?.code ?? 'ok'}`);
      });
      await until(ports, () => ended.length === 4);
      expect(ended).toEqual(['b1 ok', 'a1 TIMED_OUT', 'a1 ok', 'a2 ok']);
    }),
);

test.each([
  ['partition', 'not renewed in time'],
  ['close', 'closed without waiting'],
] as const)(
  'worker: after a %s the signal aborts, and the job runs again although its handler returned',
  async (name, reason) => {
    const queue = defineQueue(name, { value });
    await world.asAdmin(async (client) => {
      await client
        .admin()
        .alterConfigs([{ type: 'group', name, setting: 'share.record.lock.duration.ms', value: '1000' }]);
      await client.queue(queue).send('job');
    });
    const jobs: RunningJob<string, string>[] = [];
    const workers: Worker<string, string>[] = [];
    const machine = clientMachine(world.world, name, (client) => {
      const handle = (job: RunningJob<string, string>): Promise<void> => {
        const { promise, resolve } = Promise.withResolvers<void>();
        job.signal.addEventListener('abort', () => resolve());
        jobs.push(job);
        return promise;
      };
      workers.push(client.worker(queue, {}, handle));
    });
    machine.start();
    await world.until(() => jobs.length === 1, 'the job');
    const { signal } = present(jobs[0], 'the job');
    await world.run(1_200);
    expect(signal.aborted).toBe(false);
    if (name === 'close') await workers[0]?.close({ drain: false });
    else for (const id of BROKER_IDS) world.world.network[name](name, brokerHost(id));
    await world.until(() => signal.aborted, 'the abort');
    expect(signal.reason.message).toContain(reason);
    world.world.network.healAll();
    if (name === 'close') {
      machine.kill();
      machine.start();
    }
    await world.until(() => jobs.length === 2, 'the second attempt');
    expect(jobs[1]).toMatchObject({ id: expect.stringMatching(/^@0:0:/), attempt: 2 });
    machine.kill();
  },
);

test('worker: a job that is lost while its schema is checked does not start', () =>
  world.asAdmin(async (client, ports) => {
    await client.queue(defineQueue('unstarted', { value })).send('1');
    const validate = (input: unknown) => worker.close({ drain: false }).then(() => ({ value: input }));
    const schema: StandardSchema = { '~standard': { version: 1, vendor: 'test', validate } };
    const started: string[] = [];
    const worker: Worker<string, unknown> = client.worker(defineQueue('unstarted', { value: schema }), {}, ({ id }) =>
      started.push(id),
    );
    await worker.closed;
    await sleep(ports, 50);
    expect(started).toEqual([]);
  }));

test('queue: a sender and a worker start although the leader has just failed', () =>
  world.asAdmin(async (client, ports) => {
    const queue = defineQueue('leaderless', { value, replicationFactor: 3, orderBy: 'key' });
    await client.ensureQueue(queue);
    const [topic] = await client.admin().describeTopics([queue.name]);
    present(world.world.brokers.get(topic?.partitions[0]?.leaderId ?? -1), 'the leader').kill();
    const got: string[] = [];
    client.worker(queue, {}, (job) => got.push(job.value));
    await client.queue(queue).send('job');
    await until(ports, () => got.length > 0);
    expect(got).toEqual(['job']);
  }));
