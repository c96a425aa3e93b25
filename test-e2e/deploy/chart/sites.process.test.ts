/** Several releases as one cluster, gRPC from outside, and a second copier. */
import { beforeEach, expect, test } from 'vitest';
import { advertised, configOf, shardsOf } from './node-config.ts';
import { HELM, render, SITES, siteRelease } from './render.ts';
import type { Resources } from './resources.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

const [WEST, EAST, NORTH] = SITES;
const withEast = (fields: object) => ({ sites: [WEST, { ...EAST, ...fields }, NORTH] });
const GRPC = { type: 'LoadBalancer', host: 'k{id}', grpc: { port: 443 } };
const ROUTED = { ...GRPC, type: 'TLSRoute', parentRefs: [{ name: 'edge', sectionName: 'kafka' }] };

/** Returns the pods and the port to which the services lead an advertised address. */
function behind(resources: Resources, address = ''): string[] {
  const [host, dialled] = address.split(':');
  return resources
    .all('Service')
    .filter(({ metadata }) => Object.values(metadata.annotations ?? {})[0] === host)
    .flatMap(({ spec }) =>
      spec.ports
        .filter(({ port, nodePort = port }) => nodePort === Number(dialled))
        .map(({ targetPort }) => `${resources.selected(spec.selector).map(({ name }) => name)} ${targetPort}`),
    );
}

test.each([
  ['LoadBalancer', {}],
  ['NodePort', { host: 'east.example.com', grpcPort: 31050, nodePorts: true }],
])('sites: with %s, each address of a node leads to it, and is in its certificate', async (type, entry) => {
  const list = withEast({ ...entry, controllers: 2, shards: 2 });
  const own = { controllers: { replicas: 2 }, brokers: { replicas: 2, shards: 2 }, external: { type, port: 31000 } };
  const east = await render(siteRelease('east', { ...list, ...own }));
  const broker = await configOf(east, 'moldau-broker-1', { zone: 'of-the-machine' });
  const controller = await configOf(east, 'moldau-controller-1');
  const other = await configOf(await render(siteRelease('north', list)), 'moldau-controller-0');
  expect(broker).toMatchObject({ nodeId: 101, rack: 'east', host: 'machine-of-moldau-broker-1.east' });
  expect([broker.voters, controller.voters]).toEqual([other.voters, other.voters]);
  const address = controller.listeners.roles.get('controller')?.advertised;
  expect([controller.nodeId, other.nodeId]).toEqual([1101, 1200]);
  expect([controller.rack, other.rack]).toEqual(['east', 'north']);
  // The services of any site may create their topics before the first site has provisioned.
  expect(other.initialConfigs.get('default.replication.factor')).toBe('4');
  expect(other.voters).toContainEqual({ nodeId: 1101, address });
  const all = [
    address,
    ...shardsOf(broker).flatMap((each) => [each.listeners.roles.get('broker')?.advertised, ...advertised(each)]),
  ];
  expect(all.flatMap((each) => behind(east, each))).toEqual([
    'moldau-controller-1 controller',
    ...['grpc', 'external', 'external', 'grpc-1', 'external-1', 'external-1'].map((port) => `moldau-broker-1 ${port}`),
  ]);
  for (const each of all) expect(east.one('Certificate', 'moldau-nodes').spec.dnsNames).toContain(each?.split(':')[0]);
});

test('sites: one with only a controller has a budget for it, and its pods ask the brokers of the others', async () => {
  const north = await render(siteRelease('north'));
  expect(north.all('PodDisruptionBudget').map(({ metadata }) => metadata.name)).toEqual(['moldau-controller']);
  const names = north.list.map(({ metadata }) => metadata.name);
  expect(names.filter((name) => /external|warnings/.test(name))).toEqual(['moldau-external-1200']);
  const variables = north.pods().flatMap(({ spec }) => spec.containers[0].env);
  const addresses = variables.flatMap(({ name, value = '' }) =>
    name === 'MOLDAU_BOOTSTRAP_SERVER' ? value.split(',') : [],
  );
  expect(new Set(addresses)).toEqual(
    new Set(
      ['bootstrap.east', 'bootstrap.west', '100.east', '0.west'].map((each) => `moldau-${each}.example.com:19100`),
    ),
  );
});

