import { present, pureChecksum, utf8Encode } from '@moldau/base';
import { fetch } from '@moldau/kafka-protocol';
import { BatchBuilder, isControl, partitionOfKey, readBatchRecords, splitBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { codeOf, KeyWorld, TOPIC, valuesOf, versionsOf, type Write } from './key-world.ts';

const COMPACTING = { 'segment.ms': '1000', 'max.compaction.lag.ms': '1000' };

describe('conditional append', () => {
  test('only the records whose keys have other versions are dropped, and each sees those before it', async () => {
    const world = await KeyWorld.of('history');
    await world.write(['a', '1'], ['b', '1'], ['gone', '1'], ['gone', null]);
    const { verdicts, baseOffset } = await world.write(
      ['a', '2', '0@0'],
      ['a', '3', 'previous'],
      ['a', 'stale', '0@0'],
      ['a', 'stale too', 'previous'],
      ['a', 'guessed', '5@0'],
      ['b', 'not new', 'none'],
      ['b', 'other epoch', '1@9'],
      ['b', '2', '1'],
      ['c', 'never there', '0@0'],
      ['c', '1'],
      ['c', 'no longer new', 'none'],
      ['gone', 'old version', '2@0'],
      ['gone', 'again', 'none'],
    );
    expect(baseOffset).toBe(4);
    expect(verdicts).toEqual({
      conflicts: [2, 3, 4, 5, 6, 8, 10, 11],
      unknown: [],
      mayBeRepeated: false,
      leaderEpoch: 0,
    });
    const histories = await world.readAll(['a', 'b', 'c', 'gone'].map((key) => ({ key, isHistory: true })));
    expect(histories.map(valuesOf)).toEqual([['1', '2', '3'], ['1', '2'], ['1'], ['again']]);
  });

  test('of two appends that wait for the disk with the same version, one conflicts', async () => {
    const world = await KeyWorld.of('last', { broker: { keyRunRecordsMax: 1 } });
    await world.write(['a', '1']);
    await world.run(2_000);
    const resume = world.node(world.leader).disk.hang({ path: present(world.runs(world.leader)[0], 'a run').path });
    const sent = [8, 9].map((producerId) => {
      const producer = world.producer(world.leader);
      const first = { producerId, producerEpoch: 0, baseSequence: 0 };
      const batch = world.batch([['a', `of ${producerId}`, '0@0']], { producer: first });
      return { producer, correlation: producer.send(world.topicId, batch) };
    });
    await world.run(50);
    expect(sent.map(({ producer }) => producer.results.size)).toEqual([0, 0]);
    resume();
    const conflicts: number[] = [];
    for (const { producer, correlation } of sent)
      conflicts.push(...((await producer.answer(correlation)).verdicts?.conflicts ?? []));
    expect(conflicts).toEqual([0]);
  });

  test('consumers get the other headers, and not the condition', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['a', '1', 'none'], ['a', '2', 'none'], ['b', '3']);
    const consumer = world.consumer(world.leader);
    consumer.subscribe(world.topicId, { offset: 0 });
    await world.until(() => consumer.count() > 0);
    const { records } = present(consumer.pushes[0], 'a push');
    const read = splitBatches(records).flatMap(({ header, position }) => readBatchRecords(records, header, position));
    expect(read.map(({ offset, headers }) => [offset, headers.map(({ name }) => name)])).toEqual([
      [0, ['before', 'after']],
      [2, ['before', 'after']],
    ]);
  });

  test('a retry gets its first verdicts, also from the next leader and after the keys have changed', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['taken', '1']);
    const writes: Write[] = [
      ['a', '1', 'none'],
      ['taken', '2', 'none'],
    ];
    const batch = world.batch(writes);
    const first = await world.write(...writes);
    await world.write(['taken', null]);
    world.controller.moveLeader(world.topicId, 0, 2);
    await world.until(() => world.replica(2, world.topicId)?.role === 'leader');
    const again = await world.sendBatch(batch);
    expect(first.verdicts?.conflicts).toEqual([1]);
    expect([again.baseOffset, again.verdicts]).toEqual([first.baseOffset, first.verdicts]);
  });

  test('a retry is told unknown, and no conflict, when compaction has removed its record', async () => {
    const world = await KeyWorld.of('last', { configs: COMPACTING });
    const batch = world.batch([['a', '1', 'none']]);
    await world.write(['a', '1', 'none']);
    await world.write(['a', '2']);
    await world.run(120_000);
    expect((await world.sendBatch(batch)).verdicts).toMatchObject({ conflicts: [], unknown: [0] });
  });

  test('a conflict of a producer that the log may have forgotten is marked as doubtful', async () => {
    const world = await KeyWorld.of('last', { broker: { log: { producerExpiryMs: 1_000 } } });
    const batch = world.batch([['a', '1', 'none']]);
    await world.sendBatch(batch);
    await world.run(120_000);
    expect(await world.writeByKafka(batch)).toMatchObject({
      code: 'UNKNOWN_SERVER_ERROR',
      message: expect.stringMatching(/^outcome unknown: /),
    });
    expect((await world.sendBatch(batch)).verdicts).toMatchObject({ conflicts: [0], mayBeRepeated: true });
  });

  test('a version whose record was lost conflicts, although its key has that offset again', async () => {
    const world = await KeyWorld.of('last', { configs: { 'min.insync.replicas': '1' } });
    world.kill(2);
    await world.write(['a', 'lost']);
    const [lost = ''] = versionsOf(await world.read({ key: 'a' }));
    world.kill(1);
    world.kill(3);
    await world.startBroker(2);
    await world.run(15_000);
    world.controller.electUncleanly(world.topicId, 0, 2);
    await world.until(() => world.replica(2, world.topicId)?.role === 'leader');
    world.sequence = 0;
    expect((await world.write(['a', 'other'])).baseOffset).toBe(0);
    expect((await world.write(['a', 'wrong', lost])).verdicts?.conflicts).toEqual([0]);
    expect(lost).toMatch(/^0@/);
  });

  test('over the Kafka protocol a conflict fails the whole batch, and a retry of a success succeeds', async () => {
    const world = await KeyWorld.of('last');
    const first = world.batch([['a', '1', 'none']]);
    expect(await world.writeByKafka(first)).toMatchObject({ code: undefined, baseOffset: 0 });
    expect(await world.writeByKafka(first)).toMatchObject({ code: undefined, baseOffset: 0 });
    world.sequence = 1;
    const conflicting = world.batch([
      ['b', '1'],
      ['a', '2', 'none'],
    ]);
    expect(await world.writeByKafka(conflicting)).toMatchObject({
      code: 'INVALID_RECORD',
      message: expect.stringMatching(/^conflict: .* record 1 .* version 0@0\./),
    });
    expect(await world.writeByKafka(world.batch([['a', '2', '0']]))).toMatchObject({ code: undefined, baseOffset: 1 });
    expect((await world.readAll([{ key: 'a' }, { key: 'b' }])).map(valuesOf)).toEqual([['2'], []]);
  });

  test('a Kafka fetch that finds only conflicts gets a marker at their end, unless it copies the partition', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['a', '1', 'none']);
    await world.write(['a', '2', 'none']);
    await world.write(['a', '3', 'none'], ['a', '4', 'none']);
    const fetched = async (fetchOffset: number, keepsTombstones = false) => {
      const topics = [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 10_000 }] }];
      const request = { maxWaitMs: 0, minBytes: 1, topics, forgottenTopicsData: [], keepsTombstones };
      const { responses } = await world.kafka(world.leader).ask(fetch, 12, request);
      const batches = splitBatches(responses[0]?.partitions[0]?.records ?? new Uint8Array());
      return batches.map(({ header }) => `${header.baseOffset}: ${isControl(header) ? 'marker' : header.recordCount}`);
    };
    expect(await fetched(0)).toEqual(['0: 1', '1: 0', '2: 0']);
    expect(await fetched(1)).toEqual(['3: marker']);
    expect(await fetched(1, true)).toEqual(['1: 0', '2: 0']);
  });

  test('a conflict with a record that is not replicated is not told', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['b', '1']);
    for (const id of [2, 3]) world.node(id).disk.hang();
    expect(codeOf(await world.sendBatch(world.batch([['a', 'unsafe']]), { acks: 1 }))).toBeUndefined();
    world.sequence++;
    const { code } = await world.writeByKafka(world.batch([['a', '1', 'none']]));
    expect(code).toBe('NOT_ENOUGH_REPLICAS');
  });
});

