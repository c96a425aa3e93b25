import { MoldauError } from '@moldau/client';
import { ReservedSchemaIds } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { compareClusters, editLink, failBack, failOver, planFailback, type Registries } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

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
    const endImport = vi.fn<Registries['endImport']>().mockResolvedValue(false).mockRejectedValueOnce(down);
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
    expect(forced.note).toHaveBeenCalledWith(expect.stringContaining('too old to skip ids'));
  }));

async function reservations(site: Site, topic: string): Promise<string[]> {
  return (await site.read(topic)).flatMap((each) => /"highestId":(\d+)/.exec(each)?.[1] ?? []);
}

/** Mirrors the topics of two registries, and another compacted one. */
async function copyRegistries(world: MirrorWorld): Promise<void> {
  const topics = ['_schemas', 'types', 'table'];
  const configs = { 'cleanup.policy': 'compact' };
  await world.east.admin.createTopics(topics.map((name) => ({ name, partitions: 1, configs })));
  await using producer = world.east.producer();
  const key = '{"keytype":"SCHEMA","subject":"a","version":1,"magic":1}';
  await producer.send('_schemas', { key, value: JSON.stringify({ schema: '{"id":99999999}', id: 7 }) });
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
    expect(await all(west)).toEqual([['1000000'], ['6000000'], []]);
    const back = world.clusters(west, east);
    const wanted = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' };
    await failBack(back, await planFailback(back, wanted, CALL), CALL);
    await world.failOver(true, { from: west, to: east });
    expect(await all(east)).toEqual([['2000000'], ['7000000'], []]);
  }));

test('mirror schemas: ids jump in a forced step, and not in a planned failover', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    await world.failOver(true, { step: { topics: ['types'], groups: [] } });
    await world.sleep(2_000);
    await world.failOver(false);
    expect(await reservations(world.west, 'types')).toEqual(['6000000']);
    expect(await reservations(world.west, '_schemas')).toEqual([]);
  }));

test('mirror schemas: ids jump in a planned failover that leaves the source open', () =>
  MirrorWorld.run({}, async (world) => {
    await copyRegistries(world);
    await world.failOver(false, { fences: false });
    expect(await reservations(world.west, '_schemas')).toEqual(['1000000']);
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
