import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient, defineQueue, type QueueRules } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { startRegistry } from '@moldau/registry';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';

const password = 'a-long-password';
const USERS = ['shop', 'mailer'];
const RULES = { orderBy: 'key', retries: 0, timeout: '1m', maxBytes: 1_000_000, idWindow: '2h' } as const;
const PATIENT = { timeout: 30_000 };

const resources = new AsyncDisposableStack();
let cluster: LockedCluster;
let registryUrl: string;

beforeAll(async () => {
  cluster = resources.adopt(await startLockedCluster(), (it) => it.close());
  const asAdmin = { bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin') };
  await using client = createClient(asAdmin);
  for (const name of USERS) await client.admin().setPassword({ name, password });
  await until('the broker has all users', async () => (await client.admin().describeUsers()).length === USERS.length);
  const pem = readFileSync(path.join(cluster.directory, 'nodes/localhost/keystore.pem'));
  registryUrl = resources.use(
    await startRegistry({ client: asAdmin, listen: '127.0.0.1:0', tls: { cert: pem, key: pem } }),
  ).url;
});
afterAll(() => resources.disposeAsync());

async function asAdmin(...args: string[]): Promise<string> {
  const login = [
    '-b',
    cluster.local.bootstrap.join(),
    '--command-config',
    path.join(cluster.directory, 'users/admin/client.properties'),
  ];
  const { code, out, err } = await moldau([...login, ...args]);
  expect(code, err).toBe(0);
  return out;
}

function logIn(username: string) {
  return createClient({
    bootstrap: cluster.local.bootstrap,
    logger: pinoLogger({ level: 'silent' }),
    tls: cluster.tls(),
    sasl: { mechanism: 'scram-sha-256', username, password },
    registry: { url: registryUrl, tls: cluster.tls(), login: { username, password } },
  });
}

const queueOf = (name: string, rules: QueueRules = {}) =>
  defineQueue(name, { value: z.object({ to: z.string() }), result: z.string(), ...RULES, ...rules });

/** Does all that a sender and a worker do. */
async function useQueue(name: string, first: 'sender' | 'worker'): Promise<void> {
  await using shop = logIn('shop');
  await using mailer = logIn('mailer');
  const declared = queueOf(name);
  const queue = shop.queue(declared);
  if (first === 'sender') await queue.send({ to: 'ann' });
  const ran: string[] = [];
  const worker = mailer.worker(declared, {}, ({ value }) => {
    ran.push(value.to);
    if (value.to === 'nobody') throw new Error('no such address');
    return `sent to ${value.to}`;
  });
  await worker.ready;
  expect(await queue.request({ to: 'cy' })).toBe('sent to cy');
  const failing = await queue.send({ to: 'nobody' });
  await queue.send({ to: 'bob' }, { id: 'later', delay: '1h' });
  await queue.cancel('later');
  expect(await queue.job('later')).toMatchObject({ state: 'cancelled' });
  await queue.schedules.set('beat', { every: '1s', value: { to: 'tick' } });
  await expect.poll(() => ran, PATIENT).toContain('tick');
  await queue.schedules.remove('beat');
  await expect
    .poll(() => queue.job(failing.id), PATIENT)
    .toMatchObject({ error: expect.stringContaining('no such address') });
  await expect(mailer.queue(declared).send({ to: 'eve' })).rejects.toMatchObject({
    code: expect.stringMatching(/AUTHORIZATION_FAILED/),
  });
}

test.for(['sender', 'worker'] as const)(
  'rights of a queue: one command for each is enough, if the %s starts first',
  async (first) => {
    const name = `by-${first}`;
    await asAdmin('acl', 'create', '--user', 'shop', '--send', name);
    await asAdmin('acl', 'create', '--user', 'mailer', '--work', name);
    await useQueue(name, first);
    await asAdmin('acl', 'check', '--user', 'mailer', '--work', name);
    await using mailer = logIn('mailer');
    await mailer.ensureQueue(queueOf(name, { maxBytes: 5_000_000, idWindow: '3h' }));
    expect(await mailer.admin().queueDeclarations([name])).toMatchObject([{ maxBytes: 5_000_000 }]);
  },
);

test('rights of a queue: programs use a queue of the cluster file, and cannot change it', async () => {
  const file = path.join(cluster.directory, 'cluster.json');
  const users = [
    { name: 'shop', acls: [{ operation: 'send', resource: 'filed' }] },
    { name: 'mailer', acls: [{ operation: 'work', resource: 'filed' }] },
  ];
  writeFileSync(file, JSON.stringify({ queues: [{ name: 'filed', ...RULES, maxBytes: 2_000_000 }], users }));
  await asAdmin('cluster', 'apply', file, '--yes');
  await useQueue('filed', 'worker');
  expect(await asAdmin('cluster', 'apply', file, '--no-headers')).toBe('');
});
