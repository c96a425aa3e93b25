import { expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';

test('only directory: it is made anew only after an operator gave it up, and that holds for one loss', async () => {
  const world = new BrokerWorld('only directory');
  await world.open(2);
  const shared = world.controller.createTopic('shared', [[2, 1]], { 'min.insync.replicas': '1' });
  const alone = world.controller.createTopic('alone', [[1]], { 'min.insync.replicas': '1' });
  await world.until(() => world.replica(2, shared)?.serves === true && world.replica(1, alone)?.serves === true);
  await world.producer(2).produce(shared, ['a', 'b']);
  await world.producer(1).produce(alone, ['c']);
  await world.run(2_000);
  world.kill(1);
  const replace = (name: string, isYes: boolean): Promise<void> =>
    world.replaceWhileStopped(1, {
      name,
      approve: (replicas) => {
        expect(replicas.map(({ topic, isSoleCopy }) => `${topic} ${isSoleCopy}`).sort()).toEqual([
          'alone true',
          'shared false',
        ]);
        return Promise.resolve(isYes);
      },
    });
  const expectRejectedStart = async (): Promise<void> => {
    await expect(world.startBroker(1)).rejects.toThrow('/data/log is empty, although it held replicas before');
    world.kill(1);
  };

  await expect(replace('/data/log', true)).rejects.toThrow('/data/log still holds a data directory');
  await world.moveDirectory(1, '/data/log', '/lost/first');
  await expect(replace('/data/other', true)).rejects.toThrow('has no data directory /data/other. It has: /data/log');
  await replace('/data/log', false);
  await expectRejectedStart();

  await replace('/data/log', true);
  await world.startBroker(1);
  await world.until(() => world.replica(1, shared)?.flushedEnd === 2 && world.replica(2, shared)?.isr.length === 2);
  await world.until(() => world.replica(1, alone)?.serves === true);
  expect(world.replica(1, alone)?.endOffset).toBe(0);
  // `moldau why` reports a failed disk for as long as the registration names one.
  await world.until(() => world.controller.image.brokers.get(1)?.offlineDirectories.length === 0);
  await world.until(() => world.replica(1, alone)?.serves === true && world.replica(2, shared)?.isr.length === 2);

  world.kill(1);
  await world.moveDirectory(1, '/data/log', '/lost/second');
  await expectRejectedStart();
});
