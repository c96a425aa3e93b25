import { defineQueue, defineTopic, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { compareClusters, failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site, values } from './mirror-world.ts';

const topic = defineTopic('t', { value: string(), partitions: 1 });
const QUEUE = defineQueue('q', { topic, from: 'latest', orderBy: 'key', timeout: '1m', maxFailed: 7, retries: 0 });

async function begin(world: MirrorWorld): Promise<void> {
  await world.east.client.ensureTopic(topic);
  await world.east.send('t', values('history', 3));
  await world.link();
}

/** Returns the jobs that a worker gets. It declares nothing, and gives the job `bad` up. */
async function work(world: MirrorWorld, { client }: Site): Promise<unknown[]> {
  const ran: unknown[] = [];
  await using _ = client.worker('t', { group: 'q', value: string(), retries: 0 }, ({ value }) => {
    ran.push(value);
    if (value === 'bad') throw new Error('no such account');
  });
  await world.sleep(5_000);
  return ran;
}

async function differences(world: MirrorWorld, topics = ['*']): Promise<string> {
  const found = await compareClusters(world.clusters(), { ...(await world.status()).link, topics }, CALL);
  return found.map(({ message }) => message).join('\n');
}

const declarations = ({ admin }: Site) => admin.queueDeclarations(['t']);

test('declarations: a queue keeps its start, rules and fates through a failover and a failback', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await begin(world);
    await east.client.ensureQueue(QUEUE);
    await east.send('t', ['waits']);
    const copier = world.copier();
    await world.sleep(8_000);
    expect(await differences(world)).toBe('');
    expect(await differences(world, ['t'])).toContain('without their failed jobs: q');
    await world.failOver(false);
    copier.losePower();
    expect(await declarations(west)).toEqual(await declarations(east));

    await west.admin.declareQueue({ name: 'q', topic: 't', maxFailed: 8 }, { mode: 'update' });
    const queue = west.client.queue(QUEUE);
    const jobs = [await queue.send('good'), await queue.send('bad'), await queue.send('cancelled')];
    await queue.cancel(jobs[2]?.id ?? '');
    expect(await work(world, west)).toEqual(['waits', 'good', 'bad']);
    const back = world.clusters(west, east);
    await failBack(
      back,
      await planFailback(back, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL),
      CALL,
    );
    world.copier('back', west, east);
    await world.sleep(8_000);
    await world.failOver(false, { from: west, to: east });
    expect(await declarations(east)).toMatchObject([{ maxFailed: 8, timeoutMs: 60_000 }]);
    expect(await work(world, east)).toEqual([]);
    expect(
      await Promise.all(jobs.map(({ id }) => east.admin.describeJob({ group: 'q', topic: 't', id }))),
    ).toMatchObject([
      { state: 'done' },
      { state: 'failed', error: expect.stringContaining('no such account') },
      { state: 'cancelled' },
    ]);
  }));

test('declarations: a start beyond the copy skips no job after a forced failover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.client.ensureTopic(topic);
    await east.send('t', values('x'.repeat(20_000), 40));
    await east.client.ensureQueue(QUEUE);
    await world.link({ bytesPerSecondMax: 40_000 });
    world.copier();
    await world.sleep(8_000);
    await world.failOver(true);
    expect((await west.range('t'))[1]).toBeLessThan(35);
    await west.send('t', ['new']);
    expect(await work(world, west)).toEqual(['new']);
  }));

test('declarations: the jobs of a deleted queue do not return in the copy, and the check names a difference', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await begin(world);
    await east.client.ensureQueue(QUEUE);
    await work(world, east);
    await east.send('t', ['deleted']);
    const copier = world.copier();
    await world.sleep(8_000);
    copier.losePower();
    await east.admin.deleteGroup('q');
    await east.client.ensureQueue(defineQueue('q', { topic }));
    await east.send('t', ['new']);
    expect(await differences(world)).toContain('declared differently here: q');
    copier.start();
    await world.sleep(8_000);
    expect(await differences(world)).toBe('');
    await world.failOver(true);
    expect(await work(world, west)).toEqual(['new']);
  }));

test('declarations: a rate limit holds through a failover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await begin(world);
    await east.client.ensureQueue(defineQueue('q', { topic, rateLimit: { jobs: 5, per: '1d' } }));
    world.copier();
    expect(await work(world, east)).toHaveLength(3);
    await world.sleep(10_000);
    await world.failOver(true);
    await west.send('t', values('job', 5));
    expect(await work(world, west)).toHaveLength(2);
  }));

test('declarations: a check warns of an uncopied former dead-letter topic, until that is deleted', () =>
  MirrorWorld.run({}, async (world) => {
    const { client, admin } = world.east;
    await begin(world);
    for (const deadLetterTopic of ['dlq.old', 'dlq.new'])
      await client.ensureQueue(defineQueue('q', { topic, deadLetterTopic }));
    await world.sleep(1_000);
    expect(await differences(world, ['t', 'dlq.new'])).toContain('without their failed jobs: q');
    expect(await differences(world, ['t', 'dlq.new', 'dlq.old'])).not.toContain('failed jobs');
    await admin.deleteTopics(['dlq.old']);
    await world.sleep(1_000);
    expect(await differences(world, ['t', 'dlq.new'])).not.toContain('failed jobs');
  }));
