import { present, randomInteger, utf8Decode } from '@moldau/base';
import { type Client, defineQueue, string } from '@moldau/client';
import { JOB_TICK } from '@moldau/records';
import { BROKER_IDS, brokerHost, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test, vi } from 'vitest';
import { RoundProducer } from '../../src/schedules/round-producer.ts';

const beats = defineQueue('beats', { value: string(), partitions: 2, replicationFactor: 3 });
const BEAT = { every: '1s', value: 'v', missed: 'all' } as const;
/** Longer than the session of a broker. */
const FAULT_MS = 13_000;

/** Starts a worker whose clock is wrong. */
function instance({ world }: GroupWorld, wrongDays: number) {
  const machine = clientMachine(world, `worker${wrongDays}`, (client) => {
    client.worker(beats, {}, () => undefined);
  });
  machine.process.wallOffsetMs = wrongDays * 86_400_000;
  machine.start();
  return machine;
}

/** Returns the ticks of the committed jobs. */
async function ticksOf(client: Client): Promise<number[]> {
  const ticksMs: number[] = [];
  const consumer = client.consumer({ assignments: [{ topic: 'beats', from: 'earliest' }], until: 'end' });
  for await (const { headers } of consumer) {
    for (const { name, value } of headers) if (name === JOB_TICK && value) ticksMs.push(Number(utf8Decode(value)));
  }
  return ticksMs.sort((left, right) => left - right);
}

test.each(sampled([1, 2, 3, 4], 1))(
  'schedules: the brokers make one job for each tick through faults in rounds, seed %i',
  async (seed) => {
    const group = new GroupWorld(seed);
    const { world } = group;
    const random = world.random.fork('schedules');
    await group.open(1);
    for (const wrongDays of [-3, 3]) instance(group, wrongDays);
    await group.run(2_000);
    const firstMs = await group.asAdmin(async (client) => {
      await client.queue(beats).schedules.set('beat', BEAT);
      return present((await client.schedules('beats').list())[0]?.nextTickMs, 'the first tick');
    });

    const scheduler = async () => {
      const [topic] = await group.asAdmin((client) => client.admin().describeTopics(['beats.schedules']));
      return present(world.brokers.get(Number(topic?.partitions[0]?.leaderId)), 'the leader of the schedules');
    };
    for (const fault of sampled(['pause', 'kill', 'lose responses', 'kill a broker'], 2)) {
      const machine = await scheduler();
      await group.run(1_000 - (world.nowMs % 1_000) + randomInteger(random, 0, 140));
      const killed = fault === 'kill' ? machine : present(world.brokers.get(1 + (seed % 3)), 'a broker');
      if (fault === 'pause') machine.process.stall(FAULT_MS);
      else if (fault === 'lose responses')
        for (const id of BROKER_IDS.filter((each) => brokerHost(each) !== machine.host))
          world.network.partition(brokerHost(id), machine.host, { oneWay: true });
      else killed.kill();
      await group.run(FAULT_MS);
      world.network.healAll();
      if (!killed.running) killed.start();
      await group.run(1_000);
      expect(await group.asAdmin((client) => client.queue(beats).schedules.set('beat', BEAT))).toEqual({
        changed: false,
      });
    }

    await group.asAdmin(async (client, ports) => {
      const schedules = client.schedules('beats');
      const healedMs = ports.clock.wallMs();
      while (Number((await schedules.list())[0]?.lastTickMs) < healedMs) await sleep(ports, 500);
      await sleep(ports, 990 - (ports.clock.wallMs() % 1_000) + 1_000 + randomInteger(random, 0, 30));
      await schedules.remove('beat');
      const removedMs = ports.clock.wallMs();
      await sleep(ports, 2_500);
      const ticksMs = await ticksOf(client);
      expect(ticksMs).toEqual(ticksMs.map((_, index) => firstMs + index * 1_000));
      expect(ticksMs.at(-1)).toBeGreaterThanOrEqual(healedMs);
      expect(ticksMs.at(-1)).toBeLessThanOrEqual(removedMs);
    });
  },
);

test('schedules: a tick gets its job although its broker is killed while it sends the job', async () => {
  const group = new GroupWorld(1);
  await group.open(1);
  instance(group, 0);
  await group.asAdmin((client) => client.queue(beats).schedules.set('beat', BEAT));
  await group.run(3_000);
  const [topic] = await group.asAdmin((client) => client.admin().describeTopics(['beats.schedules']));
  using send = vi.spyOn(RoundProducer.prototype, 'send');
  const isSending = () => send.mock.calls.some(([target]) => target.topic === 'beats');
  for (let waitedMs = 0; waitedMs < 2_000 && !isSending(); waitedMs++) await group.run(1);
  expect(isSending()).toBe(true);
  const killedMs = group.world.wallMs;
  present(group.world.brokers.get(Number(topic?.partitions[0]?.leaderId)), 'the leader of the schedules').kill();
  await group.run(FAULT_MS);
  const ticksMs = await group.asAdmin(ticksOf);
  expect(ticksMs).toEqual(ticksMs.map((_, index) => Number(ticksMs[0]) + index * 1_000));
  expect(ticksMs.at(-1)).toBeGreaterThan(killedMs);
});

test('schedules: each tick has its job at once while the event loop of the only worker is busy', async () => {
  const group = new GroupWorld(1);
  await group.open(1);
  const machine = instance(group, 0);
  await group.asAdmin((client) => client.queue(beats).schedules.set('beat', BEAT));
  await group.run(3_000);
  for (let turn = 0; turn < 3; turn++) {
    machine.process.stall(5_000);
    await group.run(5_001);
  }
  machine.process.stall(5_000);
  const nowMs = group.world.wallMs;
  const ticksMs = await group.asAdmin(ticksOf);
  expect(ticksMs).toEqual(ticksMs.map((_, index) => Number(ticksMs[0]) + index * 1_000));
  expect(ticksMs.at(-1)).toBeGreaterThan(nowMs - 2_000);
});
