import { Admin, string } from '@moldau/client';
import { failoverEpochAt } from '@moldau/metadata';
import { MirroredGroups } from '@moldau/proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listTopics, setConfigs } from '../../src/cluster/topics.ts';
import { compareClusters, editLink, failBack, planFailback } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { groupIdsOf, targetQueues } from '../../src/sync/queues/queue-states.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const WITH_ACLS = { brokerConfig: () => ({ authorizer: { superUsers: new Set<string>(), allowsIfNoAclFound: true } }) };
const OWNER = { principal: 'User:owner', operation: 'all', resourceType: 'group', resourceName: 'q' } as const;

async function fill({ east }: MirrorWorld, configs = {}): Promise<void> {
  await east.admin.createTopics([{ name: 't', partitions: 1, configs }]);
  await east.send('t', ['a', 'b']);
}

async function start(world: MirrorWorld) {
  await world.link({ copiesQueues: true, copiesAcls: false });
  const copier = world.copier();
  await world.sleep(6_000);
  return copier;
}

async function commit({ admin }: Site, ...groups: readonly string[]): Promise<void> {
  for (const group of groups) await admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset: 1n }]);
}

async function readers({ admin, client }: Site): Promise<string[]> {
  const found: string[] = [];
  for (const { groupId } of await admin.listGroups())
    if ((await offsetsOf(client, groupId, CALL)).length > 0) found.push(groupId);
  return found;
}

async function work(world: MirrorWorld, group = 'q'): Promise<void> {
  await using _ = world.east.client.worker('t', { group, value: string() }, () => undefined);
  await world.sleep(2_000);
}

async function differences(world: MirrorWorld): Promise<string> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.map(({ message }) => message).join('\n');
}

test('mirror positions: deleted offsets stay deleted, and those that only one cluster has had are kept', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await fill(world);
    await commit(east, 'early', 'late', 'own');
    const copier = await start(world);
    await commit(west, 'own');
    for (const group of ['early', 'own']) await east.admin.deleteGroup(group);
    await world.sleep(5_000);
    expect([await readers(west), await world.problems()]).toEqual([['late', 'own'], '']);

    copier.kill();
    await commit(east, 'uncopied');
    await world.failOver(true);
    await west.admin.deleteGroup('late');
    const back = world.clusters(west, east);
    const wanted = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' };
    await failBack(back, await planFailback(back, wanted, CALL), CALL);
    world.copier('copier-back', west, east);
    await world.sleep(5_000);
    expect(await readers(east)).toEqual(['own', 'uncopied']);
  }));

test('mirror positions: the offsets of a topic stay if the source deletes it during a round', () =>
  MirrorWorld.run({}, async (world) => {
    await fill(world);
    await commit(world.east, 'g');
    await start(world);
    const listing = vi.spyOn(Admin.prototype, 'listGroups').mockImplementationOnce(async () => {
      await world.east.admin.deleteTopics(['t']);
      return [];
    });
    onTestFinished(() => listing.mockRestore());
    await world.sleep(5_000);
    expect(await readers(world.west)).toEqual(['g']);
  }));

async function queuesIn(world: MirrorWorld, site: Site): Promise<string[]> {
  const topics = (await listTopics(site.client, CALL)).topics.filter(({ name }) => name === 't');
  return groupIdsOf(await targetQueues({ ...world.clusters(), target: site.client }, topics, CALL));
}

test('mirror positions: deleted queues stay deleted, and those that only one cluster has had are kept', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await fill(world);
    for (const group of ['early', 'late']) await work(world, group);
    const copier = await start(world);
    await east.admin.deleteGroup('early');
    await world.sleep(5_000);
    expect([await queuesIn(world, west), await differences(world), await world.problems()]).toEqual([['late'], '', '']);

    copier.kill();
    await work(world, 'uncopied');
    await world.failOver(true);
    await west.admin.deleteGroup('late');
    const back = world.clusters(west, east);
    const wanted = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' };
    await failBack(back, await planFailback(back, wanted, CALL), CALL);
    world.copier('copier-back', west, east);
    await world.sleep(5_000);
    expect(await queuesIn(world, east)).toEqual(['uncopied']);
  }));

