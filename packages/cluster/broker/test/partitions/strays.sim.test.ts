import { LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, replicaDirectoryName } from '@moldau/log';
import { expect, test } from 'vitest';
import { MoveLedger } from '../../src/partitions/directories/move-ledger.ts';
import { BrokerWorld } from '../support/broker-world.ts';
import { CLUSTER_ID } from '../support/test-controller.ts';

const CONFIG = { retentionCheckMs: 500, log: { strayMs: 5000 } };

test.each(['deleted', 'moved'])(
  'strays: a replica that was %s while its broker was away expires, whenever the next run crashes',
  async (what) => {
    for (const crashMs of [0, 5, 10, 15, 20, 30, 40, 60, 80, 120, 200, 1000]) {
      const world = new BrokerWorld(`${what}-${crashMs}`, CONFIG, {});
      await world.open(2);
      const topicId = world.controller.createTopic('t', [[1, 2]], {});
      await world.until(() => world.replica(1, topicId)?.serves === true);
      await world.producer(1).produce(topicId, ['a']);
      world.kill(2);
      if (what === 'moved') world.controller.reassign('t', 0, [1]);
      else world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
      await world.until(() => world.controller.image.brokers.get(2)?.fenced === true);
      await world.startBroker(2);
      await world.run(crashMs);
      world.kill(2);
      await world.startBroker(2);
      const files = () =>
        world
          .node(2)
          .disk.files()
          .filter(({ path }) => path.includes(topicId));
      await world.until(() => files().some(({ path }) => path.includes('.obsolete/')));
      await world.run(7000);
      expect(files()).toEqual([]);
    }
  },
);

test('strays: the void copy of a move expires, also if a start has crashed after it set the copy aside', async () => {
  const world = new BrokerWorld('void');
  const ports = world.client;
  const options = { path: '/data/log', clusterId: CLUSTER_ID, nodeId: 1, config: LOG_DIRECTORY_CONFIG_DEFAULT };
  const events = { onFlushed: () => undefined, onOffline: () => undefined, onDamaged: () => undefined };
  const directory = await world.settle(LogDirectory.open(ports, options, events));
  const store = await world.settle(ports.openStore('/data/meta'));
  const replica = { topicId: 'xl2ghHRcVmpwSBXOoJ0wxw', partition: 0, incarnation: 1 };
  const setAside = (atMs: number) =>
    world.settle(ports.disk.makeDirectory(`/data/log/stray/${replicaDirectoryName(replica)}.${atMs}`));
  const start = (atMs: number) => world.settle(MoveLedger.open(store, atMs));

  await setAside(100);
  await world.settle((await start(200)).mark([{ ...replica, directoryId: directory.directoryId, isVoid: true }]));
  await start(300);
  await setAside(400);
  await world.settle((await start(500)).putVoidAside(directory, 500));
  const folders = await world.settle(directory.strays.folders());
  expect(folders.map(({ sinceMs, isObsolete }) => `${sinceMs} ${isObsolete}`).sort()).toEqual([
    '100 false',
    '400 true',
  ]);
});
