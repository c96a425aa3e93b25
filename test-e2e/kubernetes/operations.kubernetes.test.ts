/** What docs/guide/kubernetes*.md tell an operator to do, on six machines and under load. Each test can run alone. */
import { X509Certificate } from 'node:crypto';
import { renewCertificates } from '@moldau/cli/authority';
import { expect, test, vi } from 'vitest';
import { LEVEL_18_COMMIT } from '../support/old-version.ts';
import { absentControllers } from './absences.ts';
import { chaosTests, SIDECAR } from './chaos-tests.ts';
import { eventually, WAIT_SECONDS } from './cluster/eventually.ts';
import { BUDGET_SAYS_NO } from './node-pods.ts';
import { type Release, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';
import { useTrials } from './trial.ts';

const { fresh, shared } = useTrials(useCluster(6), SIDECAR);

test('install: each zone has a controller and a broker that knows it, and helm test passes', async () => {
  const { release, underLoad } = await shared();
  const zones = (await release.nodes()).map((pod) => release.zoneOf(pod));
  expect([zones.slice(0, 3).sort().join(''), zones.slice(3).sort().join('')]).toEqual(['abc', 'abc']);
  expect(await release.list('broker', 'list')).toMatchObject(zones.slice(0, 3).map((rack) => ({ rack })));
  await underLoad('`helm test`', async () => {
    expect(await release.helm('test', 'moldau', '--logs')).toContain('produced and consumed a record');
  });
});

test('one pod: a deleted broker is found again at its new address', async () => {
  const { release, underLoad } = await shared();
  const before = await release.pod('moldau-broker-0');
  await underLoad('deletion of a broker', () => release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT));
  expect((await release.pod('moldau-broker-0')).status.podIP).not.toBe(before.status.podIP);
});

test('all pods: deleted at once, they stop in turn, and the quorum is never lost', async () => {
  const { release, underLoad } = await shared();
  const [start, names] = [new Date(), (await release.nodes()).map(({ metadata }) => metadata.name)];
  await underLoad('deletion of all pods', () => release.kubectl('delete', 'pods', ...names, TIMEOUT));
  expect(absentControllers(release, start).sort()).toEqual([[1000], [1001], [1002]]);
  expect(await release.kubectl('get', 'events', '--field-selector=reason=FailedPreStopHook')).toBe('');
});

test('wrong setting: pods that updatePartition holds back do not get it, and a rollback repairs the other', async () => {
  const { release, underLoad, upgrade } = await shared();
  const wrong = (updatePartition: number) => ({ brokers: { updatePartition, settings: { 'num.io.treads': 4 } } });
  const revision = await release.revision();
  await underLoad('a wrong setting, held back and rolled back', async () => {
    await upgrade(wrong(1000));
    await release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT);
    await release.settle();
    await upgrade(wrong(2));
    await eventually('the last broker rejects the setting', () =>
      release.logs('moldau-broker-2').join().includes('treads'),
    );
    await release.helm('rollback', 'moldau', revision, TIMEOUT);
  });
  expect(release.logs('moldau-broker-[01]').join()).not.toContain('treads');
});

test('drain: one machine is emptied, and the budget keeps the broker of a second one', async () => {
  const { release, load, underLoad } = await shared();
  const [first = '', second = ''] = (await release.nodes()).map(({ spec }) => spec.nodeName);
  const drain = (...argv: string[]) =>
    release.kubectl('drain', '--ignore-daemonsets', '--delete-emptydir-data', ...argv);
  await underLoad('drain of a machine', async () => {
    try {
      await drain(first, TIMEOUT);
      await load.progress();
      const broker = '--pod-selector=app.kubernetes.io/component=broker';
      await expect(drain(second, broker, '--timeout=4s')).rejects.toThrow(BUDGET_SAYS_NO);
    } finally {
      await release.kubectl('uncordon', first, second);
    }
  });
});

