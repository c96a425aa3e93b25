/** Two and a half sites that reach each other only at their outside addresses, as their clients do. */
import path from 'node:path';
import process from 'node:process';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { Dialogue } from '../deploy/containers/dialogue.ts';
import type { Round, SteadyOptions } from '../deploy/containers/steady-client.ts';
import { absentControllers } from './absences.ts';
import { eventually, WAIT_SECONDS } from './cluster/eventually.ts';
import { PASSWORDS, TIMEOUT } from './release.ts';
import { prepareSites, Site } from './sites.ts';
import { useCluster } from './suite.ts';

const open = useCluster(3);
const PATIENT = { interval: 2_000, timeout: WAIT_SECONDS * 1_000 };
const SASL = { mechanism: 'scram-sha-256', username: 'load', password: PASSWORDS.load } as const;
const USER = {
  name: 'load',
  passwordSecret: { name: 'moldau-passwords', key: 'load' },
  acls: ['*', 'group:*', 'cluster'].map((resource) => ({ operation: 'all', resource })),
};

type Stretched = Awaited<ReturnType<typeof install>>;
let installing: Promise<Stretched> | undefined;
const installed = (): Promise<Stretched> => (installing ??= install());
const toRemove: Site[] = [];
let topicCount = 0;

afterAll(async () => {
  await Promise.all(toRemove.map(({ release }) => release.remove()));
  for (const site of toRemove) await site.openBorder();
});

async function install() {
  const cluster = await open();
  const version = await cluster.load();
  const siteOf = (name: string, index: number): Site => new Site(cluster, version, name, index);
  const named = { west: siteOf('west', 0), east: siteOf('east', 1), north: siteOf('north', 2) };
  const { west, north } = named;
  const all = Object.values(named);
  await prepareSites(cluster, all);
  toRemove.push(...all);
  const deploy = (site: Site, values: object = {}, counts: Readonly<Record<string, object>> = {}): Promise<string> => {
    const sites = Object.entries(named).map(([name, each], index) => ({
      name,
      firstId: 100 * index,
      controllers: 1,
      brokers: each === north ? 0 : 2,
      host: each.host,
      grpcPort: each.grpcPort,
      nodePorts: true,
      ...counts[name],
    }));
    const provisioning = { config: { 'default.replication.factor': 4, 'min.insync.zones': 1 }, users: [USER] };
    const { name, brokers, controllers } = sites[all.indexOf(site)] ?? {};
    const own = { sites, site: name, brokers: { replicas: brokers }, controllers: { replicas: controllers } };
    const example = path.join(version.chart, 'examples/sites.yaml');
    return site.deploy(example, own, site === west ? { provisioning } : {}, values);
  };
  // The site that provisions comes first, and cannot do so yet.
  for (const site of all) await deploy(site);
  await Promise.all(all.map(({ release }) => release.rolledOut()));
  await provisioned(west);
  const ca = west.release.certificate('users/admin')['ca.crt'];
  return { cluster, ...named, all, ca, deploy, siteOf };
}

function provisioned({ release }: Site): Promise<string> {
  const selector = '--selector=app.kubernetes.io/component=provision';
  return release.kubectl('wait', 'job', selector, '--for=condition=Complete', TIMEOUT);
}

function startProgram({ cluster }: Stretched, [file = '', ...argv]: readonly string[], options: object): Dialogue {
  const { hub } = cluster;
  const program = hub.spawn(['node', path.join(import.meta.dirname, file), ...argv, hub.write('client.json', options)]);
  onTestFinished(() => void program.stdin.end());
  return new Dialogue(program);
}

/** Lets an event take place while a client outside produces over gRPC, and judges its records once all is whole. */
async function underLoad(name: string, event: (progress: () => Promise<unknown>) => Promise<unknown>): Promise<void> {
  const stretched = await installed();
  const { west, east, all, ca } = stretched;
  const healthy = () => vi.waitFor(() => west.moldau('cluster', 'health'), PATIENT);
  const dropped = () => Promise.all(all.map((site) => site.dropped()));
  const options: SteadyOptions = { tls: { ca }, sasl: SASL, replicationFactor: 4 };
  const argv = ['../deploy/containers/steady-client.ts', `${west.bootstrap},${east.bootstrap}`];
  const load = startProgram(stretched, argv, options);
  await load.ask(`load-${++topicCount}`);
  await healthy();
  const start = new Date();
  await event(() => load.ask('progress'));
  await Promise.all(all.map(({ release }) => release.rolledOut()));
  await healthy();
  const round: Round = JSON.parse(await load.ask('end'));
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  process.stdout.write(
    `${name}: took ${seconds(Date.now() - start.getTime())}, longest gap ${seconds(round.gapMs)}, ${round.acknowledged} acknowledged, ${round.lost} lost\n`,
  );
  expect(round).toMatchObject({ lost: 0, violations: [], failures: [] });
  const logs = (pods: string): string[] => all.flatMap(({ release }) => release.logs(pods));
  expect(absentControllers({ logs }, start).filter((ids) => ids.length > 1)).toEqual([]);
  expect(await dropped(), 'attempts at inner addresses').toEqual([0, 0, 0]);
}

