import { type Acl, Admin } from '@moldau/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const LOCKED = { superUsers: { east: ['User:ANONYMOUS'], west: ['User:ANONYMOUS'] } };
const READ = { operation: 'read', resourceType: 'topic', resourceName: 't' } as const;

function acl(permission: Acl['permission'], user: string, host = '*'): Acl {
  return { ...READ, patternType: 'literal', principal: `User:${user}`, host, permission };
}

async function mayRead({ admin }: Site, user: string, host = '10.1.0.1'): Promise<boolean> {
  return (await admin.checkAccess({ ...READ, principal: `User:${user}`, host })).allowed;
}

test('mirror: copies a denial for a subnet', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    await world.east.admin.createAcls([acl('allow', 'ann'), acl('deny', 'ann', '10.1.0.0/16')]);
    await world.link();
    world.copier();
    await world.until('the grant is copied', () => mayRead(world.west, 'ann', '10.2.0.1'));
    expect(await mayRead(world.west, 'ann')).toBe(false);
  }));

test('mirror: an ACL with a host name is reported, and holds up neither revocations nor a failover', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    const { east, west } = world;
    // Only Kafka stores host names. The source's ACL for this address stands for one.
    const { describeAcls } = Admin.prototype;
    const spy = vi.spyOn(Admin.prototype, 'describeAcls').mockImplementation(async function (this: Admin, ...args) {
      const acls = await describeAcls.apply(this, args);
      return acls.map((each) => (each.host === '10.9.9.9' ? { ...each, host: 'app.example.com' } : each));
    });
    onTestFinished(() => spy.mockRestore());
    await east.admin.createAcls([acl('allow', 'ann'), acl('deny', 'ann', '10.9.9.9')]);
    await world.link();
    world.copier();
    await world.until('the grant is copied', () => mayRead(west, 'ann'));
    await east.admin.deleteAcls([acl('allow', 'ann')]);
    await world.until('it is revoked', async () => !(await mayRead(west, 'ann')));
    // With `no-acl-found`, allow.everyone.if.no.acl.found would open the topic.
    expect((await west.admin.checkAccess({ ...READ, principal: 'User:ann' })).reason).toBe('no-matching-acl');
    expect(await world.problems()).toContain('deny User:ann to read on topic "t" from app.example.com');
    await world.failOver(false);
    expect(world.notes).toEqual([expect.stringContaining('app.example.com')]);
  }));

/** Starts a mirror whose target has copied a grant, and then has no room for a denial that limits it. */
async function rejectDenial(world: MirrorWorld): Promise<void> {
  const { east, west } = world;
  await east.admin.createAcls([acl('allow', 'ann')]);
  await west.admin.createAcls(Array.from({ length: 999 }, (_, index) => acl('deny', '*', `::${index}`)));
  await west.admin.createAcls([{ ...acl('deny', '*', '0.0.0.0'), operation: 'all' }]);
  await world.link();
  world.copier();
  await world.until('the grant is copied', () => mayRead(west, 'ann'));
  await east.admin.createAcls([acl('deny', '*', '10.1.0.1'), acl('allow', 'bob'), acl('allow', 'eve', '10.2.0.1')]);
  await world.until('it is reported', async () => (await world.problems()).includes('at most 1000 ACLs'));
}

test('mirror: a rejected denial holds up only the grants that it limits, until it is accepted', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    const { west } = world;
    await rejectDenial(world);
    const readers = () => Promise.all([mayRead(west, 'ann'), mayRead(west, 'bob'), mayRead(west, 'eve', '10.2.0.1')]);
    expect(await readers()).toEqual([false, false, true]);
    await expect(world.failOver(false)).rejects.toThrow('the target lacks the ACL "deny User:* to read');
    await west.admin.deleteAcls([{ host: '::1' }]);
    await world.until('all is copied', async () => (await world.problems()) === '');
    expect([...(await readers()), await mayRead(west, 'ann', '10.2.0.1')]).toEqual([false, false, true, true]);
  }));

test('mirror: a failback keeps the originals of ACLs that were not copied', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    const { east, west } = world;
    await rejectDenial(world);
    await world.failOver(true);
    await west.admin.deleteAcls([{ permission: 'deny' }, { principal: 'User:eve' }]);
    const back = world.clusters(west, east);
    const wanted = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' };
    await failBack(back, await planFailback(back, wanted, CALL), CALL);
    world.copier('copier-back', west, east);
    await world.until('the revocation arrives', async () => !(await mayRead(east, 'eve', '10.2.0.1')));
    await world.sleep(1_000);
    expect([await mayRead(east, 'ann'), await mayRead(east, 'ann', '10.2.0.1')]).toEqual([false, true]);
  }));
