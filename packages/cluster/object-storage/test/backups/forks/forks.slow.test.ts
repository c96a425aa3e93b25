import { present, sleep } from '@moldau/base';
import { topicConfig } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { EVICTING, numbered } from '../../support/tiered-world.ts';
import { ForkWorld, HOUR_MS, RARE_ROUNDS, record, THREE_COLLECTIONS_MS } from './fork-world.ts';

const COMPACTED = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' };
const BACKUPS = { 'backup.enable': 'true' };

describe('forks', () => {
  test('one of now has what was just acknowledged or committed, and aborts what is open', async () => {
    const world = await ForkWorld.tiered('now', {}, RARE_ROUNDS);
    const mayCommit = Promise.withResolvers<void>();
    const slow = world.user.producer({ transactionalId: 'slow' }).transaction(async (open) => {
      await open.send('t', record('open'));
      await mayCommit.promise;
    });
    await world.until(() => world.led.highWatermark === 1);
    await world.write(['a=1']);
    await world.settle(
      world.user.producer({ transactionalId: 'quick' }).transaction((open) => open.send('t', record('done'))),
    );
    expect(await world.fork()).toMatchObject({ partitions: 1, warnings: [] });
    mayCommit.resolve();
    await world.settle(slow);
    await world.settle(
      world.user.producer({ transactionalId: 'slow' }).transaction((open) => open.send('f', record('own'))),
    );
    await world.run(100);
    expect(await world.pairs('f')).toEqual(['a=1', 'k=done', 'k=own']);
    expect(await world.pairs('t')).toEqual(['k=open', 'a=1', 'k=done']);
  });

  test('one of now waits a moment for the marker of a transaction', async () => {
    const world = await ForkWorld.tiered('marker', {}, RARE_ROUNDS);
    const committed = world.user.producer({ transactionalId: 'x' }).transaction(async (open) => {
      await open.send('t', record('late'));
      await sleep(world.client.timers, 500);
    });
    await world.until(() => world.led.highWatermark === 1);
    await world.fork();
    await world.settle(committed);
    expect(await world.pairs('f')).toEqual(['k=late']);
  });

  test('even an empty one serves only when a cluster manifest has its truncation, which no reload can then undo', async () => {
    const world = await ForkWorld.tiered('empty', {}, RARE_ROUNDS);
    world.controller.intercept(ControllerService.createFromHeads, (_, handle) => {
      world.bucket.inject({ kind: 'unavailable', operation: 'put', keyPart: 'catalogs' });
      return handle();
    });
    world.topicId = (await world.fork()).topicId;
    await world.run(3000);
    expect(world.led.isRecoveringFromBucket).toBe(true);
    world.bucket.heal();
    await world.served();
    expect(world.led.log.endOffset).toBe(0);
  });

  test('a fork of a fork copies no history, and outlives both sources; then nothing remains', async () => {
    const world = await ForkWorld.tiered('chain', { ...EVICTING, 'undelete.retention.ms': '0' });
    const timeMs = world.nowMs - 1000;
    await world.write(numbered(62, 'a'), timeMs);
    await world.write(numbered(20, 'b'), timeMs + 1);
    await world.evicted();
    const before = new Set(world.objects);
    await world.fork({ timeMs });
    await world.turnTo('f');
    // The new root, and its second copy.
    expect(world.objects.filter((key) => !before.has(key))).toHaveLength(2);
    await world.write(['f=1']);
    await world.fork({ source: 'f', name: 'g' });
    await world.delete('t', 'f');
    await world.run(THREE_COLLECTIONS_MS);
    await world.turnTo('g');
    await world.restart(world.leaderId);
    expect(await world.pairs('g')).toEqual([...numbered(62, 'a'), 'f=1']);
    await world.delete('g');
    await world.until(() => world.objects.length === 0);
  });

  test('a fork of one that still waits for its truncation has no later records, and it can be deleted', async () => {
    const world = await ForkWorld.tiered('pending');
    const timeMs = world.nowMs - 1000;
    for (const step of [0, 1, 2]) await world.write([`a=${step}`], timeMs + step);
    await world.uploaded();
    world.bucket.inject({ kind: 'unavailable', operation: 'put', keyPart: 'objects' });
    await world.fork({ timeMs });
    await world.fork({ source: 'f', name: 'g', timeMs: timeMs + 1 });
    await world.delete('f');
    await world.settle(world.admin.undeleteTopic({ name: 'f' }));
    world.bucket.heal();
    expect([await world.pairs('f'), await world.pairs('g')]).toEqual([['a=0'], ['a=0']]);
  });

  test('each compacts the shared extents for itself, and a compacted past needs a point', async () => {
    const world = await ForkWorld.tiered('compacted', { ...COMPACTED, ...EVICTING });
    await world.write(['a=1', 'b=1', ...numbered(12)]);
    await world.set(BACKUPS);
    const point = await world.nextPoint();
    await world.fork();
    const timeMs = world.nowMs;
    await world.run(10);
    await world.write(['a=2']);
    await world.turnTo('f');
    await world.write(['b=3']);
    await world.run(THREE_COLLECTIONS_MS);
    expect(await world.pairs('t')).toEqual(['b=1', ...numbered(12), 'a=2']);
    expect(await world.pairs('f')).toEqual(['a=1', ...numbered(12), 'b=3']);
    await expect(world.fork({ name: 'g', timeMs })).rejects.toThrow(`the last one before is ${point.id}`);
    await world.fork({ name: 'g', pointId: point.id });
    expect(await world.pairs('g')).toEqual(['a=1', 'b=1', ...numbered(12)]);
  });

  test('a small resident one reaches all disks through failures and a crash, and holds up no other recovery from the bucket', async () => {
    const world = await ForkWorld.tiered('resident', COMPACTED, { readAhead: 0, cacheBytes: 16_000 });
    await world.write(numbered(150));
    await world.run(3000);
    world.bucket.inject({ kind: 'slow', operation: 'get', keyPart: 'objects', delayMs: 300 });
    const { topicId } = await world.fork();
    const original = world.topicId;
    world.topicId = topicId;
    const { leaderId } = world;
    await world.until(() => (world.replica(leaderId, topicId)?.flushedEnd ?? 0) > 0);
    world.topicId = original;
    await world.moveLeader(leaderId);
    await world.beginAdoption();
    await world.served();
    world.topicId = topicId;
    expect(world.led.isRecoveringFromBucket).toBe(true);
    world.bucket.heal();
    world.bucket.inject({ kind: 'denied', operation: 'get', keyPart: 'objects', probability: 0.4 });
    await world.restart(world.leaderId);
    await world.until(() => world.led.isr.length === 3);
    world.bucket.inject({ kind: 'unavailable' });
    await world.moveLeader((world.leaderId % 3) + 1);
    expect(await world.pairs('f')).toEqual(numbered(150));
  });

  test('a resident one with damaged history serves, and its readers meet the damage', async () => {
    const world = await ForkWorld.tiered('damaged', { 'cleanup.policy': 'compact' }, RARE_ROUNDS);
    await world.write(numbered(12));
    await world.fork({ name: 'uploads', configs: { 'local.retention.ms': '1000' } });
    world.bucket.objects.delete(present(world.extents[0], 'an extent'));
    expect(await world.fork()).toMatchObject({ isPartial: true, warnings: [expect.stringContaining('damaged')] });
    await world.turnTo('f');
    await world.write(['a=1']);
    expect([(await world.read()).at(-1), await world.read(13)]).toEqual(['damage', ['a=1']]);
  });

  test('one whose truncation point lies in a damaged extent is partial', async () => {
    const world = await ForkWorld.tiered('damaged cut', {}, RARE_ROUNDS);
    await world.write(numbered(24));
    await world.fork({ name: 'uploads' });
    await world.run(1000);
    const timeMs = world.nowMs;
    await world.run(1000);
    const sound = new Set(world.objects);
    await world.write(numbered(24));
    expect(await world.fork({ name: 'sound', timeMs })).toMatchObject({ isPartial: false });
    for (const key of world.extents) if (!sound.has(key)) world.bucket.objects.delete(key);
    const partial = { isPartial: true, warnings: [expect.stringContaining('damaged')] };
    expect(await world.fork({ timeMs })).toMatchObject(partial);
  });

  test('a large resident one serves from the bucket, where its tombstones take effect for all replicas', async () => {
    const world = await ForkWorld.tiered(
      'large',
      { ...COMPACTED, 'delete.retention.ms': '100' },
      { roundBytes: 32_000, mergeMs: 500 },
    );
    await world.set({ 'log.cleaner.backoff.ms': '200' });
    await world.write(['a=1', 'b=1', ...numbered(20)]);
    await world.fork({ replicationFactor: 2 });
    await world.turnTo('f');
    expect(world.led.log.startOffset).toBe(23);
    await world.write(['a', 'b=2']);
    for (let turn = 0; (await world.pairs('f')).includes('a='); turn++) {
      expect(turn).toBeLessThan(20);
      await world.write(numbered(25, 'x'));
      await world.run(2000);
    }
    const added = present(
      [1, 2, 3].find((id) => !world.led.isr.includes(id)),
      'a third broker',
    );
    world.controller.reassign('f', 0, [...world.led.isr, added]);
    await world.until(() => world.led.isr.length === 3);
    await world.moveLeader(added);
    expect((await world.pairs('f')).filter((pair) => !pair.startsWith('x'))).toEqual([...numbered(20), 'b=2']);
  });

  test('many small resident partitions share a limit of downloads', async () => {
    const world = await ForkWorld.tiered('many', {}, { roundBytes: 16_000 });
    const configs = { ...COMPACTED, 'remote.storage.enable': 'true' };
    await world.settle(world.admin.createTopics([{ name: 'many', partitions: 120, replicationFactor: 1, configs }]));
    const producer = world.user.producer({ compression: 'none' });
    await world.settle(
      Promise.all(
        Array.from({ length: 120 }, (_, partition) => producer.send('many', { ...record('v'.repeat(830)), partition })),
      ),
    );
    const { topicId } = await world.fork({ source: 'many' });
    // A refill soon brings the others to 0 too, so note where each starts when it begins to serve.
    const starts = new Map<number, number>();
    await world.until(() => {
      for (let partition = 0; partition < 120; partition++) {
        const replica = world.replica(1, topicId, partition);
        if (replica?.serves && !starts.has(partition)) starts.set(partition, replica.startOffset);
      }
      return starts.size === 40;
    });
    expect(await world.pairs('f')).toHaveLength(120);
    // Each has a record and the reset. The limit is 16 of those that recover together, and the broker has 40, so it
    // applies also if they begin in two steps.
    expect(new Set(starts.values())).toEqual(new Set([0, 2]));
  });

  test.for([1, 20])('one by time warns if a wrong timestamp hides %i earlier records', async (count) => {
    const world = await ForkWorld.tiered('disorder', {}, RARE_ROUNDS);
    const { nowMs } = world;
    await world.write(['a=1'], nowMs - 3 * HOUR_MS);
    await world.write(['wrong=1'], nowMs);
    await world.write(numbered(count), nowMs - 2 * HOUR_MS);
    expect((await world.fork({ timeMs: nowMs - HOUR_MS })).warnings).toEqual([
      expect.stringContaining('a later timestamp'),
    ]);
    expect((await world.fork({ timeMs: nowMs - 2 * HOUR_MS, name: 'g' })).warnings).toEqual([]);
  });

  test('one that cannot be made is refused, and leaves no topic and no manifest', async () => {
    const world = await ForkWorld.tiered('refused');
    await world.settle(world.admin.createTopics([{ name: 'plain' }]));
    await world.write(['a=1']);
    for (const [spec, message] of [
      [{ source: 'none' }, 'There is no topic'],
      [{ source: 'plain' }, 'remote.storage.enable=true'],
      [{ source: '__consumer_offsets' }, 'their own state'],
      [{ name: '__consumer_offsets' }, 'their own state'],
      [{ name: 'plain' }, 'already exists'],
      [{ timeMs: 1000 }, 'no records from before'],
      [{ pointId: 'none' }, 'has no restore point'],
      [{ replicationFactor: 4 }, '4 brokers'],
      [{ configs: { 'retention.ms': 'long' } }, 'retention.ms'],
      [{ configs: { 'remote.storage.enable': 'false' } }, 'cannot be created with'],
    ] as const)
      await expect(world.fork(spec)).rejects.toThrow(message);
    // The manifest itself has the root of a smaller tree.
    await world.write(numbered(200));
    await world.uploaded();
    for (const key of world.objects) world.bucket.objects.delete(key);
    await expect(world.fork()).rejects.toThrow('is missing');
    world.bucket.inject({ kind: 'unavailable', keyPart: 'objects' });
    await world.write(['b=1']);
    await expect(world.fork()).rejects.toThrow('the bucket lacks the last records of partition 0');
    expect([world.has('f'), world.broker(world.coordinatorId).storageCoordinator.shards.size]).toEqual([false, 1]);
  });

  test('another cluster has its own producer ids, leader epochs and defaults', async () => {
    const first = await ForkWorld.tiered('first');
    await first.set({ ...BACKUPS, 'log.cleanup.policy': 'compact' });
    for (const id of [2, 3, 1]) await first.moveLeader(id);
    await first.settle(first.user.producer().send('t', record('old')));
    await first.settle(first.admin.createBackup());
    const second = await ForkWorld.tiered('second', {}, RARE_ROUNDS);
    for (const [key, object] of first.bucket.objects) second.bucket.objects.set(key, object);
    await second.fork({ storeId: first.controller.image.storeId });
    await second.settle(second.user.producer().send('f', record('new')));
    await second.turnTo('f');
    const idsOf = ({ led }: ForkWorld) => led.log.producers.map(({ producerId }) => producerId);
    expect(idsOf(second)).toEqual(idsOf(first));
    expect([second.led.leaderEpoch, second.led.config.isCompacted]).toEqual([4, true]);
    expect(await second.pairs('f')).toEqual(['k=old', 'k=new']);
  });

  test('retention spares what returns from a point, unless the request says otherwise', async () => {
    const world = await ForkWorld.tiered('retention', { 'retention.ms': '3000' });
    await world.write(['a=1']);
    await world.set(BACKUPS);
    const { id: pointId } = await world.nextPoint();
    await world.until(() => world.led.history.startOffset === 1);
    const raisedMs = 3000 + 2 * HOUR_MS;
    expect((await world.fork({ pointId })).warnings).toEqual([expect.stringContaining(`${raisedMs} instead of 3000`)]);
    const { warnings } = await world.fork({ pointId, name: 'g', configs: { 'retention.ms': '3000' } });
    expect(warnings).toEqual([expect.stringContaining('retention deletes')]);
    await world.run(3000);
    expect(topicConfig(world.controller.image, 'f').retentionMs).toBe(raisedMs);
    expect([await world.pairs('f'), await world.pairs('g')]).toEqual([['a=1'], []]);
  });
});

test('verify: it takes several calls in a slow bucket, and names the records of a lost object', async () => {
  const world = await ForkWorld.tiered('verify');
  await world.write(numbered(100));
  await world.set(BACKUPS);
  const { bytes } = await world.nextPoint();
  world.bucket.inject({ kind: 'slow', operation: 'get', keyPart: 'objects', delayMs: 500 });
  let calls = 0;
  const sound = await world.settle(world.admin.verifyBackup({}, { onProgress: () => calls++ }));
  expect([sound.bytes, sound.damages, calls > 1]).toEqual([bytes, [], true]);
  const [extent] = world.extents;
  world.bucket.objects.delete(present(extent, 'an extent'));
  const { damages } = await world.settle(world.admin.verifyBackup({}));
  expect(damages).toMatchObject([{ topic: 't', partition: 0, reason: `the object ${extent} is missing` }]);
});
