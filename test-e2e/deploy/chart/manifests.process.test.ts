import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { BROKER_CONFIGS, GROUP_CONFIGS, TOPIC_CONFIGS } from '@moldau/settings';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { OPERATION_FLAGS, ROLE_FLAGS } from '../../../packages/tools/cli/src/input/acl-rights.ts';
import { sampled } from '../../support/tier.ts';
import { CHART, EXAMPLES, HELM, OIDC, type Release, render, siteRelease } from './render.ts';
import type { Resources } from './resources.ts';
import { findKubernetesValidate, VALIDATE } from './tools.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

const DECLARED = 'operator.moldau/declared';
const GATEWAY = { type: 'TLSRoute', host: 'k{id}.example.com', port: 443, parentRefs: [{ name: 'edge' }] };
const TO_PROVIDER = [{ to: [{ ipBlock: { cidr: '192.0.2.0/24' } }], ports: [{ port: 443 }] }];

/** The examples, and releases with the values that they leave out. */
const RELEASES: Readonly<Record<string, Release>> = {
  ...Object.fromEntries(EXAMPLES.map((example) => [example, { example }])),
  'a release named n with node ports': {
    name: 'n',
    values: {
      image: { tag: '1', pullSecrets: ['y'] },
      onePerMachine: false,
      mirrors: [{ name: 'no', sourceSecret: 'off' }, { name: '1' }],
      monitoring: { podMonitor: true },
      brokers: { storage: { className: 'no' }, priorityClassName: 'on', tolerations: [{ operator: 'Exists' }] },
      external: { type: 'NodePort', host: 'example.com', port: 31090, sourceRanges: ['10.0.0.0/8'] },
      networkPolicy: { enabled: true },
    },
  },
  'the platform behind policies': {
    example: 'platform',
    values: {
      console: { clients: [{ podSelector: { matchLabels: { app: 'proxy' } } }] },
      gateway: { route: { host: 'http.example.com', parentRefs: [{ name: 'edge' }] } },
      connect: { secrets: ['no'], volumes: [{ name: 'on', emptyDir: {} }], plugins: ['on/a.mjs'] },
      networkPolicy: { enabled: true, clients: [{ podSelector: { matchLabels: { app: 'shop' } } }] },
      monitoring: { podMonitor: true },
    },
  },
  'single sign-on': {
    example: 'locked-down',
    values: {
      loginSecret: 'mine',
      console: {
        enabled: true,
        oidc: { ...OIDC, caSecret: 'no', egress: TO_PROVIDER, parameters: { audience: 'a=b' }, only: true },
      },
    },
  },
  shards: {
    values: {
      brokers: { shards: 3 },
      external: { type: 'LoadBalancer', host: 'k{id}' },
      networkPolicy: { enabled: true },
    },
  },
  'a site': siteRelease('west', {
    networkPolicy: { enabled: true },
    mirrors: [{ name: 'far', replicas: 2 }],
    provisioning: { config: { 'min.insync.zones': 2 }, topics: [{ name: 'orders', replicationFactor: 4 }] },
  }),
  'a gateway': { values: { external: { ...GATEWAY, tlsSecret: 'public' }, zones: { minimum: 3 } } },
};

/** The schemas of Kubernetes accept any text for these fields. */
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  podManagementPolicy: ['Parallel'],
  whenUnsatisfiable: ['DoNotSchedule', 'ScheduleAnyway'],
  whenDeleted: ['Retain'],
  whenScaled: ['Retain'],
  fsGroupChangePolicy: ['OnRootMismatch'],
  imagePullPolicy: ['IfNotPresent'],
  terminationMessagePolicy: ['FallbackToLogsOnError'],
  restartPolicy: ['Never', 'OnFailure'],
  externalTrafficPolicy: ['Local'],
  accessModes: ['ReadWriteOnce'],
  policyTypes: ['Ingress', 'Egress'],
  protocol: ['TCP', 'UDP'],
  type: ['OnDelete', 'DisruptionTarget', 'RollingUpdate', 'RuntimeDefault', 'ClusterIP', 'NodePort', 'LoadBalancer'],
};

