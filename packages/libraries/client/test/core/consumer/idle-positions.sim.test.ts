import { OBEYS_ADDRESSES } from '@moldau/records';
import { expect } from 'vitest';
import { string } from '../../../src/index.ts';
import { Coordinator, fetchCommitted, partsOf } from '../../../src/parts.ts';
import { valuesOf } from '../../support/outcomes.ts';
import { type Scene, sceneTests } from '../../support/scene.ts';

const test = sceneTests(94);
const DECLINED = new Error('declined');
/** Longer than `autoCommitIntervalMs`. */
const IDLE_MS = 7_000;

/** Writes a record and a marker. */
async function writeAborted(scene: Scene): Promise<void> {
  const producer = scene.client.producer({ transactionalId: `${scene.topic}-shop`, value: string() });
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send(scene.topic, { partition: 0, value: 'never' });
    throw DECLINED;
  });
  await expect(aborted).rejects.toBe(DECLINED);
}

test('idle positions: an exactly-once run commits past an aborted transaction and the letter of another group', async (scene) => {
  await scene.write('a');
  let seen = '';
  const consumer = scene.member({ autoCommit: false });
  const producer = scene.client.producer({ transactionalId: scene.topic });
  const run = consumer.run(
    ({ value }) => {
      seen += value;
    },
    { delivery: 'exactly-once', producer },
  );
  await scene.until(() => seen === 'a');
  await writeAborted(scene);
  await scene.wait(IDLE_MS);
  expect(await scene.committed()).toBe(3n);
  const headers = { '__job.group': 'other', '__job.resent': scene.topic };
  await scene.client.producer({ value: string() }).send(scene.topic, { partition: 0, value: 'b', headers });
  await scene.wait(IDLE_MS);
  expect([seen, await scene.committed()]).toEqual(['a', 4n]);
  await consumer.close();
  await run;
});

test("idle positions: a close commits past an aborted transaction, and keeps the application's metadata", async (scene) => {
  await scene.write('a');
  const at = { topic: scene.topic, partition: 0 };
  const first = scene.member({ autoCommit: false });
  await valuesOf(first, 1);
  await first.commit([{ ...at, offset: 1n, metadata: 'mine' }]);
  await first.close();
  await writeAborted(scene);
  const second = scene.member({ autoCommit: false, autoCommitIntervalMs: 600_000 });
  scene.follow(second);
  await scene.wait(IDLE_MS);
  await second.close();
  expect(await scene.member().committed([at])).toMatchObject([{ offset: 3n, metadata: 'mine' }]);
});

test('idle positions: the offset stays before a record that the application has not committed', async (scene) => {
  await scene.write('a');
  await writeAborted(scene);
  const consumer = scene.member({ autoCommit: false });
  const seen = scene.follow(consumer);
  await scene.until(() => seen() === 'a');
  await scene.wait(IDLE_MS);
  await consumer.close();
  expect(await scene.committed()).toBe(0n);
});

for (const autoCommit of [true, false]) {
  test(`idle positions: with autoCommit ${autoCommit}, an offset that was set gets the mark of a member`, async (scene) => {
    const at = { topic: scene.topic, partition: 0 };
    await scene.write('a');
    await scene.admin.alterGroupOffsets(scene.topic, [{ ...at, offset: 1n }]);
    scene.follow(scene.member({ autoCommit }));
    await scene.wait(IDLE_MS);
    const coordinator = new Coordinator(partsOf(scene.client), scene.topic);
    const [stored] = await fetchCommitted(coordinator, [at], { timeoutMs: IDLE_MS });
    expect(stored).toMatchObject({ offset: 1n, leaderEpoch: -1, metadata: OBEYS_ADDRESSES });
  });
}
