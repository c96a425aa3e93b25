/** Failovers beside other mirrors, older sources and unfinished commands. */

import { Client, MoldauError } from '@moldau/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SourceRecord } from '../../src/failover/source-record.ts';
import {
  compareClusters,
  createLink,
  deleteLink,
  editLink,
  failBack,
  openSource,
  planFailback,
  readLink,
} from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { mirrored, put, recordsOf } from './ledger.ts';
import { CALL, LINK, MirrorWorld, Site } from './mirror-world.ts';
import { storeOldLink } from './old-data.ts';

const FAILURE = new MoldauError('TIMED_OUT', 'no response');

function run(work: (world: MirrorWorld) => Promise<void>): Promise<void> {
  onTestFinished(() => void vi.restoreAllMocks());
  return MirrorWorld.run({}, work);
}

async function chosenSite({ ports, east, west }: MirrorWorld): Promise<string> {
  await using client = new Client(ports, { bootstrap: east.grpc, standby: west.grpc });
  const { clusterId } = await client.admin().describeCluster();
  return clusterId === (await east.admin.describeCluster()).clusterId ? 'east' : 'west';
}

test.each(['with a record', 'without a record'])(
  'failover: a takeover outlasts a further mirror, until its own is deleted: %s',
  (link) =>
    run(async (world) => {
      await world.east.admin.createTopics([{ name: 'forgotten', partitions: 1 }]);
      if (link === 'without a record') await storeOldLink(world, { state: 'failed-over', topics: ['t'], moved: ['t'] });
      else {
        await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
        await world.link({ topics: ['t'] });
        await world.failOver(true);
      }
      await world.link({ name: 'rest', topics: ['forgotten'] });
      expect(await chosenSite(world)).toBe('west');
      const rest = await readLink(world.west.client, 'rest', CALL);
      expect(JSON.stringify(await compareClusters(world.clusters(), rest, CALL))).toContain('delete mirror dr');
      await deleteLink(world.west.client, LINK, CALL);
      expect(await chosenSite(world)).toBe('east');
    }),
);

test('failover: the end of a chain does not pretend to close its source, and reports later records', () =>
  run(async (world) => {
    const { east, west } = world;
    const north = new Site(world, 'north', {});
    await mirrored(world, ['a=1'], {});
    const link = { name: LINK, sourceAddresses: west.kafka, sourceProfile: '', topics: ['*'], groups: [] };
    await createLink(world.clusters(west, north), { ...link, copiesAcls: false, bytesPerSecondMax: 0 }, CALL);
    world.copier('copier-north', west, north);
    await world.sleep(2_000);
    await expect(world.failOver(false, { from: west, to: north })).rejects.toThrow(/itself a copy.*--no-fence/);
    await world.failOver(false, { from: west, to: north, fences: false });
    await put(east, 'late=1');
    await world.until('the record is reported', async () =>
      (await world.status(north)).problems.some(({ message }) => message.includes('1 offset beyond')),
    );
  }));

test('failover: a source that returns and cannot be fenced stays a problem', () =>
  run(async (world) => {
    await mirrored(world, ['a=1'], {});
    const open = vi.spyOn(SourceRecord, 'open').mockRejectedValue(FAILURE);
    await world.failOver(true);
    open.mockResolvedValue(undefined);
    await world.sleep(3_000);
    expect(await world.problems()).toMatch(/cannot be fenced.*--force --no-fence/);
    await world.failOver(true, { fences: false });
    expect(await world.problems()).toBe('');
  }));

test('failover: a forced one warns if a leader of the source has not confirmed the fence', () =>
  run(async (world) => {
    await mirrored(world, ['a=1'], {});
    vi.spyOn(SourceRecord.prototype, 'confirm').mockRejectedValue(FAILURE);
    await world.failOver(true);
    expect(world.notes.join()).toContain('not all its leaders');
  }));

test('failover: the patterns cannot be edited while a step is unfinished, which would put the old ones back', () =>
  run(async (world) => {
    (await mirrored(world, ['a=1'], {})).kill();
    const step = { topics: ['t'], groups: [] };
    const edit = () => editLink(world.clusters(), LINK, { excludedTopics: ['secret'] }, CALL);
    vi.spyOn(LinkStore.prototype, 'updateLink').mockRejectedValueOnce(FAILURE);
    await expect(world.failOver(true, { step })).rejects.toThrow(FAILURE);
    await expect(edit()).rejects.toThrow('under way');
    await world.failOver(true, { step });
    expect(await edit()).toMatchObject({ excludedTopics: ['secret'] });
  }));

test.each([false, true])('mirror open: puts back what a failback has emptied; repeated: %s', (isRepeated) =>
  run(async (world) => {
    const { east, west } = world;
    (await mirrored(world, ['a=1', 'b=1'], { 'cleanup.policy': 'compact' })).kill();
    await put(east, 'tail=1');
    await world.failOver(true);
    const clusters = world.clusters(west, east);
    const plan = await planFailback(clusters, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL);
    vi.spyOn(LinkStore.prototype, 'putLink').mockRejectedValueOnce(FAILURE);
    await expect(failBack(clusters, plan, CALL)).rejects.toThrow(FAILURE);
    const open = () => openSource(east.client, { name: LINK }, CALL);
    if (isRepeated) {
      vi.spyOn(LinkStore, 'open').mockRejectedValueOnce(FAILURE);
      await expect(open()).rejects.toThrow(FAILURE);
    }
    await open();
    await put(east, 'new=1');
    expect(await recordsOf(east)).toEqual(['a=1', 'b=1', 'new=1']);
  }),
);

test('failover: it cannot be repeated once the other cluster has taken over again, also without a fence', () =>
  run(async (world) => {
    const { east, west } = world;
    await mirrored(world, ['a=1'], {});
    await world.failOver(true);
    const clusters = world.clusters(west, east);
    const plan = await planFailback(clusters, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL);
    await failBack(clusters, plan, CALL);
    await world.failOver(true, { from: west, to: east, fences: false });
    await expect(world.failOver(true)).rejects.toThrow('moldau mirror failback dr');
  }));
