/** The example values of the chart. */
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { eventually } from './cluster/eventually.ts';
import { MOLDAU, PASSWORDS, Release, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';

const open = useCluster(2);
const TESTED = 'produced and consumed a record';

async function deploy(release: Release, example: string, values: object = {}): Promise<Release> {
  const version = await release.cluster.load();
  await release.deploy(version, path.join(version.chart, `examples/${example}.yaml`), values);
  await release.rolledOut();
  return release;
}

test('small release: its nodes become ready, its job and its test pass, and its broker stops cleanly', async () => {
  const release = await deploy(await Release.create(await open()), 'small');
  // The default source of zones: the label of the pod.
  const rack = release.zoneOf(await release.pod('moldau-broker-0'));
  expect(await release.list('broker', 'list')).toMatchObject([{ rack }]);
  expect(await release.helm('test', 'moldau', '--logs')).toContain(TESTED);
  expect(release.logs('moldau-provision-*').join()).toMatch(/default.replication.factor=1\ncreate-topic +greetings\n/);
  await release.kubectl('delete', 'pod', 'moldau-broker-0', TIMEOUT);
  expect(release.logs('moldau-broker-0').join()).toContain('"clean":true,"event":"stopped"');
  expect(await release.kubectl('get', 'events', '--field-selector=reason=FailedPreStopHook')).toBe('');
  await release.remove();
});

describe('locked-down release', () => {
  const values = {
    controllers: { replicas: 1 },
    brokers: { replicas: 2 },
    stopWaitSeconds: 0,
    mirrors: [{ name: 'east' }],
    // The cluster has no Prometheus operator.
    monitoring: { podMonitor: false },
    networkPolicy: { restrictEgress: false },
    provisioning: { config: { 'default.replication.factor': 2 } },
  };
  let installing: Promise<Release> | undefined;
  const installed = (): Promise<Release> =>
    (installing ??= open().then(async (cluster) => deploy(await Release.create(cluster), 'locked-down', values)));
  afterAll(async () => (await installing)?.remove());

  test('the job makes topics and users, and a second run only sets the passwords', async () => {
    const release = await deploy(await installed(), 'locked-down', values);
    const [acl, password] = ['create-acl', 'set-password'];
    expect(
      release
        .logs('moldau-provision-*')
        .map((log) => log.match(/^[a-z]+-[a-z]+/gm))
        .sort(),
    ).toEqual([
      ['set-config', 'create-topic', acl, acl, acl, password, password],
      [password, password],
    ]);
  });

  test('a user logs in at the Kafka port, and has only its rights', async () => {
    const { cluster, authority, host } = await installed();
    const produceAs = (user: keyof typeof PASSWORDS): Promise<string> => {
      const login = `sasl.mechanism=SCRAM-SHA-512\nsasl.username=${user}\nsasl.password=${PASSWORDS[user]}`;
      const properties = `security.protocol=SASL_SSL\nssl.truststore.location=${authority}/ca.pem\n${login}\n`;
      const file = cluster.hub.write(`${user}.properties`, properties);
      return cluster.hub.run(
        [...MOLDAU, '-b', `kafka://${host}:9092`, '--command-config', file, 'produce', 'orders'],
        'a\n',
      );
    };
    await produceAs('checkout');
    await expect(produceAs('billing')).rejects.toThrow('AUTHORIZATION_FAILED');
  });

  test('the copier of a mirror logs in, and ends while the mirror is missing', async () => {
    const release = await installed();
    await eventually('it misses the mirror', () =>
      release.logs('moldau-mirror-east-*').join().includes('no mirror east'),
    );
    const ended = '--for=jsonpath={.status.containerStatuses[0].lastState.terminated.exitCode}=1';
    await release.kubectl('wait', 'pod', '--selector=app.kubernetes.io/component=mirror-east', ended, TIMEOUT);
  });

  test('the certificate of the monitor reads the metrics', async () => {
    const { cluster, authority, namespace } = await installed();
    const url = `https://moldau-controller-0.moldau-controller.${namespace}.svc.cluster.local:19644/metrics`;
    const tls = ['--cacert', `${authority}/ca.pem`, '--cert', `${authority}/users/metrics/keystore.pem`];
    expect(await cluster.hub.run(['curl', '--fail', ...tls, url])).toContain('# TYPE kafka_controller');
  });

  test('one broker may stop at a time, and pods are found again at new addresses', async () => {
    const release = await installed();
    const command = '--output=jsonpath={.spec.containers[0].lifecycle.preStop.exec.command}';
    const hook: string[] = JSON.parse(await release.kubectl('get', 'pod', 'moldau-broker-0', command));
    expect(await release.kubectl('exec', 'moldau-broker-0', '--', ...hook)).toContain('may stop');
    await expect(release.kubectl('exec', 'moldau-broker-1', '--', ...hook)).rejects.toThrow('has reserved a stop');
    for (const pod of ['moldau-broker-0', 'moldau-controller-0']) {
      await release.kubectl('delete', 'pod', pod, TIMEOUT);
      expect(release.logs(pod).join()).toContain('"clean":true,"event":"stopped"');
    }
    await release.rolledOut();
    expect(await release.helm('test', 'moldau', '--logs')).toContain(TESTED);
  });
});
