import { Admin } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { LinkStore } from '../../src/link/link-store.ts';
import { ACL_SYNC } from '../../src/sync/rights/acl-sync.ts';
import { USER_SYNC } from '../../src/sync/rights/user-sync.ts';
import { GROUP_CONFIG_SYNC } from '../../src/sync/settings/group-config-sync.ts';
import { QUOTA_SYNC } from '../../src/sync/settings/quota-sync.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { acl, mayRead, OF_TEAM, setPassword, staff, start, WIDE, WORLD } from './rights.ts';

/** Enough for two rounds of the copier. */
const ROUNDS_MS = 11_000;
const DENIAL = acl('ann', { permission: 'deny' });
const ANSWERS = {
  'source ACLs': { sync: ACL_SYNC, method: 'describeAcls', nth: 1 },
  'target ACLs': { sync: ACL_SYNC, method: 'describeAcls', nth: 2 },
  'source teams': { sync: USER_SYNC, method: 'describeTeams', nth: 1 },
  'target quotas': { sync: QUOTA_SYNC, method: 'describeQuotas', nth: 2 },
  'target configs': { sync: GROUP_CONFIG_SYNC, method: 'describeConfigs', nth: 2 },
} as const;

/** Runs a round beside the copier's. One of its answers arrives only after `meanwhile`. */
async function slowRound(
  world: MirrorWorld,
  late: keyof typeof ANSWERS,
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  const { sync, method, nth } = ANSWERS[late];
  const [clusters, call, real] = [world.clusters(), { ...CALL }, Admin.prototype[method]];
  await using store = await LinkStore.open(clusters.target, CALL);
  let [calls, wasLate] = [0, false];
  using _spy = vi.spyOn(Admin.prototype, method).mockImplementation(async function (this: Admin, ...given: unknown[]) {
    const answer = await Reflect.apply(real, this, given);
    if (given.includes(call) && ++calls === nth) wasLate = await meanwhile().then(() => true);
    return answer;
  });
  const mayChange = () => store.refresh(CALL).then(() => true);
  await sync.copy(
    clusters,
    { link: store.link(LINK), store, copies: [], mayChange, awaitPoint: async () => undefined },
    call,
  );
  expect(wasLate).toBe(true);
}

test.each([
  ['before', 'the target'],
  ['before', 'both clusters'],
  ['after', 'the target'],
])('slow round: a wide grant from %s its start stays revoked in %s', (when, where) =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('bob', WIDE)]);
    await start(world);
    await world.failOver(false, { step: { topics: ['pay.a'], groups: [] } });
    const grant = () => east.admin.createAcls([acl('ann', WIDE)]);
    if (when === 'before') await grant();
    await slowRound(world, 'target ACLs', async () => {
      if (when === 'after') await grant();
      await world.until('it is copied', () => mayRead(west, 'ann'));
      await world.sleep(1_000);
      for (const { admin } of where === 'the target' ? [west] : [west, east])
        await admin.deleteAcls([{ principal: 'User:ann' }]);
      await world.sleep(ROUNDS_MS);
    });
    expect(await mayRead(west, 'ann')).toBe(false);
    await world.sleep(ROUNDS_MS);
    expect(await mayRead(west, 'ann')).toBe(false);
  }),
);

test.each([
  ["a team's grant", 'target ACLs', acl('', OF_TEAM)],
  ['a denial', 'target ACLs', DENIAL],
  ['a denial', 'source ACLs', DENIAL],
] as const)('slow round: %s that is copied while it waits for the %s stays, and follows the source', (_, late, added) =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('bob')]);
    await start(world);
    const isThere = async () => (await west.admin.describeAcls({ principal: added.principal })).length > 0;
    await slowRound(world, late, async () => {
      await east.admin.createAcls([added]);
      await world.until('it is copied', isThere);
    });
    expect(await isThere()).toBe(true);
    await east.admin.deleteAcls([added]);
    await world.sleep(ROUNDS_MS);
    expect(await isThere()).toBe(false);
  }),
);

test('slow round: a removed member does not return', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('', OF_TEAM)]);
    await east.admin.addTeamMembers([staff('ann')]);
    await start(world, { copiesUsers: true });
    expect(await mayRead(west, 'ann')).toBe(true);
    await slowRound(world, 'source teams', async () => {
      await east.admin.removeTeamMembers([staff('ann')]);
      await world.sleep(ROUNDS_MS);
    });
    expect(await mayRead(west, 'ann')).toBe(false);
  }));

test.each(['is created', 'gets a new password'])(
  'slow round: a user who %s meanwhile is deleted with the source',
  (what) =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      const users = async () => (await west.admin.describeUsers([])).map(({ name }) => name);
      await setPassword(east, what === 'is created' ? 'bob' : 'ann');
      await start(world, { copiesUsers: true });
      await slowRound(world, 'source teams', async () => {
        await setPassword(east, 'ann');
        await world.sleep(ROUNDS_MS);
        expect(await users()).toContain('ann');
        await east.admin.deleteUsers(['ann']);
      });
      await world.sleep(ROUNDS_MS);
      expect(await users()).not.toContain('ann');
    }),
);

const VALUES = [
  {
    late: 'target quotas',
    set: ({ admin }: Site, value: number) =>
      admin.alterQuotas([{ entity: { user: 'ann' }, values: { producer_byte_rate: value } }]),
    get: async ({ admin }: Site) => (await admin.describeQuotas({}))[0]?.values['producer_byte_rate'],
  },
  {
    late: 'target configs',
    set: ({ admin }: Site, value: number) =>
      admin.alterConfigs([{ type: 'group', name: 'q', setting: 'share.rate.limit', value: String(value) }]),
    get: async ({ admin }: Site) => {
      const [found] = await admin.describeConfigs([{ type: 'group', name: 'q' }]);
      return Number(found?.entries.find(({ name }) => name === 'share.rate.limit')?.value);
    },
  },
] as const;

test.each(VALUES)(
  'slow round: a value that is copied while it waits for the $late follows the source',
  ({ late, set, get }) =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await east.admin.createTopics([{ name: 'pay.q', partitions: 1, configs: { 'queue.groups': 'q' } }]);
      await start(world);
      const change = async (value: number): Promise<void> => {
        await set(east, value);
        await world.sleep(ROUNDS_MS);
        expect(await get(west)).toBe(value);
      };
      await change(100);
      await slowRound(world, late, () => change(200));
      await change(300);
    }),
);
