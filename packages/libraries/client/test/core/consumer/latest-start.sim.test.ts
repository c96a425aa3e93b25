import { expect } from 'vitest';
import { valuesOf } from '../../support/outcomes.ts';
import { sceneTests } from '../../support/scene.ts';

const test = sceneTests(93);

test('latest: it is an offset when the start of a consumer with assignments resolves', async (scene) => {
  await scene.write('ab');
  const consumer = scene.reader({ assignments: [{ topic: scene.topic, from: 'latest' }] });
  await consumer.start();
  expect([consumer.position(scene.topic, 0), consumer.position(scene.topic, 1)]).toEqual([2n, 0n]);
  await scene.write('c');
  expect(await valuesOf(consumer, 1)).toEqual(['c']);
});

for (const groupProtocol of ['classic', 'consumer'] as const) {
  test(`latest: the start of a new group of the ${groupProtocol} protocol outlasts its first member`, async (scene) => {
    await scene.write('ab');
    const options = { groupProtocol, autoOffsetReset: 'latest', autoCommit: false } as const;
    const first = scene.member(options);
    await first.start();
    expect(await scene.committed()).toBe(2n);
    await first.close();
    await scene.write('c');
    expect(await valuesOf(scene.member(options), 1)).toEqual(['c']);
  });
}

test('latest: a member gets all records of a topic that is created after its start', async (scene) => {
  const late = `${scene.topic}-late`;
  const consumer = scene.member({ topics: [late], autoOffsetReset: 'latest', metadataMaxAgeMs: 5_000 });
  await consumer.start();
  await scene.create(1, late);
  await scene.write('ab', 0, late);
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'ab');
});
