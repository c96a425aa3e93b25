import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { present } from '@moldau/base';
import { createClient } from '@moldau/client';
import { LocalCluster } from '@moldau/local-cluster';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../../deploy/chart/operator/cluster.mts';

test('operator calls: a look has the level in force while a controller is silent', { timeout: 120_000 }, async () => {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-operator-'));
  const nodes = await LocalCluster.start({ data, brokers: 1, controllers: 3, port: 0, restart: false });
  onTestFinished(async () => {
    await nodes.killAll();
    rmSync(data, { recursive: true });
  });
  await nodes.untilReady(nodes.plan.map(({ name }) => name));
  await using client = createClient({ bootstrap: nodes.bootstrap });
  const inForce = (await client.admin().describeFeatures()).levels[0]?.level;
  const { leaderId } = await client.admin().describeQuorum();
  const follower = nodes.nodes.find(({ plan }) => plan.role === 'controller' && plan.id !== leaderId);
  process.kill(present(follower?.pid, 'a controller that follows'), 'SIGSTOP');
  const cluster = new Cluster({ connect: () => client, command: () => Promise.reject(new Error('no command')) });
  expect((await cluster.look()).levels).toEqual({ inForce, supported: 0 });
});