describe('refusals', () => {
  test('conditions that cannot be judged, and transactions', async () => {
    const world = await KeyWorld.of('last');
    const refusal = async (writes: Write[], options = {}, item = {}) => {
      const result = await world.sendBatch(world.batch(writes, options), item);
      return [codeOf(result), result.recordErrors.map(({ index }) => index), result.message];
    };
    const plain = { producer: { producerId: -1, producerEpoch: -1, baseSequence: -1 } };
    const needs = ['INVALID_RECORD', [], expect.stringContaining('enable.idempotence=true and acks=all')];
    expect(await refusal([['a', '1', 'none']], plain)).toEqual(needs);
    expect(await refusal([['a', '1', 'none']], {}, { acks: 1 })).toEqual(needs);
    const unreadable = ['', '-1', '1@', 'NONE', '1e3', '9'.repeat(16), '1'.repeat(40)];
    expect(await refusal([['ok', '1', 'none'], ...unreadable.map((text): Write => ['a', '1', text])])).toEqual([
      'INVALID_RECORD',
      [1, 2, 3, 4, 5, 6, 7],
      expect.stringContaining('needs one header __if.version'),
    ]);
    const apart: Write[] = [
      ['a', '1', 'previous'],
      ['b', '1', 'previous'],
    ];
    expect(await refusal(apart)).toEqual(['INVALID_RECORD', [0, 1], expect.stringContaining('must follow a record')]);
    expect(await refusal([['a', '1']], { transactional: true }, { transactionalId: 't' })).toEqual([
      'INVALID_RECORD',
      [],
      expect.stringContaining('takes no transactions'),
    ]);
    expect(world.replica(1, world.topicId)?.endOffset).toBe(0);
  });

  test('a condition in a topic without an index is refused, and not ignored', async () => {
    const world = await KeyWorld.of('none');
    const result = await world.write(['a', '1'], ['b', '1', 'none']);
    expect(result.recordErrors).toEqual([
      { index: 1, message: 'the header __if.version needs a topic with key.index' },
    ]);
    expect(await world.read({ key: 'a' })).toMatchObject({ message: expect.stringContaining('has no index of keys') });
  });

  test('a key in another partition than murmur2 gives it, and a record without a key', async () => {
    const world = await KeyWorld.of('last');
    world.topicId = world.controller.createTopic(`${TOPIC}-2`, [[1], [1]], { 'key.index': 'history' });
    await world.until(() => world.replica(1, world.topicId)?.role === 'leader');
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
    const misplaced = keys.flatMap((key, index) => (partitionOfKey(utf8Encode(key), 2) === 0 ? [] : index));
    const result = await world.write(...keys.map((key): Write => [key, '1']));
    expect(result.recordErrors.map(({ index }) => index)).toEqual(misplaced);
    expect(result.message).toContain('partitioner=murmur2_random');
    expect((await world.read({ key: keys[misplaced[0] ?? -1] })).message).toBe('the key belongs in partition 1, not 0');
    const builder = new BatchBuilder();
    builder.append({ key: null, value: utf8Encode('1'), headers: [] }, 1000);
    expect((await world.sendBatch(builder.finish(pureChecksum))).message).toContain('topic with key.index needs a key');
  });
});
