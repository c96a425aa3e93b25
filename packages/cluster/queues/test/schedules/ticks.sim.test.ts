import { QueueWorld } from '@moldau/broker/test-support';
import { defineQueue, type MissedTicks, string } from '@moldau/client';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';

const beats = defineQueue('beats', { value: string(), partitions: 2, replicationFactor: 3 });
const EVERY_MS = 10_000;
const YEAR_TICKS = (365 * 86_400_000) / EVERY_MS;

async function scheduled(missed: MissedTicks) {
  const world = await QueueWorld.create(missed, {});
  await world.run(200);
  const queue = world.user.queue(beats);
  await world.settle(queue.schedules.set('beat', { every: EVERY_MS, value: 'v', missed }));
  const firstMs = Number((await world.settle(queue.schedules.list()))[0]?.nextTickMs);
  /** The numbers of the ticks that have run, from 0. */
  const ran: number[] = [];
  return {
    world,
    ran,
    work: () =>
      world.user.worker(beats, {}, ({ schedule }) => ran.push((Number(schedule?.tickMs) - firstMs) / EVERY_MS)),
    pass: (tick: number) => world.run(firstMs + tick * EVERY_MS + 2_000 - world.client.clock.wallMs()),
    waiting: async () => (await world.settle(queue.counts())).waiting,
    problems: () => [1, 2, 3].flatMap((id) => world.broker(id).share.problems()),
  };
}

const OVERDUE = { kind: 'schedule-overdue', subject: { kind: 'queue', name: 'beats' } };

test.each([
  { missed: 'once', jobs: 1, later: [0, 8] },
  { missed: 'skip', jobs: 0, later: [3, 4, 5, 6, 7, 8] },
] as const)('ticks: without a worker, $missed leaves $jobs waiting and a problem', async ({ missed, jobs, later }) => {
  const { world, ran, work, pass, waiting, problems } = await scheduled(missed);
  await pass(0);
  expect([await waiting(), problems()]).toEqual([jobs, []]);
  await pass(8);
  expect(await waiting()).toBe(jobs);
  expect(problems()).toMatchObject([{ ...OVERDUE, cause: 'the queue has no worker' }]);
  const worker = work();
  await world.run(6_000);
  expect([ran.toSorted(), problems()]).toEqual([later, []]);
  // As under an autoscaler, which stops the worker of an empty queue.
  await world.settle(worker.close());
  await pass(10);
  expect(await waiting()).toBe(jobs);
});

test('ticks: a definition cannot send jobs to the topic of another queue, and does not stop the others', async () => {
  const { world, ran, work, pass, problems } = await scheduled('all');
  const fields = { version: 1, topic: 'q', everyMs: 1_000, missed: 'once', key: null, value: '', sinceMs: 0 };
  const record = { key: 'schedule/stray', value: JSON.stringify(fields) };
  await world.settle(world.user.producer({ key: string(), value: string() }).send('beats.schedules', record));
  work();
  await pass(1);
  expect([ran, await world.stored()]).toEqual([[0, 1], []]);
  expect(problems()).toMatchObject([{ ...OVERDUE, cause: expect.stringContaining('topic q has no queue beats') }]);
});

test('ticks: a broker does not hold far more schedules than a queue may have', NIGHTLY, async () => {
  const { world, problems } = await scheduled('once');
  const producer = world.user.producer({ key: string(), value: string() });
  const send = (index: number) =>
    producer.send('beats.schedules', { key: `schedule/${index}`, value: '{"version":2}' });
  await world.settle(Promise.all(Array.from({ length: 20_000 }, (_, index) => send(index))));
  await world.run(2_000);
  expect(problems()).toMatchObject([{ ...OVERDUE, cause: expect.stringContaining('far more than 10000') }]);
});

test.each([365, -1])('ticks: go on after the clocks were wrong by %i days, and none is repeated', async (days) => {
  const { world, ran, work, pass, problems } = await scheduled('once');
  const moveClocks = (offsetMs: number) => {
    for (const id of [1, 2, 3]) world.node(id).process.wallOffsetMs = offsetMs;
  };
  work();
  await pass(0);
  moveClocks(days * 86_400_000);
  await pass(1);
  moveClocks(0);
  await pass(4);
  expect([ran.filter((tick) => tick >= 0 && tick < 100), problems()]).toEqual([[0, 1, 2, 3, 4], []]);
});

test('ticks: begin at once if their schedule was set while the clocks were a year ahead', async () => {
  const { world, ran, work, pass, problems } = await scheduled('all');
  work();
  await pass(0);
  for (const id of [1, 2, 3]) world.node(id).process.wallOffsetMs = -YEAR_TICKS * EVERY_MS;
  await pass(3);
  expect([ran, problems()]).toEqual([[0, 1 - YEAR_TICKS, 2 - YEAR_TICKS, 3 - YEAR_TICKS], []]);
});