const processesOf = async (sites: readonly Site[]): Promise<string[]> =>
  (await Promise.all(sites.map(({ release }) => release.processes()))).flat();

test('sites: three releases form one cluster, and no inner address leads into one', async () => {
  const { cluster, west, east, north, all } = await installed();
  expect(await east.list('broker', 'list')).toMatchObject(
    [0, 1, 100, 101].map((brokerId) => ({ brokerId, rack: brokerId < 100 ? 'west' : 'east' })),
  );
  expect(await north.release.helm('test', 'moldau', '--logs')).toContain('produced and consumed a record');
  for (const site of all) expect(await site.dropped()).toBe(0);
  const { podIP } = (await west.release.pod('moldau-broker-0')).status;
  const dial = [
    'node',
    '--eval',
    `net.connect(19100, '${podIP}', process.exit).setTimeout(2000, () => process.exit(1))`,
  ];
  await west.release.kubectl('exec', 'moldau-controller-0', '--', ...dial);
  await expect(east.release.kubectl('exec', 'moldau-controller-0', '--', ...dial)).rejects.toThrow();
  expect(await cluster.hub.succeeds(dial)).toBe(false);
  for (const site of [west, east]) {
    expect(await site.dropped()).toBeGreaterThan(0);
    // That sets the count back.
    await site.closeBorder();
  }
});

test('lost site: writes go on without it, no other node restarts, and it returns', async () => {
  const { cluster, west, east, north } = await installed();
  const quorum = await west.list<{ nodeId: number; role: string }>('cluster', 'quorum');
  const activeId = quorum.find(({ role }) => role === 'leader')?.nodeId;
  const [lost, other] = activeId === 1100 ? [east, west] : [west, east];
  const before = await processesOf([lost, other, north]);
  await underLoad(
    `loss of a site ${activeId === 1200 ? 'without' : 'with'} the active controller`,
    async (progress) => {
      await cluster.powerOff([lost.machine]);
      try {
        await progress();
        for (const { release } of [other, north])
          await release.untilStatus('evictions', /controller 1[01]00 does not vote.*not in sync/);
        await progress();
      } finally {
        await cluster.powerOn([lost.machine]);
        await lost.closeBorder();
      }
      await eventually('its nodes have started again', async () =>
        (await lost.release.processes()).every((one) => !before.includes(one)),
      );
    },
  );
  expect(await processesOf([other, north])).toEqual(before.slice(3));
});

const RESTARTING = { settings: { 'health.loop.lag.ms.max': 20_000 } };

test('two rollouts: two sites replace all their nodes at once, and the controllers stop in turn', async () => {
  const { west, east, north, all, deploy } = await installed();
  const before = await processesOf(all);
  await underLoad('rollouts in two sites', () => Promise.all([west, east].map((site) => deploy(site, RESTARTING))));
  expect((await processesOf(all)).filter((one) => before.includes(one))).toEqual(await north.release.processes());
});

test('two evictions: controllers that have both passed their budgets stop in turn', async () => {
  const { east, north } = await installed();
  await underLoad('deletion of the controllers of two sites', () =>
    Promise.all([east, north].map(({ release }) => release.kubectl('delete', 'pod', 'moldau-controller-0', TIMEOUT))),
  );
});

