/** What the chart's operator does while pods fail or the quorum is lost. Each test can run alone. */
import { renameSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { eventually, WAIT_SECONDS } from './cluster/eventually.ts';
import { BROKERS, BUDGET_SAYS_NO, CHANGED, detachVolume, evict, expectReplicasOn, volumeOf } from './node-pods.ts';
import { LOCKED, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';
import { useTrials } from './trial.ts';

const { fresh } = useTrials(useCluster(6));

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
    // Until each new start has crashed it might be catching up, and the budget is closed. A drain asks again too.
    await vi.waitFor(() => evict(release, 'moldau-broker-3'), { interval: 5_000, timeout: WAIT_SECONDS * 1_000 });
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
