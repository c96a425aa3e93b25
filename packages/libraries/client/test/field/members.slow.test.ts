import { expect, vi } from 'vitest';
import { string } from '../../src/index.ts';
import { codeOf, take, valuesOf } from '../support/outcomes.ts';
import { sceneTests } from '../support/scene.ts';

const test = sceneTests(63);

// kafkajs, assignmentForUnsubscribedTopic.spec.js
test('members: each gets only its own topics if their subscriptions differ', async (scene) => {
  const other = `${scene.topic}-other`;
  await scene.create(1, other);
  await scene.write('a');
  await scene.write('b', 0, other);
  const seen = [scene.follow(scene.member()), scene.follow(scene.member({ topics: [other] }))];
  await scene.until(() => seen.map((each) => each()).join() === 'a,b');
});

// kafkajs, controlBatches.spec.js
test('members: the committed offset passes the marker of the last transaction', async (scene) => {
  await scene.client
    .producer({ value: string(), transactionalId: scene.topic })
    .transaction((transaction) => transaction.send(scene.topic, { value: 'a', partition: 0 }));
  const consumer = scene.member();
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'a');
  await scene.wait(600);
  await consumer.close();
  expect(await scene.committed()).toBe(2n);
});

// kafkajs, handlerErrorRecovery.spec.js and seek.spec.js
test('members: without autoCommit, a failed run, a seek and a close commit nothing', async (scene) => {
  await scene.write('ab');
  const consumer = scene.member({ autoCommit: false });
  await expect(
    consumer.run(({ value }) => {
      if (value === 'b') throw new Error('broken');
    }),
  ).rejects.toThrow('broken');
  consumer.seek(scene.topic, 0, 2n);
  await consumer.close();
  expect(await valuesOf(scene.member(), 1)).toEqual(['a']);
});

// franz-go, TestAuditOverlappingCommitsBlockAutocommit
test('members: of overlapping commits the last one counts, also after a rejected one', async (scene) => {
  await scene.write('abc');
  const consumer = scene.member({ autoCommit: false });
  await consumer.start();
  const commit = (offset: bigint, metadata = '') =>
    codeOf(consumer.commit([{ topic: scene.topic, partition: 0, offset, metadata }]));
  expect(await Promise.all([commit(3n), commit(2n, 'x'.repeat(5_000)), commit(1n)])).toEqual([
    'no error',
    'OFFSET_METADATA_TOO_LARGE',
    'no error',
  ]);
  expect(await scene.committed()).toBe(1n);
});

// kafkajs, issue 387
test('members: a listener may take longer than the session to restore its state', async (scene) => {
  await scene.write('a');
  const onAssigned = vi.fn(() => scene.wait(7_000));
  const consumer = scene.member({ listener: { onAssigned } });
  await take(consumer, 1);
  await consumer.commit();
  expect(onAssigned).toHaveBeenCalledOnce();
});

// franz-go, Test848TopicCreatedAfterJoinNoPeriodicMeta
test('members: a topic that the coordinator assigns is read before the next look at the metadata', async (scene) => {
  const late = `${scene.topic}-late`;
  const consumer = scene.member({ groupProtocol: 'consumer', topics: [late], metadataMaxAgeMs: 600_000 });
  await consumer.start();
  const seen = scene.follow(consumer);
  await scene.create(1, late);
  await scene.write('a', 0, late);
  await scene.until(() => seen() === 'a');
});

// platformatic/kafka, consumer.test.ts (an assigner that misses a member)
test('members: one that the assignor leaves out starts without partitions', async (scene) => {
  const assignor = { name: 'nobody', isCooperative: false, userData: () => new Uint8Array(), assign: () => new Map() };
  const consumer = scene.member({ assignors: [assignor] });
  await consumer.start();
  expect(consumer.assignments()).toEqual([]);
});