test('failover: two copiers mirror the sites into another release, and a queue outside moves there', async () => {
  const stretched = await installed();
  const { cluster, west, east, ca, siteOf } = stretched;
  const target = siteOf('standby', 3);
  const { release } = target;
  await prepareSites(cluster, [target]);
  toRemove.push(target);
  const login = (truststore: string): string => `bootstrap.servers=${west.host}:${west.kafkaPort}
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-256
sasl.username=load
sasl.password=${PASSWORDS.load}
ssl.truststore.location=${truststore}
`;
  await release.setSecret('source', { 'client.properties': login('/etc/moldau/sources/far/ca.crt'), 'ca.crt': ca });
  const values = {
    controllers: { replicas: 1 },
    brokers: { replicas: 1 },
    external: { host: target.host, grpc: { port: target.grpcPort } },
    provisioning: { config: { 'default.replication.factor': 1 }, users: [USER] },
  };
  await target.deploy(values);
  const client = startProgram(stretched, ['queue-client.ts'], {
    bootstrap: [west.bootstrap, east.bootstrap],
    standby: [target.bootstrap],
    tls: { ca: `${ca}\n${release.certificate('users/admin')['ca.crt']}` },
    sasl: SASL,
  });
  expect(await client.ask('before')).toBe('first');
  const source = `--source-config=${cluster.hub.write('source.properties', login(`${west.release.authority}/ca.pem`))}`;
  await target.moldau('mirror', 'create', 'far', '--topics=jobs,dlq.jobs', source);
  await target.deploy(values, { mirrors: [{ name: 'far', sourceSecret: 'source', replicas: 2 }] });
  await release.settle();
  await release.kubectl('wait', 'pdb/moldau-mirror-far', '--for=jsonpath={.status.disruptionsAllowed}=1', TIMEOUT);
  await target.moldau('mirror', 'failover', 'far', '--yes', '--timeout=2m', source);
  expect(await client.ask('after')).toBe('standby');
  await release.remove();
});

test('scale-in: a site empties and unregisters its own broker, and no other', async () => {
  const { west, east, deploy } = await installed();
  await deploy(east, RESTARTING, { east: { brokers: 3 } });
  await east.release.rolledOut();
  await west.moldau('topic', 'create', 'wide', '--partitions=5');
  await underLoad('from 3 to 2 brokers in one site', () => deploy(east, RESTARTING));
  expect(east.release.logs('moldau-operator-*').join()).toContain('emptying broker 102');
  expect(await west.list('broker', 'list')).toMatchObject([0, 1, 100, 101].map((brokerId) => ({ brokerId })));
});

test('destroyed site: installed again with empty volumes, it gets its vote and its replicas back', async () => {
  const { east, deploy } = await installed();
  await underLoad('deletion of a site with its volumes, and a new install', async (progress) => {
    await east.release.remove();
    await east.release.kubectl('delete', 'pvc', '--all', TIMEOUT);
    await progress();
    await deploy(east);
  });
});

test('moved vote: one site gains a controller, another gives up its last, and the third reports its old list', async () => {
  const { west, east, north, deploy } = await installed();
  const counts = { east: { controllers: 2 }, north: { controllers: 0 } };
  await deploy(east, {}, { east: counts.east });
  await east.release.rolledOut();
  await west.release.untilStatus('message', /controller 1101 .* is not in this release's list/);
  await deploy(north, {}, counts);
  await north.release.rolledOut();
  const quorum = await west.list<{ nodeId: number; role: string }>('cluster', 'quorum');
  expect(quorum.flatMap(({ nodeId, role }) => (role === 'observer' ? [] : nodeId)).sort()).toEqual([1000, 1100, 1101]);
});

test('gRPC outside: a wrong host stops the rollout of a single release at one broker, and can be corrected', async () => {
  const cluster = await open();
  const single = new Site(cluster, await cluster.load(), 'single', 4);
  const { release, host, grpcPort: port } = single;
  await prepareSites(cluster, [single]);
  toRemove.push(single);
  const deploy = (external: object) =>
    single.deploy({ controllers: { replicas: 1 }, brokers: { replicas: 2 }, external });
  await deploy({ host });
  await release.rolledOut();
  const [untouched] = await release.processes();
  const wrong = `no-${host}`;
  await deploy({ host: wrong, grpc: { port } });
  await release.untilStatus('message', /moldau-broker-1 cannot be reached at no-/);
  expect(await release.processes()).toContain(untouched);
  await expect(deploy({ host, grpc: { port } })).rejects.toThrow('external.grpc.advertise=false');
  await deploy({ host: wrong, grpc: { port, advertise: false } });
  await release.rolledOut();
  await deploy({ host, grpc: { port } });
  await release.rolledOut();
  expect(await single.list('broker', 'list')).toMatchObject(
    [1, 2].map((n) => ({ grpcAddress: `${host}:${port + n}` })),
  );
});
