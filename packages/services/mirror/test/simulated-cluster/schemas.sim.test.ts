import { Client, MoldauError } from '@moldau/client';
import { LinkedAbortController } from '@moldau/client/parts';
import { ReservedSchemaIds } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import {
  Copier,
  compareClusters,
  createLink,
  editLink,
  failBack,
  failOver,
  planFailback,
  type Registries,
} from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, Site } from './mirror-world.ts';

// Registries need HTTP. The import itself is tested in the registry's package, and in test-e2e.

const URLS = { sourceRegistry: 'http://east', targetRegistry: 'http://west' };

test("mirror schemas: a registry's topic is named unless it is copied, and its copy excludes an import", () =>
  MirrorWorld.run({}, async (world) => {
    const named = async () =>
      (await compareClusters(world.clusters(), (await world.status()).link, CALL))
        .filter(({ kind }) => kind === 'schemas')
        .map(({ message }) => /schemas in (\S+)/.exec(message)?.[1]);
    await world.east.admin.createTopics([
      { name: '_schemas', partitions: 1 },
      { name: 'plain', partitions: 1 },
      { name: 'types', partitions: 1, configs: { 'backup.order': 'schemas' } },
    ]);
    await world.link({ topics: ['orders'] });
    expect(await named()).toEqual(['_schemas', 'types']);
    await editLink(world.clusters(), LINK, { topics: ['*'] }, CALL);
    expect(await named()).toEqual([]);
    await expect(editLink(world.clusters(), LINK, URLS, CALL)).rejects.toThrow('--exclude-topics _schemas');
  }));

test('mirror schemas: a planned failover needs the import, and only a whole one opens the registry', () =>
  MirrorWorld.run({}, async (world) => {
    const down = new MoldauError('TIMED_OUT', 'no answer');
    const copy = vi.fn<Registries['copy']>().mockResolvedValue([]);
    const endImport = vi.fn<Registries['endImport']>().mockResolvedValue().mockRejectedValueOnce(down);
    const clusters = { ...world.clusters(), registries: { compare: async () => [], copy, endImport } };
    const planned = { ...clusters, name: LINK, isForced: false, note: () => undefined } as const;
    await world.east.admin.createTopics(['a', 'b'].map((name) => ({ name, partitions: 1 })));
    await world.link();
    await editLink(clusters, LINK, URLS, CALL);
    world.copier();
    await world.sleep(3_000);
    expect(await world.problems()).toContain('schemas are not imported');

    copy
      .mockRejectedValueOnce(down)
      .mockResolvedValueOnce([{ message: '9 left', remedy: 'wait', severity: 'pending' }]);
    await expect(failOver(planned, CALL)).rejects.toThrow('no answer; or use --accept-loss');
    await expect(failOver(planned, CALL)).rejects.toThrow('9 left');
    await failOver({ ...planned, step: { topics: ['a'], groups: [] } }, CALL);
    expect(endImport).not.toHaveBeenCalled();

    const forced = { ...planned, isForced: true, source: undefined, note: vi.fn() } as const;
    await expect(failOver(forced, CALL)).rejects.toThrow('Run the failover again');
    expect(forced.note).toHaveBeenCalledWith(expect.stringContaining('schemas of the source may be missing'));
    await world.west.send('b', ['writable']);
    await failOver(forced, CALL);
    expect(endImport).toHaveBeenCalledTimes(2);
  }));

async function reservations(site: Site, topic: string): Promise<number[]> {
  return (await site.read(topic)).flatMap((each) => /"highestId":(\d+)/.exec(each)?.[1] ?? []).map(Number);
}

/** Matches one jump, which skips at least 500,000 ids. */
function jumpAfter(known = Number.NaN): unknown[] {
  return [expect.toSatisfy((id: number) => id >= known + 500_000 && id < known + 1_500_000)];
}

/** Mirrors the topics of two registries, and another compacted one. */
async function copyRegistries(world: MirrorWorld): Promise<void> {
  const topics = ['_schemas', 'types', 'table'];
  const configs = { 'cleanup.policy': 'compact' };
  await world.east.admin.createTopics(topics.map((name) => ({ name, partitions: 1, configs })));
  await using producer = world.east.producer();
  const key = '{"keytype":"SCHEMA","subject":"a","version":1,"magic":1}';
  await producer.send('_schemas', { key, value: JSON.stringify({ schema: '{"id":99999999}', id: 7 }) });
  await producer.send('_schemas', { key: key.replace('"a"', '":.shop:a"'), value: '{"id":3}' });
  await producer.send('types', { key, value: '{"id":4999999}' });
  await world.east.client.producer().send('table', { key: Uint8Array.of(255), value: Uint8Array.of(49) });
  await world.link();
  world.copier();
  for (const topic of topics) await world.expectEqual(topic);
}

