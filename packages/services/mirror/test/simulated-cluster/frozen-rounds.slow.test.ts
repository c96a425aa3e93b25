import { expect, test } from 'vitest';
import { inSource, listCopies } from '../../src/cluster/topics.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { GROUP_SYNC } from '../../src/sync/groups/group-sync.ts';
import { KNOWN } from '../../src/sync/groups/known-groups.ts';
import { syncDeclarations } from '../../src/sync/queues/declaration-sync.ts';
import { ACL_SYNC } from '../../src/sync/rights/acl-sync.ts';
import { USER_SYNC } from '../../src/sync/rights/user-sync.ts';
import { GROUP_CONFIG_SYNC } from '../../src/sync/settings/group-config-sync.ts';
import { QUOTA_SYNC } from '../../src/sync/settings/quota-sync.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { acl, mayRead, OF_TEAM, setPassword, staff, WORLD } from './rights.ts';
import { failbackWarnings, loseChange, roundOf, runRound, startLink } from './rounds.ts';

const quota = ({ admin }: Site, user: string, value: number | null) =>
  admin.alterQuotas([{ entity: { user }, values: { producer_byte_rate: value } }]);
const config = ({ admin }: Site, name: string, value: string | undefined) =>
  admin.alterConfigs([{ type: 'group', name, setting: 'share.rate.limit', value }]);

const KINDS = [
  {
    kind: 'ACLs',
    sync: ACL_SYNC,
    add: ({ admin }: Site, name: string) => admin.createAcls([acl('', { ...OF_TEAM, resourceName: name })]),
    remove: ({ admin }: Site, name: string) => admin.deleteAcls([acl('', { ...OF_TEAM, resourceName: name })]),
    list: async ({ admin }: Site) => (await admin.describeAcls({})).map(({ resourceName }) => resourceName),
  },
  {
    kind: 'users',
    sync: USER_SYNC,
    add: setPassword,
    remove: ({ admin }: Site, name: string) => admin.deleteUsers([name]),
    list: async ({ admin }: Site) => (await admin.describeUsers([])).map(({ name }) => name),
  },
  {
    kind: 'members',
    sync: USER_SYNC,
    add: ({ admin }: Site, name: string) => admin.addTeamMembers([staff(name)]),
    remove: ({ admin }: Site, name: string) => admin.removeTeamMembers([staff(name)]),
    list: async ({ admin }: Site) => (await admin.describeTeams()).memberships.map(({ user }) => user),
  },
  {
    kind: 'quotas',
    sync: QUOTA_SYNC,
    add: (site: Site, name: string) => quota(site, name, 100),
    remove: (site: Site, name: string) => quota(site, name, null),
    list: async ({ admin }: Site) => (await admin.describeQuotas({})).map(({ entity }) => entity.user),
  },
  {
    kind: 'configs of groups',
    sync: GROUP_CONFIG_SYNC,
    add: (site: Site, name: string) => config(site, name, '100'),
    remove: (site: Site, name: string) => config(site, name, undefined),
    list: async ({ admin }: Site) =>
      (await admin.describeConfigs(['a', 'b'].map((name) => ({ type: 'group', name }))))
        .filter(({ entries }) => entries.some(({ source }) => source === 'group'))
        .map(({ name }) => name),
  },
];

test.each(KINDS)(
  'late request: $kind follow the source, whenever it arrives during or after their removal',
  ({ sync, add, remove, list }) =>
    MirrorWorld.run(WORLD, async (world) => {
      await startLink(world);
      const arrived: boolean[] = [];
      for (let nth = 1, requests = 0; requests >= nth - 1; nth++) {
        await add(world.east, 'a');
        const send = await loseChange(world, sync);
        const arrive = async (): Promise<void> => {
          await send();
          await world.sleep(100);
          arrived.push((await list(world.west)).length > 0);
        };
        await remove(world.east, 'a');
        requests = 0;
        await runRound(world, sync, async () => {
          if (++requests === nth) await arrive();
        });
        if (requests < nth) await arrive();
        await runRound(world, sync);
        expect(await list(world.west), `after an arrival before request ${nth}`).toEqual([]);
      }
      expect([arrived[0], arrived.at(-1)]).toEqual([true, false]);
    }),
);

