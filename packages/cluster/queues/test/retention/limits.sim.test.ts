import { errorNumber } from '@moldau/base';
import { batchOf, fillers, type Job, QueueWorld } from '@moldau/broker/test-support';
import { Client, string } from '@moldau/client';
import { QueueRecord, QueueRules, ShareCoordinationService, ShareStateBatch } from '@moldau/proto';
import { describe, expect, test } from 'vitest';

const REFUSED = errorNumber('POLICY_VIOLATION');

/** Sends the batch until it is refused. Returns the number of accepted jobs. */
async function fill(world: QueueWorld, jobs: readonly Job[]): Promise<number> {
  for (let batches = 0; batches < 100; batches++) {
    const { errorCode, queueFull } = await world.send(jobs);
    expect(queueFull).toBe(errorCode === REFUSED);
    if (errorCode === REFUSED) return batches * jobs.length;
    expect(errorCode).toBe(0);
  }
  throw new Error('the queue refuses nothing');
}

describe('limits of declared queues', () => {
  test('a full queue refuses new jobs but no retry, also on its next leader, until a worker makes room', async () => {
    // The raw batch has a timestamp of 1970, and must not count as expired.
    const world = await QueueWorld.create('full', { 'queue.max.bytes': '10000', 'retention.ms': '-1' });
    const raw = world.producer(1);
    const first = batchOf(['first'], { producerId: 1_000_000, producerEpoch: 0, baseSequence: 0 });
    await raw.answer(raw.send(world.topicId, first));
    expect(await fill(world, fillers(5))).toBe(25);
    expect(await raw.answer(raw.send(world.topicId, first))).toMatchObject({ errorCode: 0, baseOffset: 0 });
    await world.crash(1);
    const clients = [world.user, new Client(world.client, { bootstrap: ['kafka://broker-2:9092'] })];
    const producers = clients.map((client) => client.producer({ value: string() }));
    for (const producer of producers) {
      await expect(world.settle(producer.send('q', { value: 'more' }))).rejects.toMatchObject({
        code: 'QUEUE_FULL',
        message: expect.stringMatching(/queue g takes no new jobs.*topic config set q queue.max.bytes/),
      });
    }
    expect(world.problems).toEqual(['queue-refusing g']);
    const metrics = ['unfinished_bytes', 'refusing_partitions', 'refused_batches_total'];
    expect(metrics.map((name) => world.metric(`queue_${name}`))).toEqual([world.log().sizeBytes, 1, 2]);
    await world.work(26);
    for (const producer of producers) await world.settle(producer.send('q', { value: 'more' }));
    expect(world.problems).toEqual([]);
  });

  test('finished jobs behind a distant one do not count, and large jobs after small ones count fully', async () => {
    const world = await QueueWorld.create('sizes', { 'queue.max.bytes': '500000' });
    await world.send([['distant', '1h'], ...fillers(199)]);
    await world.work(199);
    await world.send([['x'.repeat(400_000)]]);
    await world.run(3000);
    expect(world.metric('queue_unfinished_bytes')).toBeCloseTo(400_400, -3);
    await world.work(1);
    expect(await fill(world, [['x'.repeat(100_000)]])).toBe(5);
  });

  test('small reminders between large finished jobs count with their own size, also on the next leader', async () => {
    const world = await QueueWorld.create('reminders', { 'queue.max.bytes': '100000' });
    for (let sale = 0; sale < 20; sale++) {
      expect(await world.send([['x'.repeat(20_000)], ['remind', '30d']])).toMatchObject({ errorCode: 0 });
      await world.work(1);
    }
    await world.crash(world.leader);
    await world.send([['one more']]);
    expect(world.metric('queue_unfinished_bytes')).toBeLessThan(1000);
    expect(await fill(world, [['x'.repeat(20_000)]])).toBe(5);
    await world.settle(world.user.admin().cancelJob({ group: 'g', topic: 'q', id: '@0:43' }));
    expect(await fill(world, [['x'.repeat(20_000)]])).toBe(1);
  });

  test('the jobs of a neighbour do not fill a queue, and a full queue refuses only its own', async () => {
    const world = await QueueWorld.create('neighbours', { 'queue.groups': 'g,idle', 'queue.max.bytes': '10000' });
    for (let round = 0; round < 3; round++) {
      expect(await world.send(fillers(20, 'g'))).toMatchObject({ errorCode: 0 });
      await world.work(20);
    }
    expect(await fill(world, fillers(5, 'idle'))).toBe(25);
    expect(world.problems).toEqual(['queue-refusing idle']);
    const mixed = await world.send([...fillers(1, 'g'), ...fillers(1, 'idle'), ['for both']]);
    expect(mixed).toMatchObject({ errorCode: REFUSED, recordErrors: [{ index: 1 }, { index: 2 }] });
    expect(await fill(world, fillers(5, 'g'))).toBe(25);
  });

  test('the history of a topic does not count for a new queue, which has its own limit', async () => {
    const world = await QueueWorld.create('history', { 'queue.groups': '' });
    await world.send(fillers(100));
    const [rules, starts] = [QueueRules.create({ maxBytes: 10_000 }), [{ offset: 0, historyEnd: 100, leaderEpoch: 0 }]];
    world.controller.commit([
      { record: { kind: 'queue', value: QueueRecord.create({ name: 'g', topicId: world.topicId, rules, starts }) } },
    ]);
    world.controller.setConfig('q', 'queue.groups', 'g');
    await world.run(500);
    expect(await fill(world, fillers(5))).toBe(25);
    expect((await world.send([['more']])).message).toMatch(/its maxBytes is 10000.*a higher maxBytes/);
  });

  test('a backlog that takes several measurements is refused at its limit', async () => {
    const groups = ['g', ...Array(31).keys()].join();
    const world = await QueueWorld.create('long', { 'queue.groups': groups }, { replicas: [1] });
    for (let batch = 0; batch < 5; batch++) await world.send(fillers(650, 'g'));
    world.controller.setConfig('q', 'queue.max.bytes', '1300000');
    await world.until(() => world.problems.length > 0);
    expect([world.problems, await fill(world, fillers(1, 'g'))]).toEqual([['queue-refusing g'], 0]);
  });

  test('delayed jobs are refused while many retries take the runs of the partition', async () => {
    const world = await QueueWorld.create('runs', {}, { replicas: [1] });
    await world.send([['first']]);
    await world.work(1);
    await world.send(Array.from({ length: 15_000 }, (): Job => ['']));
    const key = { groupId: 'g', topicId: world.topicId, partition: 0, leaderEpoch: 0 };
    const opened = await world.call(ShareCoordinationService.openShareState, { ...key, epochs: [] });
    const batches = Array.from({ length: 15_000 }, (_, at) =>
      ShareStateBatch.create({
        firstOffset: at + 1,
        endOffset: at + 2,
        state: 'available',
        deliveryCount: 1,
        dueMs: at,
      }),
    );
    await world.call(ShareCoordinationService.writeShareState, {
      ...key,
      ...opened,
      sequence: opened.sequence + 1,
      batches,
    });
    await world.run(700);
    expect((await world.send([['later', '1h']])).message).toMatch(/takes no delayed jobs.*a retry/);
    expect((await world.send([['now']])).errorCode).toBe(0);
  });

  test('the keys of an ordered queue count towards the memory of delayed jobs', async () => {
    const world = await QueueWorld.create('keys', {}, { share: { delayedBytesMax: 40_000 } });
    world.controller.commit([
      {
        record: {
          kind: 'config',
          value: { resourceType: 'group', resourceName: 'g', name: 'share.order', value: 'key' },
        },
      },
    ]);
    await world.run(500);
    const producer = world.user.producer({ key: string(), value: string() });
    let refused = 0;
    for (let key = 0; key < 300; key++)
      await world.settle(producer.send('q', { key: `${key}`, value: 'later' }, { delay: '1h' }).catch(() => refused++));
    expect(refused).toBeGreaterThan(100);
    await world.settle(producer.send('q', { key: 'other', value: 'now' }));
    await world.work(1);
    expect(world.ran).toEqual(['now']);
  });

  test('delayed jobs are refused before their memory stops the queue, also without a worker', async () => {
    const world = await QueueWorld.create('delays', {}, { share: { delayedBytesMax: 40_000 } });
    const later = (count: number): Job[] =>
      Array.from({ length: count }, (_, index): Job => ['later', `${3_600_000 + index}ms`]);
    const accepted = (await fill(world, later(250))) + (await fill(world, later(1)));
    expect(accepted * 16).toBeGreaterThan(25_000);
    expect(world.problems).toEqual(['queue-refusing g']);
    const producer = world.user.producer({ value: string(), compression: 'gzip' });
    const sends = [producer.send('q', { value: 'more' }, { delay: '1h' }), producer.send('q', { value: 'now' })];
    expect(await world.settle(Promise.allSettled(sends))).toMatchObject([
      { reason: { message: expect.stringMatching(/takes no delayed jobs.*group.share.delayed.max.bytes/) } },
      { value: { offset: BigInt(accepted) } },
    ]);
    await world.work(1);
    expect(world.ran).toEqual(['now']);
  });
});
