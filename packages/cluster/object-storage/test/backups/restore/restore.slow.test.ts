import { present, RequestError, type UnaryMethod } from '@moldau/base';
import { partitionForKey } from '@moldau/coordinators';
import { offsetCommit } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import { Acl, ApiService, ControllerService, InitProducerIdRequest, type MetadataRecord } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { GARBAGE_COLLECTION_MS, RECORDS, RestoreWorld } from './restore-world.ts';

const CONTENT = { records: RECORDS, offset: 7n };
const { beginRestore, continueRestore, createFromHeads, finishAdoption } = ControllerService;

function addAcls(world: RestoreWorld, count: number): void {
  const of = {
    resourceType: 'topic',
    patternType: 'literal',
    principal: 'User:ann',
    host: '*',
    operation: 'read',
    permission: 'allow',
  } as const;
  const acl = (_: unknown, at: number): MetadataRecord => ({
    record: { kind: 'acl', value: Acl.create({ ...of, resourceName: String(at).padEnd(240, 'x') }) },
  });
  world.controller.commit(Array.from({ length: count }, acl));
}

/** Makes the request with this number wait, before or after its effect, until `resume` is called. */
function stall<Request, Response>(
  world: RestoreWorld,
  method: UnaryMethod<Request, Response>,
  number: number,
  when = 'before',
) {
  const { promise, resolve } = Promise.withResolvers<void>();
  let count = 0;
  let isStalled = false;
  world.controller.intercept(method, async (_request, handle) => {
    if (++count !== number) return await handle();
    const response = when === 'after' ? await handle() : undefined;
    isStalled = true;
    await promise;
    return response ?? (await handle());
  });
  return { reached: () => world.until(() => isStalled), resume: resolve };
}

async function pair(seed: string) {
  const old = await RestoreWorld.original(seed);
  return { old, fresh: await RestoreWorld.empty(`${seed}-fresh`, { beside: old }) };
}

