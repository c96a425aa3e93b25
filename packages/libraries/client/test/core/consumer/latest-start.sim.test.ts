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

for (const autoOffsetReset of ['latest', { durationMs: 1_000 }] as const) {
  test(`latest: a stopped group with ${JSON.stringify(autoOffsetReset)} gets all records of an added partition`, async (scene) => {
    await scene.write('ab');
    await scene.wait(2_000);
    const first = scene.member({ autoOffsetReset });
    await first.start();
    await first.close();
    await scene.admin.createPartitions([{ name: scene.topic, partitions: 3 }]);
    await scene.write('cd', 2);
    await scene.wait(2_000);
    const seen = scene.follow(scene.member({ autoOffsetReset }));
    await scene.until(() => seen() === 'cd');
  });
}

test('latest: a member of a new group does not take the stored start of another for an earlier read', async (scene) => {
  await scene.write('ab', 0);
  await scene.write('ab', 1);
  const members = [0, 1].map(() => scene.member({ autoOffsetReset: 'latest' }));
  await Promise.all(members.map((each) => each.start()));
  const seen = members.map((each) => scene.follow(each));
  await scene.write('c', 0);
  await scene.write('c', 1);
  await scene.until(() => seen.map((each) => each()).join('') === 'cc');
});

sceneTests(95, ['Kafka'])('earliest: a start that is found late is committed too', async (scene) => {
  await scene.write('a');
  scene.rules.intercept = ({ api }) => (api.name === 'ListOffsets' ? 'close' : undefined);
  const consumer = scene.member({ autoCommit: false });
  await consumer.start();
  expect(await scene.committed()).toBeUndefined();
  scene.rules.intercept = () => undefined;
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'a');
  expect(await scene.committed()).toBe(0n);
});
