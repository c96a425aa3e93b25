import { type Ports, present } from '@moldau/base';
import { BROKER_IDS, bootstrapKafka, brokerHost, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { afterEach, beforeAll, expect, type MockInstance, test, vi } from 'vitest';
import {
  type Codec,
  defineQueue,
  type QueueRules,
  type RunningJob,
  string,
  type Worker,
  type WorkerOptions,
} from '../../../src/index.ts';
import { ShareStream } from '../../../src/jobs/worker/share-stream.ts';

// With this seed all clocks are right.
const world = new GroupWorld(54);
const value = string();
/** Those of a real cluster. The simulated one has others. */
const DEFAULTS = { 'share.delivery.count.limit': '5', 'share.record.lock.duration.ms': '30000' };
const machines: ReturnType<typeof clientMachine>[] = [];
/** `VALUE ATTEMPT` of each call of a handler, and the values whose handlers have returned. */
const starts: string[] = [];
const ends: string[] = [];

beforeAll(() => world.open(1));
afterEach(async () => {
  for (const machine of machines.splice(0)) machine.kill();
  starts.length = 0;
  ends.length = 0;
  await world.deleteOtherTopics();
});

type Handler = (job: RunningJob<Uint8Array, string>, ports: Ports) => unknown;
type Options = Partial<WorkerOptions<Uint8Array, string>> & { readonly isKafka?: boolean };

/** Declares an ordered queue. The key of a job is the first word of its value. */
async function openQueue(name: string, more: QueueRules & { readonly partitions?: number } = {}) {
  const declared = defineQueue(name, { value, orderBy: 'key', replicationFactor: 3, ...more });
  await world.asAdmin(async (client) => {
    await client
      .admin()
      .alterConfigs(Object.entries(DEFAULTS).map(([setting, to]) => ({ type: 'group', name, setting, value: to })));
    await client.ensureQueue(declared);
  });
  const counts = () => world.asAdmin((client) => client.queue(declared).counts());
  return {
    declared,
    counts,
    send: (...jobs: string[]) =>
      world.asAdmin((client) =>
        Promise.all(jobs.map((job) => client.queue(declared).send(job, { key: job.split(' ')[0] ?? '' }))),
      ),
    async leader() {
      const [topic] = await world.asAdmin((client) => client.admin().describeTopics([name]));
      return present(world.world.brokers.get(topic?.partitions[0]?.leaderId ?? -1), 'the leader');
    },
    startWorker({ isKafka, ...options }: Options = {}, handle: Handler = () => undefined) {
      let worker: Worker<Uint8Array, string> | undefined;
      const machine = clientMachine(
        world.world,
        `${name}-${machines.length}`,
        (client, ports) => {
          worker = client.worker(name, { group: name, value, ...options }, async (job) => {
            starts.push(`${job.value} ${job.attempt}`);
            await handle(job, ports);
            ends.push(`${job.value}`);
          });
        },
        isKafka ? bootstrapKafka().map((address) => `kafka://${address}`) : undefined,
      );
      machines.push(machine);
      machine.start();
      return { machine, close: () => present(worker, 'the worker').close() };
    },
    async expectAllDone(jobs: number) {
      await world.until(() => ends.length >= jobs, 'the ends of the jobs');
      await world.run(1_000);
      expect(await counts()).toMatchObject({ waiting: 0, delayed: 0, running: 0, failed: 0 });
    },
  };
}

const untilStarts = (count: number) => world.until(() => starts.length >= count, `${count} starts`);

async function restart(
  broker: Pick<(typeof machines)[number], 'stop' | 'kill' | 'start' | 'running'>,
  how: 'stop' | 'kill',
): Promise<void> {
  broker[how](() => undefined);
  await world.until(() => !broker.running, 'the end of the broker');
  await world.run(4_000);
  broker.start();
  await world.run(4_000);
}

test.each([false, true])('failing jobs: their last attempts run beside other jobs (Kafka: %s)', async (isKafka) => {
  const queue = await openQueue(`failing-${isKafka}`);
  await queue.send('long', ...Array.from({ length: 30 }, (_, index) => `${index} fails`));
  queue.startWorker({ isKafka, concurrency: 50, backoff: { firstMs: 0 } }, async (job, ports) => {
    if (job.value === 'healthy') return;
    await sleep(ports, job.value === 'long' ? 600_000 : 1_000);
    throw new Error('no answer');
  });
  await untilStarts(1 + 30 * 4 + 1);
  await queue.send('healthy');
  await world.run(800);
  expect(ends).toEqual(['healthy']);
  await world.run(2_000);
  expect(await queue.counts()).toMatchObject({ waiting: 0, running: 1, failed: 30 });
});

test('failing jobs: a crash beside a last attempt does not end that job', async () => {
  const queue = await openQueue('beside');
  await queue.send('job');
  const { machine } = queue.startWorker({ backoff: { firstMs: 0 } }, ({ attempt }, ports) => {
    if (attempt < 5) throw new Error('not yet');
    return sleep(ports, 1_000);
  });
  await untilStarts(5);
  machine.kill();
  machine.start();
  await queue.expectAllDone(1);
  expect(starts.slice(4)).toEqual(['job 5', 'job 5']);
});

test.each([
  { name: 'surplus', rules: {}, early: 11 },
  { name: 'surplus-rate', rules: { rateLimit: { jobs: 12, per: '1h' } } as const, early: 9 },
])(
  'long job: those that arrived with it go to another worker, but lose no permit: $name',
  async ({ name, rules, early }) => {
    const queue = await openQueue(name, { partitions: 3, ...rules });
    const { machine } = queue.startWorker({ concurrency: 1 }, (_, ports) =>
      sleep(ports, starts.length === 1 ? 4_000 : 0),
    );
    await world.run(1_000);
    // So all brokers push before the worker can tell them that it is full.
    machine.process.stall(500);
    await queue.send(...Array.from({ length: 12 }, (_, index) => `${index}`));
    await untilStarts(1);
    queue.startWorker();
    await world.run(2_000);
    expect(ends).toHaveLength(early);
    await queue.expectAllDone(12);
    expect(starts.filter((start) => start.endsWith(' 1'))).toHaveLength(12);
  },
);

test('unreadable job: it holds its key, and waits for a worker that can read it', async () => {
  const queue = await openQueue('versions');
  const old: Codec<string> = {
    ...value,
    decode(...input) {
      const text = value.decode(...input);
      if (text.endsWith('discount')) throw new Error('unknown kind');
      return text;
    },
  };
  await queue.send('ann discount', 'ann charge', 'bob charge');
  const { machine } = queue.startWorker({ value: old });
  await untilStarts(1);
  await world.run(2_000);
  machine.kill();
  queue.startWorker();
  await queue.expectAllDone(3);
  expect(starts).toEqual(['bob charge 1', 'ann discount 3', 'ann charge 1']);
});

test.each([
  { fault: 'stop', afterMs: 0 },
  { fault: 'kill', afterMs: 0 },
  { fault: 'kill', afterMs: 2_000 },
  { fault: 'reset', afterMs: 0 },
] as const)(
  'claims: a full worker keeps its jobs over a $fault $afterMs ms after their start',
  async ({ fault, afterMs }) => {
    const queue = await openQueue(`${fault}-${afterMs}`);
    const leader = await queue.leader();
    await queue.send('a long', 'b short', 'a next', 'b next');
    const { machine } = queue.startWorker({ concurrency: 2 }, async ({ value: job, signal }, ports) => {
      // The outcome of the short job finds no leader.
      if (!job?.endsWith('next')) await sleep(ports, job === 'a long' ? 20_000 : afterMs + 5);
      expect(signal.aborted).toBe(false);
    });
    await untilStarts(2);
    queue.startWorker();
    await world.run(afterMs);
    if (fault !== 'reset') await restart(leader, fault);
    else for (const id of BROKER_IDS) world.world.network.reset(machine.host, brokerHost(id));
    await queue.expectAllDone(4);
    expect(starts).toEqual(['a long 1', 'b short 1', 'b next 1', 'a next 1']);
    expect(ends.slice(2)).toEqual(['a long', 'a next']);
  },
);

test('claims: while a new leader waits for them, fresh jobs of other keys start', async () => {
  const queue = await openQueue('fresh');
  await queue.send('a first');
  const { machine } = queue.startWorker();
  await queue.expectAllDone(1);
  machine.kill();
  await queue.send('a old');
  const leader = await queue.leader();
  await restart(leader, 'stop');
  // Jobs that are sent before the return of the preferred leader are not fresh for it.
  for (let tries = 0; tries < 60 && (await queue.leader()) !== leader; tries++) await world.run(1_000);
  await queue.send('a new', 'b new');
  queue.startWorker();
  await world.run(1_000);
  expect(ends).toEqual(['a first', 'b new']);
  await queue.expectAllDone(4);
  expect(ends.slice(2)).toEqual(['a old', 'a new']);
});

test('claims: a worker that is closing still makes them', async () => {
  const queue = await openQueue('closing');
  const leader = await queue.leader();
  await queue.send('job');
  const { close } = queue.startWorker({}, (_, ports) => sleep(ports, 10_000));
  await untilStarts(1);
  const closed = close();
  queue.startWorker();
  await restart(leader, 'stop');
  await queue.expectAllDone(1);
  await closed;
  expect(starts).toEqual(['job 1']);
});

test('claims: the deletion of the topic aborts the signal', async () => {
  const queue = await openQueue('deleted');
  await queue.send('job');
  queue.startWorker({ timeout: '10m' }, async ({ signal }, ports) => {
    while (!signal.aborted) await sleep(ports, 100);
  });
  await untilStarts(1);
  await world.deleteTopic('deleted');
  await world.run(3_000);
  expect(ends).toEqual(['job']);
});

test('without claims: a worker does not start a job that it still runs', async () => {
  const queue = await openQueue('kafka');
  const leader = await queue.leader();
  await queue.send('a long', 'a next');
  queue.startWorker({ isKafka: true, concurrency: 5 }, (job, ports) =>
    sleep(ports, job.value === 'a long' ? 12_000 : 0),
  );
  await untilStarts(1);
  await restart(leader, 'stop');
  await queue.expectAllDone(2);
  expect(starts).toEqual(['a long 1', 'a next 1']);
});

test.each([
  { limit: '5', runs: ['job 1', 'job 3'], isGivenUp: false },
  { limit: '2', runs: ['job 1'], isGivenUp: true },
])('a run that takes the lock of a second delivery keeps its retry, up to the limit of $limit', async (of) => {
  const name = `second-lock-${of.limit}`;
  const queue = await openQueue(name, { retries: 1 });
  const limit = { type: 'group', name, setting: 'share.delivery.count.limit', value: of.limit } as const;
  await world.asAdmin((client) => client.admin().alterConfigs([limit]));
  await queue.send('job');
  let errors: MockInstance | undefined;
  const { machine } = queue.startWorker({ isKafka: true, retries: 1, concurrency: 2 }, async ({ attempt }, ports) => {
    if (attempt > 1) return;
    errors = vi.spyOn(ports.logger, 'error');
    await sleep(ports, 45_000);
    throw new Error('not yet');
  });
  await untilStarts(1);
  machine.process.stall(35_000);
  await world.run(55_000);
  expect(starts).toEqual(of.runs);
  expect(errors?.mock.calls.map(([event]) => event)).toEqual(of.isGivenUp ? ['worker.gave_up'] : []);
  expect(await queue.counts()).toMatchObject({ waiting: 0, running: 0, failed: Number(of.isGivenUp) });
});

test('computing job: it runs once, although its connection ends and its leader changes', async () => {
  const queue = await openQueue('computing');
  const leader = await queue.leader();
  await queue.send('report');
  const { machine } = queue.startWorker({ timeout: '10m' }, (_, ports) => sleep(ports, 100));
  await untilStarts(1);
  machine.process.stall(50_000);
  queue.startWorker();
  await world.run(36_000);
  await restart(leader, 'kill');
  await queue.send('fresh');
  await world.run(500);
  expect(ends).toEqual(['fresh']);
  await queue.expectAllDone(2);
  expect(starts).toEqual(['report 1', 'fresh 1']);
});

test.each(['stops', 'is replaced'])(
  'computing job: it runs once if its leader %s just after its start',
  async (how) => {
    const topic = `young-${how.replace(' ', '-')}`;
    const queue = await openQueue(topic);
    const leader = await queue.leader();
    const isLeader = (brokerId: number): number => Number(brokerHost(brokerId) === leader.host);
    const replicas = BROKER_IDS.toSorted((left, right) => isLeader(left) - isLeader(right));
    await queue.send('report');
    const { machine } = queue.startWorker({ timeout: '10m' }, (_, ports) => sleep(ports, 100));
    await untilStarts(1);
    machine.process.stall(10_000);
    queue.startWorker();
    if (how === 'stops') await restart(leader, 'stop');
    else {
      await world.asAdmin((client) => client.admin().alterPartitionReassignments([{ topic, partition: 0, replicas }]));
      await world.asAdmin((client) => client.admin().electLeaders('all'));
      expect((await queue.leader()).host).not.toBe(leader.host);
    }
    await queue.expectAllDone(1);
    expect(starts).toEqual(['report 1']);
  },
);

test('computing job: a success after the end of its lock counts while no other worker has the job', async () => {
  const queue = await openQueue('late');
  await queue.send('report');
  const { machine } = queue.startWorker({}, (_, ports) => sleep(ports, 100));
  await untilStarts(1);
  machine.process.stall(33_000);
  await queue.expectAllDone(1);
  expect(starts).toEqual(['report 1']);
});

test('crash: the job of a killed worker does not wait for its timeout', async () => {
  const queue = await openQueue('killed');
  await queue.send('job');
  const { machine } = queue.startWorker({ timeout: '10m' }, (_, ports) => sleep(ports, 60_000));
  await untilStarts(1);
  queue.startWorker();
  await world.run(19_000);
  machine.kill();
  await world.run(2_500);
  expect(starts).toEqual(['job 1', 'job 2']);
});

test('stored lock: the next leader has the job as running, and no command frees it or its key', async () => {
  const queue = await openQueue('inherited');
  const leader = await queue.leader();
  await queue.send('a report');
  const { machine } = queue.startWorker({ timeout: '10m' }, (_, ports) => sleep(ports, 100));
  await untilStarts(1);
  machine.process.stall(25_000);
  await world.run(2_000);
  await restart(leader, 'kill');
  expect(await queue.counts()).toMatchObject({ delayed: 0, running: 1 });
  queue.startWorker();
  await world.asAdmin(async (client) => {
    const jobs = client.queue(queue.declared);
    await Promise.allSettled([jobs.runNow('@0:0'), jobs.cancel('@0:0')]);
    await jobs.purge();
    expect(await jobs.job('@0:0')).toMatchObject({ state: 'running' });
  });
  await queue.send('a next');
  await queue.expectAllDone(2);
  expect(ends).toEqual(['a report', 'a next']);
});

test('outage: a job that has ended meanwhile does not run again', async () => {
  const queue = await openQueue('outage');
  await queue.send('job');
  queue.startWorker({ timeout: '10m' }, (_, ports) => sleep(ports, 3_000));
  await untilStarts(1);
  await world.run(2_000);
  for (const broker of world.world.brokers.values()) broker.kill();
  await world.run(70_000);
  for (const broker of world.world.brokers.values()) broker.start();
  await world.run(15_000);
  await queue.expectAllDone(1);
  expect(starts).toEqual(['job 1']);
});

test('computing jobs: the outcome of one reaches its broker before the next blocks the process', async () => {
  const first = await openQueue('heavy');
  const leader = await first.leader();
  let second = first;
  while ((await second.leader()) === leader) second = await openQueue(`${second.declared.name}-other`);
  const machine = clientMachine(world.world, 'heavy', (client, ports) => {
    for (const { name: group } of [first.declared, second.declared])
      client.worker(group, { group, value, timeout: '1m' }, async (job) => {
        starts.push(`${job.value} ${job.attempt}`);
        machine.process.stall(55_000);
        await sleep(ports, 0);
        ends.push(`${job.value}`);
      });
  });
  machines.push(machine);
  machine.start();
  await world.run(2_000);
  await first.send('first');
  await untilStarts(1);
  await world.run(40_000);
  first.startWorker();
  await second.send('second');
  // The connection to the other broker is back sooner.
  world.world.network.partition(machine.host, leader.host);
  await world.run(15_700);
  world.world.network.healAll();
  await world.run(40_000);
  expect(starts).toEqual(['first 1', 'second 1']);
});

test('ticks: none is skipped while a job of another queue blocks the process', async () => {
  const queue = await openQueue('ticking');
  const { machine } = queue.startWorker({ timeout: '10m' });
  await world.run(2_000);
  machine.process.stall(120_000);
  await world.run(35_000);
  const beat = { every: '10s', value: 'tick', missed: 'skip' } as const;
  await world.asAdmin((client) => client.queue(queue.declared).schedules.set('beat', beat));
  await world.run(90_000);
  const [schedule] = await world.asAdmin((client) => client.queue(queue.declared).schedules.list());
  expect(schedule?.skipped).toBeUndefined();
  expect(ends.length).toBeGreaterThanOrEqual(8);
});

test('acceptances: neighbours share a range, and each is claimed alone if that is refused', async () => {
  const queue = await openQueue('ranges');
  await queue.send('a', 'b', 'c');
  const { acknowledge } = ShareStream.prototype;
  using sent = vi.spyOn(ShareStream.prototype, 'acknowledge').mockImplementationOnce(function (this: ShareStream, of) {
    return acknowledge.call(this, { ...of, firstOffset: of.firstOffset + 1 }).then(() => 'INVALID_RECORD_STATE');
  });
  queue.startWorker({ concurrency: 3 });
  await queue.expectAllDone(3);
  expect(sent.mock.calls.map(([of]) => of.claimEpoch !== undefined)).toEqual([false, true, true, true]);
  expect(ends).toEqual(['a', 'b', 'c']);
});

test('acceptances: a job whose lock has ended does not hold up that of its neighbour', async () => {
  const name = 'late-neighbour';
  const queue = await openQueue(name);
  const lock = { type: 'group', name, setting: 'share.record.lock.duration.ms', value: '12000' } as const;
  await world.asAdmin((client) => client.admin().alterConfigs([lock]));
  await queue.send('late');
  let end: Promise<void> | undefined;
  const { machine } = queue.startWorker({ concurrency: 2 }, (_, ports) => {
    end ??= sleep(ports, 5_000);
    return end;
  });
  await untilStarts(1);
  await world.run(3_000);
  await queue.send('timely');
  await untilStarts(2);
  machine.process.stall(10_500);
  queue.startWorker();
  await world.world.runUntil(() => ends.includes('timely'), 11_000);
  // The acceptances leave, and the worker reads no answer.
  await world.run(0.1);
  machine.process.pause();
  await world.run(50);
  machine.kill();
  await world.run(3_000);
  await queue.expectAllDone(3);
  expect(starts).toEqual(['late 1', 'timely 1', 'late 2']);
});
