import { KeptShareState, MirrorGroupsApiService, type MirrorLink, ShareStateBatch } from '@moldau/proto';
import { JOB_ID } from '@moldau/records';
import { expect, test } from 'vitest';
import { listTopics } from '../../src/cluster/topics.ts';
import { compareClusters } from '../../src/index.ts';
import { targetQueues } from '../../src/sync/queues/queue-states.ts';
import { CALL, MirrorWorld, type Site, values } from './mirror-world.ts';

const OF_TOPIC = { 'queue.groups': 'q', 'queue.max.bytes': '100000', 'queue.id.window.ms': '5000' };
const OF_GROUP = {
  'share.order': 'key',
  'share.paused': 'true',
  'share.rate.limit': '5',
  'share.rate.window.ms': '200',
};

async function declare({ east }: MirrorWorld): Promise<void> {
  await east.admin.createTopics([{ name: 't', partitions: 1, configs: OF_TOPIC }]);
  await east.admin.alterConfigs(
    Object.entries(OF_GROUP).map(([setting, value]) => ({ type: 'group', name: 'q', setting, value })),
  );
  await east.send('t', values('job', 6));
}

async function configsOf({ admin }: Site, type: 'topic' | 'group'): Promise<Record<string, string>> {
  const [found] = await admin.describeConfigs([{ type, name: type === 'topic' ? 't' : 'q' }]);
  const own = found?.entries.filter(({ source, name }) => source === type && /^(queue|share)\./.test(name)) ?? [];
  return Object.fromEntries(own.map(({ name, value }) => [name, value]));
}

async function differences(world: MirrorWorld, change: Partial<MirrorLink> = {}): Promise<string> {
  const found = await compareClusters(world.clusters(), { ...(await world.status()).link, ...change }, CALL);
  return found.map(({ message, remedy }) => `${message}; ${remedy}`).join('\n');
}

test('declared queues: the configs are copied before any worker has run, and a full queue does not stop the copy', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await declare(world);
    await east.admin.alterConfigs([{ type: 'topic', name: 't', setting: 'queue.max.bytes', value: '1' }]);
    await world.link();
    world.copier();
    await world.sleep(6_000);
    await world.expectEqual('t');
    expect(await configsOf(west, 'topic')).toEqual({ ...OF_TOPIC, 'queue.max.bytes': '1' });
    expect(await configsOf(west, 'group')).toEqual(OF_GROUP);
    expect(await differences(world)).toBe('');
  }));

test('declared queues: a promoted mirror drops the jobs whose ids its source has accepted', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1, configs: { 'queue.groups': 'q' } }]);
    const send = (site: Site, id: string) => site.producer().send('t', { value: id, headers: { [JOB_ID]: id } });
    for (const id of ['a', 'b', 'a']) await send(east, id);
    await world.link();
    world.copier();
    await world.expectEqual('t');
    await world.failOver(false);
    expect(await send(west, 'b')).toMatchObject({ offset: 1n, duplicate: true });
  }));

test('declared queues: the check names a queue whose group or schedules are left out', () =>
  MirrorWorld.run({}, async (world) => {
    await declare(world);
    await world.link({ topics: ['t'] });
    expect(await differences(world)).toBe('');
    for (const change of [{ groups: [] }, { excludedGroups: ['q'] }, { copiesQueues: false }])
      expect(await differences(world, change)).toMatch(/without their groups.*: q;/);
    expect(await differences(world, { movedGroups: ['q'] })).toBe('');
    await world.east.admin.createTopics([{ name: 'q.schedules', partitions: 1 }]);
    expect(await differences(world)).toMatch(/without their schedules.*add q\.schedules to --topics/);
    expect(await differences(world, { topics: ['*'] })).toBe('');
  }));

test('declared queues: a state keeps its list of waiting jobs when it is cut, and when only the list changes', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await east.send('t', values('job', 6));
    await world.link();
    world.copier();
    const topicsOf = async ({ client }: Site) =>
      (await listTopics(client, CALL)).topics.filter(({ name }) => name === 't');
    const stateIn = async (site: Site) =>
      (await targetQueues(world.clusters(east, site), await topicsOf(site), CALL))[0];
    const topicId = (await topicsOf(east))[0]?.topicId ?? '';
    // The offsets 0 and 2, then 0 and 3.
    for (const list of [
      [0, 2, 2, 2],
      [0, 2, 4, 2],
    ]) {
      const waiting = { waitingCount: 2, waitingList: Uint8Array.from(list) };
      const batches = [ShareStateBatch.create({ endOffset: 9, state: 'delayed', dueMs: 2e12, ...waiting })];
      const state = KeptShareState.encode(KeptShareState.create({ groupId: 'q', batches }));
      const request = { topicId, state, expectedStateEpoch: (await stateIn(east))?.stateEpoch ?? -1 };
      const store = () => east.channel('1', 19100).call(MirrorGroupsApiService.mirrorQueue, request, CALL);
      await world.until('the state is stored', async () => (await store()).errorCode === 0);
      await world.sleep(4_500);
      for (const broker of west.brokers) broker.losePower();
      for (const broker of west.brokers) broker.start();
      const [copied] = (await stateIn(west))?.batches ?? [];
      expect([copied?.endOffset, [...(copied?.waitingList ?? [])]]).toEqual([6, list]);
    }
  }));
