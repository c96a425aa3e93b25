import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { initAuthority, lockedNodeSettings } from '@moldau/cli/authority';
import { freePort } from '@moldau/harness';
import { HOST } from '@moldau/local-cluster';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { Recipe } from '../../console/sso/recipes/recipe.ts';
import type { Surroundings } from './local-pod.ts';
import { advertised, configOf, shardsOf } from './node-config.ts';
import { CHART, HELM, OIDC, render } from './render.ts';
import { tlsSecret } from './secrets.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

/** Starts an API server that knows the machines of broker 5 and controller 2, and rejects all other requests. */
async function startApi(): Promise<NonNullable<Surroundings['api']>> {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-api-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await initAuthority({ directory });
  const files = tlsSecret({ folder: path.join(directory, 'nodes/localhost') });
  const server = createServer({ cert: files['tls.crt'], key: files['tls.key'] }, ({ url = '', headers }, response) => {
    const isAllowed =
      /^\/api\/v1\/nodes\/machine-of-moldau-(broker-5|controller-2)$/.test(url) &&
      headers.authorization === 'Bearer abc';
    response.writeHead(isAllowed ? 200 : 403);
    response.end(JSON.stringify({ metadata: { labels: { 'topology.kubernetes.io/zone': 'west-c' } } }));
  });
  const port = await freePort();
  await once(server.listen(port, HOST), 'listening');
  onTestFinished(() => void server.close());
  return { port, files: { 'ca.crt': files['ca.crt'], token: 'abc' } };
}

test('chart settings: in three zones a broker has the zone of its machine, and names of its certificate', async () => {
  const [resources, api] = await Promise.all([render({ example: 'three-zones' }), startApi()]);
  const [broker, controller, refused] = await Promise.all([
    configOf(resources, 'moldau-broker-5', { api }),
    configOf(resources, 'moldau-controller-2', { api }),
    configOf(resources, 'moldau-controller-1', { api }),
    expect(configOf(resources, 'moldau-broker-4', { api })).rejects.toThrow('status 403; check the ClusterRole'),
  ]);
  expect([controller.rack, refused.rack]).toEqual(['west-c', undefined]);
  expect(resources.list.find(({ kind }) => kind === 'ClusterRoleBinding')).toMatchObject({
    subjects: [{ name: 'moldau-broker' }, { name: 'moldau-controller' }],
  });
  expect(broker).toMatchObject({ nodeId: 5, rack: 'west-c', host: 'machine-of-moldau-broker-5' });
  expect(advertised(broker)).toEqual([
    'moldau-broker-5.moldau-broker.streams.svc.cluster.local:9092',
    'kafka-5.example.com:9094',
  ]);
  const voter = { nodeId: controller.nodeId, address: controller.listeners.roles.get('controller')?.advertised };
  expect(broker.voters).toContainEqual(voter);
  const { commonName, subject, dnsNames } = resources.one('Certificate', 'moldau-nodes').spec;
  expect(dnsNames).toEqual(expect.arrayContaining(['kafka-5.example.com', 'kafka-bootstrap.example.com']));
  const principal = `User:CN=${commonName},OU=${subject?.organizationalUnits}`;
  expect(broker.settings.text('node.principals')).toBe(principal);
  for (const name of ['node.principals', 'ssl.principal.mapping.rules', 'super.users', 'authorizer.class.name'])
    expect(broker.settings.text(name)).toBe(lockedNodeSettings('').get(name));
});

test('chart settings: a controller has the zone of its pod, if that has one', async () => {
  const resources = await render({ values: { zones: { minimum: 3 } } });
  const rackOf = async (surroundings: Surroundings) =>
    (await configOf(resources, 'moldau-controller-0', surroundings)).rack;
  const racks = await Promise.all([{ zone: 'a' }, {}].map(rackOf));
  expect(racks).toEqual(['a', undefined]);
});

