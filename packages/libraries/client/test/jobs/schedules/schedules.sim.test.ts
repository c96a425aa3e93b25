import { present, randomInteger } from '@moldau/base';
import { BROKER_IDS, brokerHost, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { type Client, defineQueue, string, type Worker } from '../../../src/index.ts';
import { scheduleOf } from '../../../src/jobs/schedules/scheduled-job.ts';

const beats = defineQueue('beats', { value: string(), partitions: 2, replicationFactor: 3 });
const BEAT = { every: '1s', value: 'v', missed: 'all' } as const;
const SEEDS = sampled([1, 2, 3, 4, 5, 6, 7, 8], 1);
/** Longer than the session of a scheduler. */
const FAULT_MS = 13_000;

/** Starts a worker whose clock is wrong. */
function instance({ world }: GroupWorld, wrongDays: number) {
  let worker: Worker<string, string> | undefined;
  const machine = clientMachine(world, `worker${wrongDays}`, (client) => {
    worker = client.worker(beats, {}, () => undefined);
  });
  machine.process.wallOffsetMs = wrongDays * 86_400_000;
  machine.start();
  return { machine, isActive: () => worker?.health().schedules?.state === 'active' };
}

/** Returns the ticks of the committed jobs. */
async function ticksOf(client: Client, name: string): Promise<number[]> {
  const ticksMs: number[] = [];
  const consumer = client.consumer({ assignments: [{ topic: 'beats', from: 'earliest' }], until: 'end' });
  for await (const { headers } of consumer) {
    const schedule = scheduleOf(headers);
    if (schedule?.name === name) ticksMs.push(schedule.tickMs);
  }
  return ticksMs.sort((left, right) => left - right);
}

test.each(SEEDS)('schedules: each tick makes one job through faults in the middle of rounds, seed %i', async (seed) => {
  const group = new GroupWorld(seed);
  const { world } = group;
  const random = world.random.fork('schedules');
  await group.open(1);
  const instances = [-3, 3].map((wrongDays) => instance(group, wrongDays));
  await group.run(2_000);
  const firstMs = await group.asAdmin(async (client) => {
    await client.queue(beats).schedules.set('beat', BEAT);
    return present((await client.schedules('beats').list())[0]?.nextTickMs, 'the first tick');
  });

  for (const fault of sampled(['pause', 'kill', 'lose responses', 'kill a broker'], 2)) {
    await group.until(() => instances.filter(({ isActive }) => isActive()).length === 1, 'one scheduler');
    const { machine } = present(
      instances.find(({ isActive }) => isActive()),
      'the scheduler',
    );
    await group.run(1_000 - (world.nowMs % 1_000) + randomInteger(random, 0, 40));
    const killed = fault === 'kill' ? machine : present(world.brokers.get(1 + (seed % 3)), 'a broker');
    if (fault === 'pause') machine.process.stall(FAULT_MS);
    else if (fault === 'lose responses')
      for (const id of BROKER_IDS) world.network.partition(brokerHost(id), machine.host, { oneWay: true });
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
    const ticksMs = await ticksOf(client, 'beat');
    expect(ticksMs).toEqual(ticksMs.map((_, index) => firstMs + index * 1_000));
    expect(ticksMs.at(-1)).toBeGreaterThanOrEqual(healedMs);
    expect(ticksMs.at(-1)).toBeLessThanOrEqual(removedMs);
  });
});