const renderings = new Map<string, Promise<Resources>>();

function rendered(name: string): Promise<Resources> {
  const resources = renderings.get(name) ?? render(RELEASES[name] ?? {});
  renderings.set(name, resources);
  return resources;
}

/** Returns the values of all fields with this name, at any depth. */
function fieldsOf(value: unknown, name: string): unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([field, inner]) => (field === name ? inner : fieldsOf(inner, name)));
}

/** The oldest and the newest Kubernetes. */
const VERSIONS = sampled(['1.31', '1.37'], 1);

test(`chart: the resources match the strict schemas of Kubernetes ${VERSIONS.join(' and ')}`, async (context) => {
  const validate = await findKubernetesValidate();
  if (validate.path === undefined) return context.skip(validate.missing);
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-chart-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const all = (await Promise.all(Object.keys(RELEASES).map(rendered))).flatMap(({ list }) => list);
  // The package has no schemas of custom resources. It takes long for each resource, so equal ones are left out.
  const builtIn = all.filter(({ apiVersion }) => !/cert-manager|coreos|gateway/.test(apiVersion));
  const documents = new Set(builtIn.map((resource) => stringify(resource, { version: '1.1' })));
  const file = path.join(folder, 'all.yaml');
  writeFileSync(file, [...documents].join('---\n'));
  const argv = ['--strict', ...VERSIONS.flatMap((version) => ['--kubernetes-version', version]), file];
  const { status, stdout, stderr } = spawnSync(validate.path, [...VALIDATE, ...argv], { encoding: 'utf8' });
  const lines = stdout.trim().split('\n');
  expect({ status, stderr, others: lines.filter((line) => !line.startsWith('INFO')) }).toEqual({
    status: 0,
    stderr: '',
    others: [],
  });
  expect(lines).toHaveLength(VERSIONS.length * documents.size);
});

describe.each(Object.keys(RELEASES))('chart: %s', (name) => {
  test('closed sets have legal values, and labels are strings', async () => {
    const { list } = await rendered(name);
    for (const [field, choices] of Object.entries(CHOICES))
      for (const value of fieldsOf(list, field)) expect(choices, field).toContain(value);
    for (const labels of ['labels', 'matchLabels'].flatMap((field) => fieldsOf(list, field)))
      for (const value of Object.values(labels ?? {})) expect(value).toMatch(/^\w([\w.-]{0,61}\w)?$/);
  });

  test('selectors match their pods, and ports exist', async () => {
    const resources = await rendered(name);
    const portsOf = (selector: Readonly<Record<string, string>>) =>
      resources.selected(selector).flatMap(({ spec }) => spec.containers[0].ports ?? []);
    const workloads = [...resources.all('StatefulSet'), ...resources.all('Deployment')];
    for (const { metadata, spec } of workloads)
      expect(resources.selected(spec.selector.matchLabels), metadata.name).toHaveLength(spec.replicas);
    for (const { spec } of resources.all('StatefulSet')) {
      const headless = { clusterIP: 'None', publishNotReadyAddresses: true, selector: spec.selector.matchLabels };
      expect(resources.one('Service', spec.serviceName).spec).toMatchObject(headless);
    }
    for (const { metadata, spec } of resources.all('PodDisruptionBudget'))
      expect(spec.selector).toEqual(workloads.find((each) => each.metadata.name === metadata.name)?.spec.selector);
    for (const { spec } of resources.all('Service'))
      for (const { targetPort } of spec.ports) expect(fieldsOf(portsOf(spec.selector), 'name')).toContain(targetPort);
    for (const { spec } of resources.all('PodMonitor'))
      for (const { port } of spec.podMetricsEndpoints)
        expect(fieldsOf(portsOf(spec.selector.matchLabels), 'name')).toContain(port);
    for (const { spec } of resources.all('NetworkPolicy'))
      for (const port of fieldsOf(spec.ingress, 'port'))
        expect(fieldsOf(portsOf(spec.podSelector.matchLabels), 'containerPort')).toContain(port);
  });

  test('pods are restricted, have their volumes, and get no variables of services', async () => {
    const resources = await rendered(name);
    for (const { spec } of resources.pods()) {
      const securityContext = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
      expect(spec).toMatchObject({ enableServiceLinks: false, automountServiceAccountToken: false, securityContext });
      for (const { configMap } of spec.volumes) if (configMap) resources.one('ConfigMap', configMap.name);
      for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
        expect(container).toMatchObject({
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true },
        });
        for (const mount of container.volumeMounts)
          expect(['data', ...spec.volumes.map((volume) => volume.name)]).toContain(mount.name);
      }
    }
  });
});