test('sites: further brokers elsewhere and another order of the list restart no node', async () => {
  const templates = async (values: object) =>
    (await render(siteRelease('west', values))).all('StatefulSet').map(({ spec }) => spec.template);
  expect(await templates({ sites: [NORTH, { ...EAST, brokers: 5 }, WEST], provisioning: {} })).toEqual(
    await templates({}),
  );
});

test('sites: only the first one provisions, waits for the brokers of all, and holds up only an upgrade', async () => {
  const services = { registry: { enabled: true }, loginSecret: 'shared' };
  const jobs = async (site: string, flags: string[] = []) =>
    (await render({ ...siteRelease(site, services), flags }))
      .all('Job')
      .filter(({ metadata }) => metadata.name.includes('provision'));
  const [[installed], [upgraded], others] = await Promise.all([
    jobs('west'),
    jobs('west', ['--is-upgrade']),
    jobs('east'),
  ]);
  expect(installed?.spec.template.spec.containers[0].args?.slice(-2)).toEqual(['--brokers', '4']);
  expect(installed?.metadata.annotations).toBeUndefined();
  expect(upgraded?.metadata.annotations?.['helm.sh/hook']).toContain('post-upgrade');
  expect(others).toEqual([]);
});

test('sites: the network policies admit the source ranges to both roles', async () => {
  const east = await render(
    siteRelease('east', { networkPolicy: { enabled: true }, external: { sourceRanges: ['192.0.2.0/24'] } }),
  );
  const from = [{ ipBlock: { cidr: '192.0.2.0/24' } }];
  expect(
    ['controller', 'broker'].map((role) => east.one('NetworkPolicy', `moldau-${role}`).spec.ingress?.at(-1)),
  ).toEqual([
    { from, ports: [{ port: 19090 }] },
    { from, ports: [{ port: 9094 }, { port: 19100 }] },
  ]);
});

test('sites: a layout that would not survive the loss of one gets warnings', async () => {
  const values = {
    ...withEast({ controllers: 2 }),
    stopWaitSeconds: 300,
    controllers: { settings: { 'default.replication.factor': 3 } },
    settings: { 'offsets.topic.replication.factor': 3 },
  };
  const { data } = (await render(siteRelease('west', values))).one('ConfigMap', 'moldau-warnings');
  expect(data?.['warnings']).toMatch(
    /Without the site east.*stopWaitSeconds=3600.*offsets.topic.*default.replication.factor=4/s,
  );
});

test('sites: two with brokers need a choice of min.insync.zones, and three get a warning without one', async () => {
  const unchosen = { provisioning: {} };
  await expect(render(siteRelease('west', unchosen))).rejects.toThrow('choose min.insync.zones');
  const three = await render(siteRelease('west', { ...unchosen, sites: [WEST, EAST, { ...NORTH, brokers: 2 }] }));
  expect(three.one('ConfigMap', 'moldau-warnings').data?.['warnings']).toContain('min.insync.zones');
});

test.concurrent.each<[object, string]>([
  [{ site: 'south' }, 'site must be the name of an entry'],
  [{ site: '' }, 'site must be the name of an entry'],
  [{ sites: [] }, 'site must be the name of an entry'],
  [{ sites: [WEST, EAST, { ...NORTH, name: 'west' }] }, 'sites has west twice'],
  [withEast({ firstId: 1 }), 'west and east overlap'],
  [withEast({ firstId: 200 }), 'east and north overlap'],
  [withEast({ firstId: 999 }), 'would pass 999'],
  [withEast({ host: WEST?.host }), 'both have the address'],
  [withEast({ host: 'east' }), 'put {id} into its host'],
  [withEast({ nodePorts: true }), 'nodePorts exactly if'],
  [withEast({ brokers: 3 }), 'brokers.replicas is 2, but the entry east of sites says 3'],
  [withEast({ shards: 2 }), 'brokers.shards is 1'],
  [{ sites: [WEST, EAST] }, '3 to 7 controllers'],
  [{ sites: SITES.map((each) => ({ ...each, brokers: 0 })) }, 'no entry of sites has brokers'],
  [{ controllers: { replicas: 3 } }, 'controllers.replicas is 3'],
  [{ external: { host: 'k{id}' } }, 'external.host is k{id}'],
  [{ external: { type: 'none' } }, 'set external.type'],
  [{ external: { grpc: { advertise: false } } }, 'remove external.grpc.advertise'],
  [{ zones: { from: 'node' } }, 'the name of its site'],
  [{ tls: { source: 'none' } }, 'external.allowOpen'],
  [{ console: { enabled: true } }, 'set loginSecret'],
  [{ provisioning: { topics: [{ name: 'a' }] } }, 'move provisioning to the values of west'],
])('sites: wrong values %# are rejected', async (values, message) => {
  await expect(render(siteRelease('east', values))).rejects.toThrow(message);
});

