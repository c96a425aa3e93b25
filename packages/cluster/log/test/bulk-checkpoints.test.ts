import type { Disk } from '@moldau/base';
import { expect, test } from 'vitest';
import { appended, batchOf, LogWorld, SMALL, SMALL_LOG, TOPIC, watched } from './log-world.ts';

const MIB = 1024 * 1024;
const VALUE = 'x'.repeat(MIB);

test.each([
  { what: 'large appends make no checkpoint due', appends: 12, limits: {}, further: 0 },
  { what: 'appends below the size of direct writes do', appends: 12, limits: { directBytesMin: 2 * MIB }, further: 1 },
  { what: 'large appends do if the journal gets long', appends: 40, limits: {}, further: 1 },
  {
    what: 'large appends do if they fill the memory',
    appends: 12,
    limits: { unwrittenBytesMax: 40 * MIB },
    further: 1,
  },
])('during a checkpoint, $what', async ({ appends, limits, further }) => {
  const world = new LogWorld('bulk');
  world.config = { ...SMALL, checkpointBytes: 10 * MIB, sharedLogBytesMax: 0, ...limits };
  let gate: PromiseWithResolvers<void> | undefined;
  let count = 0;
  world.watchDisk = (disk): Disk =>
    watched(disk, {
      open: async (path, options) => {
        if (gate !== undefined && path.endsWith('/checkpoint.new')) {
          count++;
          await gate.promise;
        }
        return await disk.open(path, options);
      },
    });
  const directory = await world.open();
  const config = { ...SMALL_LOG, segmentBytesMax: 100 * MIB };
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(0);
  appended(log, batchOf(['first']));

  gate = Promise.withResolvers();
  const checkpoint = directory.moveToStray([]);
  await world.pass(500);
  expect(count).toBe(1);
  for (let i = 0; i < appends; i++) {
    appended(log, batchOf([VALUE]));
    await world.pass(100);
    expect(log.flushedEnd).toBe(log.endOffset);
  }
  gate.resolve();
  await world.settle(checkpoint);
  await world.pass(2_000);
  expect(count).toBe(1 + further);
});
