/** Changes that the chart's operator carries out or refuses, under load and without a command. Each test can run alone. */
import { renameSync } from 'node:fs';
import { expect, test } from 'vitest';
import { eventually } from './cluster/eventually.ts';
import { BROKERS, detachVolume, evict, expectReplicasOn, volumeOf } from './node-pods.ts';
import { LOCKED, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';
import { plainApply } from './tools.ts';
import { useTrials } from './trial.ts';

const { fresh } = useTrials(useCluster(6));
const CHANGED = { env: [{ name: 'CHANGED', value: 'true' }] };
const BUDGET_SAYS_NO = "violate the pod's disruption budget";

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

test('bad template: it stops after one pod, helm --wait fails, and held pods keep the last good one', async () => {
  const { release, underLoad, upgrade } = await fresh({});
  const version = await release.cluster.load();
  const waitFor = (brokers: object, timeout: string) =>
    release.helm('upgrade', '--wait', timeout, ...release.chartArguments(version, [LOCKED, { brokers }]));
  const wrong = { settings: { 'num.io.treads': 4 } };
  const before = (await release.processes()).slice(0, 3);
  await underLoad('a wrong setting, and its repair', async () => {
    await expect(waitFor(wrong, '--timeout=45s')).rejects.toThrow('moldau-operator');
    await release.untilStatus('message', /^moldau-broker-2 fails/);
    expect((await release.processes()).slice(0, 2)).toEqual(before.slice(0, 2));
    await waitFor(CHANGED, TIMEOUT);
    expect((await release.processes()).filter((one) => before.includes(one))).toEqual([]);
  });
  await underLoad('deletion of a pod that is held back', async () => {
    await upgrade({ brokers: { ...wrong, updatePartition: 1000 } });
    await release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT);
  });
  expect(JSON.stringify((await release.pod('moldau-broker-0')).spec)).toContain('CHANGED');
});

test('some pods held: the others wait for a broker that is down, and a deleted one keeps its template', async () => {
  const { release, load, underLoad, upgrade } = await fresh({});
  const valueIn = async (pod: string) => /template-\d/.exec(JSON.stringify((await release.pod(pod)).spec))?.[0];
  const change = (value: string, updatePartition: number) =>
    upgrade({ brokers: { updatePartition, env: [{ name: 'CHANGED', value }] } });
  // After a rollout by the operator, Kubernetes still takes the template of the install for the current one.
  await underLoad('a new template for all brokers', () => change('template-1', 0));
  const before = (await release.processes()).slice(1, 3);
  await underLoad('a new template for the last broker, while the first is down', async () => {
    const attach = await detachVolume(release, 'moldau-broker-0');
    const watch = async (): Promise<void> => {
      await release.untilStatus('message', /^Kubernetes must not replace pods of moldau-broker yet/);
      await load.progress();
      expect((await release.processes()).slice(1, 3)).toEqual(before);
      expect((await release.pod('moldau-broker-2')).metadata.deletionTimestamp).toBeUndefined();
      attach();
      await evict(release, 'moldau-broker-0');
    };
    await Promise.all([change('template-2', 2), watch()]);
  });
  await underLoad('deletion of a held broker', () => release.kubectl('delete', 'pod', 'moldau-broker-1', TIMEOUT));
  expect(await Promise.all(BROKERS.map(valueIn))).toEqual(['template-1', 'template-1', 'template-2']);
});

test('no quorum: a new template repairs controllers that all fail', async () => {
  const { release, load, upgrade } = await fresh({ stopWaitSeconds: 0 });
  await load.during(() => load.progress());
  await upgrade({ controllers: { settings: { 'num.io.treads': 4 } } });
  await release.kubectl('delete', 'pods', '--selector=app.kubernetes.io/component=controller', TIMEOUT);
  await release.untilStatus('message', /the cluster does not answer/);
  await upgrade();
  await release.settle();
  const whole = { violations: [], failures: [] };
  expect(await load.during(() => load.progress())).toMatchObject({ ours: whole, librdkafka: whole });
});

test('lost quorum: the last voter is not evicted, and one command recovers from the loss of all their claims', async () => {
  const { release, load } = await fresh({ stopWaitSeconds: 0 });
  const rounds = await load.during(async () => {
    await Promise.all([0, 1].map((each) => detachVolume(release, `moldau-controller-${each}`)));
    await release.kubectl('wait', 'pod/moldau-controller-2', '--for=condition=Ready=false', TIMEOUT);
    await release.untilStatus('evictions', /no controller may be evicted: the cluster does not answer/);
    await expect(evict(release, 'moldau-controller-2')).rejects.toThrow(BUDGET_SAYS_NO);
    await release.kubectl('delete', 'pvc,pods', '--selector=app.kubernetes.io/component=controller', TIMEOUT);
    await eventually('a broker refuses', async () => (await release.moldau('why')).includes('refuses the quorum'));
    await release.kubectl('wait', 'statefulset/moldau-controller', '--for=jsonpath={.status.readyReplicas}=3', TIMEOUT);
    await release.untilStatus('message', /the cluster does not answer/);
    await expect.soft(release.moldau('why')).resolves.toContain('quorum recover');
    await release.kubectl('wait', 'pods', ...BROKERS, '--for=condition=Ready', TIMEOUT);
    const recover = 'moldau cluster quorum recover --config /etc/moldau/pod/node.properties --yes';
    await release.kubectl('exec', 'moldau-broker-0', '--', ...recover.split(' '));
    await release.settle();
  });
  const whole = { violations: [], failures: [] };
  expect(rounds).toMatchObject({ ours: whole, librdkafka: whole });
});

test('broker that crashes for good: only it can be evicted, and a rollout passes it once its replicas are rebuilt', async () => {
  const { release, load, upgrade } = await fresh({ brokers: { replicas: 4 } });
  const others = (await release.processes()).slice(0, 3);
  const rounds = await load.during(async () => {
    await expectReplicasOn(release, 3);
    const folder = await volumeOf(release, 'moldau-broker-3');
    renameSync(`${folder}/log`, `${folder}/lost`);
    await release.kubectl('delete', 'pod', 'moldau-broker-3', TIMEOUT);
    await release.untilStatus('evictions', /no broker may be evicted except moldau-broker-3/);
    await expect(evict(release, 'moldau-broker-0')).rejects.toThrow(BUDGET_SAYS_NO);
    await evict(release, 'moldau-broker-3');
    await release.moldau('cluster', 'config', 'set', 'auto.repair.delay.ms=10000');
    await release.untilStatus('evictions', /no budget is held/);
    await upgrade({ brokers: CHANGED });
    await eventually(
      'the others are replaced',
      async () => !(await release.processes()).some((one) => others.includes(one)),
    );
    await release.untilStatus('message', /^moldau-broker-3 fails/);
  });
  const whole = { violations: [], failures: [] };
  expect(rounds).toMatchObject({ ours: whole, librdkafka: whole });
});
