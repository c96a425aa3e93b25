import { EXPIRING, fillers, QueueWorld } from '@moldau/broker/test-support';
import { Client, PositionLostError, string } from '@moldau/client';
import { METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import { expect, test } from 'vitest';

/** Returns the value that a new member of the group gets first, and commits it. */
function nextValue(world: QueueWorld, group: string, client: Client = world.user): Promise<string | null> {
  const read = async (): Promise<string | null> => {
    await using consumer = client.consumer({ group, topics: ['q'], value: string() });
    for await (const { value } of consumer) {
      await consumer.commit();
      return value;
    }
    return null;
  };
  return world.settle(read());
}

/** Returns a log that begins with two delayed jobs, after which finished ones are gone. `billing` has read the first. */
async function thinned(): Promise<QueueWorld> {
  const world = await QueueWorld.create('beside a worker', EXPIRING, { replicas: [1, 2] });
  world.controller.setMetadataVersion(METADATA_VERSION_DEFAULT);
  await world.send([
    ['first', '1h'],
    ['second', '1h'],
  ]);
  expect(await nextValue(world, 'billing')).toBe('first');
  for (let batch = 0; batch < 4; batch++) await world.send(fillers(10));
  await world.work(40);
  // The open segment is not thinned.
  await world.send([['later', '1h']]);
  await world.until(() => [1, 2].every((id) => world.log(id).lineage.lossOffset === 42), 10_000);
  expect(world.log(1).startOffset).toBe(0);
  return world;
}

test('a consumer beside a worker: a group fails before deleted jobs, and goes on after a seek', async () => {
  const world = await thinned();
  const error = await nextValue(world, 'billing').catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(PositionLostError);
  expect(error).toMatchObject({ lostCount: 41n, nearestOffset: 42n });
  expect(String(error)).toContain('moldau group seek billing --topics q:0 --to 42');
  const kafka = new Client(world.client, { bootstrap: ['kafka://broker-1:9092'] });
  await expect(nextValue(world, 'billing', kafka)).rejects.toMatchObject({ lostCount: 41n });
  await world.settle(world.user.admin().alterGroupOffsets('billing', [{ topic: 'q', partition: 0, offset: 42n }]));
  expect(await nextValue(world, 'billing')).toBe('later');
});

test('a consumer beside a worker: a new replica knows the loss after a crash, and a new group has none', async () => {
  const world = await thinned();
  world.controller.reassign('q', 0, [3, 2]);
  await world.until(() => world.leader === 3);
  await world.crash(3);
  await world.until(() => world.log(3).lineage.lossOffset === 42);
  await expect(nextValue(world, 'billing')).rejects.toThrow(PositionLostError);
  expect([await nextValue(world, 'new'), await nextValue(world, 'new')]).toEqual(['first', 'second']);
});
