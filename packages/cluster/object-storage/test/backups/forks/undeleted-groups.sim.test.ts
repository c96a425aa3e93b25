import { sleep, utf8Decode } from '@moldau/base';
import { string } from '@moldau/client';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import { TIER_STATE_TOPIC } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { ForkWorld, record } from './fork-world.ts';

function commit(world: ForkWorld, groupId: string, offset: number, metadata = ''): Promise<void> {
  return world.admin.alterGroupOffsets(groupId, [{ topic: 't', partition: 0, offset: BigInt(offset), metadata }]);
}

async function offsetsOf(world: ForkWorld, groupId: string): Promise<string[]> {
  return (await world.settle(world.admin.listGroupOffsets(groupId))).map(({ topic, offset }) => `${topic}@${offset}`);
}

describe('the groups of an undeleted topic', () => {
  test.for(['classic', 'consumer'] as const)('a running consumer (%s) gets each record once', async (groupProtocol) => {
    const world = await ForkWorld.newest(groupProtocol);
    await world.write(['a=1', 'b=2']);
    const seen: string[] = [];
    const consumer = world.user.consumer({ group: 'g', topics: ['t'], groupProtocol });
    consumer
      .run(({ value }) => void seen.push(utf8Decode(value ?? new Uint8Array())))
      .catch((error) => world.failures.push(error));
    await world.until(() => seen.length === 2);
    await world.run(6000);
    await world.delete('t');
    await world.run(6000);
    expect(await offsetsOf(world, 'g')).toEqual([]);
    expect(await world.settle(world.admin.undeleteTopic({ name: 't' }))).toMatchObject({
      hasGroupOffsets: true,
      isPartial: false,
    });
    await world.turnTo('t');
    await world.write(['c=3']);
    await world.until(() => seen.includes('3'));
    expect(seen).toEqual(['1', '2', '3']);
  });

  test('offsets outlive coordinators and a later topic of the name, and another name gets none', async () => {
    const world = await ForkWorld.newest('kept');
    const { topicId } = world;
    await world.write(['a=1', 'b=2', 'c=3']);
    // Together they need several notes.
    const groups = Array.from({ length: 70 }, (_, index) => `g${index}`);
    await world.settle(Promise.all(groups.map((groupId) => commit(world, groupId, 2, 'm'.repeat(4000)))));
    await world.delete('t');
    await world.settle(world.admin.createTopics([{ name: 't', partitions: 1 }]));
    expect(await offsetsOf(world, 'g0')).toEqual([]);
    await world.settle(commit(world, 'g0', 9));
    await world.delete('t');
    world.moveCoordinators(TIER_STATE_TOPIC);
    world.moveCoordinators(OFFSETS_TOPIC);
    expect(await world.settle(world.admin.undeleteTopic({ name: 't', newName: 'copy' }))).toMatchObject({
      hasGroupOffsets: false,
    });
    expect(await offsetsOf(world, 'g0')).toEqual([]);
    await world.settle(world.admin.undeleteTopic({ name: 't', topicId }));
    for (const groupId of groups) expect(await offsetsOf(world, groupId)).toEqual(['t@2']);
    const entries = () => [
      ...(world.broker(world.coordinatorId).storageCoordinator.shards.get(0)?.state.entries.keys() ?? []),
    ];
    await world.until(() => !entries().some((name) => name.includes(topicId)));
  });

  test('the last acknowledged commit comes back, and a newer one stays', async () => {
    const world = await ForkWorld.newest('racing');
    await world.write(Array.from({ length: 200 }, (_, index) => `k=${index}`));
    let acknowledged = 0;
    const loop = async (): Promise<void> => {
      for (; ; await sleep(world.client.timers, 10))
        acknowledged = await commit(world, 'g', acknowledged + 1).then(() => acknowledged + 1);
    };
    const ended = loop().catch(String);
    await world.until(() => acknowledged > 2);
    world.controller.intercept(ControllerService.deleteKeptTopics, (_, handle) =>
      sleep(world.client.timers, 500).then(handle),
    );
    await world.delete('t');
    await world.settle(ended);

    const [created, mayAnswer] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    world.controller.intercept(ControllerService.createFromHeads, async (_, handle) => {
      const response = await handle();
      created.resolve();
      return await mayAnswer.promise.then(() => response);
    });
    const undelete = world.admin.undeleteTopic({ name: 't' });
    await world.settle(created.promise);
    await world.run(200);
    expect(await offsetsOf(world, 'g')).toEqual([`t@${acknowledged}`]);
    await world.settle(commit(world, 'g', 1));
    mayAnswer.resolve();
    await world.settle(undelete);
    expect(await offsetsOf(world, 'g')).toEqual(['t@1']);
  });

  test('a share group repeats no finished job, and keeps the attempts of the others', async () => {
    const world = await ForkWorld.newest('queue');
    const seen: string[] = [];
    const options = { group: 'q', from: 'earliest', value: string(), backoff: { firstMs: 20_000 } } as const;
    const worker = world.user.worker('t', options, ({ value, attempt }) => {
      seen.push(`${value} ${attempt}`);
      if (value === 'bad' && attempt === 1) throw new Error('not now');
    });
    await world.settle(worker.ready);
    await world.write(['k=a', 'k=bad', 'k=c']);
    await world.until(() => seen.length === 3);
    await world.run(1000);
    await world.delete('t');
    await world.run(2000);
    await world.settle(world.admin.undeleteTopic({ name: 't' }));
    await world.turnTo('t');
    await world.write(['k=d']);
    await world.until(() => seen.length === 5);
    expect(seen.toSorted()).toEqual(['a 1', 'bad 1', 'bad 2', 'c 1', 'd 1']);
  });

  test('a transaction that has only offsets in it is aborted, so its input is not handled twice', async () => {
    const world = await ForkWorld.newest('pending');
    await world.write(['a=1']);
    const consumer = world.user.consumer({ group: 'g', topics: ['t'], autoCommit: false });
    await world.settle(consumer[Symbol.asyncIterator]().next());
    const outcome = world.user.producer({ transactionalId: 'copier' }).transaction(async (transaction) => {
      await transaction.send('other', record(1));
      await transaction.commitOffsets(consumer);
      await world.admin.deleteTopics(['t']);
    });
    await expect(world.settle(outcome)).rejects.toMatchObject({ code: 'PRODUCER_FENCED' });
    await world.settle(world.admin.undeleteTopic({ name: 't' }));
    expect([await offsetsOf(world, 'g'), await world.pairs('other')]).toEqual([['t@0'], []]);
  });
});