test('lost volume: a broker fetches its replicas again', async () => {
  const { release, underLoad } = await shared();
  await underLoad("loss of a broker's volume", () => loseVolume(release, 'moldau-broker-1'));
});

test('lost volume: the active controller votes again by itself', async () => {
  const { release, underLoad } = await shared();
  const { nodeId, directoryId } = await activeController(release);
  await underLoad("loss of the active controller's volume", () =>
    loseVolume(release, `moldau-controller-${nodeId - 1000}`),
  );
  const after = await voters(release);
  expect(after).toHaveLength(3);
  expect(after.map((voter) => voter.directoryId)).not.toContain(directoryId);
});

test('more brokers: a fourth one gets replicas and is removed again, and no other pod restarts', async () => {
  const { release, underLoad, upgrade } = await shared();
  const before = await release.processes();
  await underLoad('from 3 to 4 brokers, `cluster balance`', async () => {
    await upgrade({ brokers: { replicas: 4 } });
    await release.settle();
    await release.moldau('cluster', 'balance', '--yes');
  });
  expect(await release.list('broker', 'drain', '3', '--dry-run')).not.toEqual([]);
  await underLoad('from 4 to 3 brokers', () => upgrade());
  expect(await release.list('broker', 'list')).toHaveLength(3);
  expect(await release.processes()).toEqual(before);
});

test('renewed certificates: each node serves the new one without a restart', async () => {
  const { release, underLoad } = await shared();
  const before = await release.processes();
  await underLoad('renewed certificates', async () => {
    await renewCertificates({ directory: release.authority, nodes: [release.host] });
    const renewed = release.certificate(`nodes/${release.host}`);
    await release.setSecret('moldau-nodes-tls', renewed);
    const { serialNumber } = new X509Certificate(renewed['tls.crt']);
    for (const { metadata, status } of await release.nodes()) {
      for (const port of metadata.name.includes('broker') ? [9092, 19100, 19644] : [19090, 19644]) {
        const show = `openssl s_client -connect ${status.podIP}:${port} | openssl x509 -noout -serial`;
        await eventually(`${metadata.name} serves it on port ${port}`, async () =>
          (await release.cluster.hub.run(['sh', '-c', show])).includes(serialNumber),
        );
      }
    }
  });
  expect(await release.processes()).toEqual(before);
});

chaosTests(shared);

test('drained zone: the active controller leaves it too', async () => {
  const { release, underLoad } = await shared();
  const { nodeId } = await activeController(release);
  const zone = release.zoneOf(await release.pod(`moldau-controller-${nodeId - 1000}`));
  await underLoad('drain of the zone with the active controller', async () => {
    expect(await release.list('leader', 'drain', `${zone}`)).toEqual([{ drainedZones: [zone] }]);
    expect((await activeController(release)).nodeId).not.toBe(nodeId);
    await release.list('leader', 'undrain', `${zone}`);
  });
});

test('lost zone: writes go on without the machines around the active controller, and their nodes return', async () => {
  const { release, load, underLoad } = await shared();
  const { cluster } = release;
  const zone = release.zoneOf(
    await release.pod(`moldau-controller-${(await activeController(release)).nodeId - 1000}`),
  );
  const machines = cluster.machines.filter((machine) => machine.zone === zone);
  const before = await release.processes();
  await underLoad('loss of the zone with the active controller', async () => {
    await cluster.powerOff(machines);
    try {
      await load.progress();
    } finally {
      await cluster.powerOn(machines);
    }
    await eventually('both nodes of the zone have started again', async () => {
      return (await release.processes()).filter((one) => !before.includes(one)).length === 2;
    });
  });
});

