import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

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
