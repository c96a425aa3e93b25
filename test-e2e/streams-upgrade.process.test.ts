import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { createClient } from '@moldau/client';
import { int64, string, topic, windowed } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { required, withPrograms } from './support/installed.ts';
import { installOld, LEVEL_9_COMMIT } from './support/old-version.ts';
import { until } from './support/until.ts';
import { Running } from './support/user-program.ts';

const ORDERS = topic('orders', string(), string(), { partitions: 2 });
const TOTALS = topic('totals', windowed(string(), '1m'), int64());
const USERS = [...'abcdefgh'];
const NEW_PROGRAM = path.join(import.meta.dirname, 'streams-upgrade/instance.ts');

test('streams: old and new instances share an application, and each window is emitted once and whole', async (context) => {
  const old = await installOld(LEVEL_9_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_9_COMMIT} cannot be installed: ${old.missing}`);
  // There the same program imports the old packages.
  const oldTests = { folder: path.join(old.folder, 'test-e2e') };
  const copied = required(await withPrograms(oldTests, { 'instance.ts': readFileSync(NEW_PROGRAM, 'utf8') }));
  const oldProgram = path.join(copied, 'instance.ts');
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-streams-upgrade-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const cluster = await startCluster({ topics: [ORDERS, TOTALS] });
  onTestFinished(() => cluster.close());
  await using client = createClient({ bootstrap: cluster.bootstrap });
  const producer = client.producer();
  const firstMs = (Math.floor(Date.now() / 60_000) - 60) * 60_000;

  const start = (program: string, directory: string): Running => {
    const instance = new Running(process.execPath, [program, cluster.bootstrap.join(), path.join(data, directory)]);
    onTestFinished(() => instance.stop());
    return instance;
  };
  /** Sends an order of each user to each partition for each minute, and waits until they are processed. */
  const order = async (...minutes: number[]): Promise<void> => {
    for (const partition of [0, 1])
      for (const minute of minutes)
        for (const value of USERS) producer.enqueue(ORDERS, { value, partition, timestamp: firstMs + minute * 60_000 });
    await producer.flush();
    await until('the group has no lag', async () => {
      const { partitions } = await client.admin().describeGroup('shop');
      return partitions.length === 4 && partitions.every(({ lag }) => lag === 0n);
    });
  };
  const totals = async (): Promise<string[]> => {
    await using consumer = client.consumer({ assignments: [{ topic: TOTALS, from: 'earliest' }], until: 'end' });
    const lines: string[] = [];
    for await (const { key, value } of consumer) lines.push(`${key?.startMs} ${key?.key} ${value}`);
    return lines.sort();
  };
  const closed = (count: number): Promise<void> =>
    expect
      .poll(totals, { timeout: 30_000 })
      .toEqual(
        Array.from({ length: count }, (_, minute) =>
          USERS.map((user) => `${firstMs + minute * 60_000} ${user} 4`),
        ).flat(),
      );

  // Each window gets its orders in two halves, so an open one passes from version to version.
  const first = start(oldProgram, 'one');
  await first.says(/running 4/);
  await order(0);
  const second = start(NEW_PROGRAM, 'two');
  await until('both have two tasks', () => [first, second].every(({ output }) => output.endsWith('running 2\n')));
  // One after the other, because the old version drops a backlog.
  for (const minute of [0, 1, 1, 2]) await order(minute);
  await closed(2);

  await first.stop();
  const third = start(NEW_PROGRAM, 'one');
  await third.says(/running 2/);
  await order(2, 3, 3, 4, 4, 5);
  await closed(5);
  expect(await first.ended).toBe(0);
  expect(second.output + third.output).not.toMatch(/state_discarded|state_unreadable|records_dropped/);
});
