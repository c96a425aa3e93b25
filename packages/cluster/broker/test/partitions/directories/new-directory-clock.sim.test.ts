import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';

const DAY_MS = 86_400_000;
const RETENTION = { 'segment.bytes': '4096', 'retention.ms': String(DAY_MS) };

const CASES = [
  ['at its first start', false],
  ['if its first run did not learn the time', true],
] as const;

test.each(CASES)(
  'retention: a new data directory whose wall clock is weeks ahead keeps records %s',
  async (_, restarts) => {
    const world = new BrokerWorld('new directory', { retentionCheckMs: 500 });
    await world.open(3);
    const topicId = world.controller.createTopic('t', [[1, 2, 3]], RETENTION);
    await world.until(() => world.replica(1, topicId)?.serves === true);
    world.kill(3);
    const { disk, process } = world.node(3);
    disk.wipe();
    process.wallOffsetMs = 30 * DAY_MS;
    if (restarts) {
      // This run ends between its registration and its first metadata.
      world.controller.feedRejection = 'no metadata yet';
      await world.startBroker(3);
      await world.run(1000);
      world.kill(3);
      world.controller.feedRejection = undefined;
    }
    await world.startBroker(3);
    const producer = world.producer(1);
    for (let count = 0; count < 20; count++) {
      const builder = new BatchBuilder();
      const record = { key: null, value: utf8Encode('x'.repeat(1000)), headers: [] };
      builder.append(record, world.client.clock.wallMs());
      expect((await producer.answer(producer.send(topicId, builder.finish(pureChecksum)))).errorCode).toBe(0);
    }
    await world.until(() => world.replica(3, topicId)?.highWatermark === 20, 60_000);
    await world.run(30_000);
    expect(world.replica(3, topicId)?.startOffset).toBe(0);
    // As a leader, it would measure the ages of uploaded records by this clock.
    const aheadMs = (world.replica(3, topicId)?.log.ageNowMs ?? Infinity) - world.client.clock.wallMs();
    expect(Math.abs(Math.round(aheadMs / DAY_MS))).toBe(0);
    // Retention still works by the time that passes.
    await world.run(1000);
    world.controller.setConfig('t', 'retention.ms', '3000');
    await world.until(() => (world.replica(3, topicId)?.startOffset ?? 0) > 0, 20_000);
  },
);
