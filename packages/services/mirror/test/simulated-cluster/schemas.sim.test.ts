import { MoldauError } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { compareClusters, editLink, failOver, type Registries } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';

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
    expect(forced.note).toHaveBeenCalledWith(expect.stringContaining('other schemas get their ids'));
    await world.west.send('b', ['writable']);
    await failOver(forced, CALL);
    expect(endImport).toHaveBeenCalledTimes(2);
  }));
