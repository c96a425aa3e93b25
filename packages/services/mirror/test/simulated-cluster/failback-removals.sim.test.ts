import { expect, test } from 'vitest';
import { failBack, planFailback } from '../../src/index.ts';
import { USER_SYNC } from '../../src/sync/rights/user-sync.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { acl, setPassword, start, WIDE, WORLD } from './rights.ts';
import { failbackWarnings, loseChange, startLink } from './rounds.ts';

test('a failback names a user whose new password was on its way at a forced failover', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await startLink(world);
    for (const user of ['ann', 'bob']) await setPassword(world.east, user);
    const copier = world.copier();
    await world.sleep(7_000);
    copier.kill();
    await setPassword(world.east, 'ann');
    await loseChange(world, USER_SYNC);
    await world.failOver(true);
    expect(await failbackWarnings(world)).toEqual([
      expect.stringContaining(
        'lacks the newest password of ann (unless its copy arrived, or you have set it since), and this',
      ),
    ]);
  }));

test('a failback says that a user with a newer password stays', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    for (const user of ['ann', 'bob']) await setPassword(east, user);
    await start(world, { copiesUsers: true });
    await world.failOver(false);
    await setPassword(east, 'ann');
    await west.admin.deleteUsers(['ann', 'bob']);
    const clusters = world.clusters(west, east);
    const plan = await planFailback(clusters, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL);
    expect(plan.warnings.join()).toContain('user ann (who stays if the password here is newer');
    await failBack(clusters, plan, CALL);
    expect(await east.admin.describeUsers([])).toMatchObject([{ name: 'ann' }]);
  }));

test.each([
  { what: 'a wide grant', acls: [acl('eve', WIDE)] },
  { what: 'a wide denial', acls: [acl('eve', { ...WIDE, permission: 'deny' })] },
  {
    what: "an administrator's grant",
    acls: [acl('eve'), acl('eve', { resourceType: 'cluster', resourceName: 'kafka-cluster', operation: 'alter' })],
  },
])('a failback does not announce the removal of $what, which stays', ({ acls }) =>
  MirrorWorld.run(WORLD, async (world) => {
    await world.east.admin.createAcls(acls);
    await start(world);
    await world.failOver(false);
    await world.west.admin.deleteAcls([{ principal: 'User:eve' }]);
    expect(await failbackWarnings(world)).toEqual([]);
  }),
);
