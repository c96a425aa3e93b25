import type { Ports } from '@moldau/base';
import { bootstrapBrokers, bootstrapKafka, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { Client, type Job, string, type Worker, type WorkerOptions } from '../../../src/index.ts';

// Workers of one group, in a cluster of three brokers.

// With this seed all clocks are right.
const world = new GroupWorld(54);
const PARTITIONS = 6;
const BOOTSTRAPS = { gRPC: bootstrapBrokers(), Kafka: bootstrapKafka().map((address) => `kafka://${address}`) };
const PROTOCOLS = ['gRPC', 'Kafka'] as const;

beforeAll(() => world.open(1));
afterEach(() => world.deleteOtherTopics());

/** Creates a topic, and a group with the same name that also gets the jobs from before its first worker. */
async function newJobs(topic: string, configs: Readonly<Record<string, string>> = {}): Promise<void> {
  await world.asAdmin(async (client) => {
    const admin = client.admin();
    await admin.createTopics([
      { name: topic, partitions: PARTITIONS, replicationFactor: 3, configs: { 'retention.ms': '-1' } },
    ]);
    const settings = Object.entries({ 'share.auto.offset.reset': 'earliest', ...configs });
    await admin.alterConfigs(settings.map(([setting, value]) => ({ type: 'group', name: topic, setting, value })));
  });
}

async function send(topic: string, values: readonly string[], headers: Record<string, string> = {}): Promise<void> {
  await world.asAdmin(async (client) => {
    const producer = client.producer({ value: string() });
    const sent = values.map((value, index) => producer.send(topic, { value, partition: index % PARTITIONS, headers }));
    await Promise.all(sent);
  });
}

interface Hand {
  readonly jobs: { readonly value: string | null; readonly attempt: number; readonly atMs: number }[];
  worker: Worker<Uint8Array, string> | undefined;
  running: number;
  runningMax: number;
  isClosed: boolean;
  kill(): void;
}

type Handler = (job: Job<Uint8Array, string>, ports: Ports) => unknown;

/** Starts a worker on its own machine. */
function hire(
  topic: string,
  name: string,
  handle: Handler,
  {
    protocol = 'gRPC',
    ...options
  }: Partial<WorkerOptions<Uint8Array, string> & { protocol: keyof typeof BOOTSTRAPS }> = {},
): Hand {
  const hand: Hand = {
    jobs: [],
    worker: undefined,
    running: 0,
    runningMax: 0,
    isClosed: false,
    kill: () => machine.kill(),
  };
  const machine = clientMachine(
    world.world,
    `${topic}-${name}`,
    (client, ports) => {
      hand.worker = client.worker(topic, { group: topic, value: string(), ...options }, async (job) => {
        hand.jobs.push({ value: job.value, attempt: job.attempt, atMs: world.world.nowMs });
        hand.runningMax = Math.max(hand.runningMax, ++hand.running);
        try {
          await handle(job, ports);
        } finally {
          hand.running--;
        }
      });
      hand.worker.closed.then(
        () => {
          hand.isClosed = true;
        },
        (error: unknown) => world.world.fail(error),
      );
    },
    BOOTSTRAPS[protocol],
  );
  machine.start();
  return hand;
}

function numbers(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => String(index));
}

function valuesOf(hands: readonly Hand[]): readonly number[] {
  return hands.flatMap(({ jobs }) => jobs.map(({ value }) => Number(value))).sort((one, other) => one - other);
}

test('workers: each record is handled by one of them, within the concurrency', async () => {
  await newJobs('shared');
  const hands = [
    hire('shared', 'a', (_, ports) => sleep(ports, 100)),
    hire('shared', 'b', (_, ports) => sleep(ports, 100), { concurrency: 10 }),
  ];
  await world.run(3_000);
  const beganMs = world.world.nowMs;
  await send('shared', numbers(200));
  await world.until(() => valuesOf(hands).length >= 200, 'all jobs');
  await world.run(2_000);
  expect(valuesOf(hands)).toEqual(numbers(200).map(Number));
  expect(hands.map(({ runningMax }) => runningMax)).toEqual([1, 10]);
  // 200 jobs of 100 ms for 11 handlers take 1.8 s.
  const lastMs = Math.max(...hands.flatMap(({ jobs }) => jobs.map(({ atMs }) => atMs)));
  expect(lastMs - beganMs).toBeLessThan(4_000);
  for (const hand of hands) hand.kill();
});

