import { startCluster } from '@moldau/testing';
import { describe, expect, test } from 'vitest';
import { eventually, expectNumbers, TestWorker, told } from './rig.ts';

const paused = (name: string, config: object = {}) => ({
  name,
  config: { 'connector.class': 'Numbers', topic: name, ...config },
  initial_state: 'PAUSED',
});

describe.concurrent('group of workers', () => {
  test('a task moves to a new worker and back, and the other one never stops', async () => {
    await using cluster = await startCluster();
    await using first = await TestWorker.start(cluster.bootstrap);
    await first.put('move', { 'connector.class': 'Numbers', topic: 'move', parts: 2, 'tasks.max': 5 });
    await first.offsets('move', { next: 10 }, { next: 10 });
    const before = told('move').length;
    {
      await using second = await TestWorker.start(cluster.bootstrap);
      await eventually(() => expect(told('move').slice(before)).toContain('start 1'));
      await eventually(async () =>
        expect(await first.tasks('move', 'RUNNING', 'RUNNING')).toMatchObject([
          { worker_id: first.id },
          { worker_id: second.id },
        ]),
      );
    }
    const moves = () =>
      told('move')
        .filter((event) => !event.startsWith('committed'))
        .slice(2);
    await eventually(() => expect(moves()).toEqual(['stop 1', 'start 1', 'stop 1', 'start 1']));
    await expectNumbers(cluster.client(), 'move', { parts: 2 });
  });

  test('one of concurrent creations wins, no concurrent change is lost, and each worker sees a write at once', async () => {
    await using cluster = await startCluster();
    await using first = await TestWorker.start(cluster.bootstrap);
    await using second = await TestWorker.start(cluster.bootstrap);
    const rigs = [first, second, first, second, first, second];
    const created = await Promise.all(
      rigs.map((rig, count) => rig.call('POST', '/connectors', paused('race', { count }))),
    );
    expect(created.map(({ status }) => status).sort()).toEqual([201, 409, 409, 409, 409, 409]);
    await Promise.all(rigs.map((rig, index) => rig.call('PATCH', '/connectors/race/config', { [`x${index}`]: 'set' })));
    const expected = {
      ...created.find(({ status }) => status === 201)?.body.config,
      ...Object.fromEntries(rigs.map((_, index) => [`x${index}`, 'set'])),
    };
    expect(await first.get('/connectors/race/config')).toEqual(expected);
    await using late = await TestWorker.start(cluster.bootstrap);
    expect(await late.get('/connectors/race/config')).toEqual(expected);
    await second.call('DELETE', '/connectors/race');
    expect(await late.get('/connectors')).toEqual([]);

    expect((await first.call('PUT', '/admin/loggers/root?scope=cluster', { level: 'warn' })).status).toBe(204);
    await eventually(async () => expect(await late.get('/admin/loggers/root')).toMatchObject({ level: 'WARN' }));
  });

  test('a worker that has lost its group stops its tasks, and starts them when the cluster is back', async () => {
    await using cluster = await startCluster({ settings: { 'group.min.session.timeout.ms': 1_000 } });
    await using rig = await TestWorker.start(cluster.bootstrap, { sessionTimeoutMs: 3_000 });
    await rig.put('lost', { 'connector.class': 'Numbers', topic: 'lost' });
    await eventually(() => expect(told('lost')).toContain('committed 0'));
    await cluster.kill(1);
    await eventually(() => expect(told('lost').at(-1)).toBe('stop 0'));
    expect(await rig.call('GET', '/health')).toMatchObject({ status: 500, body: { status: 'unhealthy' } });
    await cluster.start(1);
    await eventually(() => expect(told('lost').at(-1)).toBe('start 0'));
    await rig.tasks('lost', 'RUNNING');
  });
});
