import { recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { hosted } from '../src/partition/replica-log.ts';
import { createLog, reopen } from './compaction/compaction-world.ts';
import { appended, batchOf, LogWorld, SMALL_LOG, TOPIC } from './log-world.ts';

test('truncation: producers are remembered although the log start has passed the last state file', async () => {
  const world = new LogWorld(1);
  const directory = await world.open();
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config: SMALL_LOG }));
  log.beginEpoch(0);
  const send = (producerId: number, ...sequences: number[]): string[] =>
    sequences.map((baseSequence) => {
      return log.appendAsLeader(recordBatches(batchOf(['a'], { producerId, baseSequence })), log.epochs.latest).kind;
    });
  const [farAhead, deleted, inFlight, unseen] = [1, 2, 3, 4];
  for (const producerId of [farAhead, deleted, inFlight]) send(producerId, 0, 1);
  log.setHighWatermark(6);
  log.advanceStartOffset(6);
  send(farAhead, 2, 3, 4, 5, 6, 7, 8);
  send(inFlight, 2, 3, 4, 5, 6);
  send(unseen, 0, 1);
  await world.settle(log.truncateTo(6));
  log.beginEpoch(1);
  expect(send(deleted, 1, 3, 2)).toEqual(['duplicate', 'rejected', 'appended']);
  expect(send(inFlight, 3, 1, 2)).toEqual(['rejected', 'duplicate', 'appended']);
  expect(send(unseen, 1, 0)).toEqual(['rejected', 'appended']);
  expect(send(farAhead, 2)).toEqual(['appended']);
});

test.each([0, 60_000])('truncation: they are also remembered after crashes %i ms later', async (laterMs) => {
  const world = new LogWorld(2);
  const log = await createLog(world, await world.open(), SMALL_LOG);
  const batch = (producerId: number): Uint8Array => batchOf(['x'.repeat(1_000)], { producerId });
  for (const producerId of [1, 2, 3]) appended(log, batch(producerId));
  log.setHighWatermark(2);
  log.advanceStartOffset(1);
  hosted(log).writer.askForState();
  await world.pass(60_000);
  await world.settle(log.truncateTo(2));
  await world.pass(laterMs);
  world.kill();
  await reopen(world, SMALL_LOG);
  await world.pass(60_000);
  world.kill();
  const [, again] = await reopen(world, SMALL_LOG);
  const send = (producerId: number): string => again.appendAsLeader(recordBatches(batch(producerId)), 1).kind;
  expect([1, 2, 3].map(send)).toEqual(['duplicate', 'duplicate', 'appended']);
});

test.each(['deletion', 'truncation'])(
  'producers: they outlast a crash at any step of the checkpoint after a %s',
  async (change) => {
    for (let [events, isDone] = [1, false]; !isDone; events++) {
      const world = new LogWorld(3);
      world.hasSharedFile = true;
      world.config = { ...world.config, checkpointBytes: 1e6, tailBytesMax: 0, sharedLogBytesMax: 100 };
      const directory = await world.open();
      const log = await createLog(world, directory, SMALL_LOG);
      const batch = (producerId: number): Uint8Array => batchOf(['x'.repeat(1_000)], { producerId });
      for (let producerId = 1; producerId < 30; producerId++) appended(log, batch(producerId));
      log.setHighWatermark(2);
      await world.settle(directory.checkpoint());
      log.advanceStartOffset(1);
      if (change === 'truncation') {
        await world.settle(directory.checkpoint());
        log.truncateTo(28).catch(() => undefined);
        await world.scheduler.run({ until: () => log.endOffset === 28 });
      }
      directory.checkpoint().then(
        () => {
          isDone = true;
        },
        () => undefined,
      );
      await world.scheduler.run({ eventsMax: events, until: () => isDone });
      world.kill();
      const [, again] = await reopen(world, SMALL_LOG);
      expect([events, again.appendAsLeader(recordBatches(batch(1)), 1).kind]).toEqual([events, 'duplicate']);
    }
  },
);