test('chart: cert-manager fills each secret in use, and the rules are those of the file', async () => {
  const resources = await rendered('three-zones');
  const used = [...fieldsOf(resources.pods(), 'secretName'), ...fieldsOf(resources.all('PodMonitor'), 'keySecret')];
  expect(used).toContainEqual({ name: 'moldau-metrics-tls', key: 'tls.key' });
  const filled = resources.all('Certificate').map(({ spec }) => spec.secretName);
  for (const secret of used) expect(filled).toContain(fieldsOf(secret, 'name')[0] ?? secret);
  const file = (name: string): string => readFileSync(path.join(CHART, 'monitoring', name), 'utf8');
  expect(resources.one('PrometheusRule', 'moldau').spec).toEqual(parse(file('rules.yaml')));
  expect(resources.one('ConfigMap', 'moldau-dashboard').data).toEqual({ 'moldau.json': file('dashboard.json') });
});

test('chart: a network policy without clients and monitors admits neither', async () => {
  const rules = (await rendered('a release named n with node ports'))
    .all('NetworkPolicy')
    .flatMap(({ spec }) => spec.ingress ?? []);
  expect(fieldsOf(rules, 'port').toSorted()).toEqual([19090, 19100, 9092, 9094]);
  for (const { from } of rules) expect(from?.length).toBeGreaterThan(0);
});

test('chart: each broker has its own route, which leads to it alone and before it is ready', async () => {
  const resources = await rendered('a gateway');
  const name = 'moldau-external-2';
  expect(resources.one('TLSRoute', name).spec).toMatchObject({
    hostnames: ['k2.example.com'],
    rules: [{ backendRefs: [{ name, port: 443 }] }],
  });
  const { spec } = resources.one('Service', name);
  expect(spec).toMatchObject({ publishNotReadyAddresses: true, ports: [{ port: 443 }] });
  expect(resources.selected(spec.selector).map((pod) => pod.name)).toEqual(['moldau-broker-2']);
});

test.each([
  [1, []],
  [3, [1]],
  [7, [3]],
])('chart: the budget of %i controllers keeps a majority', async (replicas, budgets) => {
  const resources = await render({ example: 'small', values: { controllers: { replicas } } });
  const limits = resources.all('PodDisruptionBudget').map(({ metadata }) => metadata.annotations?.[DECLARED]);
  expect(limits).toEqual(budgets.map((maxUnavailable) => JSON.stringify({ maxUnavailable })));
});

test('chart: a setting restarts the pods of its role, and further brokers restart none', async () => {
  const templates = (resources: Resources) =>
    ['controller', 'broker'].map((role) => resources.one('StatefulSet', `moldau-${role}`).spec.template);
  const changed = async (brokers: object) => templates(await render({ example: 'three-zones', values: { brokers } }));
  const [controller, broker] = templates(await rendered('three-zones'));
  expect(await changed({ replicas: 9 })).toEqual([controller, broker]);
  expect(await changed({ settings: { 'log.level': 'debug' } })).toEqual([
    controller,
    { ...broker, metadata: expect.not.objectContaining({ annotations: broker?.metadata.annotations }) },
  ]);
});