test('workers: a failed job waits longer each time, and becomes a dead letter at last', async () => {
  await newJobs('failing', {
    'errors.deadletterqueue.topic.name': 'dlq.failing',
    'errors.deadletterqueue.copy.record.enable': 'true',
  });
  await world.asAdmin(async (client) => {
    const configs = { 'errors.deadletterqueue.group.enable': 'true' };
    await client.admin().createTopics([{ name: 'dlq.failing', partitions: 1, replicationFactor: 3, configs }]);
  });
  await send('failing', ['bad', 'good']);
  const handle = ({ value }: Job<Uint8Array, string>): void => {
    if (value === 'bad') throw new Error('no tea left');
  };
  const hand = hire('failing', 'a', handle, { retries: 3, backoff: { firstMs: 1_000, maxMs: 3_000 } });
  await world.until(() => hand.jobs.length === 5, 'all attempts');
  await world.run(10_000);
  const bad = hand.jobs.filter(({ value }) => value === 'bad');
  expect(bad.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 4]);
  const waits = bad.slice(1).map(({ atMs }, index) => Math.round((atMs - (bad[index]?.atMs ?? 0)) / 1_000));
  expect(waits).toEqual([1, 2, 3]);
  const letter = await world.asAdmin(async (client) => {
    const consumer = client.consumer({ assignments: [{ topic: 'dlq.failing', from: 'earliest' }], value: string() });
    for await (const { value } of consumer) return value;
    return undefined;
  });
  expect(letter).toBe('bad');
  hand.kill();
});

test('workers: jobs with a time are handled when they are due', async () => {
  await newJobs('timed');
  const hand = hire('timed', 'a', () => undefined);
  await send('timed', ['later'], { 'deliver-after': '20s' });
  const beganMs = world.world.nowMs;
  await send('timed', ['now']);
  await world.until(() => hand.jobs.length === 2, 'both jobs');
  expect(hand.jobs.map(({ value, atMs }) => [value, Math.round((atMs - beganMs) / 10_000)])).toEqual([
    ['now', 0],
    ['later', 2],
  ]);
  hand.kill();
});

test.each(PROTOCOLS)(
  'workers over %s: a job that takes longer than the lock is not given to another worker',
  async (protocol) => {
    const topic = `long-${protocol}`;
    await newJobs(topic, { 'share.record.lock.duration.ms': '2000' });
    await send(topic, ['0']);
    const hands = ['a', 'b'].map((name) => hire(topic, name, (_, ports) => sleep(ports, 20_000), { protocol }));
    await world.run(30_000);
    expect(hands.flatMap(({ jobs }) => jobs)).toHaveLength(1);
    expect(hands.reduce((sum, { running }) => sum + running, 0)).toBe(0);
    for (const hand of hands) hand.kill();
  },
);

test('workers: jobs of a worker that fails are handled by another one', async () => {
  await newJobs('killed');
  await send('killed', numbers(20));
  const first = hire('killed', 'a', (_, ports) => sleep(ports, 60_000), { concurrency: 5 });
  await world.until(() => first.jobs.length === 5, 'five jobs');
  first.kill();
  const second = hire('killed', 'b', () => undefined, { concurrency: 5 });
  await world.until(() => second.jobs.length >= 20, 'all jobs');
  expect(valuesOf([second])).toEqual(numbers(20).map(Number));
  const repeated = second.jobs.filter(({ attempt }) => attempt === 2).map(({ value }) => value);
  expect(repeated).toEqual(expect.arrayContaining(first.jobs.map(({ value }) => value)));
  // A broker may push a few more jobs while the worker moves its free slots to another broker.
  expect(repeated.length).toBeLessThan(10);
  second.kill();
});