test('more controllers: two become voters and leave again', async () => {
  const { release, underLoad, upgrade } = await shared();
  const revision = await release.revision();
  await underLoad('from 3 to 5 controllers', () => upgrade({ controllers: { replicas: 5 } }));
  const deployed = await release.revision();
  await expect(release.helm('rollback', 'moldau', revision, TIMEOUT)).rejects.toThrow(/confirmScaleIn=3.*pending/s);
  await release.helm('rollback', 'moldau', deployed, TIMEOUT);
  expect(await voters(release)).toHaveLength(5);
  await underLoad('from 5 to 3 controllers', () => upgrade({ controllers: { confirmScaleIn: 3 } }));
  expect(await voters(release)).toHaveLength(3);
});

test('uninstall: the nodes end, the volumes stay, and a new install has all records', async () => {
  const { release, load, upgrade } = await shared();
  await load.during(() => load.progress());
  const start = new Date();
  await release.helm('uninstall', 'moldau');
  await eventually('the nodes have ended', async () => (await release.nodes()).length === 0);
  expect(absentControllers(release, start).at(-1)).toHaveLength(3);
  await upgrade();
  await release.settle();
  const whole = { violations: [], failures: [] };
  expect(await load.during(() => load.progress())).toMatchObject({ ours: whole, librdkafka: whole });
});

test('shards: each pod grows into a unit, a deleted one comes back, and a rollback empties the shards', async () => {
  const { release, underLoad, upgrade } = await fresh({});
  await underLoad('from 1 to 2 shards', () => upgrade({ brokers: { shards: 2 } }));
  expect(await release.list('broker', 'list')).toHaveLength(6);
  await underLoad('balance over the shards', () => release.moldau('cluster', 'balance', '--yes'));
  await expect(upgrade()).rejects.toThrow('confirmFewerShards=1');
  await underLoad('deletion of a unit', () => release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT));
  await underLoad('rollback from 2 shards to 1', () => release.helm('rollback', 'moldau', '1', TIMEOUT));
  expect(await release.list('broker', 'list')).toHaveLength(3);
});

test(`upgrade: from the chart and the image of ${LEVEL_18_COMMIT}, controllers first, and a rollback`, async () => {
  const { release, underLoad, upgrade } = await fresh({}, { commit: LEVEL_18_COMMIT });
  const old = async (): Promise<string[]> =>
    (await release.nodes()).flatMap(({ metadata, spec }) =>
      spec.containers[0]?.image.endsWith(LEVEL_18_COMMIT) ? metadata.name : [],
    );
  await underLoad(`upgrade from ${LEVEL_18_COMMIT}`, async () => {
    // An old broker would not start with a setting that it does not know.
    await upgrade({ brokers: { updatePartition: 1000, settings: { 'of.a.later.version': 1 } } });
    await release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT);
    await release.settle();
    expect(await old()).toEqual(['moldau-broker-0', 'moldau-broker-1', 'moldau-broker-2']);
    await upgrade();
  });
  expect(await old()).toEqual([]);
  await underLoad(`rollback to ${LEVEL_18_COMMIT}`, () => release.helm('rollback', 'moldau', '1', TIMEOUT));
  expect(await old()).toHaveLength(6);
});

async function loseVolume(release: Release, pod: string): Promise<void> {
  const claim = `pvc/data-${pod}`;
  const volume = () => release.kubectl('get', claim, '--ignore-not-found', '--output=jsonpath={.spec.volumeName}');
  const lost = await volume();
  await release.kubectl('delete', claim, `pod/${pod}`, TIMEOUT);
  await eventually(`${pod} has another volume`, async () => !['', lost].includes(await volume()));
}

interface Member {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly role: 'leader' | 'voter' | 'observer';
}

async function voters(release: Release): Promise<Member[]> {
  return (await release.list<Member>('cluster', 'quorum')).filter(({ role }) => role !== 'observer');
}

function activeController(release: Release): Promise<Member> {
  const find = async () => (await release.list<Member>('cluster', 'quorum')).find(({ role }) => role === 'leader');
  return vi.waitUntil(find, { interval: 1_000, timeout: WAIT_SECONDS * 1_000 });
}
