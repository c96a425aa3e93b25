import { CopyHistory, MissedDeletionsError, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { AbsenceWorld, PURGING } from './absence-world.ts';

const LARGE = 'x'.repeat(3000);

/** Lets compactions run, and writes no markers. */
async function compact(world: AbsenceWorld): Promise<void> {
  for (let each = 0; each < 5; each++) {
    await world.put('tick', LARGE);
    await world.run(1000);
  }
}

test('a first copy that stalls within a transaction until its marker is dropped is made anew', async () => {
  const world = await AbsenceWorld.start('stalled');
  const bank = world.user.producer({ key: string(), value: string(), transactionalId: 'long' });
  await world.settle(
    bank.transaction(async (open) => {
      for (let each = 0; each < 10; each++) await open.send('q', { key: `${each}`, value: LARGE });
    }),
  );
  await world.settle(bank.transaction((open) => open.send('q', { key: 'ann', value: '100' })));
  await compact(world);
  world.throttle(1);
  world.stop(3);
  world.node(3).disk.wipe();
  await world.startBroker(3);
  await world.until(() => world.partition(3)?.log.openTransactions.length === 1);
  for (let each = 0; each < 10; each++) await world.put(`${each}`, LARGE);
  await compact(world);
  expect(world.log(1).purgeOffset).toBe(0);
  await world.run(11 * 60_000);
  await compact(world);
  expect(world.log(1).purgeOffset).toBe(11);
  world.throttle(undefined);
  await world.elect(3);
  expect([await world.table(), world.copiedAnew(3)]).toEqual([{ ann: '100' }, 1]);
});

test.each([18, 19])('a consumer learns of missed deletions from a restarted broker (level %s)', async (level) => {
  const world = await AbsenceWorld.start('restarted', PURGING, level);
  await world.put('bob', 'personal');
  const at = { topic: 'q', partition: 0 };
  const history = new CopyHistory(world.user, at);
  const read = (from: bigint) =>
    world.settle(
      world.user
        .consumer({ assignments: [{ ...at, from }], history: () => history, until: 'end' })
        .run(() => undefined),
    );
  await read(0n);
  world.stop(1);
  await world.startBroker(1);
  await world.put('tick', LARGE);
  await world.put('bob', null);
  await compact(world);
  world.stop(1);
  await world.startBroker(1);
  await world.elect(1);
  await expect(read(1n)).rejects.toThrow(MissedDeletionsError);
});
