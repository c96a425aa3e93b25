import { expect, test } from 'vitest';
import { CHECKPOINT_FILE_NAME, decodeCheckpoint, encodeCheckpoint } from '../src/directory/checkpoint-file.ts';
import { readRedundantFile, replaceRedundantFile } from '../src/redundant-file.ts';
import { appended, batchOf, LogWorld, PATH, readAll, SMALL_LOG, TOPIC } from './log-world.ts';

/** Rewrites the checkpoint of a closed directory as if this many logs had been created in it. */
async function setLogsCreated(world: LogWorld, nextLogNumber: number): Promise<void> {
  const ports = world.ports();
  const target = { directory: PATH, name: CHECKPOINT_FILE_NAME };
  const { file } = await world.settle(readRedundantFile(ports, target, 'checkpoint'));
  if (file.kind !== 'valid') throw new Error('the checkpoint cannot be read');
  const checkpoint = { ...decodeCheckpoint(file.payload), nextLogNumber };
  const payload = encodeCheckpoint(checkpoint, ports.clock.wallMs());
  await world.settle(replaceRedundantFile(ports, target, 'checkpoint', payload));
  world.kill();
}

test('log numbers: a directory that has used them up creates no log, and keeps those that it has', async () => {
  const world = new LogWorld(1);
  let directory = await world.open();
  const create = async (partition: number): Promise<void> => {
    const log = await world.settle(directory.create({ topicId: TOPIC, partition, incarnation: 1, config: SMALL_LOG }));
    log.beginEpoch(0);
    appended(log, batchOf([`of ${partition}`]));
    await world.pass(100);
  };
  await create(0);
  await world.settle(directory.close({ clean: true }));
  world.kill();
  await setLogsCreated(world, 2 ** 32 - 2);

  directory = await world.open();
  await create(1);
  await expect(create(2)).rejects.toMatchObject({ name: 'DiskError', message: expect.stringContaining('replace') });
  expect(directory.isOffline).toBe(true);
  world.crash();

  const values: string[] = [];
  for (const log of (await world.open()).logs()) values.push(...(await readAll(world, log)).map(({ value }) => value));
  expect(values.sort()).toEqual(['of 0', 'of 1']);
});