test('chart settings: a broker has the zone of its pod, and does not start without a required one', async () => {
  const external = { type: 'LoadBalancer', host: 'k{id}', port: 443, tlsSecret: 'public' };
  const resources = await render({ values: { zones: { minimum: 3 }, ipv6: true, external } });
  const [broker] = await Promise.all([
    configOf(resources, 'moldau-broker-0', { zone: 'east-a' }),
    expect(configOf(resources, 'moldau-broker-1')).rejects.toThrow('found no label topology.kubernetes.io/zone'),
  ]);
  expect(broker).toMatchObject({ nodeId: 0, rack: 'east-a' });
  expect(broker.tls.listeners.at(-1)).toMatchObject({
    listener: { advertised: 'k0:443', protocol: 'SASL_SSL', listen: { host: '::' } },
    keyStore: {
      files: [expect.stringContaining('external-tls/tls.crt'), expect.stringContaining('external-tls/tls.key')],
    },
  });
});

test('chart settings: with single sign-on, only the gRPC listener of a broker takes tokens', async () => {
  const values = { settings: { 'sasl.enabled.mechanisms': 'SCRAM-SHA-512' }, console: { enabled: true, oidc: OIDC } };
  const { settings } = await configOf(await render({ values }), 'moldau-broker-0');
  const mechanisms = ['GRPC', 'KAFKA'].map((name) => settings.ofListener(name).list('sasl.enabled.mechanisms'));
  expect(mechanisms).toEqual([['SCRAM-SHA-512', 'OAUTHBEARER'], ['SCRAM-SHA-512']]);
  expect(settings.list('sasl.oauthbearer.expected.audience')).toEqual(['web']);
  expect(settings.text('sasl.oauthbearer.expected.issuer')).toBe(OIDC.issuer);
});

test('chart settings: the guide to single sign-on gives brokers its required claims and groups', async () => {
  const values = parse(new Recipe('single-sign-on').block('yaml'));
  const { settings } = await configOf(await render({ values }), 'moldau-broker-0');
  expect(settings.list('sasl.oauthbearer.required.claims')).toEqual([
    'email_verified=true',
    'groups=/teams/billing|/teams/platform',
  ]);
  expect(settings.text('sasl.oauthbearer.groups.claim.name')).toBe('groups');
});

test('chart settings: the notes warn of risky values for single sign-on', async () => {
  // `helm template` prints no notes, so a copy of the chart puts them into a resource.
  const chart = mkdtempSync(path.join(tmpdir(), 'moldau-chart-'));
  onTestFinished(() => rmSync(chart, { recursive: true }));
  cpSync(CHART, chart, { recursive: true });
  const text = '{{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}';
  writeFileSync(
    path.join(chart, 'templates/shown.yaml'),
    `{ apiVersion: v1, kind: ConfigMap, metadata: { name: notes }, data: { text: ${text} } }`,
  );
  const warningsWith = async (own: object) => {
    const oidc = { ...OIDC, issuer: 'https://accounts.google.com', userClaim: 'email', ...own };
    const resources = await render({ chart, values: { console: { enabled: true, oidc } } });
    return JSON.stringify(resources.one('ConfigMap', 'notes')).match(/audience account|Google account|claim email/g);
  };
  expect(await warningsWith({ audience: 'account' })).toHaveLength(3);
  expect(await warningsWith({ requiredClaims: { hd: 'example.com', email_verified: true } })).toBeNull();
});

test('chart settings: values arrive as they were written, and a node port is advertised', async () => {
  const odd = 'a\\n\n---\nnode.id=7 {{ .Release.Name }} $(POD_IP) "é\' {id}';
  const values = {
    settings: { 'log.scrub.interval.ms': 86_400_000, 'log.level': 'warn', 'super.users': odd },
    brokers: { replicas: 2, settings: { 'log.level': 'debug', 'allow.everyone.if.no.acl.found': false } },
    external: { type: 'NodePort', port: 31090, allowOpen: true },
  };
  const resources = await render({ example: 'small', values });
  const broker = await configOf(resources, 'moldau-broker-1');
  const names = ['log.scrub.interval.ms', 'log.level', 'super.users', 'allow.everyone.if.no.acl.found', 'broker.rack'];
  expect(names.map((name) => broker.settings.given(name))).toEqual(['86400000', 'debug', odd, 'false', undefined]);
  expect(advertised(broker)[1]).toBe(
    `127.0.2.1:${resources.one('Service', 'moldau-external-1').spec.ports[0]?.nodePort}`,
  );
});

