import type { RpcChannel } from '@moldau/base';
import { Admin, Client, MoldauError } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inSource, listCopies } from '../../src/cluster/topics.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { ACL_SYNC } from '../../src/sync/acl-sync.ts';
import { syncDeclarations } from '../../src/sync/declaration-sync.ts';
import { GROUP_CONFIG_SYNC } from '../../src/sync/group-config-sync.ts';
import { QUOTA_SYNC } from '../../src/sync/quota-sync.ts';
import type { StateSync, SyncRound } from '../../src/sync/state-sync.ts';
import { USER_SYNC } from '../../src/sync/user-sync.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { acl, mayRead, OF_TEAM, setPassword, staff, WIDE, WORLD } from './rights.ts';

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

async function startLink(world: MirrorWorld): Promise<void> {
  const { east } = world;
  await east.admin.createTopics([{ name: 't', partitions: 1 }]);
  for (const group of ['a', 'b']) await east.admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset: 0n }]);
  await world.link({ copiesUsers: true });
}

/** Runs a round in a process of its own, which waits for `beforeRequest` whenever it turns to the target. */
async function runRound(world: MirrorWorld, sync: StateSync, beforeRequest = () => Promise.resolve()): Promise<void> {
  await using source = world.clusters().source;
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  await using store = await LinkStore.open(target, CALL);
  const delay = <T extends object>(object: T, method: keyof T): T => {
    const real = (object[method] as (...given: unknown[]) => unknown).bind(object);
    return Object.assign(object, { [method]: (...given: unknown[]) => beforeRequest().then(() => real(...given)) });
  };
  delay(partsOf(target).calls, 'any');
  const producer = target.producer.bind(target);
  vi.spyOn(target, 'producer').mockImplementation((options) => delay(producer(options), 'send'));
  expect(await sync.copy({ source, target }, roundOf(store), CALL)).toEqual([]);
}

function roundOf(store: LinkStore): SyncRound {
  const link = store.link(LINK);
  return { link, store, copies: [], mayChange: () => store.refresh(CALL).then(() => store.isCurrent(link)) };
}

/** Runs a round whose change of the target times out on its way. Returns a function that makes the request arrive. */
async function loseChange(world: MirrorWorld, sync: Pick<StateSync, 'copy'>): Promise<() => Promise<unknown>> {
  const held: (() => Promise<unknown>)[] = [];
  await using source = world.clusters().source;
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  await using store = await LinkStore.open(target, CALL);
  const { calls } = partsOf(target);
  const any = calls.any.bind(calls);
  const holding = (real: RpcChannel): RpcChannel => {
    const call: RpcChannel['call'] = (method, request, limits) => {
      if ((request as { guard?: unknown }).guard === undefined || held.length > 0)
        return real.call(method, request, limits);
      held.push(() => partsOf(world.west.client).calls.any((other, own) => other.call(method, request, own), CALL));
      return Promise.reject(new MoldauError('REQUEST_TIMED_OUT', 'the request is still on its way'));
    };
    return { ...real, call };
  };
  calls.any = (attempt, options) =>
    any((channel, limits) => attempt(holding(channel), limits), { ...options, isMadeOnce: true });
  await Promise.allSettled([sync.copy({ source, target }, roundOf(store), CALL)]);
  expect(held).not.toEqual([]);
  return () => Promise.allSettled(held.map((send) => send()));
}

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
  'frozen round: below level 18, $kind that it sets after their removal still follow the source',
  ({ sync, add, remove, list }) =>
    MirrorWorld.run(WORLD, async (world) => {
      const levels = [{ name: 'metadata.version', level: 17 }];
      const spy = vi.spyOn(Admin.prototype, 'describeFeatures').mockResolvedValue({ levels, nodes: [] });
      onTestFinished(() => spy.mockRestore());
      await startLink(world);
      for (let nth = 1, requests = 0; requests >= nth - 1; nth++) {
        await add(world.east, 'a');
        requests = 0;
        await runRound(world, sync, async () => {
          if (++requests !== nth) return;
          await remove(world.east, 'a');
          await runRound(world, sync);
        });
        if (requests < nth) await remove(world.east, 'a');
        await runRound(world, sync);
        expect(await list(world.west), `after a stall before request ${nth}`).toEqual([]);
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

test('late request: a user who changes teams stays in the old one until the new one has arrived', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await startLink(world);
    await east.admin.addTeamMembers([staff('ann')]);
    await runRound(world, USER_SYNC);
    await east.admin.addTeamMembers([{ team: 'guests', user: 'ann' }]);
    await east.admin.removeTeamMembers([staff('ann')]);
    await loseChange(world, USER_SYNC);
    await world.sleep(100);
    expect((await west.admin.describeTeams()).memberships).toEqual([staff('ann')]);
  }));

/** Returns a mirrored grant on two topics, of which one has failed over. */
async function halfMovedGrant(world: MirrorWorld) {
  const grant = acl('ann', WIDE);
  await world.east.admin.createTopics(['pay.a', 'pay.b'].map((name) => ({ name, partitions: 1 })));
  await world.east.admin.createAcls([grant]);
  await world.link();
  const copier = world.copier();
  await world.sleep(7_000);
  await world.failOver(false, { step: { topics: ['pay.a'], groups: [] } });
  copier.kill();
  return grant;
}

/** Runs a round of ACLs until its nth request. `next` lets one request through, and tells whether another has followed. */
async function stalledRound(world: MirrorWorld, nth: number) {
  let stalled = Promise.withResolvers<boolean>();
  let released = Promise.withResolvers<void>();
  let requests = 0;
  const ended = runRound(world, ACL_SYNC, async () => {
    if (++requests < nth) return;
    stalled.resolve(true);
    await released.promise;
  }).then(() => false);
  const next = (): Promise<boolean> => {
    released.resolve();
    [stalled, released] = [Promise.withResolvers(), Promise.withResolvers()];
    return Promise.race([stalled.promise, ended]);
  };
  const finish = (): Promise<boolean> => {
    released.resolve();
    return ended;
  };
  return { isStalled: await Promise.race([stalled.promise, ended]), next, finish };
}

test('frozen round: its deletion of a restored grant is no revocation, wherever it falls in another round', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const grant = await halfMovedGrant(world);
    let deletions = 0;
    for (let first = 1, stalls = true; stalls; first++)
      for (let second = 1, both = true; both; second++) {
        await east.admin.deleteAcls([grant]);
        const deleting = await stalledRound(world, first);
        await east.admin.createAcls([grant]);
        const restoring = await stalledRound(world, second);
        const wasGranted = await mayRead(west, 'ann');
        while ((await mayRead(west, 'ann')) && (await deleting.next())) await world.sleep(100);
        if (wasGranted && !(await mayRead(west, 'ann'))) deletions++;
        await restoring.finish();
        await deleting.finish();
        await runRound(world, ACL_SYNC);
        expect(await mayRead(west, 'ann'), `after stalls before requests ${first} and ${second}`).toBe(true);
        [stalls, both] = [deleting.isStalled, deleting.isStalled && restoring.isStalled];
      }
    expect(deletions).toBeGreaterThan(3);
  }));

test('late request: the deletion of a grant that the source has restored is no revocation in the target', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const grant = await halfMovedGrant(world);
    await east.admin.deleteAcls([grant]);
    const send = await loseChange(world, ACL_SYNC);
    await east.admin.createAcls([grant]);
    await runRound(world, ACL_SYNC);
    await send();
    await runRound(world, ACL_SYNC);
    expect(await mayRead(west, 'ann')).toBe(true);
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
