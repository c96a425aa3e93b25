import { Admin, Client, MoldauError, string } from '@moldau/client';
import { alterTeams, createAcls, deleteAcls, partsOf } from '@moldau/client/parts';
import { expect, onTestFinished, test, vi } from 'vitest';
import { truncateMirrored } from '../../src/cluster/mirror-calls.ts';
import { listCopies, partitionsOf } from '../../src/cluster/topics.ts';
import { promoteTopic, stopTopics } from '../../src/failover/promotion.ts';
import { withFailback } from '../../src/failover/reversal.ts';
import {
  changeLink,
  createLink,
  deleteLink,
  drill,
  failBack,
  failOver,
  openSource,
  planFailback,
} from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { MirrorControl } from '../../src/link/mirror-control.ts';
import { guardedCall } from '../../src/sync/rounds/guarded-call.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { storeOldLink } from './old-data.ts';

const UNSET = [{ type: 'topic', name: 't', setting: 'mirror.state', value: undefined }] as const;
const ANYONE = { principal: 'User:ANONYMOUS', resourceType: 'topic', resourceName: '*', operation: 'all' } as const;

async function start(world: MirrorWorld, wanted: Parameters<MirrorWorld['link']>[0] = {}) {
  await world.east.admin.createTopics(['t', 'u'].map((name) => ({ name, partitions: 1 })));
  await world.east.send('t', ['a']);
  await world.link(wanted);
  const copier = world.copier();
  await world.sleep(2_000);
  return copier;
}

/** Returns the sites that accept a record. */
async function writable(world: MirrorWorld, topic = 't'): Promise<string[]> {
  const names: string[] = [];
  for (const site of [world.east, world.west])
    await site.send(topic, ['probe']).then(
      () => names.push(site.name),
      (error: unknown) => expect(error).toMatchObject({ code: 'POLICY_VIOLATION' }),
    );
  return names;
}

function untilState(world: MirrorWorld, site: Site, state: string | undefined): Promise<void> {
  return world.until(`t is ${state} in ${site.name}`, async () => (await site.config('t', 'mirror.state')) === state);
}

/** No planned failover can end during the work, because a transaction is open. */
async function held(world: MirrorWorld, work: () => Promise<void>): Promise<void> {
  await using producer = world.east.producer({ transactionalId: 'slow' });
  await producer.transaction(async (transaction) => {
    await transaction.send('t', { value: 'open' });
    await work();
  });
}

async function killFailover(world: MirrorWorld, timeoutMs: number): Promise<void> {
  const command = world.machine('operator', (ports) => {
    const [source, target] = [
      new Client(ports, { bootstrap: world.east.kafka }),
      new Client(ports, { bootstrap: world.west.grpc }),
    ];
    failOver({ name: LINK, source, target, isForced: false, note: vi.fn() }, { timeoutMs }).catch(ports.stopProcess);
    return Promise.resolve();
  });
  await untilState(world, world.east, 'stopped');
  command.kill();
}

function reversal(world: MirrorWorld) {
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  return planFailback(world.clusters(world.west, world.east), wanted, CALL);
}

test('failover record: nothing but its owner lifts a fence, which also holds for new topics and partitions', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    const patient: ReturnType<MirrorWorld['failOver']>[] = [];
    await held(world, async () => {
      patient.push(world.failOver(false), world.failOver(false));
      await untilState(world, east, 'stopped');
      await expect(world.failOver(false, { timeoutMs: 1_000 })).rejects.toThrow('another process still works');
      await expect(changeLink(west.client, LINK, { state: 'paused' }, CALL)).rejects.toThrow('under way');
      await expect(east.admin.alterConfigs(UNSET)).rejects.toThrow('moldau mirror open dr');
      await expect(east.admin.createTopics([{ name: 'new' }])).rejects.toThrow('closed here by a failover');
      await east.admin.createPartitions([{ name: 'u', partitions: 2 }]);
      await expect(east.send('u', ['x'], 1)).rejects.toThrow('read-only');
    });
    for (const points of await Promise.all(patient)) expect(points.map((it) => it.missingRecords)).toEqual([0, 0, 0]);
    expect([await writable(world), await world.problems()]).toEqual([['west'], '']);
  }));

