import { present, pureChecksum } from '@moldau/base';
import { ApiService, DescribeProblemsRequest } from '@moldau/proto';
import { BatchBuilder, recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { ForkWorld, record } from '../backups/forks/fork-world.ts';
import { recordAt } from '../support/evicted-world.ts';
import { numbered, tieredWorld } from '../support/tiered-world.ts';

const PAIR = { replicas: [[1, 2]], configs: { 'retention.ms': '-1', 'min.insync.replicas': '1' } };

test('recovery from the bucket: two unclean elections in a row lose only what was not uploaded', async () => {
  const world = await tieredWorld('twice', PAIR);
  await world.lose(2);
  await world.write(numbered(7, 'a'));
  await world.uploaded();
  world.bucket.inject({ kind: 'denied', client: 'broker-1', keyPart: 'objects' });
  await world.write(numbered(9, 'x'));
  await world.failOverUncleanly(2);
  await world.served();
  await world.write(numbered(3, 'b'));
  await world.uploaded();
  world.bucket.heal();
  // This log is longer than the bucket's copy, but has other records.
  await world.failOverUncleanly(1);
  await world.served();
  await world.write(['c=1']);
  await world.restart(2);
  for (const id of [1, 2]) {
    await world.moveLeader(id);
    expect(await world.read()).toEqual([...numbered(7, 'a'), ...numbered(3, 'b'), 'c=1']);
  }
});

test('recovery from the bucket: a log that continues the manifest keeps its later records, and needs no bucket', async () => {
  const world = await tieredWorld('keep', PAIR);
  await world.write(['a=1']);
  await world.uploaded();
  world.bucket.inject({ kind: 'unavailable' });
  await world.write(['b=2']);
  await world.beginAdoption();
  await world.served();
  expect(await world.read()).toEqual(['a=1', 'b=2']);
});

test('recovery from the bucket: in an outage it waits and is a problem, until tiering is switched off', async () => {
  const world = await tieredWorld('waits', PAIR);
  await world.lose(2);
  await world.write(['a=1']);
  await world.uploaded();
  world.bucket.inject({ kind: 'unavailable' });
  await world.failOverUncleanly(2);
  await world.run(16_000);
  expect(world.led.leader).toBeUndefined();
  expect((await world.problems())[0]).toMatchObject({ kind: 'storage-adopting', isWarning: false });
  await world.configure({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
  await world.served();
  expect(await world.problems()).toEqual([]);
});

test('recovery from the bucket: an open transaction comes back, holds eviction and is a problem, until it is aborted', async () => {
  const world = await tieredWorld('open', { ...PAIR, configs: { ...PAIR.configs, 'local.retention.bytes': '0' } });
  world.controller.setClusterConfig('group.normal.wait.ms', '1000');
  await world.lose(2);
  await world.write(numbered(5));
  const producer = { producerId: 7, producerEpoch: 0 };
  const builder = new BatchBuilder({ producer: { ...producer, baseSequence: 0 }, transactional: true });
  builder.append({ key: null, value: null, headers: [] }, 1000);
  world.led.append(recordBatches(builder.finish(pureChecksum)), present(world.led.leader, 'a leader'));
  await world.write(numbered(12));
  await world.uploaded();
  await world.failOverUncleanly(2);
  await world.served();
  await world.run(3000);
  expect(world.led.log).toMatchObject({ startOffset: 5, lastStableOffset: 5, endOffset: 18 });
  const { problems } = await world.call(ApiService.describeProblems, DescribeProblemsRequest.create({}));
  expect(problems.find(({ kind }) => kind === 'transaction-hanging')).toMatchObject({ record: { offset: 5 } });
  const end = { producer, outcome: 'abort', coordinatorEpoch: 0, raisesEpoch: false } as const;
  world.led.endTransaction(end, present(world.led.leader, 'a leader'));
  await world.evicted();
  const limits = { maxBytes: 1, end: 19, minOneBatch: true, withAborted: true };
  const { aborted } = await world.settle(Promise.resolve(world.led.history.read(5, limits)));
  expect(aborted).toMatchObject([{ producerId: 7, firstOffset: 5 }]);
});

test('recovery from the bucket: a leader that has lost records unnoticed uploads nothing, until the operator has it recover', async () => {
  const world = await tieredWorld('mismatch', PAIR);
  await world.lose(2);
  await world.write(numbered(6));
  await world.uploaded();
  await world.deleteBelow(2);
  await world.lose(1);
  await world.startBroker(2);
  await world.until(() => world.controller.image.brokers.get(2)?.fenced === false);
  // Without the mark, as when the end of a sole replica looks like a torn write.
  world.controller.electUncleanly(world.topicId, 0, 2);
  await world.served();
  await world.write(numbered(9, 'x'));
  await world.run(5000);
  expect(await world.problems()).toMatchObject([{ kind: 'storage-mismatch' }]);
  expect(world.led.history.manifest).toMatchObject({ end: 6, safeEnd: 0 });
  expect(await world.read()).toEqual(numbered(9, 'x'));
  await world.beginAdoption();
  await world.served();
  expect(await world.read(2)).toEqual(numbered(6).slice(2));
  expect(await world.problems()).toEqual([]);
});

test('recovery from the bucket: a damaged sole replica gets its records back', async () => {
  const world = await tieredWorld('damaged', { configs: { 'segment.bytes': '2000' }, replicas: [[1]] });
  await world.write(numbered(30));
  await world.run(2000);
  const { disk } = world.node(1);
  const segment = disk.files().find(({ path }) => path.includes(world.topicId) && path.endsWith('.log'));
  disk.flipBit(present(segment, 'a segment').path, 1100);
  await world.read();
  expect(world.led.log.damagedAt).toBe(5);
  await world.run(1000);
  await world.beginAdoption();
  await world.served();
  await world.write(['a=1']);
  expect(await world.read()).toEqual([...numbered(30), 'a=1']);
});

test('recovery from the bucket: a leader that fails right after it leads again by itself, and its loss costs no record', async () => {
  const world = await tieredWorld('right after', PAIR);
  await world.lose(2);
  await world.write(numbered(7));
  await world.uploaded();
  await world.failOverUncleanly(2);
  await world.served();
  await world.restart(2);
  expect([world.leaderId, await world.read()]).toEqual([2, numbered(7)]);
  world.node(1).disk.wipe();
  await world.failOverUncleanly(1);
  await world.served();
  expect(await world.read()).toEqual(numbered(7));
});

test.for(['delete', 'compact'])(
  'recovery from the bucket: a retry is not doubled with cleanup.policy=%s',
  async (policy) => {
    const configs = { ...PAIR.configs, 'cleanup.policy': policy };
    const world = await tieredWorld('retry', { ...PAIR, configs });
    const send = async (...sequences: number[]): Promise<number[]> => {
      const [stream, offsets] = [world.producer(world.leaderId), [] as number[]];
      for (const baseSequence of sequences) {
        const batch = recordAt(baseSequence, { key: 'k', producer: { producerId: 7, producerEpoch: 0, baseSequence } });
        offsets.push((await stream.answer(stream.send(world.topicId, batch))).baseOffset);
      }
      stream.close();
      return offsets;
    };
    await world.lose(2);
    expect(await send(0, 1, 2)).toEqual([0, 1, 2]);
    await world.write(['k=later']);
    await world.uploaded();
    if (policy === 'compact') await world.until(() => world.led.history.manifest?.cleanableEnd === 4);
    await world.failOverUncleanly(2);
    await world.served();
    expect(await send(1, 2, 3)).toEqual([1, 2, 4]);
  },
);

test('recovery from the bucket: a producer goes on although its last batch was not uploaded', async () => {
  const world = new ForkWorld('goes on', {});
  await world.begin(PAIR.configs, PAIR.replicas);
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.uploaded();
  await world.lose(2);
  const producer = world.user.producer();
  await world.settle(producer.send('t', record('uploaded')));
  await world.uploaded();
  world.bucket.inject({ kind: 'denied', client: 'broker-1', keyPart: 'objects' });
  await world.settle(producer.send('t', record('lost')));
  await world.failOverUncleanly(2);
  await world.settle(producer.send('t', record('next')));
  expect(await world.read()).toEqual(['k=uploaded', 'k=next']);
});
