import { expect, vi } from 'vitest';
import { codeOf, take } from '../support/outcomes.ts';
import { sceneTests } from '../support/scene.ts';

const test = sceneTests(61);

// kafkajs, pause.spec.js
test('pause: one before the start holds all partitions', async (scene) => {
  await scene.write('a');
  const consumer = scene.reader();
  consumer.pause();
  const seen = scene.follow(consumer);
  await scene.wait(500);
  expect(seen()).toBe('');
  consumer.resume();
  await scene.until(() => seen() === 'a');
});

// kafkajs, pause.spec.js and issue 387
test('pause: a paused member does not deliver the partitions that it inherits', async (scene) => {
  const [staying, leaving] = [scene.member(), scene.member()];
  await Promise.all([staying.start(), leaving.start()]);
  staying.pause();
  const seen = scene.follow(staying);
  await leaving.close();
  await scene.write('a', 0);
  await scene.write('a', 1);
  await scene.until(() => staying.assignments().length === 2);
  await scene.wait(500);
  expect(seen()).toBe('');
  staying.resume();
  await scene.until(() => seen() === 'aa');
});

// kafkajs, pause.spec.js; kafka-node, issue 1404
test('pause: a member stays paused through an eager rebalance', async (scene) => {
  const consumer = scene.member({ assignors: ['range'] });
  await consumer.start();
  consumer.pause();
  const seen = scene.follow(consumer);
  consumer.rejoin();
  await scene.write('a', 0);
  await scene.write('b', 1);
  await scene.wait(1_500);
  expect(seen()).toBe('');
  consumer.resume([{ topic: scene.topic, partition: 0 }]);
  await scene.wait(500);
  expect(seen()).toBe('a');
});

// kafkajs, pause.spec.js
test('pause: a partition can be resumed after it has moved to another member', async (scene) => {
  const consumer = scene.member();
  await consumer.start();
  const paused = consumer.assignments();
  consumer.pause(paused);
  const seen = scene.follow(consumer);
  const other = scene.member();
  await scene.write('a', 0);
  await scene.write('a', 1);
  await other.start();
  await scene.until(() => consumer.assignments().length === 1);
  consumer.resume(paused);
  await other.close();
  await scene.until(() => seen() === 'aa');
});

// kafkajs, pause.spec.js
test('pause: a handler that pauses gets no further record, also with order by key', async (scene) => {
  await scene.write('abc');
  const consumer = scene.reader({ until: 'end' });
  let seen = '';
  const run = consumer.run(
    ({ value }) => {
      seen += value;
      if (value === 'a') consumer.pause();
    },
    { orderBy: 'key', concurrency: 4 },
  );
  await scene.wait(500);
  expect(seen).toBe('a');
  consumer.resume();
  await run;
  expect(seen).toBe('abc');
});

// kafkajs, pause.spec.js
test('pause: records that a pause has held back are not committed when the run ends', async (scene) => {
  await scene.write('abc');
  const consumer = scene.member();
  const stop = new AbortController();
  await consumer.start();
  const run = consumer.run(() => consumer.pause(), { orderBy: 'key', concurrency: 4, signal: stop.signal });
  await scene.wait(500);
  stop.abort();
  await run;
  expect(await scene.committed()).toBe(1n);
});

// kafkajs, issue 1599
test('pause: a partition without a committed offset delivers what was written meanwhile', async (scene) => {
  const consumer = scene.member({ autoOffsetReset: 'latest' });
  await consumer.start();
  consumer.pause();
  const seen = scene.follow(consumer);
  await scene.wait(300);
  await scene.write('ab');
  consumer.resume();
  await scene.until(() => seen() === 'ab');
});

// kafkajs, issue 387
test('pause: a member keeps its partitions for longer than its session and maxPollIntervalMs', async (scene) => {
  const onLost = vi.fn();
  const consumer = scene.member({ maxPollIntervalMs: 4_000, listener: { onLost } });
  await consumer.start();
  consumer.pause();
  const seen = scene.follow(consumer);
  await scene.write('a');
  await scene.wait(7_000);
  consumer.resume();
  await scene.until(() => seen() === 'a');
  expect(onLost).not.toHaveBeenCalled();
});

// kafkajs, pause.spec.js (no busy loop)
test('pause: the loop sleeps while a paused partition has an error, and throws it afterwards', async (scene) => {
  const consumer = scene.reader({ assignments: [{ topic: scene.topic, partition: 0, from: 99n }] });
  await consumer.start();
  consumer.pause();
  const { timers } = scene.ports;
  // With a delay, virtual time passes during a busy loop too.
  const turns = vi.spyOn(timers, 'endOfTurn').mockImplementation((work) => timers.after(1, work));
  const outcome = codeOf(take(consumer, 1));
  await scene.wait(500);
  expect(turns.mock.calls.length).toBeLessThan(50);
  turns.mockRestore();
  consumer.resume();
  expect(await outcome).toBe('OFFSET_OUT_OF_RANGE');
});