test('chart: a pod that lasts has its files in its template, with their patches', async () => {
  const patches = [{ kind: 'ConfigMap', name: 'moldau-broker', merge: { data: { 'own.txt': 'mine' } } }];
  const resources = await render({
    values: { patches, mirrors: [{ name: 'east' }], settings: { 'log.level': 'warn' } },
  });
  expect(fieldsOf([resources.all('StatefulSet'), resources.all('Deployment')], 'configMap')).toMatchObject([
    { name: 'kube-root-ca.crt' },
  ]);
  expect(resources.one('StatefulSet', 'moldau-broker').spec.template.metadata.annotations).toMatchObject({
    'files.moldau/node.properties': expect.stringContaining('log.level=warn'),
    'files.moldau/own.txt': 'mine',
  });
});

test('chart: it knows the settings that belong to the whole cluster', async () => {
  const names = [...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS]
    .filter(({ scopes }) => scopes.includes('cluster'))
    .map(({ defaultName }) => defaultName);
  await expect(`${names.sort().join('\n')}\n`).toMatchFileSnapshot(path.join(CHART, 'cluster-settings.txt'));
});

test('chart: patches merge maps and named items, and remove null', async () => {
  const containers = [
    { name: 'moldau', livenessProbe: null, env: [{ name: 'A', value: '{{ a }}' }] },
    { name: 'side' },
  ];
  const patches = [
    { kind: 'StatefulSet', merge: { metadata: { annotations: { a: 'both' } } } },
    { kind: 'StatefulSet', name: 'moldau-broker', merge: { metadata: { annotations: { b: 'one' } } } },
    { kind: 'StatefulSet', name: 'moldau-broker', merge: { spec: { template: { spec: { containers } } } } },
  ];
  const extra = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'extra' } };
  const resources = await render({ example: 'small', values: { patches, extraResources: [extra] } });
  const { metadata, spec } = resources.one('StatefulSet', 'moldau-broker');
  const { livenessProbe: _, ...before } = (await rendered('small')).one('StatefulSet', 'moldau-broker').spec.template
    .spec.containers[0];
  expect(spec.template.spec.containers).toEqual([
    { ...before, env: [...before.env, { name: 'A', value: '{{ a }}' }] },
    { name: 'side' },
  ]);
  expect(metadata.annotations).toEqual({ a: 'both', b: 'one', [DECLARED]: expect.any(String) });
  expect(resources.one('StatefulSet', 'moldau-controller').metadata.annotations).toEqual({
    a: 'both',
    [DECLARED]: expect.any(String),
  });
  expect(resources.one('ConfigMap', 'extra')).toEqual(extra);
});

test('chart: the schema has the operations of the command line', () => {
  const schema: unknown = JSON.parse(readFileSync(path.join(CHART, 'values.schema.json'), 'utf8'));
  expect(fieldsOf(schema, 'operation')).toEqual([{ enum: [...OPERATION_FLAGS.keys(), ...ROLE_FLAGS.keys()] }]);
});

test('chart: the default tag of the image is the version of the package', () => {
  const read = (file: string): unknown => parse(readFileSync(path.join(CHART, file), 'utf8'));
  expect(fieldsOf(read('Chart.yaml'), 'appVersion')).toEqual(fieldsOf(read('../../package.json'), 'version'));
});

describe('chart services', () => {
  const name = 'the platform behind policies';
  const isNotOperator = ({ metadata }: Resources['list'][number]) => !/^moldau-(operator|prepare)/.test(metadata.name);

  test('a second rendering is the same, and growing or provisioning restarts only the operator', async () => {
    const first = await rendered(name);
    expect(await render(RELEASES[name] ?? {})).toEqual(first);
    const values = {
      ...RELEASES[name]?.values,
      brokers: { replicas: 5 },
      provisioning: { topics: [{ name: 'more' }] },
    };
    const grown = await render({ example: 'platform', values });
    const templates = (resources: Resources) =>
      fieldsOf([resources.all('Deployment').filter(isNotOperator), resources.all('StatefulSet')], 'template');
    expect(templates(grown)).toEqual(templates(first));
  });

  test.each([
    ['console', 'proxy'],
    ['registry', 'shop'],
    ['gateway', 'shop'],
    ['connect', ''],
  ])('%s has a certificate of its own that is no login, and admits only its clients', async (service, clients) => {
    const [resources, own] = [await rendered(name), `moldau-${service}`];
    expect(fieldsOf(resources.one('Deployment', own), 'secretName')[0]).toBe(`${own}-tls`);
    expect(resources.one('Certificate', own).spec).toMatchObject({
      secretName: `${own}-tls`,
      dnsNames: expect.arrayContaining([`${own}.streams.svc.cluster.local`]),
      usages: ['digital signature', 'server auth'],
    });
    expect(fieldsOf(resources.one('NetworkPolicy', own), 'app').join()).toBe(clients);
  });

  test("a secret and a registry of the user replace the chart's", async () => {
    const values = { loginSecret: 'mine', settings: { 'confluent.schema.registry.url': 'https://other' } };
    const resources = await render({ example: 'platform', values });
    expect(JSON.stringify(resources.list.filter(isNotOperator))).not.toMatch(
      /moldau-logins|serviceAccountToken|PASSWORD_BROKER/,
    );
  });
});

