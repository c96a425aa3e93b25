/** What meshes, OpenShift, issuers, parent charts and Argo CD need. Each check covers all resources of a full release. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { CHART, HELM, type Release, render } from './render.ts';
import type { Resources, Variable } from './resources.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

const ROUTE = { host: 'http.example.com', parentRefs: [{ name: 'edge' }] };

function full(values: object = {}): Promise<Resources> {
  const parts = {
    brokers: { shards: 2 },
    mirrors: [{ name: 'east' }],
    external: { type: 'LoadBalancer', host: 'k{id}' },
    monitoring: { podMonitor: true },
    gateway: { route: ROUTE },
  };
  return render({ example: 'platform', values: { ...parts, ...values } });
}

describe('chart in a mesh', () => {
  test('each port of each service declares a protocol that a sidecar passes through', async () => {
    for (const port of (await full()).all('Service').flatMap(({ spec }) => spec.ports))
      expect(port).toMatchObject({ appProtocol: expect.stringMatching(/^(tcp|https)$/) });
  });

  test('labels and annotations reach all pods and no selector, and make another setup job', async () => {
    const [labels, annotations] = [{ 'sidecar.istio.io/inject': 'false' }, { 'linkerd.io/inject': 'disabled' }];
    const [before, after] = [await full(), await full({ podLabels: labels, podAnnotations: annotations })];
    for (const { name, metadata } of after.pods()) expect(metadata, name).toMatchObject({ labels, annotations });
    for (const { spec } of [...after.all('StatefulSet'), ...after.all('Deployment')])
      expect(spec.selector.matchLabels).not.toMatchObject(labels);
    const setup = (resources: Resources) => resources.pods().find(({ name }) => name.includes('setup'))?.name;
    expect(setup(after)).not.toBe(setup(before));
    await expect(full({ podLabels: { 'app.kubernetes.io/name': 'a' } })).rejects.toThrow('remove it from podLabels');
  });
});

describe('chart on OpenShift', () => {
  test('no pod chooses its user or groups', async () => {
    for (const { name, spec } of (await full({ openShift: true })).pods()) {
      expect(JSON.stringify(spec), name).not.toMatch(/"(runAsUser|runAsGroup|fsGroup)"/);
      expect(spec, name).toMatchObject({ securityContext: { runAsNonRoot: true } });
    }
  });

  test('restricted pods reach its DNS', async () => {
    const { spec } = (await render({ example: 'locked-down' })).one('NetworkPolicy', 'moldau');
    const to = [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'openshift-dns' } } }];
    const ports = ['UDP', 'TCP'].map((protocol) => ({ port: 5353, protocol }));
    expect(spec).toMatchObject({ egress: expect.arrayContaining([{ to, ports }]) });
  });
});

describe('chart with a trust bundle', () => {
  test.for(['configMap', 'secret'])('the %s replaces ca.crt of every certificate', async (kind) => {
    const resources = await full({ tls: { trustBundle: { [kind]: 'roots' } } });
    const bundle = { [kind]: { name: 'roots', items: [{ key: 'ca.crt', path: 'ca.crt' }] } };
    const own = { secret: { items: [{ key: 'tls.crt' }, { key: 'tls.key' }] } };
    for (const volume of resources.pods().flatMap(({ spec }) => spec.volumes.filter(({ name }) => name === 'tls')))
      expect(volume).toMatchObject({ projected: { sources: [own, bundle] } });
    const text = JSON.stringify(resources.list);
    expect(new Set(text.match(/(?<="key":"ca.crt","name":")[^"]+/g))).toEqual(new Set(['roots']));
    expect(text).toContain(`"${kind}KeyRef":{"key":"ca.crt","name":"roots"}`);
    expect(text).toContain(`"kind":"${kind === 'secret' ? 'Secret' : 'ConfigMap'}","name":"roots"`);
  });

  test('one that cannot have its effect is rejected', async () => {
    const trustBundle = { configMap: 'roots', key: 'all.pem' };
    await expect(full({ tls: { trustBundle } })).rejects.toThrow('set gateway.route.caConfigMap');
    await full({ tls: { trustBundle }, gateway: { route: { ...ROUTE, caConfigMap: 'copy' } } });
    await expect(render({ example: 'small', values: { tls: { trustBundle } } })).rejects.toThrow('no effect');
    await expect(full({ tls: { trustBundle: { ...trustBundle, secret: 'b' } } })).rejects.toThrow('trustBundle');
  });
});

describe('variables of the chart', () => {
  const containersOf = (resources: Resources) =>
    resources.pods().flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers]);

  /** Returns the variables of a broker as a kubelet expands them. */
  async function expanded(env: readonly Variable[]): Promise<Map<string, string>> {
    const [container] = (await full({ brokers: { env } })).one('StatefulSet', 'moldau-broker').spec.template.spec
      .containers;
    const values = new Map<string, string>();
    for (const { name, value = `source of ${name}` } of container.env) {
      expect(values.has(name), name).toBe(false);
      values.set(
        name,
        value.replaceAll(/\$\((\w+)\)/g, (all, other) => values.get(other) ?? all),
      );
    }
    return values;
  }

  test('no container has a name twice when the values repeat all names', async () => {
    const names = new Set(containersOf(await full()).flatMap(({ env = [] }) => env.map(({ name }) => name)));
    const own = [...names].filter((name) => !name.startsWith('MOLDAU_CONFLUENT')).map((name) => ({ name, value: 'a' }));
    const parts = ['controllers', 'brokers', 'console', 'registry', 'gateway', 'connect'];
    for (const { env = [] } of containersOf(await full(Object.fromEntries(parts.map((part) => [part, { env: own }])))))
      expect(env).toHaveLength(new Set(env.map(({ name }) => name)).size);
  });

  test.for([
    ['--trace-warnings', '--max-old-space-size-percentage=50 --trace-warnings'],
    ['--trace-warnings $(NODE_OPTIONS)', '--trace-warnings --max-old-space-size-percentage=50'],
    ['--max-old-space-size=900', '--max-old-space-size=900'],
  ] as const)('NODE_OPTIONS %s becomes %s', async ([value, wanted]) => {
    expect((await expanded([{ name: 'NODE_OPTIONS', value }])).get('NODE_OPTIONS')).toBe(wanted);
  });

  test('a reference keeps its meaning when its variable is replaced later', async () => {
    const env = ['A=1', 'B=$(A)', 'A=2$(B)', 'C=$(A)'].map((each) => ({
      name: each.slice(0, 1),
      value: each.slice(2),
    }));
    const values = await expanded(env);
    expect(['A', 'B', 'C'].map((name) => values.get(name))).toEqual(['21', '1', '21']);
  });
});

