/** Runs releases on real processes. local-pods.ts says what stands in for Kubernetes. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { connect } from 'node:tls';
import { initAuthority, renewCertificates } from '@moldau/cli/authority';
import { findFreePorts } from '@moldau/local-cluster';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { until } from '../support/until.ts';
import { type LocalPod, LocalPods, type Surroundings } from './local-pods.ts';
import { HELM, manifests, parseManifests, type Release, render } from './render.ts';
import { tlsSecret } from './secrets.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

const PORTS = ['9092', '19090', '19100', '19644'];
const BOOTSTRAP_HOST = 'moldau.streams.svc.cluster.local';
const TESTED = { code: 0, output: expect.stringContaining('produced and consumed a record') };

/** Replaces the ports of the chart by free ones. */
async function install(release: Release, surroundings?: Surroundings): Promise<LocalPods> {
  const free = await findFreePorts(PORTS.length);
  const anyPort = new RegExp(`\\b(?:${PORTS.join('|')})\\b`, 'g');
  const text = (await manifests(release)).replaceAll(anyPort, (port) => String(free[PORTS.indexOf(port)]));
  return new LocalPods(parseManifests(text), surroundings);
}

test('small release: its nodes become ready, its job and its test pass, and its broker stops cleanly', async () => {
  const pods = await install({ example: 'small' });
  onTestFinished(() => pods.close());
  const [controller, broker] = [pods.create('moldau-controller-0'), pods.create('moldau-broker-0')];
  await Promise.all([controller.start(), broker.start()]);
  expect(await Promise.all([pods.create('moldau-provision').run(), pods.create('moldau-test').run()])).toEqual([
    { code: 0, output: expect.stringMatching(/default.replication.factor=1\ncreate-topic +greetings\n/) },
    TESTED,
  ]);
  expect(await broker.preStop()).toEqual({ code: 0, output: expect.stringContaining('may stop') });
  expect(await broker.signal('SIGTERM')).toMatchObject({ code: 0 });
});

describe('locked-down release', () => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-authority-'));
  const secretOf = (holder: string) => tlsSecret({ folder: path.join(directory, holder) });
  const nodesSecret = () => secretOf(`nodes/${BOOTSTRAP_HOST}`);
  const passwords = { checkout: 'pass "word" $1', billing: 'another' };
  let pods: LocalPods | undefined;
  let nodes: Record<'controller' | 'first' | 'second', LocalPod>;

  const create = (name: string): LocalPod => {
    if (pods === undefined) throw new Error('the release is not installed');
    return pods.create(`moldau-${name}`);
  };

  beforeAll(async () => {
    if (HELM.missing !== undefined) return;
    // The names that cert-manager would be asked for.
    const hosts = (await render({})).one('Certificate', 'moldau-nodes').spec.dnsNames ?? [];
    await initAuthority({ directory, nodes: [hosts.join()], users: ['metrics'] });
    const values = {
      controllers: { replicas: 1 },
      brokers: { replicas: 2 },
      stopWaitSeconds: 0,
      mirrors: [{ name: 'east' }],
      networkPolicy: { restrictEgress: false },
      settings: { 'ssl.reload.interval.ms': 100 },
      provisioning: { config: { 'default.replication.factor': 2 } },
    };
    const secrets = {
      'moldau-nodes-tls': nodesSecret(),
      'moldau-admin-tls': secretOf('users/admin'),
      'moldau-passwords': passwords,
    };
    pods = await install({ example: 'locked-down', values }, { secrets });
    nodes = { controller: create('controller-0'), first: create('broker-0'), second: create('broker-1') };
    await Promise.all(Object.values(nodes).map((pod) => pod.start()));
  });

  afterAll(async () => {
    await pods?.close();
    rmSync(directory, { recursive: true });
  });

  test('the job makes topics and users, and a second run only sets the passwords', async () => {
    const changes = async () => {
      const { code, output } = await create('provision').run();
      expect(code, output).toBe(0);
      return output.match(/^[a-z]+-[a-z]+/gm);
    };
    const [acl, password] = ['create-acl', 'set-password'];
    expect(await changes()).toEqual(['set-config', 'create-topic', acl, acl, acl, password, password]);
    expect(await changes()).toEqual([password, password]);
  });

  test('a user logs in at the Kafka port, and has only its rights', async () => {
    const client = create('test');
    const ca = path.join(directory, 'ca.pem');
    const produceAs = (user: keyof typeof passwords) => {
      const file = path.join(directory, `${user}.properties`);
      const login = `sasl.mechanism=SCRAM-SHA-512\nsasl.username=${user}\nsasl.password=${passwords[user]}`;
      writeFileSync(file, `security.protocol=SASL_SSL\nssl.truststore.location=${ca}\n${login}\n`);
      const address = `kafka://${BOOTSTRAP_HOST}:${nodes.first.port('kafka')}`;
      return client.exec(['sh', '-c', 'echo a | moldau -b "$0" --command-config "$1" produce orders', address, file]);
    };
    expect(await Promise.all([produceAs('checkout'), produceAs('billing')])).toMatchObject([
      { code: 0 },
      { code: 1, output: expect.stringContaining('AUTHORIZATION_FAILED') },
    ]);
  });

  test('the copier of a mirror logs in, and ends while the mirror is missing', async () => {
    expect(await create('mirror-east').run()).toEqual({ code: 1, output: expect.stringContaining('no mirror east') });
  });

  test('the certificate of the monitor reads the metrics', async () => {
    const { 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca } = secretOf('users/metrics');
    const target = { host: nodes.controller.ip, port: nodes.controller.port('admin'), path: '/metrics' };
    const [response] = await once(
      get({ ...target, servername: BOOTSTRAP_HOST, cert, key, ca, agent: false }),
      'response',
    );
    expect(response.resume().statusCode).toBe(200);
  });

  test('a node uses a renewed secret without a restart', async () => {
    await renewCertificates({ directory, nodes: [BOOTSTRAP_HOST] });
    const renewed = nodesSecret();
    const { first } = nodes;
    for (const [file, text] of Object.entries(renewed)) writeFileSync(first.localized(`/etc/moldau/tls/${file}`), text);
    await until('the broker shows the new certificate', async () => {
      const socket = connect({
        host: first.ip,
        port: first.port('kafka'),
        servername: BOOTSTRAP_HOST,
        ca: renewed['ca.crt'],
      });
      await once(socket, 'secureConnect');
      const shown = socket.getPeerX509Certificate()?.serialNumber;
      socket.destroy();
      return shown === new X509Certificate(renewed['tls.crt']).serialNumber;
    });
  });

  test('one broker may stop at a time, and pods are found again at new addresses', async () => {
    expect(await nodes.first.preStop()).toMatchObject({ code: 0 });
    expect(await nodes.second.preStop()).toEqual({ code: 1, output: expect.stringContaining('has reserved a stop') });
    expect(await nodes.first.signal('SIGTERM')).toMatchObject({ code: 0 });
    expect(await nodes.controller.signal('SIGTERM')).toMatchObject({ code: 0 });
    await Promise.all([create('controller-0').start(), create('broker-0').start()]);
    expect(await create('test').run()).toEqual(TESTED);
  });
});
