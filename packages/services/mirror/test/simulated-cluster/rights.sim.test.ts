import { WithheldRights } from '@moldau/proto';
import { expect, test } from 'vitest';
import { compareClusters, failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { acl, mayRead, OF_TEAM, setPassword, staff, start, WIDE, WORLD } from './rights.ts';

async function reverse(world: MirrorWorld, from = world.west, to = world.east): Promise<void> {
  const back = world.clusters(from, to);
  const wanted = { name: LINK, sourceAddresses: from.kafka, sourceProfile: '' };
  await failBack(back, await planFailback(back, wanted, CALL), CALL);
}

async function excess(world: MirrorWorld): Promise<string> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.flatMap(({ kind, message }) => (kind === 'rights' ? message : [])).join('\n');
}

test('mirror rights: a grant and a member that both clusters had before the mirror are revoked with the source', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    for (const { admin } of [east, west]) {
      await admin.createAcls([acl('ann'), acl('', OF_TEAM)]);
      await admin.addTeamMembers([staff('bob')]);
    }
    await start(world, { copiesUsers: true });
    await east.admin.deleteAcls([acl('ann')]);
    await east.admin.removeTeamMembers([staff('bob')]);
    await world.failOver(false);
    expect([await mayRead(west, 'ann'), await mayRead(west, 'bob')]).toEqual([false, false]);
  }));

test('mirror rights: the source cannot revoke what an administrator of the target had there before', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    for (const { admin } of [east, west]) {
      await admin.createAcls([acl('ops'), acl('*'), acl('', OF_TEAM)]);
      await admin.addTeamMembers([staff('ops')]);
    }
    await west.admin.createAcls([
      acl('ops', { operation: 'alter', resourceType: 'cluster', resourceName: 'kafka-cluster' }),
    ]);
    await start(world, { copiesUsers: true });
    await east.admin.deleteAcls([{}]);
    await east.admin.removeTeamMembers([staff('ops')]);
    await expect(world.failOver(false)).rejects.toThrow(/allows more.*Group:staff.*User:\*/);
    expect(await west.admin.describeAcls()).toHaveLength(4);
    expect((await west.admin.describeTeams()).memberships).toEqual([staff('ops')]);
  }));

test('mirror rights: a wide grant whose copy was revoked refuses the way back, and gets no twin otherwise', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('bob', WIDE), acl('eve', WIDE)]);
    await start(world);
    await world.failOver(false);
    await west.admin.deleteAcls([{ principal: 'User:bob' }]);
    await reverse(world);
    world.copier('copier-back', west, east);
    await world.sleep(3_000);
    await expect(world.failOver(false, { from: west, to: east })).rejects.toThrow(/allows more.*User:bob/);
    await east.admin.deleteAcls([acl('bob', WIDE)]);
    await world.failOver(false, { from: west, to: east });
    await east.admin.deleteAcls([acl('eve', WIDE)]);
    expect(await mayRead(east, 'eve')).toBe(false);
    await reverse(world, east, west);
    expect(await mayRead(west, 'eve')).toBe(false);
  }));

test('mirror rights: a failback does not bring back what the old source revoked after the last copy', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('ann'), acl('', OF_TEAM)]);
    await east.admin.addTeamMembers([staff('bob')]);
    await setPassword(east, 'cyd');
    await start(world, { copiesUsers: true });
    await world.failOver(true);
    await east.admin.deleteAcls([acl('ann')]);
    await east.admin.removeTeamMembers([staff('bob')]);
    await east.admin.deleteUsers(['cyd']);
    await reverse(world);
    world.copier('copier-back', west, east);
    await world.sleep(7_000);
    const rights = async () => [
      await mayRead(east, 'ann'),
      await mayRead(east, 'bob'),
      await east.admin.describeUsers([]),
    ];
    const problems = async () =>
      (await world.status(east)).problems
        .map(({ message }) => message)
        .sort()
        .join();
    expect(await rights()).toEqual([false, false, []]);
    expect(await problems()).toMatch(/not copied back.*User:ann.*"bob".*cyd/);

    await west.admin.deleteAcls([acl('ann')]);
    await west.admin.deleteUsers(['cyd']);
    await east.admin.addTeamMembers([staff('bob')]);
    await world.until('all is settled', async () => (await problems()) === '');
    await west.admin.createAcls([acl('ann')]);
    await world.until('a new grant is copied', () => mayRead(east, 'ann'));
  }));

