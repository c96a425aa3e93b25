import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type Client, createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { afterAll, expect, test } from 'vitest';
import { type CommandProcess, moldau } from '../support/command.ts';
import { clientTls } from '../support/locked-cluster.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';

/*
 * Follows the guide "Lock a running cluster without downtime", with the flags that the page has, while producers send
 * over gRPC and the Kafka protocol. The certificates are renewed on the way.
 */

const GUIDE = readFileSync(new URL('../../docs/guide/lock-a-running-cluster.md', import.meta.url), 'utf8');
const STEP_1 = [...GUIDE.matchAll(/^ +--set '?([^'\s]+)/gm)].map(([, setting = '']) => setting);
const IDS = [1, 2, 3];
const LISTENERS = ['CONTROLLER', 'GRPC', 'KAFKA', 'SASL_SSL'];
const TOPIC = 'orders';
const SEND_EVERY_MS = 20;
const TIMEOUT_MS = 300_000;

const nodes = new LoneNodes();
const directory = path.join(nodes.root, 'security');
const running = new Map<number, CommandProcess>();
const adminAddresses = new Map<number, string>();
const clients: Client[] = [];
const senders = new Set<NodeJS.Timeout>();
const acknowledged: string[] = [];
const failures: unknown[] = [];
const firstPort = await freePort(IDS.length * LISTENERS.length);
let sent = 0;

afterAll(async () => {
  for (const sender of senders) clearInterval(sender);
  await Promise.all(clients.map((client) => client.close({ drain: false })));
  await nodes.close();
});

const address = (listener: string, id: number): string =>
  `127.0.0.1:${firstPort + IDS.length * LISTENERS.indexOf(listener) + id - 1}`;
const bootstrap = (listener: string): string[] =>
  IDS.map((id) => `${listener === 'GRPC' ? '' : 'kafka://'}${address(listener, id)}`);
const OPEN = ['-b', bootstrap('GRPC').join()];
const AS_ADMIN = [...OPEN, '--command-config', path.join(directory, 'users/admin/client.properties')];

async function succeed(argv: readonly string[], stdin = ''): Promise<void> {
  const { code, err } = await moldau(argv, { stdin });
  expect(code, err).toBe(0);
}

/** Without `sets` the node is open. With them it has security.properties and the new listener. */
function start(id: number, sets?: readonly string[]): void {
  const locking = sets ? readFileSync(path.join(directory, 'nodes/localhost/security.properties'), 'utf8') : '';
  const properties = {
    'process.roles': 'broker,controller',
    'node.id': String(id),
    'controller.quorum.voters': IDS.map((each) => `${each}@${address('CONTROLLER', each)}`).join(),
    listeners: (sets ? LISTENERS : LISTENERS.slice(0, -1)).map((name) => `${name}://${address(name, id)}`).join(),
    'log.dirs': path.join(nodes.root, String(id), 'log'),
    'ssl.reload.interval.ms': '200',
    ...Object.fromEntries([...locking.matchAll(/^([\w.]+)=(.*)$/gm)].map(([, name, value]) => [name, value])),
  };
  running.set(
    id,
    nodes.start(
      String(id),
      properties,
      sets?.flatMap((each) => ['--set', each]),
    ),
  );
}

async function untilHealthy(as: readonly string[]): Promise<void> {
  for (const [id, command] of running) adminAddresses.set(id, (await nodes.untilReady(String(id), command)).admin);
  await until('the cluster is healthy', async () => (await moldau([...as, 'cluster', 'health'])).code === 0);
}

async function restartAll(sets: readonly string[], as: readonly string[]): Promise<void> {
  for (const [id, before] of [...running]) {
    before.child.kill('SIGTERM');
    expect(await before.ended, before.err).toBe(0);
    start(id, sets);
    await untilHealthy(as);
  }
}