test.each(PROTOCOLS)(
  'workers over %s: close waits for running handlers, and the other jobs stay for other workers',
  async (protocol) => {
    const topic = `closed-${protocol}`;
    await newJobs(topic);
    await send(topic, numbers(20));
    const first = hire(topic, 'a', (_, ports) => sleep(ports, 5_000), { protocol, concurrency: 3 });
    await world.until(() => first.running === 3, 'three jobs');
    const closing = first.worker?.close();
    await world.run(1_000);
    expect(first.isClosed).toBe(false);
    const second = hire(topic, 'b', () => undefined, { protocol });
    await world.until(() => first.isClosed && second.jobs.length === 17, 'the other jobs');
    await closing;
    await world.run(5_000);
    expect(first.jobs).toHaveLength(3);
    expect(valuesOf([first, second])).toEqual(numbers(20).map(Number));
    first.kill();
    second.kill();
  },
);

test.each(PROTOCOLS)('workers over %s: go on when a broker fails, and handle each job', async (protocol) => {
  const topic = `failover-${protocol}`;
  await newJobs(topic);
  const hands = ['a', 'b'].map((name) =>
    hire(topic, name, (_, ports) => sleep(ports, 20), { protocol, concurrency: 2 }),
  );
  await send(topic, numbers(100));
  await world.run(300);
  world.world.brokers.get(2)?.kill();
  await world.run(5_000);
  await send(topic, numbers(200).slice(100));
  await world.until(() => new Set(valuesOf(hands)).size === 200, 'all jobs');
  world.world.brokers.get(2)?.start();
  await world.run(10_000);
  // Those that the failed broker had not confirmed are handled again.
  expect(valuesOf(hands).length).toBeLessThan(220);
  for (const hand of hands) hand.kill();
});

test('workers over Kafka: each reads the partitions that the coordinator assigns', async () => {
  await newJobs('assigned');
  const hands = ['a', 'b'].map((name) => hire('assigned', name, () => undefined, { protocol: 'Kafka' }));
  await world.run(12_000);
  await send('assigned', numbers(60));
  await world.until(() => valuesOf(hands).length === 60, 'all jobs');
  expect(hands.map((hand) => new Set(valuesOf([hand]).map((value) => value % PARTITIONS)).size)).toEqual([3, 3]);
  for (const hand of hands) hand.kill();
});

test('worker: a failure while records arrive rejects `closed`', async () => {
  const topic = 'unchecked';
  await newJobs(topic);
  const outcome = await world.asAdmin(async (client, ports) => {
    await client.producer({ value: string() }).send(topic, { value: 'job' });
    const crc32c = (): never => {
      throw new Error('out of memory');
    };
    const failing = new Client({ ...ports, checksum: { ...ports.checksum, crc32c } }, { bootstrap: BOOTSTRAPS.gRPC });
    return await failing.worker(topic, { group: topic }, () => undefined).closed.catch((error: unknown) => error);
  });
  expect(outcome).toMatchObject({ message: expect.stringContaining('out of memory') });
});

test('workers over Kafka: a rejected renewal does not take the outcomes of other jobs along', async () => {
  await newJobs('unrenewed', { 'share.record.lock.duration.ms': '6000', 'share.renew.acknowledge.enable': 'false' });
  await send('unrenewed', numbers(60));
  const handle: Handler = ({ value }, ports) => sleep(ports, Number(value) * 60);
  const hand = hire('unrenewed', 'a', handle, { protocol: 'Kafka', concurrency: 100 });
  await world.until(() => hand.jobs.length >= 60, 'all jobs');
  await world.run(12_000);
  expect(valuesOf([hand])).toEqual(numbers(60).map(Number));
  hand.kill();
});