test('chart: single sign-on gives the console one topic, and it and the brokers a way to the provider', async () => {
  const resources = await rendered('single sign-on');
  const [{ args = [] }] = resources.one('Deployment', 'moldau-console').spec.template.spec.containers;
  expect(args.filter((arg) => arg.startsWith('--oidc'))).toEqual([
    '--oidc-client-id=web',
    '--oidc-issuer=https://login.example',
    '--oidc-param=audience=a=b',
    '--oidc-ca=/etc/moldau/oidc-ca/ca.crt',
    '--oidc-only',
  ]);
  for (const role of ['broker', 'console'])
    expect(resources.one('NetworkPolicy', `moldau-${role}-oidc`).spec).toMatchObject({ egress: TO_PROVIDER });
  expect(fieldsOf(resources.one('StatefulSet', 'moldau-broker'), 'env')).toContainEqual({
    name: 'NODE_EXTRA_CA_CERTS',
    value: '/etc/moldau/oidc-ca/ca.crt',
  });
  const files = resources.all('Job').flatMap(({ spec }) => Object.values(spec.template.metadata.annotations ?? {}));
  const { users } = JSON.parse(files.find((file) => file.includes('"users"')) ?? '');
  const acls = ['create', 'read', 'write'].map((operation) => ({ operation, resource: '_moldau-console-sessions' }));
  expect(users).toContainEqual(expect.objectContaining({ name: 'moldau-console', acls }));
});

const ON = { enabled: true };
const EXPOSED = { ...ON, ingress: { host: 'a' } };
const OPEN = { source: 'none' };