test('mirror rights: a grant that was revoked after its topic had moved alone goes in the failback', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await world.east.admin.createAcls([acl('ann')]);
    await start(world);
    await world.failOver(false, { step: { topics: ['pay.a'], groups: [] } });
    await world.west.admin.deleteAcls([acl('ann')]);
    await world.sleep(6_000);
    await world.failOver(false);
    await reverse(world);
    expect(await mayRead(world.east, 'ann')).toBe(false);
  }));

test('mirror rights: a failback does not revoke the grant of its own operator', () => {
  const authorizer = { superUsers: new Set<string>(), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: () => ({ authorizer }) }, async (world) => {
    const { east, west } = world;
    const own = acl('ANONYMOUS', { operation: 'all' });
    await east.admin.createAcls([own, acl('ann')]);
    await start(world);
    await world.failOver(false);
    await west.admin.deleteAcls([own, acl('ann')]);
    await east.admin.createAcls([acl('local'), { ...own, resourceType: 'cluster', resourceName: 'kafka-cluster' }]);
    await reverse(world);
    expect([await mayRead(east, 'ANONYMOUS'), await mayRead(east, 'ann')]).toEqual([true, false]);
  });
});

test('mirror rights: own grants, members, users and passwords count only if they add a right on mirrored names', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('covered', WIDE), acl('gone'), acl('twice'), acl('', OF_TEAM)]);
    await west.admin.createAcls([
      acl('covered', { operation: 'describe', host: '10.0.0.0/8' }),
      acl('local', { resourceName: 'pay.own' }),
      acl('denied'),
      acl('denied', { ...WIDE, operation: 'all', permission: 'deny' }),
      acl('ops', { ...WIDE, operation: 'all' }),
      acl('ops', { operation: 'alter', resourceType: 'cluster', resourceName: 'kafka-cluster' }),
    ]);
    await west.admin.addTeamMembers([{ team: 'other', user: 'local' }]);
    for (const name of ['local', 'ops']) await setPassword(west, name);
    await setPassword(east, 'twice');
    await start(world, { copiesUsers: true });
    expect(await excess(world)).toBe('');

    await west.admin.createAcls([acl('*', { operation: 'write', host: '10.0.0.0/8' })]);
    await west.admin.addTeamMembers([staff('bob')]);
    for (const name of ['gone', 'twice']) await setPassword(west, name);
    expect(await excess(world)).toMatch(
      /User:\* to write.*\n.*"bob".*\n.*users: User:gone.*\n.*passwords: User:twice$/,
    );
    await world.failOver(false, { step: { topics: ['pay.b'], groups: [] } });
    await expect(world.failOver(false)).rejects.toThrow('--accept-loss');
    await world.failOver(false, { acceptsLoss: true });
    expect(world.notes.join()).toContain('User:twice');
  }));

test('mirror rights: without the copying of ACLs a missing denial is named, and a failover warns', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await world.east.admin.createAcls([acl('*'), acl('ann', { permission: 'deny' })]);
    await world.west.admin.createAcls([acl('*')]);
    await start(world, { copiesAcls: false });
    expect(await excess(world)).toContain('lacks these ACLs: "deny User:ann');
    await world.failOver(false);
    expect(world.notes.join()).toContain('deny User:ann');
  }));

test('mirror rights: the record of withheld rights stays readable', () => {
  expect(WithheldRights.decode(Buffer.from('0a0161', 'hex'))).toEqual({ keys: ['a'] });
});

test('mirror rights: a wide grant that the target revokes after one of its topics has moved is not copied again', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('ann', WIDE)]);
    await start(world);
    await west.admin.deleteAcls([{ principal: 'User:ann' }]);
    await world.until('a mere standby has it again', () => mayRead(west, 'ann'));
    await world.failOver(false, { step: { topics: ['pay.a'], groups: [] } });
    await west.admin.deleteAcls([{ principal: 'User:ann' }]);
    await east.admin.createAcls([acl('bob', WIDE)]);
    await world.until('a new grant is copied', () => mayRead(west, 'bob'));
    await expect(world.failOver(false)).rejects.toThrow(/not copied back.*User:ann to read on topic "\*"/);
    expect(await mayRead(west, 'ann')).toBe(false);
    await east.admin.deleteAcls([{ principal: 'User:ann' }]);
    await world.failOver(false);
  }));
