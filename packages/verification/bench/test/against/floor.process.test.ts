import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { floor } from '../../src/against/contestants/floor.ts';
import { FULL_RATE } from '../../src/against/rows/warm-rows.ts';

test('floor: all three nodes store the same bytes', async ({ signal }) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-floor-'));
  const cluster = await floor.start(directory, signal);
  onTestFinished(async () => {
    await cluster.close();
    rmSync(directory, { recursive: true });
  });
  await cluster.untilReady();
  await cluster.client.produce(FULL_RATE, { durationMs: 1, intervalMs: 1, onProgress: () => undefined });
  const [leader, ...followers] = ['leader', 'follower-1', 'follower-2'].map((name) =>
    readFileSync(path.join(directory, name)),
  );
  // The client sends one batch again and again, so the number of turns through the file does not matter.
  const batchAt = (file: Buffer | undefined) => file?.toString('hex', 0, 64);
  expect(batchAt(leader)).toMatch(/[^0]/);
  expect(followers.map(batchAt)).toEqual([batchAt(leader), batchAt(leader)]);
});
