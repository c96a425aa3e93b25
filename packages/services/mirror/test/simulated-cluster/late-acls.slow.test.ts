import { expect, test } from 'vitest';
import { ACL_SYNC } from '../../src/sync/rights/acl-sync.ts';
import { MirrorWorld } from './mirror-world.ts';
import { acl, mayRead, WIDE, WORLD } from './rights.ts';
import { loseChange, runRound, startLink } from './rounds.ts';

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

test('late request: the deletion of a restored denial does not free a later grant', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const denial = acl('ann', { permission: 'deny' });
    await startLink(world);
    await east.admin.createAcls([denial]);
    await runRound(world, ACL_SYNC);
    for (let nth = 1, requests = 0; requests >= nth - 1; nth++) {
      await east.admin.deleteAcls([denial]);
      const send = await loseChange(world, ACL_SYNC);
      await east.admin.createAcls([denial, acl('ann')]);
      requests = 0;
      await runRound(world, ACL_SYNC, async () => {
        if (++requests === nth) await send();
      });
      await send();
      await world.sleep(100);
      expect(await mayRead(west, 'ann'), `after an arrival before request ${nth}`).toBe(false);
      await east.admin.deleteAcls([acl('ann')]);
      await runRound(world, ACL_SYNC);
    }
  }));

test('two rounds: both end although they create and delete thousands of prefixed grants', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    const count = async () => (await west.admin.describeAcls({})).length;
    const overlap = async (): Promise<void> => {
      const before = await count();
      const second = async (): Promise<void> => {
        while ((await count()) === before) await world.sleep(10);
        await runRound(world, ACL_SYNC);
      };
      await Promise.all([runRound(world, ACL_SYNC), second()]);
    };
    const prefixed = (resourceName: string) => acl('ann', { patternType: 'prefixed', resourceName });
    await startLink(world);
    await east.admin.createAcls([{ ...prefixed('x0.0.secret'), permission: 'deny' }]);
    for (let part = 0; part < 16; part++)
      await east.admin.createAcls(Array.from({ length: 500 }, (_, index) => prefixed(`x${part}.${index}.`)));
    await overlap();
    expect(await count()).toBe(8_001);
    await east.admin.deleteAcls([{ principal: 'User:ann' }]);
    await overlap();
    expect(await count()).toBe(0);
  }));

test('waiting failover: a revocation is copied while the records are not', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await east.admin.createAcls([acl('ann'), acl('bob')]);
    await startLink(world);
    const copier = world.copier();
    await world.sleep(3_000);
    copier.kill();
    await east.send('t', ['late']);
    const failover = world.failOver(false);
    await world.sleep(1_000);
    expect(await mayRead(west, 'ann')).toBe(true);
    await east.admin.deleteAcls([acl('ann')]);
    await runRound(world, ACL_SYNC);
    expect(await mayRead(west, 'ann')).toBe(false);
    world.copier();
    await failover;
  }));
