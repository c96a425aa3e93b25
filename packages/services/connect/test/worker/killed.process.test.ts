import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { eventually, expectNumbers, TestWorker, told } from './rig.ts';

test('group of workers: each record is written once while a worker freezes, returns and is killed', async () => {
  await using cluster = await startCluster({ settings: { 'group.min.session.timeout.ms': 1_000 } });
  const child = spawn(process.execPath, [path.join(import.meta.dirname, '../worker-run.ts'), ...cluster.bootstrap], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const victim = new URL(String(await once(child.stdout, 'data'))).host;
  await using rig = await TestWorker.start(cluster.bootstrap);
  const config = {
    'connector.class': 'Numbers',
    topic: 'n',
    parts: 2,
    'tasks.max': 2,
    count: 1e9,
    batch: 20,
    'pause.ms': 20,
  };
  await rig.put('n', { ...config, 'value.converter': 'StringConverter' });
  const positions = async (): Promise<number[]> =>
    (await rig.get('/connectors/n/offsets')).offsets.map(({ offset }: { offset: { next: number } }) => offset.next);
  /** Waits until these workers have the tasks, and both tasks commit. */
  const runOn = async (...workers: string[]): Promise<void> => {
    await eventually(async () => {
      const tasks = await rig.tasks('n', 'RUNNING', 'RUNNING');
      expect(tasks.map(({ worker_id }) => worker_id).sort()).toEqual(workers.sort());
    });
    const before = await positions();
    await eventually(async () =>
      expect((await positions()).filter((next, at) => next > (before[at] ?? 0))).toHaveLength(2),
    );
  };

  await runOn(rig.id, victim);
  child.kill('SIGSTOP');
  await runOn(rig.id, rig.id);
  child.kill('SIGCONT');
  await runOn(rig.id, victim);
  const stays = (await rig.tasks('n', 'RUNNING', 'RUNNING')).find(({ worker_id }) => worker_id === rig.id)?.id;
  const startsOfStaying = (): number => told('n').filter((event) => event === `start ${stays}`).length;
  const starts = startsOfStaying();
  child.kill('SIGKILL');
  await runOn(rig.id, rig.id);
  expect([starts > 0, startsOfStaying()]).toEqual([true, starts]);

  const count = Math.max(...(await positions())) + 20_000;
  await rig.call('PATCH', '/connectors/n/config', { 'tasks.max': 1, count, 'pause.ms': 0 });
  await rig.offsets('n', { next: count }, { next: count });
  await expectNumbers(cluster.client(), 'n', { parts: 2, count });
});
