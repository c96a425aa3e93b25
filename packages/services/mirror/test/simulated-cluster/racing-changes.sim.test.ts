import { Client, MoldauError } from '@moldau/client';
import { MirrorLink } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { changeLink, deleteLink } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { lastValue } from './rounds.ts';

test.each([2, 4])('mirror changes: of %i at once, none undoes another', (count) =>
  MirrorWorld.run({}, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link({});
    for (let round = 1; round <= 6; round++) {
      const changes = [{ state: round % 2 === 1 ? 'paused' : 'active' }, { bytesPerSecondMax: round * 1000 }] as const;
      const racing = [...changes, ...changes].slice(0, count);
      await Promise.all(racing.map((change) => changeLink(world.west.client, LINK, change, CALL)));
      expect((await world.status()).link).toMatchObject({ ...changes[0], ...changes[1] });
    }
  }),
);

/** Runs a command whose write of the link arrives only after `meanwhile`, and which ends there. */
async function lateChange(world: MirrorWorld, meanwhile: () => Promise<unknown>): Promise<void> {
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  const producerOf = target.producer.bind(target);
  vi.spyOn(target, 'producer').mockImplementation((options) => {
    const producer = producerOf(options);
    const send = producer.send.bind(producer);
    vi.spyOn(producer, 'send').mockImplementation(async (...given) => {
      await meanwhile();
      await send(...given);
      throw new MoldauError('CLOSED', 'killed');
    });
    return producer;
  });
  await expect(changeLink(target, LINK, { bytesPerSecondMax: 1000 }, CALL)).rejects.toThrow('killed');
}

test('mirror changes: a late one does not undo a pause, and the copier stores the pause again for compaction', () =>
  MirrorWorld.run({}, async (world) => {
    const { client } = world.west;
    await world.link({});
    await lateChange(world, () => changeLink(client, LINK, { state: 'paused' }, CALL));
    expect((await world.status()).link).toMatchObject({ state: 'paused', bytesPerSecondMax: 0 });
    world.copier();
    await world.sleep(2_000);
    expect(await lastValue(world.west, { kind: 'link', codec: MirrorLink })).toMatchObject({ state: 'paused' });
  }));

test('mirror changes: a late one does not bring a deleted mirror back', () =>
  MirrorWorld.run({}, async (world) => {
    const { client } = world.west;
    await world.link({});
    await lateChange(world, () => deleteLink(client, LINK, CALL));
    expect((await LinkStore.open(client, CALL)).names()).toEqual([]);
  }));
