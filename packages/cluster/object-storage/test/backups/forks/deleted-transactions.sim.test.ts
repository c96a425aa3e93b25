import { MarkerSender, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ForkWorld, record } from './fork-world.ts';

/** Writes to both topics in a transaction, which commits when the returned function is called. */
async function begin(world: ForkWorld): Promise<() => Promise<string>> {
  const [written, mayCommit] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const outcome = world.user
    .producer({ transactionalId: 'bank' })
    .transaction(async (transaction) => {
      for (const topic of ['t', 'other']) await transaction.send(topic, record(1));
      written.resolve();
      await mayCommit.promise;
    })
    .then(
      () => 'committed',
      () => 'refused',
    );
  await world.settle(written.promise);
  return () => {
    mayCommit.resolve();
    return world.settle(outcome);
  };
}

/** Drops all markers until the returned function is called. A new coordinator sends them again. */
function loseMarkers(): () => void {
  const spy = vi.spyOn(MarkerSender.prototype, 'send').mockReturnValue(() => ['t', 'other']);
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

async function undeleted(world: ForkWorld): Promise<string[][]> {
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  await world.run(2000);
  return [await world.pairs('t'), await world.pairs('other')];
}

describe('a deletion splits no transaction', () => {
  test.for([false, true])('an open one is aborted; with a change of its coordinator: %s', async (isMoved) => {
    const world = await ForkWorld.newest(`open ${isMoved}`);
    const commit = await begin(world);
    const deletion = world.admin.deleteTopics(['t']);
    await world.run(1000);
    if (isMoved) world.moveCoordinators(TRANSACTIONS_TOPIC);
    await world.settle(deletion);
    expect([await commit(), await undeleted(world)]).toEqual(['refused', [[], []]]);
  });

  test('it waits for the marker of a commit, which only the next coordinator sends', async () => {
    const world = await ForkWorld.newest('decided');
    const [commit, resume] = [await begin(world), loseMarkers()];
    expect(await commit()).toBe('committed');
    await expect(world.delete('t')).rejects.toThrow('a transaction in it has not ended');
    await world.write(['a=1']);
    const deletion = world.admin.deleteTopics(['t']);
    await world.run(3000);
    resume();
    world.moveCoordinators(TRANSACTIONS_TOPIC);
    await world.settle(deletion);
    expect(await undeleted(world)).toEqual([['k=1', 'a=1'], ['k=1']]);
  });

  test('one that no coordinator knows any more does not prevent it', async () => {
    const world = await ForkWorld.newest('hanging');
    await begin(world);
    const spy = vi.spyOn(MarkerSender.prototype, 'send').mockImplementation((_end, _coordinator, written) => {
      written();
      return () => [];
    });
    onTestFinished(() => spy.mockRestore());
    await world.delete('t');
    await world.settle(world.admin.undeleteTopic({ name: 't' }));
    expect(await world.pairs('t')).toEqual([]);
  });
});