/** Returns the values of all nodes for the series that match. */
async function metric(series: RegExp): Promise<number[]> {
  const pages = await Promise.all(
    [...adminAddresses.values()].map(async (admin) => (await fetch(`http://${admin}/metrics`)).text()),
  );
  return pages
    .join('')
    .split('\n')
    .filter((line) => series.test(line))
    .map((line) => Number(line.split(' ').at(-1)));
}

/** Starts a producer. Returns the function that stops it after all its sends have ended. */
function produce(options: Parameters<typeof createClient>[0]): () => Promise<void> {
  const client = createClient(options);
  clients.push(client);
  const producer = client.producer({ key: string(), value: string() });
  const sends: Promise<unknown>[] = [];
  const sender = setInterval(() => {
    const value = String(sent++);
    sends.push(
      producer.send(TOPIC, { key: value, value }).then(
        () => acknowledged.push(value),
        (error: unknown) => failures.push(error),
      ),
    );
  }, SEND_EVERY_MS);
  senders.add(sender);
  return async () => {
    clearInterval(sender);
    expect((await Promise.all(sends)).length).toBeGreaterThan(0);
    await client.close();
  };
}

test(
  'security: an open cluster is locked and its certificates are renewed, and no send fails',
  async () => {
    for (const id of IDS) start(id);
    await untilHealthy(OPEN);
    await succeed([...OPEN, 'topic', 'create', TOPIC, '--partitions', '3']);
    const open = ['GRPC', 'KAFKA'].map((listener) => produce({ bootstrap: bootstrap(listener) }));

    await succeed(['security', 'init', '--dir', directory, '--days', '1']);
    await restartAll(STEP_1, OPEN);
    await restartAll(
      STEP_1.filter((each) => !each.startsWith('security.inter.broker.protocol')),
      AS_ADMIN,
    );

    const sasl = { mechanism: 'scram-sha-256', username: 'ann', password: 'a password of ann' } as const;
    await succeed(['security', 'issue', '--dir', directory, '--user', 'ann']);
    await succeed([...AS_ADMIN, 'acl', 'create', '--user', 'ann', '--write', TOPIC]);
    await succeed([...AS_ADMIN, 'user', 'create', 'ann'], sasl.password);
    for (const broker of bootstrap('GRPC')) {
      const argv = ['-b', broker, ...AS_ADMIN.slice(OPEN.length), 'user', 'list'];
      await until(`${broker} knows the user`, async () => (await moldau(argv)).out.includes('ann'));
    }
    const locked = [
      produce({ bootstrap: bootstrap('KAFKA'), tls: clientTls(directory, 'ann') }),
      ...['GRPC', 'SASL_SSL'].map((listener) =>
        produce({ bootstrap: bootstrap(listener), tls: clientTls(directory), sasl }),
      ),
    ];
    const hasPlaintext = async (): Promise<boolean> =>
      (await metric(/^moldau_tls_plaintext_/)).some((count) => count > 0);
    expect(await hasPlaintext()).toBe(true);
    for (const stop of open) await stop();
    await until('all connections have TLS', async () => !(await hasPlaintext()));

    // The restarts that follow make nodes and clients connect again, with the certificates that were reloaded.
    await succeed(['security', 'renew', '--dir', directory]);
    const { validToDate } = new X509Certificate(readFileSync(path.join(directory, 'nodes/localhost/keystore.pem')));
    await until('all listeners have the new certificate', async () => {
      const expiries = await metric(/^moldau_tls_certificate_expiry.*keystore/);
      return expiries.filter((each) => each === validToDate.getTime() / 1000).length === IDS.length * LISTENERS.length;
    });
    await restartAll(STEP_1.slice(0, 1), AS_ADMIN);

    expect((await moldau([...OPEN, 'topic', 'list'])).err).toContain('the listener requires TLS');
    for (const stop of locked) await stop();
    expect(failures).toEqual([]);
    const { out } = await moldau([...AS_ADMIN, 'consume', TOPIC, '--until-end', '--format', '%v\\n']);
    expect(out.trim().split('\n').sort()).toEqual(acknowledged.toSorted());
  },
  TIMEOUT_MS,
);
