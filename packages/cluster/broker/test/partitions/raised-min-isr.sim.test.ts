import { errorNumber } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';

const SETTING = 'min.insync.replicas';

const levels: [string, (world: BrokerWorld, value: string) => void][] = [
  ['topic', (world, value) => world.controller.setConfig('t', SETTING, value)],
  ['cluster', (world, value) => world.controller.setClusterConfig(SETTING, value)],
];

test.each(levels)(
  'min.insync.replicas raised for the %s: a leader that does not know of it acknowledges nothing alone',
  async (level, set) => {
    const world = new BrokerWorld(`min isr raised ${level}`);
    await world.open(2);
    world.controller.turnOffDemotions();
    const topicId = world.controller.createTopic('t', [[1, 2]]);
    set(world, '1');
    await world.until(() => world.replica(1, topicId)?.serves === true);
    const partition = () => partitionOf(world.controller.image, topicId, 0);
    const producer = world.producer(1);
    expect((await producer.produce(topicId, ['one'])).errorCode).toBe(0);

    // The metadata stream stops, but heartbeats and calls still work. So the leader can propose an ISR without its
    // follower.
    world.controller.feedRejection = 'lags';
    world.network.reset('broker-1', 'controller');
    await world.run(500);
    set(world, '2');
    world.network.partition('broker-1', 'broker-2');
    await world.until(() => partition()?.isr.length === 1, 120_000);
    expect(partition()).toMatchObject({ isr: [1], elr: [2] });
    const sent = producer.send(topicId, batchOf(['two']));
    await world.run(2000);
    expect(producer.results.get(sent)).toBeUndefined();

    // The leader gets both changes at once.
    world.controller.feedRejection = undefined;
    await world.until(() => producer.results.get(sent) !== undefined);
    expect(producer.results.get(sent)?.errorCode).toBe(errorNumber('NOT_ENOUGH_REPLICAS_AFTER_APPEND'));

    // The follower may be elected without this record.
    world.kill(1);
    world.network.heal('broker-1', 'broker-2');
    await world.until(() => partition()?.leader === 2, 60_000);
    await world.until(() => world.replica(2, topicId)?.serves === true);
  },
);
