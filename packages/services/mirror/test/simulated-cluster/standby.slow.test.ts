import { Client, type ClientOptions, defineQueue, type MoldauError, string } from '@moldau/client';
import { sampled } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { createLink, failBack, failOver, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, Site, values } from './mirror-world.ts';

const MEMBER = {
  topics: ['t'],
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 1_000,
  autoCommit: false,
  value: string(),
};

async function mirror(world: MirrorWorld, topics = ['t']): Promise<void> {
  await world.east.admin.createTopics(topics.map((name) => ({ name, partitions: 1 })));
  await world.link({ topics });
  world.copier();
  await world.until('a copier reports', async () => (await world.status()).isCopierRunning);
}

/** Returns a client on a host of its own, and the list of its moves. */
async function follower(world: MirrorWorld, host = 'app', more: Partial<ClientOptions> = {}) {
  const moves: string[] = [];
  const options: ClientOptions = {
    bootstrap: world.east.grpc,
    standby: world.west.grpc,
    onFailover: ({ to }) => moves.push(to),
    ...more,
  };
  const client = await new Promise<Client>((resolve) =>
    world.machine(host, (ports) => Promise.resolve(resolve(new Client(ports, options)))),
  );
  return { client, moves };
}

async function reverse(world: MirrorWorld, from: Site, to: Site): Promise<void> {
  const clusters = world.clusters(from, to);
  await failBack(
    clusters,
    await planFailback(clusters, { name: LINK, sourceAddresses: from.kafka, sourceProfile: '' }, CALL),
    CALL,
  );
  world.copier(`copier-${to.name}`, from, to);
  await world.until('a copier reports', async () => (await world.status(to)).isCopierRunning);
}

async function idOf({ client }: { readonly client: Client }): Promise<string> {
  return (await client.admin().describeCluster({ timeoutMs: 5_000 })).clusterId;
}

async function stored(site: Site, topic = 't'): Promise<string[]> {
  return (await site.read(topic)).map((line) => line.replace(/^\d+ /, ''));
}

function outcomeOf(work: Promise<unknown>): Promise<string> {
  return work.then(
    () => 'ok',
    ({ code }: MoldauError) => code,
  );
}

