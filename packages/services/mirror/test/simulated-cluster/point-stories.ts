/** Steps of the tests of the consistent point. */
import { failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, type MirrorWorld, type Site } from './mirror-world.ts';

export const hasPoint = async (world: MirrorWorld): Promise<boolean> =>
  (await world.status()).pointSeconds !== undefined;

export function destroyEast(world: MirrorWorld): void {
  for (const machine of world.east.machines) machine.losePower();
}

export function setState(site: Site, name: string, value: 'stopped' | 'mirroring'): Promise<unknown> {
  return site.admin.alterConfigs([{ type: 'topic', name, setting: 'mirror.state', value }]);
}

/** A mirror of the topics `a` and `b`, which has a point after one transaction. */
export async function mirrored(world: MirrorWorld, configs: Record<string, string> = {}) {
  await world.east.admin.createTopics(['a', 'b', 'plain'].map((name) => ({ name, partitions: 1, configs })));
  await world.link();
  const copier = world.copier();
  const producer = world.east.producer({ transactionalId: 't' });
  const commit = (value: string, topics = ['a', 'b']) =>
    producer.transaction(async (transaction) => {
      for (const topic of topics) await transaction.send(topic, { key: 'k', value });
    });
  await commit('first');
  await world.until('there is a point', () => hasPoint(world));
  /** Stops the point, while `a` is copied: a transaction has a part in a topic that is not copied. */
  const stall = async (): Promise<void> => {
    await setState(world.west, 'b', 'stopped');
    await commit('second');
    await world.untilCopied('a');
    await world.sleep(1_000);
  };
  return { copier, commit, stall };
}

export async function reverse(world: MirrorWorld, from: Site, to: Site) {
  const back = world.clusters(from, to);
  const wanted = { name: LINK, sourceAddresses: from.kafka, sourceProfile: '' };
  return await failBack(back, await planFailback(back, wanted, CALL), CALL);
}

/** Books the next input in one transaction, as a stream application does. */
export async function book(site: Site, value: string, offset: bigint, outputs = ['a', 'b']): Promise<void> {
  await site.send('plain', [value]);
  await using producer = site.producer({ transactionalId: 'clerk' });
  await using consumer = site.client.consumer({
    group: 'clerk',
    topics: ['plain'],
    autoCommit: false,
  });
  await consumer[Symbol.asyncIterator]().next();
  await producer.transaction(async (transaction) => {
    for (const topic of outputs) await transaction.send(topic, { key: 'k', value });
    await transaction.commitOffsets(consumer, [{ topic: 'plain', partition: 0, offset, metadata: value }]);
  });
}