test('sites: an authority of one release alone is rejected, unless a bundle has all of them', async () => {
  const values = {
    sites: SITES,
    site: 'north',
    controllers: { replicas: 1 },
    brokers: { replicas: 0 },
    external: { type: 'LoadBalancer' },
  };
  await expect(render({ values })).rejects.toThrow('only an authority of its own');
  await render({ values: { ...values, tls: { trustBundle: { configMap: 'all' } } } });
});

test.each([
  [true, 'k2:443'],
  [false, 'moldau-broker-2.moldau-broker.streams.svc.cluster.local:19100'],
])(
  'gRPC outside: with advertise=%s the port is open, needs a login, and a broker names %s',
  async (advertise, address) => {
    const external = { ...GRPC, grpc: { port: 443, advertise }, annotations: { dns: '{host}' }, tlsSecret: 'public' };
    const resources = await render({ values: { external } });
    const broker = await configOf(resources, 'moldau-broker-2');
    expect(broker.listeners.roles.get('broker')).toMatchObject({ advertised: address, protocol: 'SASL_SSL' });
    expect(advertised(broker)[0]).toMatch(/^moldau-broker-2\./);
    expect(behind(resources, 'k2:443')).toEqual(['moldau-broker-2 grpc']);
    expect(resources.one('Certificate', 'moldau-nodes').spec.dnsNames).toEqual(
      expect.arrayContaining(['k2', 'kbootstrap']),
    );
  },
);

test('gRPC outside: a gateway has a route for each protocol', async () => {
  const parentRefs = [{ name: 'edge', sectionName: 'grpc' }];
  const resources = await render({ values: { external: { ...ROUTED, grpc: { port: 443, parentRefs } } } });
  const name = 'moldau-external-1';
  expect([name, `${name}-grpc`].map((each) => resources.one('TLSRoute', each).spec)).toEqual([
    { parentRefs: ROUTED.parentRefs, hostnames: ['k1'], rules: [{ backendRefs: [{ name, port: 9094 }] }] },
    { parentRefs, hostnames: ['k1'], rules: [{ backendRefs: [{ name, port: 443 }] }] },
  ]);
});

test.concurrent.each<[object, string]>([
  [{ external: GRPC, tls: { source: 'none' } }, 'external.allowOpen'],
  [{ external: { grpc: { port: 443 } } }, 'would have no effect'],
  [{ external: { ...GRPC, port: 443 } }, '443 would be used twice'],
  [{ external: { ...GRPC, type: 'NodePort', port: 31000 } }, 'within 30000 to 32767'],
  [{ external: { ...GRPC, type: 'NodePort', port: 31000, grpc: { port: 31003 } } }, '31003 would be used twice'],
  [{ external: ROUTED }, 'external.grpc.parentRefs must name'],
  [{ external: { ...ROUTED, grpc: { port: 443, parentRefs: [{ name: 'edge' }] } } }, 'two listeners of the gateway'],
  [{ external: GRPC, networkPolicy: { enabled: true, restrictEgress: true } }, 'networkPolicy.extraEgress'],
  [{ brokers: { replicas: 0 } }, 'at least 1'],
])('one release: %j is rejected', async (values, message) => {
  await expect(render({ values })).rejects.toThrow(message);
});

test('mirrors: two copiers are on two machines, and go one at a time', async () => {
  const resources = await render({ values: { mirrors: [{ name: 'east', replicas: 2 }] } });
  const { spec } = resources.one('Deployment', 'moldau-mirror-east');
  expect(spec).toMatchObject({ replicas: 2, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } });
  expect(spec.template.spec).toMatchObject({
    affinity: {
      podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: spec.selector }] },
    },
    containers: [{ readinessProbe: { httpGet: { path: '/livez' } } }],
  });
  expect(resources.one('PodDisruptionBudget', 'moldau-mirror-east').spec).toMatchObject({
    maxUnavailable: 1,
    selector: spec.selector,
  });
});