describe('a client with a standby', () => {
  test.each(
    sampled(
      [1, 2, 3, 4, 5, 6].map((seed) => ({ seed, idempotent: seed % 2 === 1, brokers: seed > 4 ? 3 : 1 })),
      1,
    ),
  )('sees a planned failover and the one back as pauses: %o', ({ idempotent, ...options }) =>
    MirrorWorld.run(options, async (world) => {
      const { east, west } = world;
      await mirror(world, ['t', 'out']);
      const { client, moves } = await follower(world);
      const [read, jobs, failures] = [[] as unknown[], new Set<unknown>(), [] as unknown[]];
      Promise.all([
        client
          .consumer({ assignments: [{ topic: 't', from: 'earliest' }], value: string() })
          .run(({ value }) => read.push(value)),
        client
          .consumer({ ...MEMBER, group: 'copy' })
          .run(({ value }, transaction) => transaction.send('out', { value }), {
            delivery: 'exactly-once',
            producer: client.producer({ transactionalId: 'copy', value: string() }),
          }),
        client.worker('t', { group: 'workers', from: 'earliest', value: string() }, ({ value }) => jobs.add(value))
          .closed,
      ]).catch((error: unknown) => failures.push(error));
      const producer = client.producer({ idempotent, value: string() });
      const sends: Promise<string>[] = [];
      let isSending = true;
      const sending = (async () => {
        for (; isSending; await world.sleep(150))
          sends.push(outcomeOf(producer.send('t', { value: `v${sends.length}` })));
      })();
      await world.sleep(2_000);
      await world.failOver(false);
      await reverse(world, west, east);
      await world.sleep(7_000);
      await world.failOver(false, { from: west, to: east });
      await world.sleep(2_000);
      isSending = false;
      await sending;

      const sent = values('v', sends.length);
      expect(new Set(await Promise.all(sends))).toEqual(new Set(['ok']));
      expect(failures).toEqual([]);
      await world.until(
        'all is handled',
        async () => jobs.size === sent.length && (await stored(east, 'out')).length >= sent.length,
      );
      expect([await stored(east), await stored(east, 'out'), read]).toEqual([sent, sent, sent]);
      // A repeated command is no new takeover.
      await expect(world.failOver(true)).rejects.toThrow('has failed over to the other cluster since');
      await world.sleep(2_000);
      expect(moves).toEqual(['standby', 'bootstrap']);
      expect(await idOf(await follower(world, 'late'))).toBe(await idOf(east));
    }),
  );

  test('leaves its groups in the old cluster, long before their sessions end', () =>
    MirrorWorld.run({}, async (world) => {
      await mirror(world);
      const { client } = await follower(world);
      const members = [
        { group: 'classic', groupProtocol: 'classic' },
        { group: 'modern', groupProtocol: 'consumer' },
        { group: 'static', groupProtocol: 'classic', instanceId: 'a' },
        { group: 'modern-static', groupProtocol: 'consumer', instanceId: 'a' },
      ] as const;
      const failures: unknown[] = [];
      for (const member of members)
        client
          .consumer({ ...member, topics: ['t'] })
          .run(() => undefined)
          .catch((error: unknown) => failures.push(error));
      const sizes = ({ admin }: Site) =>
        Promise.all(members.map(async ({ group }) => (await admin.describeGroup(group)).members.length));
      await world.east.send('t', ['a']);
      await world.sleep(7_000);
      await world.east.send('t', ['uncommitted']);
      await world.failOver(false);
      await world.sleep(7_000);
      expect([await sizes(world.east), await sizes(world.west), failures]).toEqual([[0, 0, 0, 0], [1, 1, 1, 1], []]);
    }));

  test('sends and runs the jobs of a declared queue across a planned failover', () =>
    MirrorWorld.run({}, async (world) => {
      await mirror(world);
      const { client, moves } = await follower(world);
      const declared = defineQueue('t', { value: string(), orderBy: 'key' });
      const jobs: string[] = [];
      client.worker(declared, { concurrency: 2 }, ({ value }) => jobs.push(value));
      await client.queue(declared).send('before', { key: 'k', delay: '10s' });
      await world.failOver(false);
      await client.queue(declared).send('during', { key: 'k' });
      await client.queue(declared).send('after', { key: 'k' });
      expect([moves, jobs]).toEqual([['standby'], []]);
      await world.until('all jobs have run', async () => jobs.length === 3);
      expect(jobs).toEqual(['before', 'during', 'after']);
      expect(await world.west.admin.listTopics()).toContain('dlq.t');
    }));

  test('reports what a forced failover has lost or left open, and goes on', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await mirror(world, ['t', 'out']);
      const { client, moves } = await follower(world);
      const producer = client.producer({ value: string() });
      const transactional = client.producer({ transactionalId: 'x', value: string() });
      const reader = () => client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], value: string() });
      const members = [
        client.consumer({ ...MEMBER, group: 'classic' }),
        client.consumer({ topics: ['t'], autoCommit: false, value: string(), group: 'new', groupProtocol: 'consumer' }),
      ];
      const [ahead, behind] = [reader(), reader()];
      const loops = new Map([ahead, behind, ...members].map((each) => [each, each[Symbol.asyncIterator]()]));
      const next = async (consumer: typeof ahead) => (await loops.get(consumer)?.next())?.value?.value;
      await producer.send('t', { value: 'copied' });
      for (const each of [ahead, behind, ...members]) expect(await next(each)).toBe('copied');
      for (const each of members) await each.commit();
      await world.sleep(5_000);
      world.cut('copier', east);
      for (const value of values('lost', 2)) await producer.send('t', { value });
      for (const each of [ahead, ...members]) expect(await next(each)).toBe('lost0');
      const open = outcomeOf(
        transactional.transaction(async (transaction) => {
          await transaction.send('out', { value: 'open' });
          await world.until('the client moves', () => moves.length > 0);
        }),
      );
      await world.sleep(2_000);
      const unanswered = client.producer({ transactionalId: 'y', value: string() });
      const commit = outcomeOf(
        unanswered.transaction(async (transaction) => {
          await transaction.send('out', { value: 'unanswered' });
          world.cut('app', east);
        }),
      );
      await world.sleep(1_000);
      const unknown = outcomeOf(producer.send('t', { value: 'unknown' }));
      await world.sleep(10_000);
      expect(moves).toEqual([]);

      await world.failOver(true);
      expect(await Promise.all([unknown, open, commit])).toEqual(['OUTCOME_UNKNOWN', 'FAILOVER', 'OUTCOME_UNKNOWN']);
      await producer.send('t', { value: 'new' });
      await expect(unanswered.transaction(() => undefined)).rejects.toThrow('previous commit cannot be completed');
      for (const each of [transactional, unanswered])
        await each.transaction((it) => it.send('out', { value: 'again' }));
      await expect(next(ahead)).rejects.toMatchObject({ code: 'LOG_TRUNCATED', divergentOffset: 1n });
      ahead.seek('t', 0, 1n);
      for (const each of [ahead, behind, ...members]) expect(await next(each)).toBe('new');
      await world.sleep(500);
      expect([await stored(west), await stored(west, 'out')]).toEqual([
        ['copied', 'new'],
        ['again', 'again'],
      ]);
      expect(await west.config('t', 'mirror.failover.point')).toBe(`${await idOf(east)}:1`);
      expect(await west.config('__mirrors', 'mirror.takeovers')).toMatch(new RegExp(`^${await idOf(east)}:\\d+$`));
    }));

  test('keeps an exactly-once run through a long outage before the failover', () =>
    MirrorWorld.run({}, async (world) => {
      await mirror(world, ['t', 'out']);
      await world.east.send('t', ['a']);
      await world.expectEqual('t');
      const { client } = await follower(world);
      const producer = client.producer({
        transactionalId: 'copy',
        deliveryTimeoutMs: 3_000,
        requestTimeoutMs: 1_000,
        value: string(),
      });
      const consumer = client.consumer({ ...MEMBER, group: 'copy' });
      const run = consumer.run(
        ({ value }, transaction) => {
          world.cut('app', world.east);
          return transaction.send('out', { value });
        },
        { delivery: 'exactly-once', producer },
      );
      expect(await Promise.race([outcomeOf(run), world.sleep(20_000)])).toBeUndefined();
      await world.failOver(true);
      await world.until('the record is copied', async () => String(await stored(world.west, 'out')) === 'a');
    }));

  test('starts in the cluster that has taken over, whether the old one is writable or gone', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await mirror(world);
      const [early, alone] = [await follower(world, 'early'), await follower(world, 'alone')];
      world.cut('early', east);
      world.cut('alone', west);
      expect(await outcomeOf(idOf(early))).toMatch(/TIMED_OUT|UNREACHABLE/);
      expect(await idOf(alone)).toBe(await idOf(east));
      await world.failOver(true, { fences: false });
      await world.sleep(100);
      const late = await follower(world, 'late');
      await late.client.producer({ value: string() }).send('t', { value: 'a' });
      expect([await stored(east), await stored(west), late.moves]).toEqual([[], ['a'], []]);
      await world.sleep(2_000);
      expect(await idOf(early)).toBe(await idOf(west));
    }));

  test('stays until all mirrors of its own cluster have failed over as a whole', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      const north = new Site(world, 'north', {});
      await mirror(world, ['t', 'u']);
      await east.admin.createTopics([{ name: 'v' }]);
      await north.admin.createTopics([{ name: 'n' }]);
      await world.link({ name: 'second', topics: ['v'] });
      const link = { name: 'north', sourceAddresses: north.kafka, sourceProfile: '', topics: ['n'], groups: [] };
      await createLink(world.clusters(north), { ...link, copiesAcls: false, bytesPerSecondMax: 0 }, CALL);
      const [app, ofNorth] = [await follower(world), await follower(world, 'other', { bootstrap: north.grpc })];
      await Promise.all([idOf(app), idOf(ofNorth)]);
      await world.failOver(true, { step: { topics: ['t'], groups: [] } });
      await world.failOver(true);
      await world.sleep(2_500);
      expect(app.moves).toEqual([]);
      expect(world.notes.join()).toMatch(/other mirrors of this source.*second/);
      await failOver(
        { name: 'second', source: undefined, target: west.client, isForced: true, note: () => undefined },
        CALL,
      );
      await world.sleep(2_500);
      expect([app.moves, ofNorth.moves]).toEqual([['standby'], []]);

      const bootstrapClusterId = await idOf(east);
      for (const machine of east.machines) machine.kill();
      await expect(idOf(await follower(world, 'unsure'))).rejects.toThrow('set bootstrapClusterId');
      expect(await idOf(await follower(world, 'sure', { bootstrapClusterId }))).toBe(await idOf(west));
    }));

  test('notices that it has missed a failover and the one back', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await mirror(world);
      const { client, moves } = await follower(world);
      const producer = client.producer({ value: string() });
      await producer.send('t', { value: 'a' });
      world.cut('app', west);
      await world.failOver(false);
      await reverse(world, west, east);
      await world.failOver(false, { from: west, to: east });
      await world.until('the client knows', () => moves.length > 0);
      world.network.healAll();
      await producer.send('t', { value: 'b' });
      await world.sleep(4_000);
      expect([moves, await stored(east)]).toEqual([['bootstrap'], ['a', 'b']]);
    }));

  test('refuses options that cannot work', () =>
    MirrorWorld.run({}, async ({ ports, east, west }) => {
      const using = (options: Partial<ClientOptions>) => ({
        client: new Client(ports, { bootstrap: east.grpc, ...options }),
      });
      expect(() => using({ standby: [] })).toThrow('the standby list is empty');
      expect(() => using({ standby: west.kafka })).toThrow('does not work with kafka://');
      expect(() => using({ onFailover: () => undefined })).toThrow('need the option standby');
      await expect(idOf(using({ standby: east.grpc }))).rejects.toThrow('both name cluster');
      await expect(idOf(using({ standby: west.grpc, bootstrapClusterId: 'x' }))).rejects.toThrow(
        'bootstrapClusterId is x',
      );
    }));
});