test.each([
  { timeoutMs: 30_000, side: 'west' },
  { timeoutMs: 3_000, side: 'east' },
] as const)('failover record: a copier ends the failover of a killed command: %o', ({ timeoutMs, side }) =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await held(world, () => killFailover(world, timeoutMs));
    await untilState(world, world[side], undefined);
    await world.sleep(1_000);
    expect([await writable(world), await world.problems()]).toEqual([[side], '']);
  }),
);

test('failover record: an operator opens a source whose target is lost in the middle of a failover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copier = await start(world);
    await held(world, () => killFailover(world, 30_000));
    for (const machine of [copier, ...west.machines]) machine.kill();
    await world.sleep(31_000);
    expect(JSON.stringify(await east.admin.describeProblems())).toContain('moldau mirror open dr');
    expect(await openSource(east.client, { name: LINK }, CALL)).toMatchObject({ topics: ['t', 'u'] });
    for (const machine of [copier, ...west.machines]) machine.start();
    await world.sleep(15_000);
    expect(await writable(world)).toEqual(['east']);
  }));

test.each(['alter-configs', 'describe'] as const)('failover record: a login without %s is refused', (operation) => {
  const authorizer = { superUsers: new Set<string>(), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: () => ({ authorizer }) }, async (world) => {
    await world.east.admin.createAcls([ANYONE]);
    await start(world, { copiesAcls: false });
    await world.east.admin.createAcls([{ ...ANYONE, resourceName: 'u', operation, permission: 'deny' }]);
    await expect(world.failOver(false, { acceptsLoss: true })).rejects.toThrow('nothing was failed over');
    expect(await writable(world)).toEqual(['east']);
    await world.failOver(false, { step: { topics: ['t'], groups: [] } });
    expect(await writable(world)).toEqual(['west']);
  });
});

test('failover record: the old source is a problem until it returns and is fenced, and stays open once it is opened', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    for (const machine of east.machines) machine.losePower();
    await world.failOver(true);
    expect(await world.problems()).toContain('not fenced yet');
    expect(JSON.stringify(await west.admin.describeProblems())).toContain('failover-unfinished');
    await expect(world.failOver(false)).rejects.toThrow('has already failed over, but');
    for (const machine of east.machines) machine.start();
    await world.until('it is fenced', async () => (await world.problems()) === '');
    expect(await writable(world)).toEqual(['west']);
    await openSource(east.client, { name: LINK, topics: ['u'] }, CALL);
    await world.sleep(32_000);
    expect([await writable(world), await writable(world, 'u')]).toEqual([['west'], ['east', 'west']]);
  }));

test('failover record: a new mirror ends an old takeover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world, { topics: ['t'] });
    await world.failOver(false);
    await deleteLink(west.client, LINK, CALL);
    await world.link({ name: 'later', topics: ['u'] });
    await using client = new Client(world.ports, { bootstrap: east.grpc, standby: west.grpc });
    await client.producer({ value: string() }).send('u', { value: 'home' });
    expect([await east.read('u'), await writable(world)]).toEqual([['0 home'], ['west']]);
  }));

