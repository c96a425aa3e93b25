import { ApiService, ClusterProblem } from '@moldau/proto';
import { expect, test } from 'vitest';
import { Collector } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

function withoutQuorum(): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.unreachablePath = ApiService.describeQuorum.path;
  cluster.problems = [ClusterProblem.create({ kind: 'no-active-controller', summary: 'no controller is active' })];
  return cluster;
}

test('health: succeeds if the quorum returns within a given timeout', async () => {
  const cluster = withoutQuorum();
  const err = new Collector();
  const running = cluster.run(['cluster', 'health', '--timeout', '6s'], { err });
  await expect.poll(() => err.text, { timeout: 6_000 }).toContain('waiting for up to 6s: no controller is active');
  cluster.unreachablePath = undefined;
  cluster.problems = [];
  expect((await running).code).toBe(0);
}, 20_000);

test('health: shows the outage when a given timeout has passed', async () => {
  const startMs = performance.now();
  const { code, out } = await withoutQuorum().run(['cluster', 'health', '--timeout', '4s']);
  // The client gives up when its next back-off, of about 500 ms, would pass the deadline.
  expect(performance.now() - startMs).toBeGreaterThan(3_000);
  expect([code, out]).toEqual([3, expect.stringMatching(/^controllers +no controller is active.* NO$/m)]);
});

test('broker list: shows no states that a broker has only stored', async () => {
  const cluster = new ScriptedCluster();
  cluster.isUnconfirmed = true;
  expect(await cluster.run(['broker', 'list'])).toMatchObject({
    code: 5,
    out: '',
    err: expect.stringContaining('why'),
  });
});
