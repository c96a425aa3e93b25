import { present } from '@moldau/base';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { numbered } from '../../support/tiered-world.ts';
import { PointWorld, text } from './point-world.ts';

const COMPACTED = { 'cleanup.policy': 'compact', 'segment.bytes': '1000', 'min.cleanable.dirty.ratio': '0' };
const T = { topic: 't', partition: 0 };
const on = (name: string, brokerId: number, configs = {}) => ({
  name,
  assignments: [{ partition: 0, brokerIds: [brokerId] }],
  configs,
});
const problemsOf = (world: PointWorld) => world.broker(world.coordinatorId).storageCoordinator.problems();
const nowMs = (world: PointWorld) => world.client.clock.wallMs();

describe('restore points', () => {
  test('each transaction is whole, while commits never pause and links are slow', async () => {
    const world = await PointWorld.create('transactions');
    await world.settle(world.admin.createTopics([on('a', 2), on('b', 3)]));
    for (const id of [1, 2]) world.network.setQuality(`broker-${id}`, 'broker-3', { startMs: 2, endMs: 25 });
    for (const transactionalId of ['x', 'y', 'z']) {
      const producer = world.user.producer({ transactionalId });
      world.repeat(0, (turn) =>
        producer.transaction((open) =>
          Promise.all(['a', 'b'].map((topic) => open.send(topic, text(transactionalId + turn)))),
        ),
      );
    }
    await world.run(1000);
    for (let count = 0; count < 2; count++) {
      const { values } = await world.content(await world.nextPoint());
      const found = (await values('a')).sort();
      expect(found).not.toEqual([]);
      expect((await values('b')).sort()).toEqual(found);
    }
  });

  test('the marks wait for the last marker of a decided transaction', async () => {
    const world = await PointWorld.create('markers');
    const { coordinatorId } = world;
    const brokerIds = [1, 2, 3].filter((id) => id !== coordinatorId);
    await world.settle(
      world.admin.createTopics([on('a', coordinatorId), { name: 'b', assignments: [{ partition: 0, brokerIds }] }]),
    );
    let id = 0;
    while ((await world.settle(world.broker(1).transactions.find(`x${id}`))).brokerId !== coordinatorId) id++;
    world.network.setQuality(`broker-${brokerIds[0]}`, `broker-${brokerIds[1]}`, { startMs: 50, endMs: 60 });
    await world.nextPoint();
    const [fromMs, resume] = [nowMs(world), await world.pauseBefore('hold')];
    const producer = world.user.producer({ transactionalId: `x${id}` });
    await world.settle(producer.transaction((open) => Promise.all(['a', 'b'].map((to) => open.send(to, text(1))))));
    resume();
    const { values } = await world.content(await world.nextPoint(fromMs));
    expect([await values('a'), await values('b')]).toEqual([['1'], ['1']]);
  });

  test('no garbage collection deletes a marked manifest that later uploads have replaced', async () => {
    const world = await PointWorld.create('sweeps', {}, { garbageCollectionMs: 200, extentBytes: 1000 });
    await world.write(['k=1']);
    const [fromMs, resume] = [nowMs(world), await world.pauseBefore('collect')];
    await world.write(numbered(10));
    await world.run(3000);
    resume();
    expect(await (await world.content(await world.nextPoint(fromMs))).values('t')).toEqual(['1']);
  });

  test('a storage coordinator that has lost the record of a point takes it from the cluster manifest', async () => {
    const world = await PointWorld.create('recovery');
    const [first] = world.points;
    const { state } = present(
      world.broker(world.coordinatorId).storageCoordinator.shards.get(0),
      'the storage coordinator',
    );
    state.apply({ kind: 'point', id: present(first, 'a point').id, entry: undefined });
    await world.nextPoint();
    expect(world.points[0]).toEqual(first);
  });

  test('a clock that is a year ahead deletes no point', async () => {
    const world = await PointWorld.create('clock');
    const [first] = world.points;
    world.node(world.coordinatorId).process.wallOffsetMs += 365 * 86_400_000;
    await world.nextPoint();
    expect(world.points[0]).toEqual(first);
  });

  test('while backups are off, points age by the time that passes, whatever the clock shows', async () => {
    const world = await PointWorld.create('clock off');
    const { process } = world.node(world.coordinatorId);
    await world.set({ 'backup.enable': 'false', 'backup.retention.ms': '15000' });
    const newest = world.points.at(-1);
    process.wallOffsetMs = 365 * 86_400_000;
    await world.run(3000);
    expect(world.points).toContainEqual(newest);
    process.wallOffsetMs = -365 * 86_400_000;
    await world.run(15_000);
    expect(world.points).toEqual([]);
  });

  test('a compaction of the disk before the upload raises wholeFrom', async () => {
    const world = await PointWorld.create('gaps', COMPACTED);
    await world.set({ 'log.cleaner.backoff.ms': '50' });
    const mend = world.bucket.inject({ kind: 'unavailable' });
    await world.write(['k=old', ...numbered(10), 'k=new', ...numbered(10, 'j')]);
    await world.until(() => world.led.log.compactedEnd > 11);
    await world.configure({ 'cleanup.policy': 'delete' });
    mend();
    expect((await world.content(await world.nextPoint())).manifestsOf('t')).toMatchObject([
      { wholeFrom: 22, compactedEnd: 0 },
    ]);
  });

  test('positions are behind their data, and data behind its schemas, while topics come and go', async () => {
    const world = await PointWorld.create('order');
    const chain = [
      on('_schemas', 1, { 'cleanup.policy': 'compact' }),
      on('data', 2),
      on('seen', 3, { 'backup.order': 'positions' }),
    ];
    await world.settle(world.admin.createTopics(chain));
    const producer = world.user.producer();
    world.repeat(0, async (turn) => {
      for (const { name } of chain) await producer.send(name, text(turn));
      await world.admin.alterGroupOffsets('g', [{ topic: 'data', partition: 0, offset: BigInt(turn + 1) }]);
    });
    world.repeat(50, async (turn) => {
      await world.admin.createTopics([on(`new-${turn}`, 1, { 'undelete.retention.ms': '0' })]);
      if (turn > 0) await world.admin.deleteTopics([`new-${turn - 1}`]);
    });
    for (const id of [1, 2]) world.network.setQuality(`broker-${id}`, 'broker-3', { startMs: 1, endMs: 40 });
    await world.run(1000);
    for (let count = 0; count < 3; count++) {
      const point = await world.nextPoint();
      const { manifestsOf, groupOffset } = await world.content(point);
      const ends = [...chain.map(({ name }) => manifestsOf(name)[0]?.truncation?.end ?? 0), await groupOffset(), 1];
      expect(ends).toEqual(ends.toSorted((left, right) => right - left));
      expect(point.leftOut).toEqual([]);
    }
  });

  test('a topic that is created after the marks is empty, and one that is deleted is absent', async () => {
    const world = await PointWorld.create('young', { 'undelete.retention.ms': '0' });
    const [fromMs, resume] = [nowMs(world), await world.pauseBefore('release')];
    await world.settle(world.admin.createTopics([on('young', 2)]));
    await world.settle(world.user.producer().send('young', text('late')));
    await world.settle(world.admin.deleteTopics(['t']));
    resume();
    const point = await world.nextPoint(fromMs);
    expect(point).toMatchObject({ topicCount: 1, leftOut: [] });
    expect((await world.content(point)).manifestsOf('young')).toMatchObject([{ end: 0 }]);
  });

  /** Writes records that the point must have, but cannot upload for a second. Returns after the hold. */
  async function truncatesBeforeUpload(world: PointWorld, pairs: string[]): Promise<void> {
    const resume = await world.pauseBefore('hold');
    world.bucket.inject({ kind: 'slow', operation: 'put', keyPart: 'objects', delayMs: 1500, count: 1 });
    await world.write(['first=1']);
    await world.run(500);
    await world.write(pairs);
    resume();
    await world.run(50);
  }

  test('DeleteRecords after the truncation point takes nothing from the point', async () => {
    const world = await PointWorld.create('deletion');
    const fromMs = nowMs(world);
    await truncatesBeforeUpload(world, ['k=unprocessed']);
    expect(await world.deleteBelow(2)).toMatchObject({ errorCode: 0 });
    expect(await (await world.content(await world.nextPoint(fromMs))).values('t')).toEqual(['1', 'unprocessed']);
  });

  test('compaction after the truncation point takes nothing from the point, and raises wholeFrom', async () => {
    const world = await PointWorld.create('compaction', COMPACTED);
    await world.set({ 'log.cleaner.backoff.ms': '50' });
    await world.run(15_000);
    const fromMs = (await world.nextPoint()).timeMs + 1;
    await truncatesBeforeUpload(world, ['k=old']);
    await world.write(['k=new', ...numbered(30)]);
    const point = await world.nextPoint(fromMs);
    await world.run(5000);
    expect(await (await world.content(point)).values('t')).toEqual(['1', 'old']);
    const later = await world.content(await world.nextPoint());
    expect(await later.values('t')).not.toContain('old');
    expect(later.manifestsOf('t')[0]?.wholeFrom).toBeGreaterThan(2);
  });

  test('a commit waits 250 ms for a silent storage coordinator, neither abort nor timeout overtakes it, and the attempt fails', async () => {
    const world = await PointWorld.create('expiry');
    const { brokerId } = await world.settle(world.broker(1).transactions.find('x'));
    const { transactions } = world.broker(brokerId);
    await world.nextPoint();
    const [fromMs, resume] = [nowMs(world), await world.pauseBefore('release')];
    const producer = await world.settle(transactions.initialize('x', { timeoutMs: 50, current: undefined }));
    if (producer.error !== undefined) throw new Error(producer.error);
    await world.settle(transactions.add('x', producer, [T]));
    const beganMs = nowMs(world);
    const ends = [
      transactions.end('x', { ...producer, committed: true, canRaiseEpoch: true }),
      transactions.abort('x'),
    ];
    expect(await world.settle(Promise.all(ends))).toMatchObject([{ error: undefined }, 'CONCURRENT_TRANSACTIONS']);
    expect(nowMs(world) - beganMs).toSatisfy((ms: number) => ms >= 250 && ms < 300);
    resume();
    expect((await world.nextPoint(fromMs)).timeMs).toBeGreaterThan(beganMs);
  });

  test('a requested point has what was written before, and needs the switch', async () => {
    const world = await PointWorld.create('requested');
    await world.set({ 'backup.interval.ms': '3600000' });
    await world.write(['k=1']);
    const { id } = await world.settle(world.admin.createBackup());
    const point = present(
      world.points.find((each) => each.id === id),
      'the point',
    );
    expect(await (await world.content(point)).values('t')).toEqual(['1']);
    expect(point.isRequested).toBe(true);
    await world.set({ 'backup.enable': 'false' });
    await expect(world.settle(world.admin.createBackup())).rejects.toThrow('backup.enable');
  });

  test('a fork that cannot finish its recovery from the bucket is in the point', async () => {
    const world = await PointWorld.create('fork');
    await world.settle(world.admin.createTopics([{ name: 'wide', partitions: 3 }]));
    const producer = world.user.producer();
    for (const partition of [0, 1, 2]) await world.settle(producer.send('wide', { ...text(partition), partition }));
    const { id: pointId } = await world.nextPoint();
    world.bucket.inject({ kind: 'unavailable', operation: 'put', client: `broker-${(world.coordinatorId % 3) + 1}` });
    await world.settle(world.admin.forkTopic({ source: 'wide', name: 'copy', pointId }));
    const { image, values } = await world.content(await world.nextPoint());
    expect(
      topicByName(image, 'copy')?.partitions.map(({ isRecoveringFromBucket }) => isRecoveringFromBucket),
    ).toContain(true);
    expect(await values('copy')).toEqual(['0', '1', '2']);
  });

  test('a topic without a leader is left out after a minute', async () => {
    const world = await PointWorld.create('offline', {}, { roundMs: 4000, garbageCollectionMs: 20_000 });
    const lost = (world.coordinatorId % 3) + 1;
    await world.settle(world.admin.createTopics([on('scratch', lost)]));
    world.kill(lost);
    world.controller.fence(lost);
    const fromMs = nowMs(world);
    const { leftOut, timeMs } = await world.nextPoint();
    expect(leftOut).toEqual([{ topic: 'scratch', reason: 'a partition has no leader' }]);
    expect(timeMs - fromMs).toBeGreaterThan(60_000);
  });

  test('the first cluster manifest with a point still has the one before', async () => {
    const world = await PointWorld.create('overlap');
    await world.set({ 'backup.retention.ms': '0' });
    expect([await world.nextPoint(), await world.nextPoint()]).toEqual(world.points);
    await world.run(400);
    expect(world.points).toHaveLength(1);
  });

  test('a change of the leader after its mark ends the attempt', async () => {
    const world = await PointWorld.create('deposed');
    const [fromMs, resume] = [nowMs(world), await world.pauseBefore('release')];
    await world.moveLeader(2);
    await world.write(['k=1']);
    resume();
    expect(await (await world.content(await world.nextPoint(fromMs))).values('t')).toEqual(['1']);
  });

  test('an idle cluster writes only cluster manifests; points outlast their storage coordinator, and expire after the switch', async () => {
    const world = await PointWorld.create('idle');
    await world.write(['k=1']);
    const first = await world.nextPoint();
    expect((await world.nextPoint()).parts).toEqual(first.parts);
    await world.restart(world.coordinatorId);
    await world.nextPoint();
    expect(world.points).toContainEqual(first);
    await world.set({ 'backup.enable': 'false', 'backup.retention.ms': '0' });
    await world.run(2000);
    expect(world.points).toEqual([]);
    expect(await world.read()).toEqual(['k=1']);
  });

  test('in an outage groups work, also on a new coordinator, and a problem has the cause', async () => {
    const world = await PointWorld.create('outage', {}, { roundMs: 4000, saveMs: 4000 });
    await world.set({ 'log.local.retention.bytes': '0' });
    const commit = (offset: bigint) => world.settle(world.admin.alterGroupOffsets('g', [{ ...T, offset }]));
    await commit(1n);
    await world.settle(world.admin.createBackup());
    const mend = world.bucket.inject({ kind: 'unavailable' });
    const { topicId, partitions } = present(topicByName(world.controller.image, OFFSETS_TOPIC), 'the topic');
    for (const { partition, leader } of partitions) world.controller.moveLeader(topicId, partition, (leader % 3) + 1);
    await commit(2n);
    await world.run(65_000);
    expect(problemsOf(world).at(-1)).toMatchObject({
      kind: 'backup-behind',
      cause: expect.stringContaining('uploads fail'),
    });
    mend();
    expect(await (await world.content(await world.nextPoint())).groupOffset()).toBe(2);
    expect(problemsOf(world).map(({ kind }) => kind)).not.toContain('backup-behind');
  });

  test('a long first copy is left out with a problem, and a topic that opts out without one', async () => {
    const world = await PointWorld.create('left out', {}, { extentBytes: 1000, roundBytes: 500 });
    const untiered = { 'remote.storage.enable': 'false' };
    await world.settle(world.admin.createTopics([on('scratch', 2, untiered), on('kept', 2)]));
    await world.configure({ ...untiered, 'remote.log.delete.on.disable': 'true' });
    await world.write(numbered(200));
    const mend = world.bucket.inject({ kind: 'slow', operation: 'put', keyPart: 'objects', delayMs: 1000 });
    await world.configure({ 'remote.storage.enable': 'true' });
    expect((await world.nextPoint()).leftOut.map(({ topic }) => topic)).toEqual(['t', 'scratch']);
    expect(problemsOf(world)).toMatchObject([
      { kind: 'backup-partial', cause: 'the first upload of its records is not finished' },
    ]);
    mend();
    await world.uploaded();
    expect(await world.nextPoint()).toMatchObject({ topicCount: 2, leftOutCount: 1 });
  });
});
