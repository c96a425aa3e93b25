import { present } from '@moldau/base';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import { TierRootDelta } from '@moldau/proto';
import { beforeEach, expect, test, vi } from 'vitest';
import { eraseBoth } from '../../scrub/bucket-damage.ts';
import { RestoreWorld } from '../restore/restore-world.ts';
import { ForkWorld } from './fork-world.ts';

// A small root cannot be lost, because its pointer holds it as a delta. Here each root counts as large.
beforeEach(() => {
  const encode = vi.spyOn(TierRootDelta, 'encode').mockReturnValue(new Uint8Array(1000));
  return () => encode.mockRestore();
});

test('damaged roots: a restored topic serves after a minute, and the other groups survive the remedy for one', async () => {
  const old = await RestoreWorld.original('damaged');
  await old.settle(old.admin.alterGroupOffsets('h', [{ topic: 't', partition: 0, offset: 9n }]));
  await old.point();
  for (const name of ['t', OFFSETS_TOPIC]) {
    const { manifests } = present(old.broker(1).storageCoordinator.shards.get(0), 'the storage coordinator').state;
    eraseBoth(old, manifests.get(`head/${topicByName(old.image, name)?.tierId}/0`)?.manifest?.root);
  }
  old.destroy();
  const fresh = await RestoreWorld.empty('fresh', { beside: old });
  await fresh.settle(fresh.request(old));
  await fresh.run(65_000);
  fresh.topicId = old.topicId;
  expect(await fresh.problems()).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ kind: 'storage-damaged', cause: expect.stringContaining('offsets 0 to 29') }),
      expect.objectContaining({ kind: 'storage-adopting', nextStep: expect.stringContaining('off and on') }),
    ]),
  );
  await fresh.write(['new=1']);
  expect([await fresh.read(), await fresh.read(31)]).toEqual([['damage'], ['new=1']]);

  for (const [setting, value] of [
    ['remote.log.delete.on.disable', 'true'],
    ['remote.storage.enable', 'false'],
    ['remote.storage.enable', 'true'],
  ] as const)
    await fresh.settle(fresh.admin.alterConfigs([{ type: 'topic', name: OFFSETS_TOPIC, setting, value }]));
  const warnings = [expect.stringMatching(/damaged.*: t-0 \(offsets 0 to 29\)/)];
  expect(await fresh.restored()).toMatchObject({ warnings });
  await fresh.run(2000);
  await fresh.restart(1);
  expect(await fresh.restored()).toMatchObject({ warnings });
  const offsets = await fresh.settle(Promise.all(['g', 'h'].map((group) => fresh.admin.listGroupOffsets(group))));
  expect(offsets).toMatchObject([[{ offset: 7n }], []]);
});

test('damaged roots: the stopped garbage collection names a deleted topic, and goes on when that expires', async () => {
  const world = await ForkWorld.tiered('deleted', { 'undelete.retention.ms': '20000' });
  await world.write(['a=1']);
  await world.delete('t');
  const { storageCoordinator: coordinator } = world.broker(world.coordinatorId);
  const [kept] = present(coordinator.shards.get(0), 'the storage coordinator').state.manifests.values();
  eraseBoth(world, kept?.manifest?.root);
  const [{ expiresMs = 0 } = {}] = await world.settle(world.admin.listDeletedTopics());
  await world.until(() => coordinator.problems().length > 1);
  expect(coordinator.problems()).toMatchObject([
    {
      cause: expect.stringContaining('partition 0 of the deleted topic t,'),
      nextStep: expect.stringContaining('wait until the deleted topic expires'),
    },
    { kind: 'backup-damaged' },
  ]);
  await world.run(expiresMs - world.nowMs + 5000);
  expect([coordinator.problems(), world.objects]).toEqual([[], []]);
});
