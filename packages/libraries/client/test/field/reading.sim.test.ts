import { expect } from 'vitest';
import { string } from '../../src/index.ts';
import { take, valuesOf } from '../support/outcomes.ts';
import { sceneTests } from '../support/scene.ts';

const test = sceneTests(62);

// kafkajs, seek.spec.js; franz-go, TestAuditSetOffsetsNotClobberedByPendingLoad
test('reading: a seek wins over an earlier one whose offset is being looked up', async (scene) => {
  await scene.write('abcd');
  const consumer = scene.reader();
  await take(consumer, 1);
  consumer.seek(scene.topic, 0, 'latest');
  await new Promise<void>((resolve) => scene.ports.timers.endOfTurn(resolve));
  consumer.seek(scene.topic, 0, 2n);
  await scene.wait(100);
  expect(await valuesOf(consumer, 2)).toEqual(['c', 'd']);
});

// kafkajs, consumeMessages.spec.js (stale batches)
test('reading: a seek in a handler drops the records that wait behind its key', async (scene) => {
  await scene.write('abcd');
  const consumer = scene.reader({ until: 'end' });
  let seen = '';
  await consumer.run(
    ({ value }) => {
      seen += value;
      if (value === 'a') consumer.seek(scene.topic, 0, 3n);
    },
    { orderBy: 'key', concurrency: 4 },
  );
  expect(seen).toBe('ad');
});

// platformatic/kafka, messages-stream.test.ts (closing a stream)
test('reading: an iterator that is ended while it waits takes no record from the next loop', async (scene) => {
  const consumer = scene.reader();
  const iterator = consumer[Symbol.asyncIterator]();
  const waiting = iterator.next();
  await scene.wait(100);
  await iterator.return?.();
  await scene.write('ab');
  expect(await waiting).toEqual({ done: true, value: undefined });
  expect(await iterator.next()).toEqual({ done: true, value: undefined });
  expect(await valuesOf(consumer, 2)).toEqual(['a', 'b']);
});

// platformatic/kafka, messages-stream.test.ts (the iterator)
test('reading: calls of next that overlap get the records in order', async (scene) => {
  const iterator = scene.reader()[Symbol.asyncIterator]();
  const results = Promise.all([iterator.next(), iterator.next(), iterator.next()]);
  await scene.wait(100);
  await scene.write('abc');
  expect((await results).map(({ value }) => value.value)).toEqual(['a', 'b', 'c']);
});

// franz-go, TestFetchHonoursFetchSizeIfLargeRecordNotFirst
test('reading: records above the prefetch limit arrive from each partition', async (scene) => {
  const producer = scene.client.producer({ value: string() });
  const large = 'x'.repeat(300_000);
  for (const partition of [0, 1])
    for (const value of ['a', large, 'b']) await producer.send(scene.topic, { value, partition });
  const values = await valuesOf(scene.reader({ prefetchBytes: 1_024 }), 6);
  expect(values.filter((value) => value === large)).toHaveLength(2);
});

// franz-go, TestIssueTimestampInclusivity and TestThreeCompressedRecordsInOneBatch
test('reading: a time is found in a compressed batch whose times are out of order', async (scene) => {
  const producer = scene.client.producer({ value: string(), compression: 'gzip' });
  const nowMs = Math.floor(scene.ports.clock.wallMs());
  await Promise.all(
    [30, 10, 20, 0].map((ageMs) =>
      producer.send(scene.topic, { value: 'x'.repeat(200), partition: 0, timestamp: nowMs - ageMs }),
    ),
  );
  const consumer = scene.reader({
    assignments: [{ topic: scene.topic, from: { timestamp: nowMs - 10 } }],
    until: 'end',
  });
  expect((await take(consumer, Infinity)).map(({ offset }) => offset)).toEqual([1n, 2n, 3n]);
});

// kafkajs, controlBatches.spec.js
test('reading: an aborted transaction that spans several fetches is skipped', async (scene) => {
  const producer = scene.client.producer({ value: string(), transactionalId: scene.topic });
  const aborted = producer.transaction(async (transaction) => {
    for (let count = 0; count < 4; count++)
      await transaction.send(scene.topic, { value: 'x'.repeat(70_000), partition: 0 });
    throw new Error('undo');
  });
  await expect(aborted).rejects.toThrow('undo');
  await producer.transaction((transaction) => transaction.send(scene.topic, { value: 'a', partition: 0 }));
  expect(await valuesOf(scene.reader({ prefetchBytes: 1_024 }), 1)).toEqual(['a']);
});

// franz-go, TestListOffsetsReadCommittedDuringTxn
test('reading: a start at the end during an open transaction gets all its records', async (scene) => {
  const consumer = scene.reader({ assignments: [{ topic: scene.topic, from: 'latest' }] });
  await scene.write('a');
  await scene.client.producer({ value: string(), transactionalId: scene.topic }).transaction(async (transaction) => {
    await transaction.send(scene.topic, { value: 'b', partition: 0 });
    await consumer.start();
    await scene.wait(200);
    await transaction.send(scene.topic, { value: 'c', partition: 0 });
  });
  expect(await valuesOf(consumer, 2)).toEqual(['b', 'c']);
});

// platformatic/kafka, consumer.test.ts (invalid options); kafkajs, misconfiguration.spec.js
test('reading: a misspelt choice or a size that is no number is rejected', async (scene) => {
  const wrong: object[] = [
    { onBadRecord: 'throw' },
    { onOffsetOutOfRange: 'beginning' },
    { prefetchBytes: Number.NaN },
  ];
  for (const options of wrong) expect(() => scene.reader(options)).toThrow(Object.keys(options)[0]);
  const ofGroups: object[] = [{ autoOffsetReset: 'smallest' }, { autoCommit: 'false' }];
  for (const options of ofGroups) expect(() => scene.member(options)).toThrow(Object.keys(options)[0]);
});