test('chart as a dependency: the parent turns it on and off, and passes its global values', async () => {
  const chart = mkdtempSync(path.join(tmpdir(), 'moldau-parent-'));
  onTestFinished(() => rmSync(chart, { recursive: true }));
  cpSync(CHART, path.join(chart, 'charts/moldau'), { recursive: true });
  const dependencies = [{ name: 'moldau', version: '*', condition: 'moldau.enabled' }];
  writeFileSync(
    path.join(chart, 'Chart.yaml'),
    JSON.stringify({ apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies }),
  );
  const withValue = (enabled: boolean) => render({ chart, values: { global: { team: 'a' }, moldau: { enabled } } });
  expect((await withValue(true)).list).toEqual((await render({})).list);
  expect((await withValue(false)).list).toEqual([]);
  await expect(render({ values: { enabled: false } })).rejects.toThrow('the condition moldau.enabled');
});

describe('warnings of the chart', () => {
  const warnings = async (release: Release) =>
    (await render(release)).all('ConfigMap').find(({ metadata }) => metadata.name === 'moldau-warnings')?.data;

  test.for<[string, Release, object]>([
    ['Set zones.from=node', { kubeVersion: '1.34.3' }, { zones: { from: 'node' } }],
    ['Set openShift=true', { flags: ['--api-versions=security.openshift.io/v1'] }, { openShift: true }],
    ['There is no TLS', { values: { tls: { source: 'none' } } }, {}],
  ])('"%s" is among the manifests until the values are mended', async ([text, release, values]) => {
    expect(await warnings(release)).toEqual({ warnings: expect.stringContaining(text) });
    expect(await warnings({ ...release, values })).toBeUndefined();
  });
});