test.each(['NodePort', 'LoadBalancer'])(
  'chart settings: a %s leads to each shard where it is advertised',
  async (type) => {
    const external = { type, host: 'k{id}', port: 31090 };
    const resources = await render({ values: { brokers: { shards: 3 }, external, networkPolicy: { enabled: true } } });
    const shards = shardsOf(await configOf(resources, 'moldau-broker-1'));
    expect(shards.map(({ nodeId }) => nodeId)).toEqual([1, 10001, 20001]);
    const [{ ports = [] }] = resources.one('StatefulSet', 'moldau-broker').spec.template.spec.containers;
    const routes = resources.one('Service', 'moldau-external-1').spec.ports.map(({ nodePort, port, targetPort }) => ({
      advertised: `k1:${nodePort ?? port}`,
      listen: { port: ports.find(({ name }) => name === targetPort)?.containerPort },
    }));
    expect(shards.map(({ listeners }) => listeners.kafka[1])).toMatchObject(routes);
    const admitted = resources.one('NetworkPolicy', 'moldau-broker').spec.ingress?.flatMap((rule) => rule.ports);
    for (const { name, containerPort: port } of ports) if (name !== 'admin') expect(admitted).toContainEqual({ port });
  },
);

test('chart settings: only brokers get the bucket, with its secrets, authority and role', async () => {
  const annotations = { 'eks.amazonaws.com/role-arn': 'arn' };
  const bucket = { url: 's3://history/prod', region: 'eu-west-1', endpoint: 'https://store' };
  const objectStorage = {
    ...bucket,
    secret: 'a',
    credentialsSecret: 'b',
    caSecret: 'c',
    serviceAccountAnnotations: annotations,
  };
  const resources = await render({ values: { objectStorage } });
  const secrets = {
    a: { secrets: `${'x'.repeat(32)}\n` },
    b: { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key' },
  };
  const [broker, controller] = await Promise.all([
    configOf(resources, 'moldau-broker-0', { secrets }),
    configOf(resources, 'moldau-controller-0'),
  ]);
  expect(broker.storage).toMatchObject({
    location: bucket.url,
    bucket: {
      region: bucket.region,
      url: bucket.endpoint,
      credentials: { source: { accessKeyId: 'id', secretAccessKey: 'key' } },
    },
  });
  expect(controller.settings.given('remote.log.storage.url')).toBeUndefined();
  expect(resources.one('ServiceAccount', 'moldau-broker').metadata.annotations).toMatchObject(annotations);
  expect(JSON.stringify(resources.one('StatefulSet', 'moldau-broker'))).toMatch(
    /NODE_EXTRA_CA_CERTS.*"secretName":"c"/,
  );
});

test('chart settings: while a restore is awaited nothing creates a topic, and its end restarts no node', async () => {
  const release = (awaitRestore: boolean) =>
    render({
      example: 'platform',
      values: { mirrors: [{ name: 'a' }], objectStorage: { url: 's3://history', secret: 'a', awaitRestore } },
    });
  const [waiting, after] = await Promise.all([release(true), release(false)]);
  const kinds = new Set(waiting.pods().map(({ name }) => name.split('-')[1]));
  expect(kinds).toEqual(new Set(['controller', 'broker', 'operator', 'prepare', 'admin', 'setup', 'test']));
  const declared = waiting.selected({ 'app.kubernetes.io/component': 'setup' })[0]?.metadata.annotations?.[
    'files.moldau/cluster.json'
  ];
  expect(JSON.parse(declared ?? '')).toMatchObject({ topics: [] });
  expect(waiting.all('StatefulSet')).toEqual(after.all('StatefulSet'));
});
