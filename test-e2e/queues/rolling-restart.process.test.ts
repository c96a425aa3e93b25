import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { killOnExit } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';
import { COMPUTING_MS, type PayoutKind, payouts } from './payouts.ts';

const ATTEMPTS: Record<PayoutKind, number> = { short: 1, long: 1, computing: 1, flaky: 3, hopeless: 5 };
const STEADY: readonly PayoutKind[] = ['short', 'flaky', 'short', 'hopeless', 'short'];
const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];
const POLL = { pollMs: 200 };

/** Resolves when the worker is ready, with a function that stops it gracefully. */
async function startWorker({ local, data }: TestCluster): Promise<() => Promise<void>> {
  const child = fork(path.join(import.meta.dirname, 'payout-worker.ts'), [local.bootstrap.join(), data], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  killOnExit(child);
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = once(child, 'close');
  let log = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  expect((await Promise.race([once(child, 'message'), ended]))[0], log).toBe('ready');
  return async () => {
    child.kill('SIGTERM');
    expect(await ended, log).toEqual([0, null]);
    expect(log).not.toMatch(/job_lost|unconfirmed/);
  };
}

test('queues: in a rolling restart of brokers and workers, no job starts twice except by its retries', async () => {
  const cluster = await TestCluster.start({ brokers: 3 });
  onTestFinished(() => cluster.close());
  const { local, client, data } = cluster;
  const queue = client.queue(payouts);
  writeFileSync(path.join(data, 'attempts'), '');
  const noted = (): string[] => readFileSync(path.join(data, 'attempts'), 'utf8').split('\n');
  const untilNoted = (line: string): Promise<void> => until(line, () => noted().includes(line), POLL);
  const sent: { readonly id: string; readonly key: string; readonly kind: PayoutKind }[] = [];
  const send = async (key: string, kind: PayoutKind): Promise<string> => {
    const id = `${key}.${sent.length}`;
    sent.push({ id, key, kind });
    await queue.send(kind, { key, id });
    return id;
  };
  const untilAllDone = () => {
    const failed = sent.filter(({ kind }) => kind === 'hopeless').length;
    return expect
      .poll(() => queue.counts(), { timeout: 60_000 })
      .toMatchObject({ waiting: 0, delayed: 0, running: 0, failed });
  };
  const stops = await Promise.all([startWorker(cluster), startWorker(cluster)]);

  let isRestarting = true;
  const keepBusy = async (key: string): Promise<void> => {
    while (isRestarting) {
      const [id] = await Promise.all(STEADY.map((kind) => send(key, kind)));
      await untilNoted(`${id} ends`);
    }
  };
  const restartEach = async (): Promise<void> => {
    for (const { name, id: nodeId } of local.plan.filter(({ role }) => role === 'broker')) {
      const long = await Promise.all(KEYS.map((key) => send(`long-${key}`, 'long')));
      await Promise.all(KEYS.map((key) => send(`long-${key}`, 'short')));
      for (const id of long) await untilNoted(`${id} starts 1`);
      // The oldest worker finishes its long jobs under other leaders.
      const stopped = stops.shift()?.();
      expect(await client.admin().mayStop(nodeId, { wait: true, timeoutMs: 120_000 })).toMatchObject({ allowed: true });
      await local.stop(name);
      local.start(name);
      stops.push(await startWorker(cluster));
      await local.untilReady();
      for (const id of long) writeFileSync(path.join(data, id), '');
      await stopped;
    }
  };
  const restarting = restartEach().finally(() => {
    isRestarting = false;
  });
  await Promise.all([restarting, ...KEYS.map(keepBusy)]);
  await untilAllDone();

  const lock = { setting: 'share.record.lock.duration.ms', value: `${COMPUTING_MS / 2}` };
  await client.admin().alterConfigs([{ type: 'group', name: payouts.name, ...lock }]);
  await Promise.all(['a', 'b', 'c'].map((key) => send(key, 'computing')));
  await untilAllDone();
  await Promise.all(stops.map((stop) => stop()));

  for (const key of new Set(sent.map((job) => job.key))) {
    const jobs = sent.filter((job) => job.key === key);
    const expected = jobs.flatMap(({ id, kind }) =>
      Array.from({ length: ATTEMPTS[kind] }, (_, index) => [`${id} starts ${index + 1}`, `${id} ends`]).flat(),
    );
    expect(noted().filter((line) => line.startsWith(`${key}.`))).toEqual(expected);
  }
}, 600_000);