test.each(KINDS)(
  'late request: $kind that return to the source while a round drops them still follow it',
  ({ sync, add, remove, list }) =>
    MirrorWorld.run(WORLD, async (world) => {
      await startLink(world);
      const addAndRemove = async () => {
        await add(world.east, 'a');
        const send = await loseChange(world, sync);
        await remove(world.east, 'a');
        return send;
      };
      for (let nth = 1, requests = 0; requests >= nth - 1; nth++) {
        let send = await addAndRemove();
        requests = 0;
        await runRound(world, sync, async () => {
          if (++requests === nth) send = await addAndRemove();
        });
        await send();
        await world.sleep(100);
        await runRound(world, sync);
        expect(await list(world.west), `after a return before request ${nth}`).toEqual([]);
      }
    }),
);

test.each(KINDS)(
  'frozen round: $kind follow the source, before whichever request it stalls',
  ({ sync, add, remove, list }) =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await startLink(world);
      let stalls = 0;
      for (let nth = 1; stalls === nth - 1; nth++) {
        let requests = 0;
        await add(east, 'a');
        await runRound(world, sync, async () => {
          if (++requests !== nth) return;
          stalls++;
          await remove(east, 'a');
          await add(east, 'b');
          await runRound(world, sync);
          expect(await list(west)).toEqual(['b']);
        });
        await remove(east, stalls === nth ? 'b' : 'a');
        await runRound(world, sync);
        expect(await list(west), `after a stall before request ${nth}`).toEqual([]);
      }
      expect(stalls).toBeGreaterThan(3);
    }),
);

test.each(KINDS)(
  'frozen round: $kind that the source has removed do not arrive after a failover',
  async ({ sync, add, remove, list }) => {
    let stalls = 0;
    for (let nth = 1; stalls === nth - 1; nth++)
      await MirrorWorld.run(WORLD, async (world) => {
        await startLink(world);
        const copier = world.copier();
        await world.sleep(3_000);
        copier.kill();
        await add(world.east, 'a');
        let requests = 0;
        const round = runRound(world, sync, async () => {
          if (++requests !== nth) return;
          await remove(world.east, 'a');
          await world.failOver(false);
          stalls++;
        });
        // The round may fail or end early: its mirror has ended.
        await Promise.allSettled([round]);
        expect(stalls === nth).toBe(requests >= nth);
        expect(await list(world.west), `after a stall before request ${nth}`).toEqual(stalls === nth ? [] : ['a']);
      });
    expect(stalls).toBeGreaterThan(3);
  },
);

test.each(['REQUEST_TIMED_OUT', 'POLICY_VIOLATION'] as const)(
  'late request: a user who changes teams stays in the old one until the new one has arrived: %s',
  (code) =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await startLink(world);
      await east.admin.addTeamMembers([staff('ann')]);
      await runRound(world, USER_SYNC);
      await east.admin.addTeamMembers([{ team: 'guests', user: 'ann' }]);
      await east.admin.removeTeamMembers([staff('ann')]);
      await loseChange(world, USER_SYNC, code);
      await world.sleep(100);
      expect((await west.admin.describeTeams()).memberships).toEqual([staff('ann')]);
    }),
);

test.each([
  { what: 'the whole mirror', options: {} },
  { what: 'a topic', options: { step: { topics: ['pay.a'], groups: [] } } },
])('frozen round: it deletes no restored denial, whenever it wakes in the failover of $what', async ({ options }) => {
  for (let afterMs = 0, hasEnded = false; !hasEnded; afterMs += 8)
    await MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await east.admin.createTopics([{ name: 'pay.a', partitions: 1 }]);
      await east.admin.createAcls([acl('bob'), acl('ann'), acl('ann', { permission: 'deny' })]);
      await world.link();
      world.copier();
      await world.sleep(7_000);
      await east.admin.deleteAcls([acl('ann', { permission: 'deny' })]);
      let requests = 0;
      let failover: Promise<boolean> | undefined;
      const round = runRound(world, ACL_SYNC, async () => {
        if (++requests !== 1) return;
        await east.admin.createAcls([acl('ann', { permission: 'deny' })]);
        failover = world.failOver(false, options).then(() => true);
        hasEnded = await Promise.race([failover, world.sleep(afterMs).then(() => false)]);
      });
      // The failover may refuse the round.
      await Promise.allSettled([round]);
      expect(await failover).toBe(true);
      expect(await mayRead(west, 'ann'), `after a stall of ${afterMs} ms`).toBe(false);
    });
});