test.concurrent.each<[object, string | RegExp, Release?]>([
  [{ broker: {} }, /additional propert.*broker/i],
  [{ brokers: { storage: { sise: '1Gi' } } }, /additional propert.*sise/i],
  [{ provisioning: { topics: [{ name: 'a', replicas: 1 }] } }, /additional propert.*replicas/i],
  [{ settings: { 'a\nnode.id': 1 } }, /schema/],
  [{ settings: { 'log.retention.bytes': 2 ** 60 } }, /log\.retention\.bytes/],
  [{ controllers: { replicas: 4 } }, /controllers.replicas/],
  [{ zones: { minimum: 2 } }, /zones.minimum/],
  [{ controllers: { maxUnavailable: 2 } }, 'would let evictions take the quorum'],
  [{ controllers: { replicas: 1 }, zones: { minimum: 3 } }, 'would be lost with its zone'],
  [{ zones: { minimum: 4 } }, 'a zone would have no broker'],
  [{ zones: { minimum: 3 } }, 'does not copy the zone to pods', { kubeVersion: '1.34.0' }],
  [{ zones: { label: 'rack' } }, 'does not copy the label rack'],
  [{ zones: { from: 'node' } }, 'must reach the API server', { example: 'locked-down' }],
  [{ tls: OPEN, external: { type: 'NodePort', port: 30000 } }, 'external.allowOpen'],
  [{ external: { type: 'NodePort', port: 30000 } }, 'set external.host'],
  [{ external: { type: 'NodePort', host: 'a', port: 32765 } }, 'node ports are 30000 to 32767'],
  [{ external: { type: 'LoadBalancer', host: 'a' } }, 'a name of its own'],
  [{ external: { ...GATEWAY, parentRefs: [] } }, 'needs TLS and a gateway'],
  [{ external: { tlsSecret: 'a' } }, 'needs TLS and external access'],
  [{ tls: OPEN, provisioning: { users: [{ name: 'ann' }] } }, 'no logins and no ACLs'],
  [{ provisioning: { topics: [{ name: 'a', replicationFactor: 4 }] } }, 'more replicas than there are brokers'],
  [{ mirrors: [{ name: 'a' }, { name: 'a' }] }, 'mirrors has a twice'],
  [{ mirrors: [{ name: 'a' }] }, 'must reach its source', { example: 'locked-down' }],
  [{ objectStorage: { url: 's3://history', secret: 'a', awaitRestore: true }, adminPod: false }, 'needs adminPod'],
  [{ objectStorage: { url: 's3://history' } }, 'needs url and secret'],
  [{ objectStorage: { url: 's3://history', secret: 'a' } }, 'must reach the bucket', { example: 'locked-down' }],
  [
    {
      objectStorage: { url: 's3://history', secret: 'a', caSecret: 'b' },
      console: { enabled: true, oidc: { ...OIDC, caSecret: 'c' } },
    },
    'one file of authorities',
  ],
  [{ brokers: { settings: { 'node.id': 1 } } }, 'the chart sets node.id'],
  [{ brokers: { settings: { 'broker.shards': 2 } } }, 'the value brokers.shards'],
  [{ brokers: { shards: 'auto' } }, /brokers.shards/],
  [{ brokers: { shards: 5 } }, 'would share a memory limit of 2Gi'],
  [{ brokers: { shards: 2, replicas: 501 } }, 'at most 1000 brokers'],
  [{ brokers: { shards: 2 }, external: GATEWAY }, 'the shards of a pod share one'],
  [{ brokers: { shards: 2 }, external: { type: 'NodePort', host: 'a', port: 32700 } }, 'end at 32767'],
  [{ patches: [{ kind: 'Service', name: 'a', merge: {} }] }, 'patches[0] matches no resource'],
  [{ console: { plugins: [] } }, /console.plugins/],
  [{ provisioning: { schemas: [{ subject: 'a', schema: '"int"' }] } }, 'needs registry.enabled'],
  [{ provisioning: { connectors: [{ name: 'a', config: {} }] } }, 'needs connect.enabled'],
  [{ registry: ON, brokers: { replicas: 2 } }, 'set default.replication.factor'],
  [{ tls: OPEN, console: EXPOSED }, 'external.allowOpen'],
  [{ tls: OPEN, connect: { ...ON, acls: [{ operation: 'read', resource: 'a' }] } }, 'no logins and no ACLs'],
  [{ networkPolicy: ON, console: EXPOSED }, 'name its pods in console.clients'],
  [{ connect: { ...ON, plugins: ['a.mjs'] } }, 'one of connect.volumes'],
  [{ gateway: ON }, 'or set loginSecret', { example: 'locked-down' }],
  [{ gateway: ON, provisioning: { users: [{ name: 'moldau-gateway' }] } }, 'the chart makes the user'],
  [{ console: { ...ON, oidc: OIDC }, brokers: { replicas: 2 } }, 'set default.replication.factor'],
  [{ console: { ...ON, oidc: { ...OIDC, requiredClaims: { hd: 'a,b' } } } }, /requiredClaims.hd/],
  [{ gateway: { oidc: OIDC } }, /gateway.oidc/],
  [{ tls: OPEN, console: { ...ON, oidc: OIDC } }, 'would protect nothing'],
  [{ console: { ...ON, oidc: { ...OIDC, jwksUrl: undefined } } }, 'set either console.oidc.jwksUrl'],
  [{ loginSecret: 'a', console: { ...ON, oidc: OIDC } }, 'console.oidc.egress', { example: 'locked-down' }],
  [{}, 'set fullnameOverride', { name: '1st' }],
])('chart: %j is rejected', async (values, message, release = {}) => {
  await expect(render({ ...release, values })).rejects.toThrow(message);
});
