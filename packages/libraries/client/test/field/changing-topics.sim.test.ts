import { expect } from 'vitest';
import { string } from '../../src/index.ts';
import { codeOf, take, valuesOf } from '../support/outcomes.ts';
import { sceneTests } from '../support/scene.ts';

const test = sceneTests(64);

// kafkajs, issue 93
test('changing topics: a busy producer comes to use the partitions that another client has added', async (scene) => {
  const producer = scene.client.producer({ value: string(), key: string() });
  const used = async () => {
    const sent = await Promise.all([...'abcdefghijkl'].map((key) => producer.send(scene.topic, { key, value: '' })));
    return new Set(sent.map(({ partition }) => partition)).size;
  };
  expect(await used()).toBe(2);
  await scene.admin.createPartitions([{ name: scene.topic, partitions: 3 }]);
  for (let round = 0; round < 8; round++) {
    await scene.wait(4_000);
    await used();
  }
  await scene.wait(100);
  expect(await used()).toBe(3);
});

// franz-go, TestProducePersistentMissingPartitionStillFails
test('changing topics: a record for a partition that the new topic lacks fails soon', async (scene) => {
  const producer = scene.client.producer({ value: string() });
  await producer.send(scene.topic, { value: 'a', partition: 1 });
  await scene.remove();
  await scene.create(1);
  await scene.wait(200);
  await expect(producer.send(scene.topic, { value: 'b', partition: 1 })).rejects.toThrow('has partitions 0 to 0');
  await producer.send(scene.topic, { value: 'c' });
  expect(await scene.stored()).toBe('c');
});

// franz-go, TestStoreCachedMetaTopicIDChange; platformatic/kafka, consumer.test.ts (lag)
test('changing topics: a member has no lag from the deleted topic of the same name', async (scene) => {
  await scene.write('abc');
  const consumer = scene.member();
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'abc');
  await scene.remove();
  await scene.create(2);
  await scene.write('d');
  await scene.until(() => seen() === 'abcd');
  expect(consumer.lag().find(({ partition }) => partition === 0)?.lag).toBe(0n);
});

// franz-go, TestOffsetCommitTopicID
test('changing topics: a member commits in the new topic the offset that it had in the deleted one', async (scene) => {
  await scene.write('a');
  const consumer = scene.member({ autoCommitIntervalMs: 600_000 });
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'a');
  await consumer.commit();
  await scene.remove();
  await scene.create(2);
  await scene.write('b');
  await scene.until(() => seen() === 'ab');
  await consumer.close();
  expect(await scene.committed()).toBe(1n);
});

// franz-go, TestStoreCachedMetaTopicIDChange
test('changing topics: a consumer without a group does not skip the start of a new topic in silence', async (scene) => {
  await scene.write('ab');
  const consumer = scene.reader();
  await take(consumer, 2);
  await scene.remove();
  await scene.wait(2_000);
  await scene.create(2);
  await scene.write('cde');
  await expect(take(consumer, 1)).rejects.toMatchObject({ code: 'LOG_TRUNCATED', divergentOffset: 0n });
  consumer.seek(scene.topic, 0, 'earliest');
  expect(await valuesOf(consumer, 1)).toEqual(['c']);
});

// platformatic/kafka, messages-stream.test.ts (deleted topics)
test('changing topics: a member reads and commits its other topic after one is deleted', async (scene) => {
  const other = `${scene.topic}-other`;
  await scene.create(1, other);
  await scene.write('a', 0, other);
  const consumer = scene.member({ topics: [other, scene.topic] });
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'a');
  await scene.remove(other);
  await scene.write('b');
  await scene.until(() => seen() === 'ab');
  await consumer.close();
  expect(await scene.committed()).toBe(1n);
});

// kafkajs, producingToInvalidTopic.spec.js
test('changing topics: an illegal name fails only its own record', async (scene) => {
  const producer = scene.client.producer({ value: string() });
  const [bad, good] = await Promise.all(
    ['no spaces!', scene.topic].map((topic) => codeOf(producer.send(topic, { value: 'a' }))),
  );
  expect(bad).toMatch(/^(INVALID|UNKNOWN)_TOPIC/);
  expect(good).toBe('no error');
});
