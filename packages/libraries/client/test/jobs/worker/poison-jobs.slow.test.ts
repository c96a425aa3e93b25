import type { Ports } from '@moldau/base';
import { bootstrapBrokers, bootstrapKafka, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import { type Job, string, type WorkerOptions } from '../../../src/index.ts';

// Jobs that kill their worker, in a cluster of three brokers.

const world = new GroupWorld(54);
const BOOTSTRAPS = { gRPC: bootstrapBrokers(), Kafka: bootstrapKafka().map((address) => `kafka://${address}`) };
const PARTITIONS = 6;

beforeAll(() => world.open(1));

/** Creates a topic, and a group of the same name. */
async function createQueue(topic: string, limit: number): Promise<void> {
  await world.asAdmin(async (client) => {
    await client
      .admin()
      .createTopics([{ name: topic, partitions: PARTITIONS, replicationFactor: 3, configs: { 'retention.ms': '-1' } }]);
    const configs = Object.entries({
      'share.auto.offset.reset': 'earliest',
      'share.delivery.count.limit': `${limit}`,
      'share.record.lock.duration.ms': '5000',
    });
    await client
      .admin()
      .alterConfigs(configs.map(([setting, value]) => ({ type: 'group', name: topic, setting, value })));
  });
}

async function send(topic: string, values: readonly string[]): Promise<void> {
  await world.asAdmin(async (client) => {
    const producer = client.producer({ value: string(), compression: 'gzip' });
    await Promise.all(values.map((value, index) => producer.send(topic, { value, partition: index % PARTITIONS })));
  });
}

function startWorker(
  topic: string,
  { name, protocol, ...options }: Partial<WorkerOptions<Uint8Array, string>> & Who,
  handle: (job: Job<Uint8Array, string>, ports: Ports) => Promise<void>,
): ReturnType<typeof clientMachine> {
  const machine = clientMachine(
    world.world,
    `${topic}-${name}`,
    (client, ports) => client.worker(topic, { group: topic, value: string(), ...options }, (job) => handle(job, ports)),
    BOOTSTRAPS[protocol],
  );
  machine.start();
  return machine;
}

interface Who {
  readonly name: string;
  readonly protocol: keyof typeof BOOTSTRAPS;
}

test.each([
  { protocol: 'gRPC', limit: 5, concurrency: 10, workers: 1 },
  { protocol: 'gRPC', limit: 2, concurrency: 30, workers: 1 },
  { protocol: 'gRPC', limit: 2, concurrency: 1, workers: 1 },
  { protocol: 'gRPC', limit: 2, concurrency: 10, workers: 3 },
  { protocol: 'Kafka', limit: 2, concurrency: 30, workers: 1 },
] as const)(
  'poison jobs: only they are given up, over $protocol, limit $limit, $workers workers of concurrency $concurrency',
  async ({ protocol, limit, concurrency, workers }) => {
    const topic = `poison-${protocol}-${limit}-${concurrency}-${workers}`;
    const jobs = Array.from({ length: 30 }, (_, index) => (index % 10 === 2 ? `poison ${index}` : `sound ${index}`));
    await createQueue(topic, limit);
    await send(topic, jobs);
    const done = new Set<string>();
    const besideLastAttempts: string[] = [];
    let kills = 0;
    const machines = Array.from({ length: workers }, (_, index) => {
      const running = new Set<Job<Uint8Array, string>>();
      const state = { isDead: false };
      const machine = startWorker(topic, { name: `${index}`, protocol, concurrency }, async (job, ports) => {
        running.add(job);
        if (running.size > 1 && [...running].some(({ attempt }) => attempt === limit))
          besideLastAttempts.push(job.value ?? '');
        const isPoison = job.value?.startsWith('poison') === true;
        await sleep(ports, isPoison ? 20 : 100);
        running.delete(job);
        if (isPoison) {
          kills++;
          state.isDead = true;
          machine.kill();
        } else done.add(job.value ?? '');
      });
      return { machine, state, running };
    });
    // With the Kafka protocol, a dead member keeps its partitions for 45 s.
    for (let quietSteps = 0; quietSteps < 120; quietSteps++) {
      const before = kills + done.size;
      await world.run(500);
      if (kills + done.size > before) quietSteps = 0;
      for (const { machine, state, running } of machines.filter((each) => each.state.isDead)) {
        state.isDead = false;
        // Not at the kill: a simulated process ends its turn, in which it may start another job.
        running.clear();
        machine.start();
      }
      if (done.size === 27 && quietSteps > 4) break;
    }
    for (const { machine } of machines) machine.kill();
    expect(jobs.filter((job) => !done.has(job))).toEqual(['poison 2', 'poison 12', 'poison 22']);
    expect(besideLastAttempts).toEqual([]);
  },
);

test('last attempts: a job that hangs does not stop its worker for long, and the last attempt follows it', async () => {
  const topic = 'hanging';
  await createQueue(topic, 2);
  const seen: string[] = [];
  let hangs = true;
  const options = { name: 'a', protocol: 'gRPC', concurrency: 5 } as const;
  const crashing = startWorker(topic, { name: 'b', protocol: 'gRPC' }, ({ value, attempt }, ports) => {
    seen.push(`${value} ${attempt}`);
    return sleep(ports, 60_000);
  });
  await send(topic, ['fails']);
  await world.until(() => seen.length === 1, 'the first attempt');
  const machine = startWorker(topic, options, async ({ value, attempt }, ports) => {
    seen.push(`${value} ${attempt}`);
    while (value === 'hangs' && hangs) await sleep(ports, 1_000);
  });
  await send(topic, ['hangs']);
  await world.until(() => seen.length === 2, 'the job that hangs');
  crashing.kill();
  await world.run(3_000);
  await send(topic, ['later']);
  await world.run(6_000);
  expect(seen.toSorted()).toEqual(['fails 1', 'hangs 1', 'later 1']);
  hangs = false;
  await world.run(11_000);
  expect(seen.at(-1)).toBe('fails 2');
  machine.kill();
});