test('failover record: late commands, late steps and a late write of the link change nothing', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    const { link } = await world.status();
    const late = (await MirrorControl.open(west.client, link, CALL)).guarded(CALL);
    const copies = await listCopies(west.client, link, CALL);
    await world.failOver(false);
    await expect(stopTopics(west.client, copies, late)).rejects.toThrow('another command has changed');
    await using store = await LinkStore.open(west.client, CALL);
    const decided = store.link(LINK);
    await store.putLink({ ...link, state: 'paused' }, CALL);
    await world.sleep(2_500);
    expect((await world.status()).link).toEqual(decided);

    const plan = await reversal(world);
    await failBack(world.clusters(west, east), plan, CALL);
    await expect(east.admin.createTopics([{ name: 'stray' }])).rejects.toThrow('create stray there');
    await expect(world.failOver(true)).rejects.toThrow('now copies from this one');
    await world.failOver(true, { from: west, to: east });
    await expect(failBack(world.clusters(west, east), plan, CALL)).rejects.toThrow('newest records');
    for (const copy of copies) await expect(promoteTopic(west.client, copy, late)).rejects.toThrow('another command');
    for (const at of copies.slice(0, 1).flatMap(partitionsOf))
      await expect(truncateMirrored(west.client, at, { offset: 0, expectedEnd: 2 }, late)).rejects.toThrow(
        'another command',
      );
    expect(await writable(world)).toEqual(['east']);
  }));

test('failover record: an unfinished failback keeps the old source closed until it is given up', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    await world.failOver(true, { fences: false });
    await using store = await LinkStore.open(east.client, CALL);
    const { link } = await reversal(world);
    const failing = withFailback(world.clusters(west, east), { link, store }, CALL, async () => {
      await east.admin.alterConfigs([{ type: 'topic', name: 't', setting: 'mirror.source.topic.id', value: 'x' }]);
      await east.admin.alterConfigs(UNSET);
    });
    await expect(failing).rejects.toThrow('closed here');
    await expect(createLink(world.clusters(west, east), link, CALL)).rejects.toThrow('a failback of it has not ended');
    expect(await writable(world, 'u')).toEqual(['west']);
    expect(await openSource(east.client, { name: LINK }, CALL)).toMatchObject({ topics: ['u'], copies: ['t'] });
    expect(await writable(world)).toEqual(['east', 'west']);
  }));

test('failover record: mirrors of one name in both directions fail over on their own', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world, { topics: ['t'], groups: [] });
    await west.admin.createTopics([{ name: 'w', partitions: 1 }]);
    const back = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '', topics: ['w'], groups: [] };
    await createLink(world.clusters(west, east), { ...back, copiesAcls: false, bytesPerSecondMax: 0 }, CALL);
    world.copier('copier-back', west, east);
    await world.sleep(2_000);
    await world.failOver(false);
    expect(await writable(world, 'w')).toEqual(['west']);
    await world.failOver(false, { from: west, to: east });
    expect([await writable(world), await writable(world, 'w')]).toEqual([['west'], ['east']]);
  }));

test.each(['active', 'step', 'failing-over', 'failed-over'] as const)('failover record: a link migrates: %s', (state) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const moved = { active: [], step: ['t'], 'failing-over': [], 'failed-over': ['t', 'u'] }[state];
    await storeOldLink(world, { state: state === 'step' ? 'active' : state, topics: ['t', 'u'], moved });
    world.copier();
    await world.sleep(2_000);
    await world.failOver(state === 'failing-over');
    await failBack(world.clusters(west, east), await reversal(world), CALL);
    expect([await writable(world), await east.config('t', 'mirror.closed.groups')]).toEqual([['west'], undefined]);
    await world.failOver(true, { from: west, to: east });
    expect([await writable(world), await writable(world, 'u')]).toEqual([['east'], ['east']]);
  }),
);

test('failover record: a repeated forced failover does not count what a failback has copied as missing', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    await world.failOver(false);
    await failBack(world.clusters(west, east), await reversal(world), CALL);
    world.copier('copier-back', west, east);
    await west.send('t', ['b', 'c']);
    await world.expectEqual('t');
    // The link breaks after east has told its ends, and before it tells that its topics are copies.
    const clusters = world.clusters();
    const admin = clusters.source.admin();
    vi.spyOn(clusters.source, 'admin').mockReturnValue(admin);
    vi.spyOn(admin, 'describeConfigs').mockRejectedValue(new MoldauError('TIMED_OUT', 'no response'));
    const [point] = await failOver({ ...clusters, name: LINK, isForced: true, note: vi.fn() }, CALL);
    expect(point).toMatchObject({ topic: 't', missingRecords: 0, isExact: false });
  }));

