import { defineQueue, defineTopic, string } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { deleteLink } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { CALL, LINK, MirrorWorld, type Site, values } from './mirror-world.ts';
import { acl, mayRead, start, WORLD } from './rights.ts';

const commit = ({ admin }: Site, offset: bigint) =>
  admin.alterGroupOffsets('g', [{ topic: 'pay.a', partition: 0, offset }]);

/** Holds a transaction open in the source, for which a planned failover waits. */
async function holdTransaction(world: MirrorWorld, ms: number): Promise<void> {
  await world.east.producer({ transactionalId: 'slow' }).transaction(async (transaction) => {
    await transaction.send('pay.b', { key: 'k', value: 'v' });
    await world.sleep(ms);
  });
}

async function work(world: MirrorWorld, { client }: Site): Promise<unknown[]> {
  const jobs: unknown[] = [];
  await using _ = client.worker('pay.a', { group: 'q', value: string() }, ({ value }) => void jobs.push(value));
  await world.sleep(3_000);
  return jobs;
}

describe.each([
  { what: 'a step', options: { step: { topics: ['pay.b'], groups: ['g'] } } },
  { what: 'a failover without a fence', options: { fences: false } },
])('while $what waits for records', ({ options }) => {
  /** Makes the changes during the wait, and forces a failover before the wait ends. */
  async function forceAfter(world: MirrorWorld, change: () => Promise<unknown>): Promise<void> {
    const transaction = holdTransaction(world, 25_000);
    await world.sleep(1_500);
    const planned = Promise.allSettled([world.failOver(false, { ...options, timeoutMs: 30_000 })]);
    await world.sleep(1_500);
    await change();
    await world.sleep(12_000);
    expect(await world.problems()).toBe('');
    await world.failOver(true);
    await Promise.all([planned, transaction]);
  }

  test('rights, offsets and configs of topics are copied', () =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await east.admin.createAcls([acl('*')]);
      await start(world);
      await east.send('pay.a', values('v', 3));
      await commit(east, 3n);
      await world.sleep(4_000);
      await forceAfter(world, async () => {
        await east.admin.createAcls([acl('eve', { permission: 'deny' })]);
        await east.admin.alterConfigs([{ type: 'topic', name: 'pay.a', setting: 'retention.ms', value: '-1' }]);
        await commit(east, 0n);
      });
      expect(await mayRead(west, 'eve')).toBe(false);
      expect(await offsetsOf(west.client, 'g', CALL)).toMatchObject([{ offset: 0n }]);
      const [described] = await west.admin.describeConfigs([{ type: 'topic', name: 'pay.a' }]);
      expect(described?.entries.find(({ name }) => name === 'retention.ms')?.value).toBe('-1');
    }));

  test('a changed declaration does not hold up the states of other queues', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      const topic = defineTopic('pay.a', { value: string(), partitions: 1 });
      await start(world, { topics: ['*'] });
      for (const name of ['q', 'other']) await east.client.ensureQueue(defineQueue(name, { topic, from: 'earliest' }));
      await east.send('pay.a', values('job', 3));
      await world.sleep(8_000);
      await forceAfter(world, async () => {
        await east.admin.declareQueue({ name: 'other', topic: 'pay.a', maxFailed: 8 }, { mode: 'update' });
        expect(await work(world, east)).toHaveLength(3);
      });
      expect(await work(world, west)).toEqual([]);
    }));
});

test('offsets are copied again when a failover that has begun to compare must wait for new records', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await world.east.send('pay.a', values('v', 3));
    await commit(world.east, 3n);
    await world.sleep(4_000);
    // The comparison waits for a member in the source.
    const member = world.east.client.consumer({ topics: ['pay.a'], group: 'g2', autoCommit: false });
    await member[Symbol.asyncIterator]().next();
    const failover = world.failOver(false, { step: { topics: ['pay.b'], groups: ['g*'] }, fences: false });
    await world.sleep(3_000);
    const transaction = holdTransaction(world, 12_000);
    await world.sleep(4_000);
    await commit(world.east, 0n);
    await world.sleep(4_000);
    expect(await offsetsOf(world.west.client, 'g', CALL)).toMatchObject([{ offset: 0n }]);
    await member.close();
    await Promise.all([failover, transaction]);
  }));

test('the old source of a finished move is to be opened only if the target is gone', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await world.failOver(false);
    await deleteLink(world.west.client, LINK, CALL);
    await expect(world.east.admin.createTopics([{ name: 'pay.c', partitions: 1 }])).rejects.toThrow(
      'If that is gone for good',
    );
  }));

test('a forced failover says that it has replaced a comparison, in which the copier copied no positions', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await world.east.send('pay.a', ['v']);
    await commit(world.east, 0n);
    await world.sleep(4_000);
    await using member = world.east.client.consumer({ topics: ['pay.a'], group: 'g', autoCommit: false });
    await member[Symbol.asyncIterator]().next();
    const planned = Promise.allSettled([world.failOver(false, { step: { topics: [], groups: ['g'] } })]);
    await world.sleep(3_000);
    await world.failOver(true);
    await planned;
    expect(world.notes).toContainEqual(expect.stringContaining('in place of the copier'));
  }));