describe('restore', () => {
  test('one broker gets the records and offsets of three, and goes on', async () => {
    const old = await RestoreWorld.original('three', { brokers: 3 });
    await old.write(['after=point']);
    await old.uploaded();
    old.destroy();
    const fresh = await RestoreWorld.empty('one', { beside: old });
    const { warnings, point } = await fresh.restore(old);
    expect(warnings).toEqual([expect.stringContaining('fewer replicas: __consumer_offsets, t.')]);
    expect(fresh.topicId).toBe(old.topicId);
    expect(fresh.image.nextProducerId).toBeGreaterThan(old.image.nextProducerId + 1e9);
    await fresh.write(['new=record']);
    expect(await fresh.content()).toEqual({ records: [...RECORDS, 'new=record'], offset: 7n });
    expect(await fresh.settle(fresh.request(old))).toMatchObject({ isDone: true, point, warnings });
  });

  test('the storage coordinator is killed before and after each step, and its request arrives late', async () => {
    const old = await RestoreWorld.original('steps', { brokers: 3 });
    addAcls(old, 1);
    await old.point();
    old.destroy();
    const steps: [UnaryMethod<unknown, unknown>, number][] = [
      [beginRestore, 2],
      [continueRestore, 1],
      [createFromHeads, 1],
      [continueRestore, 2],
      [finishAdoption, 1],
    ];
    for (const [method, number] of steps) {
      for (const when of ['before', 'after']) {
        const step = `${when} ${method.path} ${number}`;
        const fresh = await RestoreWorld.empty(step, { beside: old, brokers: 3 });
        const { reached, resume } = stall(fresh, method, number, when);
        const first = Promise.allSettled([fresh.request(old)]);
        await reached();
        const { coordinatorId } = fresh;
        fresh.kill(coordinatorId);
        fresh.controller.fence(coordinatorId);
        await fresh.start(coordinatorId);
        resume();
        await fresh.settle(first);
        await (method === beginRestore && when === 'before' ? fresh.restore(old) : fresh.restored());
        expect({ ...(await fresh.content()), acls: fresh.image.acls.size }, step).toEqual({ ...CONTENT, acls: 1 });
        fresh.destroy();
      }
    }
  });

  test('another replica takes over from a leader that is lost during its recovery from the bucket', async () => {
    const old = await RestoreWorld.original('lost', { brokers: 3 });
    old.destroy();
    const fresh = await RestoreWorld.empty('lost-fresh', { beside: old, brokers: 3 });
    const heal = fresh.bucket.inject({ kind: 'denied', operation: 'put', keyPart: 'objects' });
    await fresh.settle(fresh.request(old));
    await fresh.run(33_000);
    expect((await fresh.settle(fresh.admin.describeRestore()))?.problem).toContain('moldau why');
    fresh.topicId = old.topicId;
    const { leaderId } = fresh;
    fresh.kill(leaderId);
    fresh.controller.fence(leaderId);
    heal();
    const state = () => topicByName(fresh.image, 't')?.partitions[0];
    await fresh.until(() => state()?.isRecoveringFromBucket === false);
    expect(state()).toMatchObject({ isr: [fresh.leaderId], elr: [] });
    await fresh.start(leaderId);
    await fresh.restored();
    expect(await fresh.content()).toEqual(CONTENT);
  });

  test('it is not done while a leader is alone, and an unclean election then loses nothing', async () => {
    const old = await RestoreWorld.original('alone', { brokers: 3 });
    old.destroy();
    const fresh = await RestoreWorld.empty('alone-fresh', { beside: old, brokers: 3 });
    fresh.controller.intercept(ControllerService.alterPartition, () => {
      throw new RequestError('REQUEST_TIMED_OUT', 'overloaded');
    });
    await fresh.settle(fresh.request(old));
    await fresh.run(2000);
    expect(topicByName(fresh.image, 't')?.partitions).toMatchObject([{ isRecoveringFromBucket: false }]);
    expect(await fresh.settle(fresh.admin.describeRestore())).toMatchObject({ step: 'opening 3 partitions' });
    const partitions = [
      { topic: 't', partition: 0 },
      ...[0, 1].map((partition) => ({ topic: '__consumer_offsets', partition })),
    ];
    const lost = present(
      topicByName(fresh.image, '__consumer_offsets')?.partitions[partitionForKey('g', 2)],
      'the state',
    ).leader;
    fresh.kill(lost);
    fresh.controller.fence(lost);
    fresh.node(lost).disk.wipe();
    fresh.controller.intercept(ControllerService.alterPartition, undefined);
    await fresh.start(lost);
    await fresh.call(ControllerService.electLeaders, { partitions, unclean: true }, fresh.controller.address);
    await fresh.restored();
    expect(await fresh.content()).toEqual(CONTENT);
  });

  test('a consumer of lost records learns of the truncation, though the log has grown past it', async () => {
    const { old, fresh } = await pair('ahead');
    await old.moveLeader(1);
    await old.write(['lost=1', 'lost=2']);
    await fresh.restore(old);
    await fresh.write(RECORDS);
    const consumer = fresh.consumer(1);
    consumer.subscribe(old.topicId, { offset: old.led.log.endOffset, lastFetchedEpoch: old.led.leaderEpoch });
    await fresh.until(() => consumer.pushes.length > 0);
    expect(consumer.pushes[0]?.diverging).toMatchObject({ endOffset: RECORDS.length });
    expect(await old.settle(old.admin.describeCluster())).not.toHaveProperty('restoreId');
    expect((await fresh.settle(fresh.admin.describeCluster())).restoreId).toHaveLength(22);
  });

  test('the time since the point does not count for the expiry of offsets', async () => {
    const old = await RestoreWorld.original('aged');
    old.destroy();
    await old.run(60_000);
    const fresh = await RestoreWorld.empty('aged-fresh', { beside: old, brokers: 0 });
    await fresh.start(1, { offsetsRetentionMs: 20_000, offsetsRetentionCheckMs: 500 });
    await fresh.restore(old);
    await fresh.run(5000);
    expect(await fresh.settle(fresh.admin.listGroupOffsets('g'))).toMatchObject([{ offset: 7n }]);
    await fresh.run(20_000);
    expect(await fresh.settle(fresh.admin.listGroupOffsets('g'))).toEqual([]);
  });

  test('a request that arrives after the storage coordinator has given up begins nothing, and its pin goes', async () => {
    const { old, fresh } = await pair('late');
    let late: (() => Promise<unknown>) | undefined;
    fresh.controller.intercept(beginRestore, ({ restoreId }, handle) => {
      if (restoreId === '') return handle();
      late = handle;
      throw new RequestError('INVALID_REQUEST', 'lost');
    });
    await expect(fresh.restore(old)).rejects.toThrow('lost');
    expect(old.keys('pins')).toHaveLength(2);
    await fresh.until(() => old.keys('pins').length === 0);
    await expect(fresh.settle(present(late, 'the request')())).rejects.toThrow('another cluster manifest');
  });

  test('early clients get neither a topic nor a coordinator, and then find their offsets', async () => {
    const { old, fresh } = await pair('early');
    expect(await fresh.settle(fresh.admin.listGroupOffsets('g'))).toEqual([]);
    const newId = () => fresh.call(ApiService.initProducerId, InitProducerIdRequest.create({}), 'broker-1:19100');
    await newId();
    const { reached, resume } = stall(fresh, createFromHeads, 1);
    await fresh.settle(fresh.request(old));
    await reached();
    const offsets = fresh.admin.listGroupOffsets('g');
    await expect(fresh.settle(fresh.admin.createTopics([{ name: 't' }]))).rejects.toThrow('being restored');
    await fresh.run(1000);
    resume();
    expect(await fresh.settle(offsets)).toMatchObject([{ offset: 7n }]);
    expect((await newId()).producerId).toBeGreaterThan(1e9);
  });

  test('large metadata takes several steps, with ACLs first and the topics of groups last', async () => {
    const { old, fresh } = await pair('large');
    addAcls(old, 5000);
    const configs = { 'remote.storage.enable': 'false' };
    for (const name of ['a', 'b']) old.controller.createTopic(name, Array(2100).fill([9]), configs);
    await old.point();
    const steps: unknown[] = [];
    const settings = fresh.controller.requests(continueRestore);
    fresh.controller.intercept(createFromHeads, ({ topics }) => {
      steps.push({ acls: fresh.image.acls.size, last: topics.at(-1)?.name });
      return { metadataOffset: 0 };
    });
    await fresh.settle(fresh.request(old, { partial: true }));
    await fresh.until(() => !fresh.image.isRestoring);
    expect(settings.map(({ isLast }) => isLast)).toEqual([false, false, true]);
    expect(steps).toMatchObject([{ acls: 5000 }, { last: '__consumer_offsets' }]);
  });

  test('a long stop is reported, and the restore outlasts the point', async () => {
    const { old, fresh } = await pair('stopped');
    fresh.controller.intercept(createFromHeads, () => {
      throw new RequestError('INVALID_REPLICATION_FACTOR', 'brokers are down');
    });
    await fresh.settle(fresh.request(old));
    await old.dropHistory();
    await fresh.run(5 * GARBAGE_COLLECTION_MS);
    expect(await fresh.settle(fresh.admin.describeRestore())).toMatchObject({
      isDone: false,
      problem: 'brokers are down',
    });
    expect(fresh.broker(1).storageCoordinator.problems()).toMatchObject([{ kind: 'restore-stopped' }]);
    expect(await fresh.settle(fresh.admin.listBackups())).toMatchObject([{ points: [] }]);
    fresh.controller.intercept(createFromHeads, undefined);
    await fresh.restored();
    expect(await fresh.content()).toEqual(CONTENT);
  });

  test('refusals say why, and leave no pin', async () => {
    const { old, fresh } = await pair('refusals');
    await old.set({ 'backup.retention.ms': '3600000' });
    const complete = await old.point();
    await old.settle(
      old.admin.createTopics([{ name: 'cache', replicationFactor: 1, configs: { 'remote.storage.enable': 'false' } }]),
    );
    await old.settle(old.admin.alterGroupOffsets('h', [{ topic: 'cache', partition: 0, offset: 3n }]));
    await old.point();
    await expect(old.restore(old)).rejects.toThrow('made by this cluster');
    await expect(fresh.restore(old, { storeId: '../x' })).rejects.toThrow('not the id of a cluster folder');
    await expect(fresh.restore(old, { storeId: 'x'.repeat(22) })).rejects.toThrow('has no restore point');
    await expect(fresh.restore(old, { pointId: 'p' })).rejects.toThrow('has no restore point "p"');
    await expect(fresh.restore(old)).rejects.toThrow(new RegExp(`left out cache.*complete point, ${complete}`));
    await fresh.settle(fresh.admin.createTopics([{ name: '_schemas', replicationFactor: 1 }]));
    await expect(fresh.restore(old, { partial: true })).rejects.toThrow('1 topic: _schemas');
    expect(old.keys('pins')).toEqual([]);

    await fresh.settle(fresh.admin.deleteTopics(['_schemas']));
    expect((await fresh.restore(old, { partial: true })).warnings.join()).toContain('start empty: cache');
    expect(topicByName(fresh.image, 'cache')).toMatchObject({ tierId: '' });
    expect(await fresh.settle(fresh.admin.listGroupOffsets('h'))).toEqual([]);
    await expect(fresh.restore(old, { partial: true, pointId: await old.point() })).rejects.toThrow('restored before');

    const { storeId } = old.image;
    await old.settle(old.admin.resetStorage(storeId));
    await expect(old.restore(old, { storeId })).rejects.toThrow('made by this cluster');
  });

  test('an offset with its own retention time stays only if its topic has its records', async () => {
    const { old, fresh } = await pair('retention');
    const configs = { 'remote.storage.enable': 'false' };
    await old.settle(old.admin.createTopics([{ name: 'cache', replicationFactor: 1, configs }]));
    await old.run(100);
    const topics = ['cache', 't'].map((name) => ({
      name,
      partitions: [{ partitionIndex: 0, committedOffset: 3, committedMetadata: '' }],
    }));
    await old.kafka(1).ask(offsetCommit, 2, { groupId: 'h', retentionTimeMs: 1e9, topics });
    expect(await old.settle(old.admin.listGroupOffsets('h'))).toHaveLength(2);
    await old.point();
    await fresh.restore(old, { partial: true });
    expect(await fresh.settle(fresh.admin.listGroupOffsets('h'))).toMatchObject([{ topic: 't', offset: 3n }]);
  });

  test('a cluster without an authorizer can refuse a point with ACLs, and its own ACLs are named', async () => {
    const { old, fresh } = await pair('protection');
    addAcls(old, 1);
    await old.point();
    await expect(fresh.restore(old, { keepsProtection: true })).rejects.toThrow('has no authorizer');
    addAcls(fresh, 2);
    expect((await fresh.restore(old)).warnings).toContainEqual(expect.stringMatching(/ACLs of its own.*User:ann/));
  });

  test('a point that expires before its pin arrives is refused', async () => {
    const { old, fresh } = await pair('expiring');
    const { reached, resume } = stall(fresh, beginRestore, 1);
    const request = fresh.request(old);
    await reached();
    await old.dropHistory();
    resume();
    await expect(fresh.settle(request)).rejects.toThrow('has no restore point');
  });
});