test.for(['hides it', 'deletes its topic'])('mirror positions: a queue stays if the source %s', (event) =>
  MirrorWorld.run(WITH_ACLS, async (world) => {
    await fill(world);
    await work(world);
    await start(world);
    await (event === 'hides it' ? world.east.admin.createAcls([OWNER]) : world.east.admin.deleteTopics(['t']));
    await world.sleep(5_000);
    expect(await queuesIn(world, world.west)).toEqual(['q']);
  }),
);

test.for([
  ['a group', 'topics in the source, so their positions are not copied: t'],
  ['a queue', 'topics in the source, so their positions are not copied: t'],
  ['a declared queue', 'queues in the source, so their positions are not copied: q'],
] as const)('mirror positions: %s that the login may not describe refuses a planned failover', ([kind, text]) => {
  return MirrorWorld.run(WITH_ACLS, async (world) => {
    await fill(world, kind === 'a declared queue' ? { 'queue.groups': 'q' } : {});
    await (kind === 'a group' ? commit(world.east, 'q') : work(world));
    await world.east.admin.createAcls([OWNER]);
    await start(world);
    expect(await differences(world)).toContain(text);
    await expect(world.failOver(false)).rejects.toThrow(/may not describe|authoriz/);
    await editLink(world.clusters(), LINK, { excludedGroups: ['q'] }, CALL);
    await world.failOver(false);
  });
});

test.for([
  ['literal', 'may have groups that the login cannot see', false],
  ['prefixed', 'may not describe these groups or queues in the source, so their positions are not copied: app-*', true],
] as const)('mirror positions: a pattern does not pass a group that a %s ACL hides', ([patternType, text, refuses]) =>
  MirrorWorld.run(WITH_ACLS, async (world) => {
    await fill(world);
    await commit(world.east, 'app-1');
    await world.link({ groups: ['app-*'], copiesAcls: false, copiesQuotas: false });
    world.copier();
    await world.east.admin.createAcls([
      { ...OWNER, patternType, resourceName: patternType === 'literal' ? 'app-1' : 'app-' },
      { ...OWNER, resourceType: 'cluster', resourceName: 'kafka-cluster' },
    ]);
    await world.sleep(6_000);
    expect(await differences(world)).toContain(text);
    const refusal = await world.failOver(false, { fences: false }).then(() => '', String);
    expect(refuses ? refusal : refusal || world.notes.join()).toContain(text);
    expect(refusal !== '').toBe(refuses);
  }),
);

test('mirror epochs: a forced failover continues above those of a source that is ahead of the clock', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await fill(world);
    // This gives the source the epochs that the recovery of its quorum would.
    const ahead = failoverEpochAt(world.ports.clock.wallMs()) + 1_000;
    const asCopy = { 'mirror.state': 'stopped', 'mirror.source.topic.id': 'id', 'mirror.source.epoch': String(ahead) };
    const topics = (await listTopics(east.client, CALL)).topics.filter(({ name }) => name === 't');
    for (const configs of [asCopy, { 'mirror.state': undefined, 'mirror.source.topic.id': undefined }])
      await setConfigs(east.client, topics, () => configs, CALL);
    await start(world);
    await world.sleep(2_000);
    await world.failOver(true);
    const epochIn = async ({ client }: Site) => (await listTopics(client, CALL)).leaderEpochMax;
    expect(await epochIn(east)).toBeGreaterThan(ahead);
    expect(await epochIn(west)).toBeGreaterThan(await epochIn(east));
    expect((await west.config('t', 'mirror.source.epoch')) ?? '0').toBe('0');
  }));

test('mirror positions: the record of known groups stays readable', () => {
  expect(MirroredGroups.decode(Buffer.from('0a0167', 'hex'))).toEqual({ groupIds: ['g'] });
});
