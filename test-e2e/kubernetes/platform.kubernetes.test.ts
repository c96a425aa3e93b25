/** Console, registry, gateway and Connect, as the chart deploys them. */
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../deploy/containers/site.ts';
import { eventually } from './cluster/eventually.ts';
import { SERVICE_ANNOTATIONS, startProxy, THROUGH_PROXY } from './platform-proxy.ts';
import { PASSWORDS, Release, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';

const PORTS = { console: 8080, registry: 8081, gateway: 8082, connect: 8083 } as const;
type Service = keyof typeof PORTS;
const SERVICES = Object.keys(PORTS) as Service[];
const CHART = path.join(ROOT, 'deploy/chart');
const SMALL = path.join(CHART, 'examples/small.yaml');
const BILLING = ['--user', `billing:${PASSWORDS.billing}`];
const ORDERS = '/topics/orders/records?partition_id=0';

const open = useCluster(1);

describe('platform with TLS', () => {
  let installing: Promise<Release> | undefined;
  const installed = (): Promise<Release> => (installing ??= install());

  test('from an empty cluster to a record in the console, through its Ingress', async () => {
    await (await open()).load();
    const startMs = performance.now();
    const release = await installed();
    const stopProxy = await startProxy(release);
    onTestFinished(async () => void (await stopProxy()));
    await shown(release, order(release, 'tea'));
    const jar = release.cluster.hub.path('cookies');
    const browse = (route: string, ...more: string[]) =>
      curl(...THROUGH_PROXY, '--cookie', jar, '--cookie-jar', jar, `https://console.example.com${route}`, ...more);
    await eventually('the Ingress leads to the console', () => release.cluster.hub.succeeds(browse('/')));
    const login = JSON.stringify({ user: 'billing', password: PASSWORDS.billing });
    await shown(release, browse('/api/session', '--header', 'x-csrf-token:none', '--json', login));
    expect(await shown(release, browse('/api/topics/orders/partitions/0/records?offset=0'))).toContain(
      '{"item":"tea"}',
    );
    process.stdout.write(`The record is in the console after ${Math.round((performance.now() - startMs) / 1000)} s\n`);
    expect(await release.cluster.hub.run(browse('/api/connect/connect/connectors'))).toContain('"print"');
    expect(await restarts(release)).toBe(0);
  });

  test('the declared schema, connector and quota have their effects', async () => {
    const release = await installed();
    await orderArrives(release, 'milk');
    const unframed = request(release, 'gateway', ORDERS, ...BILLING, '--json', '{"value":"no schema"}', '--no-fail');
    expect(await release.cluster.hub.run(unframed)).toContain('INVALID_RECORD');
    expect(await release.moldau('quota', 'list')).toContain('billing');
  });

  test('helm test covers the services', async () => {
    const log = await (await installed()).helm('test', 'moldau', '--logs', TIMEOUT);
    expect(log.match(/answers 200|lists its subjects|all tasks/g)).toHaveLength(6);
  });

  test('each login is refused what it does not need', async () => {
    const release = await installed();
    const { data }: { data: Record<string, string> } = JSON.parse(
      await release.kubectl('get', 'secret/moldau-logins', '--output=json'),
    );
    const status = (login: string, service: Service, route: string, ...more: string[]): Promise<string> =>
      release.cluster.hub.run(
        request(
          release,
          service,
          route,
          '--user',
          login,
          '--no-fail',
          '--output',
          '/dev/null',
          '--write-out',
          '%{http_code}',
          ...more,
        ),
      );
    const found: Record<string, string> = {};
    for (const [key, password] of Object.entries(data)) {
      const login = `moldau-${key}:${atob(password)}`;
      found[key] = [
        await status(login, 'gateway', ORDERS, '--json', '{"value":null}'),
        await status(login, 'gateway', '/v3/clusters/-/topics', '--json', '{"topic_name":"mine"}'),
        await status(login, 'gateway', '/topics/orders/partitions/0/records?offset=0'),
        await status(login, 'registry', '/subjects'),
        await status(login, 'connect', '/connectors'),
      ].join(' ');
    }
    expect(found).toEqual({
      admin: '403 403 403 200 200',
      broker: '403 403 403 200 401',
      connect: '403 403 200 403 401',
      console: '403 403 403 403 200',
      converter: '403 403 403 200 401',
      gateway: '403 403 403 403 401',
      metrics: '403 403 403 403 403',
      registry: '403 403 403 200 401',
    });
    expect(await status(`checkout:${PASSWORDS.checkout}`, 'connect', '/connectors')).toBe('200');
  });

  test('renewed certificates and an upgrade restart nothing', async () => {
    const release = await installed();
    const before = await podsOf(release, ...SERVICES, 'broker');
    const serials = await Promise.all(SERVICES.map((service) => issue(release, service)));
    await release.helm('upgrade', 'moldau', CHART, '--reuse-values', TIMEOUT);
    for (const [index, service] of SERVICES.entries()) {
      await eventually(`${service} shows its new certificate`, async () => {
        const output = await release.cluster.hub.run(
          ['openssl', 's_client', `${hostOf(release, service)}:${PORTS[service]}`],
          '',
        );
        return new X509Certificate(output).serialNumber === serials[index];
      });
    }
    expect([await podsOf(release, ...SERVICES, 'broker'), await restarts(release)]).toEqual([before, 0]);
  });

  test('no request fails while a pod of each service is deleted, and the console returns', async () => {
    const release = await installed();
    const { hub } = release.cluster;
    const ofTask = /moldau-connect-[\w-]+/.exec(await release.moldau('connect', 'status', '--output=json'));
    const victims = [`pod/${ofTask}`];
    for (const service of ['console', 'registry', 'gateway'])
      victims.push(...(await podsOf(release, service)).slice(0, 1));
    await release.kubectl('delete', '--wait=false', ...victims);
    let round = 0;
    await eventually('the pods have ended', async () => {
      for (const end = round + 10; round < end; round++) {
        await hub.run(order(release, `round-${round}`));
        await hub.run(request(release, 'registry', '/subjects', ...BILLING));
        await hub.run(request(release, 'connect', '/connectors', '--user', `checkout:${PASSWORDS.checkout}`));
      }
      return (await release.kubectl('get', '--ignore-not-found', ...victims)) === '';
    });
    await release.settle();
    await orderArrives(release, 'bread');
    await hub.run(request(release, 'console', '/'));
  });
});

test('platform without TLS: one value enables each service, and an uninstall leaves no pod and no job', async () => {
  const release = await prepared();
  const services = SERVICES.map((service) => ({ [service]: { enabled: true, replicas: 1 } }));
  await release.deploy(await release.cluster.load(), SMALL, { stopWaitSeconds: 3600 }, ...services);
  await release.settle();
  expect((await release.helm('test', 'moldau', '--logs', TIMEOUT)).match(/answers 200/g)).toHaveLength(4);
  await release.helm('uninstall', 'moldau');
  await eventually(
    'all pods have ended',
    async () => (await release.kubectl('get', 'pods,jobs', '--output=name')) === '',
  );
});

async function prepared(): Promise<Release> {
  const release = new Release(await open(), `platform-${Date.now()}`);
  await release.prepare();
  return release;
}

async function install(): Promise<Release> {
  const release = await prepared();
  for (const service of SERVICES) await issue(release, service);
  const { image } = await release.cluster.load();
  const own = release.cluster.hub.write('platform.json', {
    image,
    console: { serviceAnnotations: SERVICE_ANNOTATIONS },
  });
  const files = [
    SMALL,
    path.join(CHART, 'examples/platform.yaml'),
    path.join(import.meta.dirname, 'platform.yaml'),
    own,
  ];
  const values = files.map((file) => `--values=${file}`);
  await shown(release, [
    'helm',
    'install',
    'moldau',
    CHART,
    `--namespace=${release.namespace}`,
    '--wait',
    TIMEOUT,
    ...values,
  ]);
  return release;
}

/** Gives a service a certificate, with the command of the guide. Returns its serial number. */
async function issue(release: Release, service: Service): Promise<string> {
  const file = (name: string): string => path.join(release.authority, name);
  const read = (name: string): string => readFileSync(file(name), 'utf8');
  const extensions = [
    'basicConstraints=CA:FALSE',
    'extendedKeyUsage=serverAuth',
    `subjectAltName=DNS:${hostOf(release, service)}`,
  ];
  const certificate = await release.cluster.hub.run([
    ...'openssl req -x509 -days 365 -noenc -newkey ec -pkeyopt ec_paramgen_curve:P-256'.split(' '),
    ...['-CA', file('authority.pem'), '-subj', `/CN=moldau-${service}`, '-keyout', file(`${service}.key`)],
    ...extensions.flatMap((extension) => ['-addext', extension]),
  ]);
  await release.setSecret(`moldau-${service}-tls`, {
    'tls.crt': certificate,
    'tls.key': read(`${service}.key`),
    'ca.crt': read('ca.pem'),
  });
  return new X509Certificate(certificate).serialNumber;
}

/** The order passes the gateway, the broker's validation and the converter, each of which asks the registry. */
async function orderArrives(release: Release, item: string): Promise<void> {
  await release.cluster.hub.run(order(release, item));
  await eventually(`the connector has got ${item}`, async () => {
    const log = await release.kubectl('logs', '--tail=-1', '--selector=app.kubernetes.io/component=connect');
    return log.includes(`order ${item} ${PASSWORDS.billing.slice(0, 3)}`);
  });
}

function order(release: Release, item: string): string[] {
  const content = ['--header', `Idempotency-Key:${item}`, '--json', JSON.stringify({ value: { item } })];
  return request(release, 'gateway', `${ORDERS}&value_format=schema`, ...BILLING, ...content);
}

function request(release: Release, service: Service, route: string, ...more: string[]): string[] {
  return curl(
    '--cacert',
    path.join(release.authority, 'ca.pem'),
    `https://${hostOf(release, service)}:${PORTS[service]}${route}`,
    ...more,
  );
}

function curl(...argv: string[]): string[] {
  return ['curl', '-sS', '--fail', '--max-time', '60', ...argv];
}

function hostOf({ namespace }: Release, service: Service): string {
  return `moldau-${service}.${namespace}.svc.cluster.local`;
}

function shown({ cluster }: Release, argv: readonly string[]): Promise<string> {
  process.stdout.write(`$ ${argv.join(' ')}\n`);
  return cluster.hub.run(argv);
}

async function podsOf(release: Release, ...components: string[]): Promise<string[]> {
  const names = await release.kubectl(
    'get',
    'pods',
    `--selector=app.kubernetes.io/component in (${components})`,
    '--output=name',
  );
  return names.trim().split('\n');
}

async function restarts(release: Release): Promise<number> {
  const counts = await release.kubectl('get', 'pods', '--output=jsonpath={..restartCount}');
  return Math.max(...counts.split(' ').map(Number));
}
