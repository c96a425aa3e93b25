import process from 'node:process';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { eventually, TestWorker } from './rig.ts';

const cluster = await startCluster();
const rig = await TestWorker.start(cluster.bootstrap, {
  taskMemoryBytesMax: 128 * 1024 * 1024,
  taskStopMsMax: 500,
  configProviders: { env: ['CONNECT_TEST_*'] },
});
afterAll(async () => {
  await rig.worker.close();
  await cluster.close();
});
process.env['CONNECT_TEST_SECRET'] = 'o/pen sesame';
// biome-ignore lint/suspicious/noTemplateCurlyInString: a reference to a provider
const faulty = (fault: string) => ({ 'connector.class': 'Faulty', fault, password: '${env:CONNECT_TEST_SECRET}' });

describe.concurrent('task thread', () => {
  test.for([
    ['throw', /no login.*Caused by: Error: \[hidden\] is wrong/s],
    ['uncaught', /SyntaxError.*\[hidden\]/],
    ['exit', /exit code 3/],
    ['heap', /more than 128 MiB of heap/],
    ['buffers', /more than 128 MiB of buffers/],
  ] as const)('the fault %s fails the task alone, without its password', async ([fault, trace]) => {
    await rig.put(fault, faulty(fault));
    expect((await rig.tasks(fault, 'FAILED'))[0]?.trace).toMatch(trace);
    if (fault === 'exit') {
      const fenced = await cluster.client().admin().describeTransaction('moldau-connect/exit-0/1');
      expect(fenced.producerEpoch).toBe(1);
    }
    expect((await rig.call('GET', '/health')).status).toBe(200);
    const own = rig.log.filter((line) => line.includes(`"connector":"${fault}"`));
    expect(own.join()).toContain('db://ann:[hidden]@host');
    expect(rig.log.join()).not.toContain('sesame');
  });

  test('a task that blocks its thread fails, and a restart runs it again', async () => {
    await using own = await TestWorker.start(cluster.bootstrap, { groupId: 'loop', taskBlockMsMax: 500 });
    await own.put('loop', { ...faulty('loop'), password: '' });
    expect((await own.tasks('loop', 'FAILED'))[0]?.trace).toContain('blocked for more than 500 ms');
    const restarted = await own.call('POST', '/connectors/loop/restart?includeTasks=true&onlyFailed=true');
    expect(restarted).toMatchObject({ status: 202, body: { tasks: [{ id: 0, state: 'RESTARTING' }] } });
    await own.tasks('loop', 'FAILED');
  });

  test('a task that ignores its signal is ended', async () => {
    await rig.put('deaf', faulty('deaf'));
    await rig.tasks('deaf', 'RUNNING');
    await rig.call('PUT', '/connectors/deaf/pause');
    await rig.tasks('deaf', 'PAUSED');
    expect(rig.log.join()).toMatch(/did not (stop|end) within 500 ms/);
  });

  test('a lost database shows in the status and the metrics while the task keeps trying', async () => {
    await rig.put('outage', { ...faulty('outage'), 'errors.retry.delay.max.ms': 50 });
    await eventually(async () => expect(await rig.metric('restarts_total', 'outage')).toBeGreaterThan(2));
    expect((await rig.tasks('outage', 'RESTARTING'))[0]?.trace).toContain('the database is gone');
    expect(await rig.get('/metrics')).toContain('task_state{connector="outage",task="0",state="restarting"} 1');
    await rig.call('DELETE', '/connectors/outage');
  });
});