describe('a lost cluster manifest', () => {
  test.each(['missing', 'damaged', 'outdated'])('%s: the fallback copies serve, with a warning', async (loss) => {
    const { old, fresh } = await pair(loss);
    const [{ objects }, { storeId }] = [old.bucket, old.image];
    const earlier = [...objects].filter(([key]) => old.keys('catalogs').includes(key));
    await old.set({ 'backup.retention.ms': '3600000' });
    const [id, last] = [await old.point(), await old.point()];
    old.destroy();
    await old.run(3 * GARBAGE_COLLECTION_MS);
    for (const key of old.keys('spares')) if (key.endsWith(last)) objects.set(key, new Uint8Array());
    for (const key of old.keys('catalogs')) loss === 'damaged' ? objects.get(key)?.fill(0, 30) : objects.delete(key);
    if (loss === 'outdated') for (const [key, bytes] of earlier) objects.set(key, bytes);

    const fallback = expect.stringMatching(/cluster manifest.*fallback copies/);
    expect(await fresh.restore(old)).toMatchObject({ point: { id }, warnings: [fallback] });
    expect(await fresh.content()).toEqual(CONTENT);
    expect((await fresh.settle(fresh.admin.listBackups({ allStores: true })))[1]).toMatchObject({ problem: fallback });
    expect((await fresh.settle(fresh.admin.forkTopic({ source: 't', name: 'f', storeId }))).warnings).toEqual([
      fallback,
    ]);
    await expect(fresh.settle(fresh.admin.retireStore(storeId))).rejects.toThrow('no cluster manifest');
  });

  test('a point is not deleted while its fallback copy stays', async () => {
    const { old, fresh } = await pair('stuck');
    const pointId = await old.point();
    old.bucket.inject({ kind: 'denied', operation: 'delete', keyPart: 'spares' });
    await old.dropHistory();
    await old.run(5 * GARBAGE_COLLECTION_MS);
    expect(old.broker(1).storageCoordinator.problems()).toMatchObject([{ kind: 'sweep-stopped' }]);
    old.destroy();
    for (const key of old.keys('catalogs')) old.bucket.objects.delete(key);
    await fresh.restore(old, { pointId });
    expect(await fresh.content()).toEqual(CONTENT);
  });

  test('neither an expired point nor a retired cluster folder returns', async () => {
    const { old, fresh } = await pair('gone');
    const pointId = await old.point();
    await old.dropHistory();
    old.destroy();
    for (const key of old.keys('catalogs')) old.bucket.objects.delete(key);
    await expect(fresh.restore(old, { pointId })).rejects.toThrow('has no restore point');
    const heal = old.bucket.inject({ kind: 'denied', operation: 'delete', keyPart: 'spares' });
    await fresh.settle(fresh.admin.retireStore(old.image.storeId, { force: true }));
    await expect(fresh.restore(old)).rejects.toThrow('is retired');
    expect(old.keys('spares')).toHaveLength(1);
    heal();
    await fresh.until(() => old.keys('objects').length === 0);
    for (const key of old.keys('catalogs')) old.bucket.objects.delete(key);
    await expect(fresh.restore(old)).rejects.toThrow('has no restore point');
  });
});

