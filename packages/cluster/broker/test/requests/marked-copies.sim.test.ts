import { fetch } from '@moldau/kafka-protocol';
import { pointRecord } from '@moldau/metadata';
import { AlterMirrorRequest, ApiService, MirrorApiService, MirrorTransition } from '@moldau/proto';
import { splitBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';
import { COPY_CONFIGS, MarkedCopy, pairsOf } from '../support/marked-copy.ts';

async function start(level = 19): Promise<{ world: BrokerWorld; copy: MarkedCopy }> {
  const world = new BrokerWorld('marked copies', {}, {});
  await world.open(3);
  world.controller.setMetadataVersion(level);
  const copy = new MarkedCopy(world, world.controller.createTopic('t', [[1, 2, 3]], COPY_CONFIGS));
  await world.until(() => world.replica(1, copy.topicId)?.serves === true);
  await world.run(500);
  return { world, copy };
}

async function stableEnd(copy: MarkedCopy): Promise<number | undefined> {
  const items = [{ topicId: copy.topicId, partition: 0, leaderEpoch: -1, timestamp: -1 }];
  return (await copy.call(ApiService.listOffsets, { items, readCommitted: true })).results[0]?.offset;
}

test('marked copy: a waiting reader of committed records follows the mark, and other readers pass it', async () => {
  const { world, copy } = await start();
  await copy.alter({ firstMarks: [copy.markAt(0)] });
  const [committed, all] = [copy.subscribe({ readCommitted: true }), copy.subscribe({ readCommitted: false })];
  await copy.append(['7:a=1', '7:commit', '7:b=2', '7:commit', 'c=3']);
  await world.run(500);
  expect([pairsOf(committed), pairsOf(all), await stableEnd(copy)]).toEqual([[], ['a=1', 'b=2', 'c=3'], 0]);
  await copy.advance({ marks: [copy.markAt(2, 3)] });
  await world.run(50);
  expect([pairsOf(committed), await stableEnd(copy)]).toEqual([['a=1'], 2]);
  expect([1, 2, 3].map((id) => world.replica(id, copy.topicId)?.lastStableOffset)).toEqual([2, 2, 2]);
  await copy.advance({ releasedTopicIds: [copy.topicId] });
  await world.run(50);
  expect(pairsOf(committed)).toEqual(['a=1', 'b=2', 'c=3']);
});

test('marked copy: a mark may lie beyond the end or below the start', async () => {
  const { copy } = await start();
  await copy.append(['a=1', 'b=2', 'c=3', '7:d=4']);
  await copy.advance({ marks: [copy.markAt(100)] });
  expect(await stableEnd(copy)).toBe(3);
  await copy.advance({ marks: [copy.markAt(1)] });
  await copy.led.history.deleteBelow(2);
  expect(await stableEnd(copy)).toBe(2);
});

test('marked copy: the mark outlasts a restart and a stop, and ends with the promotion', async () => {
  const { world, copy } = await start();
  await copy.append(['7:a=1', '7:commit', '7:b=2', '7:commit']);
  await copy.advance({ marks: [copy.markAt(2)] });
  world.kill(2);
  world.controller.fence(2);
  await world.startBroker(2);
  await world.until(() => world.replica(1, copy.topicId)?.isr.includes(2) === true);
  world.controller.moveLeader(copy.topicId, 0, 2);
  world.controller.setConfig('t', 'mirror.state', 'stopped');
  await world.run(500);
  const consumer = copy.subscribe({ readCommitted: true });
  await world.run(500);
  expect([copy.leaderId, pairsOf(consumer)]).toEqual([2, ['a=1']]);
  await copy.promote();
  expect([pairsOf(consumer), (await copy.alter()).marks]).toEqual([['a=1', 'b=2'], []]);
});

test('marked copy: a waiting fetch of Kafka ends when the mark moves, at the leader and at a follower', async () => {
  const { world, copy } = await start();
  await copy.alter({ firstMarks: [copy.markAt(0)] });
  await copy.append(['7:a=1', '7:commit', '7:b=2', '7:commit']);
  await world.run(500);
  for (const [brokerId, offset] of [
    [1, 0],
    [2, 2],
  ] as const) {
    const topics = [{ topic: 't', partitions: [{ partition: 0, fetchOffset: offset, partitionMaxBytes: 10_000 }] }];
    const request = { replicaId: -1, maxWaitMs: 20_000, minBytes: 1, maxBytes: 10_000, isolationLevel: 1, topics };
    const startMs = world.scheduler.nowMs;
    const moved = pointRecord({ name: 'dr', peerClusterId: 'peer' }, { marks: [copy.markAt(offset + 2)] });
    world.client.timers.after(3000, () => world.controller.commit([moved]));
    const [answer] = (await world.kafka(brokerId).ask(fetch, 11, request)).responses[0]?.partitions ?? [];
    expect(answer).toMatchObject({ errorCode: 0, highWatermark: 4, lastStableOffset: offset + 2 });
    expect(splitBatches(answer?.records ?? new Uint8Array())).toHaveLength(2);
    expect(Math.round((world.scheduler.nowMs - startMs) / 1000)).toBe(3);
  }
});

test('marked copy: a first mark is confirmed only when the in-sync replicas know it', async () => {
  const { world, copy } = await start();
  const firstMarks = [copy.markAt(0)];
  world.controller.feedDelayMs = 2500;
  await expect(copy.alter({ firstMarks })).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT' });
  world.controller.feedDelayMs = 0;
  await world.run(3000);
  await copy.alter({ firstMarks });
  expect([1, 2, 3].map((id) => world.broker(id).replica(copy.topicId, 0)?.markedOffset)).toEqual([0, 0, 0]);
});

test('marked copy: the deletion of its mirror lets the readers pass', async () => {
  const { world, copy } = await start();
  await copy.advance({ marks: [copy.markAt(0)] });
  await copy.append(['7:a=1', '7:commit']);
  const consumer = copy.subscribe({ readCommitted: true });
  await world.run(500);
  expect(pairsOf(consumer)).toEqual([]);
  const change = { kind: 'transition', value: MirrorTransition.create({ event: 'delete' }) } as const;
  const request = AlterMirrorRequest.create({ name: 'dr', peerClusterId: 'peer', change });
  await copy.call(MirrorApiService.alterMirror, request);
  await world.run(50);
  expect([pairsOf(consumer), (await copy.alter()).number]).toEqual([['a=1'], 0]);
});

test('marked copy: a point needs level 19', async () => {
  const { copy } = await start(18);
  await expect(copy.alter()).rejects.toMatchObject({ code: 'UNSUPPORTED_VERSION' });
});
