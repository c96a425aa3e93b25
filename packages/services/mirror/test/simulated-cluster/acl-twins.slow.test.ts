import { MoldauError } from '@moldau/client';
import { expect, test } from 'vitest';
import { editLink, failBack, planFailback } from '../../src/index.ts';
import { ACL_SYNC } from '../../src/sync/rights/acl-sync.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { acl, mayRead, start, WIDE, WORLD } from './rights.ts';
import { runRound } from './rounds.ts';

const GRANT = acl('ann', WIDE);
const NARROW = ['pay.*', 'extra'];

async function grantedNames({ admin }: Site): Promise<string> {
  const acls = await admin.describeAcls({ principal: GRANT.principal });
  return acls
    .map(({ resourceName }) => resourceName)
    .sort()
    .join();
}

async function reverse(world: MirrorWorld): Promise<void> {
  const back = world.clusters(world.west, world.east);
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  await failBack(back, await planFailback(back, wanted, CALL), CALL);
}

/** Returns false if the round has ended before its nth request. */
async function cutRound(world: MirrorWorld, nth: number): Promise<boolean> {
  const cut = new MoldauError('INVALID_REQUEST', 'the round is cut');
  let requests = 0;
  try {
    await runRound(world, ACL_SYNC, () => (++requests < nth ? Promise.resolve() : Promise.reject(cut)));
    return false;
  } catch (error) {
    if (requests < nth) throw error;
    return true;
  }
}

test('twins of a grant: they do not return to its cluster when the reversed mirror gets wider patterns', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([GRANT]);
    await start(world, { topics: NARROW });
    await world.failOver(false);
    await reverse(world);
    await editLink(world.clusters(west, east), LINK, { topics: ['*'] }, CALL);
    world.copier('copier-back', west, east);
    await world.sleep(3_000);
    await world.failOver(false, { from: west, to: east });
    const wanted = { name: LINK, sourceAddresses: east.kafka, sourceProfile: '' };
    expect((await planFailback(world.clusters(), wanted, CALL)).warnings).toEqual([]);
    await east.admin.deleteAcls([GRANT]);
    expect(await grantedNames(east)).toBe('');
  }));

test('twins of a grant: patterns that overlap give only the widest', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await world.east.admin.createAcls([GRANT]);
    await start(world, { topics: ['pay.a', 'pay.*'] });
    expect(await grantedNames(world.west)).toBe('pay.');
  }));

test('twins of a grant: a narrower grant that the source has beside it is none', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await world.east.admin.createAcls([GRANT, acl('ann')]);
    await world.west.admin.createAcls([GRANT]);
    await start(world, { topics: ['*'] });
    expect(await grantedNames(world.west)).toBe('*,pay.a');
  }));

test.each([
  { from: NARROW, to: ['*'], before: 'extra,pay.', after: '*' },
  { from: ['*'], to: NARROW, before: '*', after: 'extra,pay.' },
])('twins of a grant: a round that replaces $before by $after never leaves both, nor opens a topic', (step) => {
  const authorizer = { superUsers: new Set(['User:ANONYMOUS']), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: () => ({ authorizer }) }, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 'pay.a', partitions: 1 }]);
    await east.admin.createAcls([GRANT]);
    await world.link({ topics: step.from });
    const found = new Set<string>();
    for (let nth = 1, isCut = true; isCut; nth++) {
      await editLink(world.clusters(), LINK, { topics: step.from }, CALL);
      await runRound(world, ACL_SYNC);
      expect(await grantedNames(west)).toBe(step.before);
      await editLink(world.clusters(), LINK, { topics: step.to }, CALL);
      isCut = await cutRound(world, nth);
      await world.sleep(100);
      found.add(await grantedNames(west));
      expect(await mayRead(west, 'eve'), `after a cut before request ${nth}`).toBe(false);
      await runRound(world, ACL_SYNC);
      expect(await grantedNames(west)).toBe(step.after);
      expect(await west.admin.describeAcls({ permission: 'deny' })).toEqual([]);
    }
    expect([...found]).toEqual([step.before, '', step.after]);
  });
});

test.each([
  { from: NARROW, to: ['*'] },
  { from: ['*'], to: NARROW },
])('twins of a grant: its revocation after a step holds when the patterns become $to', ({ from, to }) =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([GRANT]);
    await start(world, { topics: from });
    await world.failOver(false, { step: { topics: ['pay.a'], groups: [] } });
    await west.admin.deleteAcls([{ principal: GRANT.principal }]);
    await editLink(world.clusters(), LINK, { topics: to }, CALL);
    await world.sleep(11_000);
    expect(await mayRead(west, 'ann')).toBe(false);
    expect(await world.problems()).toMatch(/not copied back.*User:ann/);
    await east.admin.deleteAcls([GRANT]);
    await east.admin.createAcls([acl('ann', { resourceName: 'pay.b' })]);
    await world.until('a new grant is copied', async () => (await grantedNames(west)) === 'pay.b');
  }),
);

test.each(['before', 'after'])(
  'twins of a grant: its revocation in the old source holds if the patterns narrow %s the failover',
  (when) =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await east.admin.createTopics([{ name: 'pay.a', partitions: 1 }]);
      await east.admin.createAcls([GRANT]);
      await world.link({ topics: ['*'] });
      await runRound(world, ACL_SYNC);
      if (when === 'before') await editLink(world.clusters(), LINK, { topics: NARROW }, CALL);
      await world.failOver(true);
      await east.admin.deleteAcls([GRANT]);
      await reverse(world);
      await editLink(world.clusters(west, east), LINK, { topics: NARROW }, CALL);
      world.copier('copier-back', west, east);
      await world.sleep(7_000);
      expect(await grantedNames(east)).toBe('');
    }),
);