describe('cluster folders', () => {
  test('a drill with a further secret and its original do not harm each other', async () => {
    const old = await RestoreWorld.original('drill');
    const drill = await RestoreWorld.empty('drill-2', { beside: old, secrets: ['newer', 'secret'] });
    await drill.restore(old);
    expect(await old.content()).toEqual(CONTENT);
    expect(await old.settle(old.admin.listBackups({ allStores: true }))).toMatchObject([
      { isOwn: true, problem: '', points: [{ topicCount: 1 }], usedBy: [drill.image.storeId] },
      { isOwn: false, problem: expect.stringContaining('lacks the storage secret'), points: [] },
    ]);
    await expect(old.settle(old.admin.retireStore(drill.image.storeId, { force: true }))).rejects.toThrow('secrets');
    await old.dropHistory();
    await old.run(5 * GARBAGE_COLLECTION_MS);
    expect(await drill.content()).toEqual(CONTENT);
    expect([old, drill].flatMap((world) => world.broker(1).storageCoordinator.problems())).toEqual([]);
    const count = old.keys('objects').length;
    await drill.dropHistory();
    await old.until(() => old.keys('objects').length < count - 4);
  });

  test('a restored cluster is restored, both predecessors are retired, and their objects go with their last use', async () => {
    const { old, fresh } = await pair('chain');
    old.destroy();
    await fresh.restore(old);
    await fresh.write(['second=cluster']);
    await fresh.point();
    fresh.destroy();
    const third = await RestoreWorld.empty('chain-3', { beside: old });
    await third.restore(fresh);
    await third.run(2 * GARBAGE_COLLECTION_MS);
    for (const { image } of [fresh, old, old]) await third.settle(third.admin.retireStore(image.storeId));
    await third.run(4 * GARBAGE_COLLECTION_MS);
    expect(await third.content()).toEqual({ records: [...RECORDS, 'second=cluster'], offset: 7n });
    await third.dropHistory();
    await third.set({ 'backup.enable': 'false' });
    await third.until(() =>
      [old, fresh].every((world) => world.keys('objects').length + world.keys('pins').length === 0),
    );
    expect(old.keys('catalogs')).toHaveLength(1);
  });

  test('retiring a living cluster needs force, stops its storage coordinator, and frees its pins', async () => {
    const { old, fresh } = await pair('retire');
    await fresh.set({ 'backup.enable': 'false' });
    await fresh.restore(old);
    const retire = (by: RestoreWorld, storeId: string, force = false) =>
      by.settle(by.admin.retireStore(storeId, { force }));
    await expect(retire(old, old.image.storeId, true)).rejects.toThrow('its own folder');
    await expect(retire(old, 'x'.repeat(22))).rejects.toThrow('no cluster manifest');
    await expect(retire(old, fresh.image.storeId)).rejects.toThrow('was in use');
    old.destroy();
    await fresh.run(2 * GARBAGE_COLLECTION_MS);
    await expect(retire(fresh, old.image.storeId)).rejects.toThrow('the only restore points');
    await old.restart(1);
    await retire(old, fresh.image.storeId, true);
    await old.until(() => old.keys('pins').length + fresh.keys('objects').length === 0);
    await fresh.until(() =>
      fresh
        .broker(1)
        .storageCoordinator.problems()
        .some(({ cause }) => cause.includes('has retired')),
    );
    expect(await old.content()).toEqual(CONTENT);
  });
});
