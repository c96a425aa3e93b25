/** Changes that the chart's operator carries out or refuses, under load and without a command. Each test can run alone. */
import { expect, test } from 'vitest';
import { BUDGET_SAYS_NO, detachVolume, evict, expectReplicasOn } from './node-pods.ts';
import { LOCKED, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';
import { plainApply } from './tools.ts';
import { useTrials } from './trial.ts';

const { fresh } = useTrials(useCluster(6));

test('new machines: each is drained in turn, and returns with empty disks', async () => {
  const { release, underLoad } = await fresh({});
  const { cluster } = release;
  const voters = async (): Promise<string[]> =>
    (await release.list<{ role: string; directoryId: string }>('cluster', 'quorum')).flatMap(({ role, directoryId }) =>
      role === 'observer' ? [] : directoryId,
    );
  const before = await voters();
  await underLoad('every machine replaced, with empty disks', async () => {
    // Only the budgets set the pace.
    for (const machine of cluster.machines) {
      await release.kubectl('drain', machine.name, '--ignore-daemonsets', '--delete-emptydir-data', TIMEOUT);
      await cluster.powerOff([machine]);
      cluster.emptyDisks(machine);
      await cluster.powerOn([machine]);
      await release.kubectl('uncordon', machine.name);
    }
  });
  expect((await voters()).map((id) => before.includes(id))).toEqual([false, false, false]);
});

test('without ordered hooks: brokers that were removed too early return, are emptied, and leave', async () => {
  const { release, underLoad, upgrade } = await fresh({ brokers: { replicas: 5 } }, { tool: plainApply });
  await underLoad('`kubectl apply`: from 5 to 4 brokers', async () => {
    await expectReplicasOn(release, 4);
    await release.kubectl('delete', 'job/moldau-provision');
    await upgrade({ brokers: { replicas: 4 } });
  });
  expect(await release.list('broker', 'list')).toHaveLength(4);
  expect(await release.kubectl('describe', 'configmap/moldau-status')).toContain('scaling moldau-broker to 5');
});

test('refusals: too few brokers, fewer voters and a class that cannot expand change nothing', async () => {
  const { release, underLoad, upgrade } = await fresh({ zones: { minimum: 0 } });
  const before = await release.processes();
  const allowExpansion = (allowVolumeExpansion: boolean) =>
    release.kubectl('patch', 'storageclass/local', `--patch=${JSON.stringify({ allowVolumeExpansion })}`);
  await underLoad('refused changes', async () => {
    await expect(upgrade({ brokers: { replicas: 2 } })).rejects.toThrow('has 3 replicas, and only 2');
    await expect(upgrade({ controllers: { replicas: 1 } })).rejects.toThrow('controllers.confirmScaleIn=1');
    await expect(upgrade({ tls: { source: 'cert-manager' } })).rejects.toThrow('has no cert-manager');
    await allowExpansion(false);
    try {
      await expect(upgrade({ brokers: { storage: { size: '200Gi' } } })).rejects.toThrow('must support resize');
    } finally {
      await allowExpansion(true);
    }
  });
  expect(await release.processes()).toEqual(before);
  const chart = release.chartArguments(await release.cluster.load(), [
    LOCKED,
    { zones: { minimum: 0 }, brokers: { replicas: 2 } },
  ]);
  await underLoad('too few brokers without the hook, and a change after it', async () => {
    await release.helm('upgrade', '--no-hooks', ...chart);
    await release.untilStatus('message', /has 3 replicas, and only 2/);
    // The operator has set the count, and helm must be able to change it all the same.
    await upgrade({ brokers: { replicas: 4 } });
  });
});

test('withdrawal: a scale-in waits for a broker that is down, and a rollback undoes it', async () => {
  const { release, underLoad } = await fresh({ brokers: { replicas: 4 } });
  const chart = release.chartArguments(await release.cluster.load(), [LOCKED]);
  const isCordoned = async (): Promise<boolean> =>
    (await release.list<{ cordoned: boolean }>('broker', 'list')).some(({ cordoned }) => cordoned);
  const before = (await release.processes()).slice(1);
  await underLoad('a scale-in that is withdrawn', async () => {
    const attach = await detachVolume(release, 'moldau-broker-0');
    await expect(release.helm('upgrade', '--timeout=30s', ...chart)).rejects.toThrow('pre-upgrade hooks failed');
    expect(await isCordoned()).toBe(true);
    await release.helm('rollback', 'moldau', '1', TIMEOUT);
    attach();
    await evict(release, 'moldau-broker-0');
  });
  expect(await isCordoned()).toBe(false);
  expect((await release.processes()).slice(1)).toEqual(before);
});

test('operator down: the cluster runs on, a change waits, and a held budget stays held', async () => {
  const { release, load, underLoad } = await fresh({});
  const scale = (count: number) => release.kubectl('scale', 'deployment/moldau-operator', `--replicas=${count}`);
  const before = (await release.processes()).slice(1, 3);
  await underLoad('`kubectl rollout restart` while the operator is down', async () => {
    const attach = await detachVolume(release, 'moldau-broker-0');
    await release.untilStatus('evictions', /no broker may be evicted/);
    await scale(0);
    await release.kubectl('wait', 'pod', '--for=delete', '--selector=app.kubernetes.io/component=operator', TIMEOUT);
    await release.kubectl('rollout', 'restart', 'statefulset/moldau-broker');
    attach();
    await evict(release, 'moldau-broker-0');
    await release.kubectl('wait', 'statefulset/moldau-broker', '--for=jsonpath={.status.availableReplicas}=3', TIMEOUT);
    await load.progress();
    await expect(evict(release, 'moldau-broker-1')).rejects.toThrow(BUDGET_SAYS_NO);
    expect((await release.processes()).slice(1, 3)).toEqual(before);
    await scale(2);
  });
  expect((await release.processes()).filter((one) => before.includes(one))).toEqual([]);
});