test('frozen round: its first commit of a group that the source has deleted is deleted too', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await startLink(world);
    const first = world.copier();
    await world.sleep(5_000);
    first.kill();
    await east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 0n }]);
    await using store = await LinkStore.open(west.client, CALL);
    const round = roundOf(store);
    let asks = 0;
    const mayChange = async () => {
      if (++asks === 2) {
        await east.admin.deleteGroup('g');
        world.copier('second');
        await world.sleep(5_000);
      }
      return await round.mayChange();
    };
    const copies = await listCopies(west.client, round.link, CALL);
    await GROUP_SYNC.copy(world.clusters(), { ...round, mayChange, copies }, CALL);
    expect(await offsetsOf(west.client, 'g', CALL)).toHaveLength(1);
    await world.sleep(10_000);
    expect(await offsetsOf(west.client, 'g', CALL)).toEqual([]);
    await store.refresh(CALL);
    expect(store.get(KNOWN, LINK)).toEqual({ groupIds: ['a', 'b'] });
  }));

test('late request: the declaration of a deleted queue leaves only the configs that the source has kept', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const configsIn = async ({ admin }: Site) =>
      (await admin.describeConfigs([{ type: 'group', name: 'q' }])).flatMap(({ entries }) =>
        entries.flatMap(({ source, name }) => (source === 'group' ? name : [])),
      );
    await startLink(world);
    const copier = world.copier();
    await world.sleep(3_000);
    copier.kill();
    await east.admin.declareQueue({ name: 'q', topic: 't', orderBy: 'key' });
    const send = await loseChange(world, {
      async copy(clusters, round, call) {
        const copies = await listCopies(clusters.target, round.link, call);
        const topics = copies.map((copy) => ({ ...copy, sourceTopicId: inSource(copy).topicId }));
        return [...(await syncDeclarations(clusters, round, topics, call)).problems];
      },
    });
    await east.admin.deleteGroup('q');
    for (const setting of await configsIn(east))
      await east.admin.alterConfigs([{ type: 'group', name: 'q', setting, value: undefined }]);
    await send();
    await world.sleep(100);
    expect(await configsIn(west)).toContain('share.order');
    world.copier('second');
    await world.sleep(12_000);
    expect(await configsIn(west)).toEqual([]);

    await east.admin.declareQueue({ name: 'q', topic: 't', orderBy: 'key' });
    await world.sleep(12_000);
    await east.admin.deleteGroup('q');
    await world.sleep(12_000);
    expect(await configsIn(west)).toContain('share.order');
  }));

test('waiting step: its topic gets a config that the source has changed meanwhile', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await startLink(world);
    const copier = world.copier();
    await world.sleep(3_000);
    copier.kill();
    await east.send('t', ['late']);
    const failover = world.failOver(false, { step: { topics: ['t'], groups: [] } });
    await world.sleep(1_000);
    await east.admin.alterConfigs([{ type: 'topic', name: 't', setting: 'retention.ms', value: '-1' }]);
    world.copier();
    await failover;
    const [described] = await west.admin.describeConfigs([{ type: 'topic', name: 't' }]);
    expect(described?.entries.find(({ name }) => name === 'retention.ms')?.value).toBe('-1');
  }));

test.each(KINDS)('lost request: a failback names the $kind that a forced failover has left behind', ({ sync, add }) =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await startLink(world);
    await add(east, 'b');
    const copier = world.copier();
    await world.sleep(7_000);
    copier.kill();
    await add(east, 'a');
    await loseChange(world, sync);
    await world.failOver(true);
    expect(await failbackWarnings(world)).toEqual([
      expect.stringMatching(/the source lacks .*\ba\b.*, and this cluster/),
    ]);
    await add(west, 'a');
    expect(await failbackWarnings(world)).toEqual([]);
  }),
);