test('failover record: a new mirror replaces a failback that cannot end, but not one that runs', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    await world.failOver(false);
    const [back, { link }] = [world.clusters(west, east), await reversal(world)];
    const wanted = { ...link, generation: 0 };
    const create = () => createLink(back, wanted, CALL);
    await using store = await LinkStore.open(east.client, CALL);
    const failed = withFailback(back, { link, store }, CALL, async () => {
      await create();
    });
    await expect(failed).rejects.toThrow('in the middle of a failback');
    await deleteLink(west.client, LINK, CALL);
    await expect(reversal(world)).rejects.toThrow('create a new one');
    await east.admin.deleteTopics(['t', 'u']);
    await create();
    world.copier('copier-back', west, east);
    await world.expectEqual('t');
  }));

test('failover record: a drill is refused while a failover opens the copies', () =>
  MirrorWorld.run({}, async (world) => {
    const { client } = world.west;
    await start(world);
    await stopTopics(client, await listCopies(client, (await world.status()).link, CALL), CALL);
    await expect(drill(world.clusters(), LINK, CALL)).rejects.toThrow('in the middle of a failover');
  }));

test('drill: one that collides with another names that as the cause', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    const clusters = world.clusters();
    const admin = clusters.target.admin();
    const createTopics = admin.createTopics.bind(admin);
    vi.spyOn(clusters.target, 'admin').mockReturnValue(admin);
    vi.spyOn(admin, 'createTopics').mockImplementationOnce(async (...args) => {
      const created = await createTopics(...args);
      await drill(world.clusters(), LINK, CALL);
      return created;
    });
    await expect(drill(clusters, LINK, CALL)).rejects.toThrow('another drill');
  }));

test('failover record: a copier that continues after a failover changes no right and no topic', () => {
  const authorizer = { superUsers: new Set<string>(), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: () => ({ authorizer }) }, async (world) => {
    await start(world);
    const { client } = world.west;
    await using store = await LinkStore.open(client, CALL);
    const round = { link: store.link(LINK), store, copies: [], mayChange: async () => true };
    const [parts, late] = [partsOf(client), await guardedCall(client, round, CALL)];
    const acl = { ...ANYONE, resourceName: 'other' };
    await createAcls(parts, [acl], late);
    await world.failOver(true);
    for (const change of [
      () => createAcls(parts, [acl], late),
      () => deleteAcls(parts, [acl], late),
      () => client.admin().createTopics([{ name: 'late' }], late),
      () => client.admin().createPartitions([{ name: 't', partitions: 9 }], late),
      () => alterTeams(parts, 'additions', [{ team: 'a', user: 'b' }], late),
      () => guardedCall(client, { ...round, mayChange: async () => false }, CALL),
    ])
      await expect(change()).rejects.toThrow('another command has changed');
  });
});

test('failover record: a mirror is not deleted before its failover has ended', () =>
  MirrorWorld.run({}, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link();
    vi.spyOn(MirrorControl.prototype, 'proceed').mockRejectedValueOnce(new MoldauError('CLOSED', 'killed'));
    onTestFinished(() => void vi.restoreAllMocks());
    await expect(world.failOver(true)).rejects.toThrow('killed');
    await expect(deleteLink(world.west.client, LINK, CALL)).rejects.toThrow('has not ended');
    await world.failOver(true);
    await deleteLink(world.west.client, LINK, CALL);
  }));

test('failover record: a drill that a failover overtakes prints no counts', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    vi.spyOn(Admin.prototype, 'describeAcls').mockImplementationOnce(() => world.failOver(true).then(() => []));
    onTestFinished(() => void vi.restoreAllMocks());
    await expect(drill(world.clusters(), LINK, CALL)).rejects.toThrow('another command has changed');
  }));
