import { expect, test } from 'vitest';
import { USER_SYNC } from '../../src/sync/user-sync.ts';
import { MirrorWorld } from './mirror-world.ts';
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
    expect(await failbackWarnings(world)).toEqual([expect.stringContaining('newest password of ann, and this')]);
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
