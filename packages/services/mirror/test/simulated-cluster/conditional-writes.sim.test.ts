import { MoldauError } from '@moldau/client';
import { MirroredTeams, MirrorLink } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { LinkStore } from '../../src/link/link-store.ts';
import { KNOWN } from '../../src/sync/groups/known-groups.ts';
import { USER_SYNC } from '../../src/sync/rights/user-sync.ts';
import { compareAndList, runItemRound } from '../../src/sync/rounds/item-round.ts';
import { runUndisturbed } from '../../src/sync/rounds/undisturbed-round.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { storeOldLink } from './old-data.ts';
import { staff, WORLD } from './rights.ts';
import { lastValue, loseChange, runRound } from './rounds.ts';

test.each([
  ['a newer value', { groupIds: ['new'] }],
  ['a deletion', undefined],
])('conditional write: a late one does not undo %s, even if its process ends there', (_, right) =>
  MirrorWorld.run({}, async ({ west }) => {
    await using store = new LinkStore(west.client);
    await store.create(CALL);
    await store.put(KNOWN, LINK, { groupIds: ['old'] }, CALL);
    await using late = await LinkStore.open(west.client, CALL);
    await (right ? store.put(KNOWN, LINK, right, CALL) : store.clear(LINK, CALL));
    await late.putUnlessChanged(KNOWN, LINK, { groupIds: ['late'] }, CALL);
    expect(await lastValue(west, KNOWN)).toEqual({ groupIds: ['late'] });

    await using next = await LinkStore.open(west.client, CALL);
    expect(next.get(KNOWN, LINK)).toEqual(right);
    const round = {
      link: MirrorLink.create({ name: LINK }),
      store: next,
      copies: [],
      mayChange: async () => true,
      awaitPoint: async () => undefined,
    };
    await runUndisturbed(round, { target: west.client, entries: [] }, () => Promise.resolve(), CALL);
    expect(await lastValue(west, KNOWN)).toEqual(right);
  }),
);

test('conditional write: a late round adds nothing to a new mirror of the same name', () =>
  MirrorWorld.run({}, async ({ west }) => {
    await using store = new LinkStore(west.client);
    await store.create(CALL);
    const link = MirrorLink.create({ name: LINK, groups: ['old'] });
    await store.putLink({ ...link, groups: ['new'] }, CALL);
    const list = { kind: 'teams', codec: MirroredTeams } as const;
    await store.put(list, LINK, { memberships: [staff('new')] }, CALL);
    await runItemRound(
      { link, store, copies: [], mayChange: async () => false, awaitPoint: async () => undefined },
      { target: west.client, list },
      (round) =>
        compareAndList(
          round,
          async () => ({ memberships: [staff('new'), staff('old')] }),
          ({ memberships }) => memberships.map(({ user }) => user),
        ),
      CALL,
    );
    expect(store.get(list, LINK)).toEqual({ memberships: [staff('new')] });
  }));

test('late request: a member of a mirror without a record does not arrive after it has left the list', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await storeOldLink(world, { state: 'active', topics: ['t'], moved: [] });
    await using store = new LinkStore(west.client);
    await store.updateLink(LINK, () => ({ copiesUsers: true }), CALL);
    await east.admin.addTeamMembers([staff('ann')]);
    const send = await loseChange(world, USER_SYNC);
    await east.admin.removeTeamMembers([staff('ann')]);
    await runRound(world, USER_SYNC);
    await send();
    await world.sleep(100);
    await runRound(world, USER_SYNC);
    expect((await west.admin.describeTeams()).memberships).toEqual([]);
  }));

test('late write of the link: an interrupted failover keeps the points of the topics that it has opened', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await east.send('t', ['copied']);
    await world.link();
    const copier = world.copier();
    await world.sleep(3_000);
    copier.kill();
    await using store = await LinkStore.open(west.client, CALL);
    const old = store.link(LINK);
    const { updateLink } = LinkStore.prototype;
    using _ = vi
      .spyOn(LinkStore.prototype, 'updateLink')
      .mockImplementationOnce(updateLink)
      .mockImplementationOnce(updateLink)
      .mockRejectedValueOnce(new MoldauError('CLOSED', 'interrupted'));
    await expect(world.failOver(true)).rejects.toThrow('interrupted');
    await west.send('t', ['own']);
    await store.putLink(old, CALL);
    await world.failOver(true);
    await store.refresh(CALL);
    expect(store.link(LINK)).toMatchObject({ state: 'failed-over', failoverPoints: [{ topic: 't', endOffsets: [1] }] });
  }));