test('mirror schemas: ids jump in a forced failover, and beyond that jump in the next one without any copying', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const all = (site: Site) => Promise.all(['_schemas', 'types', 'table'].map((topic) => reservations(site, topic)));
    await copyRegistries(world);
    await world.failOver(true);
    const first = await all(west);
    expect(first).toEqual([jumpAfter(7), jumpAfter(4_999_999), []]);
    const back = world.clusters(west, east);
    const wanted = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' };
    await failBack(back, await planFailback(back, wanted, CALL), CALL);
    await world.failOver(true, { from: west, to: east });
    expect(await all(east)).toEqual([jumpAfter(first[0]?.[0]), jumpAfter(first[1]?.[0]), []]);
  }));

test('mirror schemas: each context gets a version with the last skipped id, by which any registry skips them', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    await world.failOver(true);
    const [id] = await reservations(world.west, '_schemas');
    const values = (await world.west.read('_schemas')).map((each) => JSON.parse(each.replace(/^\d+ /, '')));
    expect(values.filter(({ deleted }) => deleted)).toMatchObject([
      { subject: '__reserved_ids', id },
      { subject: ':.shop:__reserved_ids', id },
    ]);
  }));

test('mirror schemas: two targets of one source skip to different ids', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const north = new Site(world, 'north', {});
    await copyRegistries(world);
    await createLink(world.clusters(east, north), (await world.status()).link, CALL);
    world.copier('copier-north', east, north);
    await world.sleep(5_000);
    for (const to of [west, north]) await world.failOver(true, { to });
    const [[left = 0], [right = 0]] = [await reservations(west, '_schemas'), await reservations(north, '_schemas')];
    expect([[left], [right]]).toEqual([jumpAfter(7), jumpAfter(7)]);
    expect(Math.abs(left - right)).toBeGreaterThan(1_000);
  }));

test.for(['copied', 'imported'])('mirror schemas: the consistent point waits for %s schemas', (kind) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copy = vi.fn<Registries['copy']>().mockResolvedValue([]);
    const registries = { compare: async () => [], copy, endImport: () => Promise.resolve() };
    await east.admin.createTopics(['t', '_schemas'].map((name) => ({ name, partitions: 1 })));
    await world.link(kind === 'copied' ? {} : { topics: ['t'] });
    if (kind === 'imported') await editLink({ ...world.clusters(), registries }, LINK, URLS, CALL);
    world.machine('copier', (ports) => {
      const [source, target] = [
        new Client(ports, { bootstrap: east.kafka }),
        new Client(ports, { bootstrap: west.grpc }),
      ];
      new Copier({ source, target, registries }, LINK).run(new LinkedAbortController()).catch(ports.stopProcess);
      return Promise.resolve();
    });
    const producer = east.producer({ transactionalId: 't' });
    await producer.transaction((transaction) => transaction.send('t', { value: 'old' }));
    await world.expectEqual('t');

    copy.mockResolvedValue([{ message: '1 left', remedy: 'wait', severity: 'pending' }]);
    if (kind === 'copied')
      await west.admin.alterConfigs([{ type: 'topic', name: '_schemas', setting: 'mirror.state', value: 'stopped' }]);
    await east.send('_schemas', ['new']);
    await producer.transaction((transaction) => transaction.send('t', { value: 'new' }));
    await world.untilCopied('t');
    await world.sleep(1_500);
    await failOver(
      { name: LINK, source: undefined, target: west.client, registries, isForced: true, note: vi.fn() },
      CALL,
    );
    expect(await west.read('t')).toEqual(['0 old']);
  }),
);

test('mirror schemas: ids jump in a forced step, and not in a planned failover', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    await world.failOver(true, { step: { topics: ['types'], groups: [] } });
    await world.sleep(2_000);
    await world.failOver(false);
    expect(await reservations(world.west, 'types')).toEqual(jumpAfter(4_999_999));
    expect(await reservations(world.west, '_schemas')).toEqual([]);
  }));

test('mirror schemas: ids jump in a planned failover that leaves the source open', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    await world.failOver(false, { fences: false });
    expect(await reservations(world.west, '_schemas')).toEqual(jumpAfter(7));
  }));

test('mirror schemas: a failover warns that ids cannot jump without a copy', () =>
  MirrorWorld.run({}, async (world) => {
    await world.link();
    await world.east.admin.createTopics([{ name: '_schemas', partitions: 1 }]);
    await world.failOver(true);
    expect(world.notes.join()).toContain('_schemas has no copy');
  }));

test('mirror schemas: a topic that cannot be read is named, and does not hold up a forced failover', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    const { client } = world.west;
    const consumer = client.consumer.bind(client);
    using _ = vi.spyOn(client, 'consumer').mockImplementation((options) => {
      if ('assignments' in options && options.assignments?.[0]?.topic === 'types')
        throw new MoldauError('TIMED_OUT', 'no bucket');
      return consumer(options);
    });
    await world.failOver(true);
    expect(world.notes.join()).toContain('topic types cannot be read (no bucket)');
    await world.west.send('types', ['writable']);
  }));

test('mirror schemas: the record of a jump stays readable', () => {
  expect(ReservedSchemaIds.decode(Buffer.from('08c0843d1001', 'hex'))).toEqual({ highestId: 1e6, isOwn: true });
});
