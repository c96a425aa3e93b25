import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { NIGHTLY } from '../support/tier.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const DONE = { code: 0 };
const CLOSED = { errorCode: 42205 };

let east: TestCluster;
let west: TestCluster;

beforeAll(async () => {
  [east, west] = await Promise.all([TestCluster.start(), TestCluster.start()]);
}, START_TIMEOUT_MS);
afterAll(() => Promise.all([east.close(), west.close()]));

async function registryOn({ local }: TestCluster, topic: string) {
  const registry = await startRegistry({ client: { bootstrap: local.bootstrap }, listen: '127.0.0.1:0', topic });
  onTestFinished(() => registry.close());
  const api = new RegistryClient({ url: registry.url });
  const listed = async () => (await api.schemas()).map(({ subject, id }) => `${subject}=${id}`).join(' ');
  return {
    url: registry.url,
    api,
    add: (name: string) => api.register(name, { schema: JSON.stringify({ type: 'record', name, fields: [] }) }),
    has: (text: string) => expect.poll(listed, { timeout: 30_000 }).toBe(text),
  };
}

async function copyInto(cluster: TestCluster, name: string): Promise<void> {
  const copier = new CommandProcess(['-b', cluster.local.bootstrap.join(), 'mirror', 'run', name]);
  onTestFinished(() => copier.kill());
  await until(
    'the copier reports',
    async () => !(await cluster.run(['mirror', 'status', name])).err.includes('no copier'),
  );
}

function from({ local }: TestCluster): string[] {
  return ['--source', local.kafkaBootstrap.join()];
}

test(
  'mirror schemas: running registries follow their topic through a forced failover and a failback',
  NIGHTLY,
  async () => {
    const [old, standby] = await Promise.all([registryOn(east, '_schemas'), registryOn(west, '_schemas')]);
    await old.add('a');
    expect(await west.run(['mirror', 'create', 'dr', '--topics', '_schemas', ...from(east)])).toMatchObject(DONE);
    await copyInto(west, 'dr');
    await standby.has('a=1');
    expect(await standby.add('a')).toBe(1);
    await expect(standby.add('b')).rejects.toMatchObject(CLOSED);
    expect(await west.run(['mirror', 'failover', 'dr', '-y', '--force', '--no-fence'])).toMatchObject(DONE);
    const next = await standby.add('b');
    expect(next).toBeGreaterThan(500_000);
    expect(await old.add('stray')).toBe(2);

    expect(await east.run(['mirror', 'failback', 'dr', '-y', ...from(west)])).toMatchObject(DONE);
    await copyInto(east, 'dr');
    await old.has(`a=1 b=${next}`);
    expect(await east.run(['mirror', 'failover', 'dr', '-y'])).toMatchObject(DONE);
    expect(await old.add('c')).toBe(next + 1);
    await expect(standby.add('d')).rejects.toMatchObject(CLOSED);
  },
);

test('mirror schemas: an import refuses a failover over a colliding id, and a failback reverses it', async () => {
  const [old, standby] = await Promise.all([registryOn(east, 'types'), registryOn(west, 'types')]);
  for (const name of ['a', 'b']) await old.add(name);
  await standby.add('own');
  const create = (source: string, target: string) =>
    west.run([
      'mirror',
      'create',
      'move',
      '--topics',
      'orders',
      ...from(east),
      '--source-registry',
      source,
      '--registry',
      target,
    ]);
  expect((await create(standby.url, old.url)).err).toContain('belongs to another cluster');
  expect((await create(old.url.replace('//', '//ann:secret@'), standby.url)).err).toContain('must have no login');
  expect(await create(old.url, standby.url)).toMatchObject({ code: 0, err: expect.stringContaining('another schema') });
  await copyInto(west, 'move');
  await standby.has('b=2 own=1');
  await expect(standby.add('x')).rejects.toMatchObject(CLOSED);
  expect((await west.run(['mirror', 'failover', 'move', '-y'])).err).toMatch(/nothing was failed over; schema 1,/);

  for (const permanent of [false, true]) await standby.api.deleteSubject('own', { permanent });
  await old.add('c');
  expect(await west.run(['mirror', 'failover', 'move', '-y'])).toMatchObject(DONE);
  const next = await standby.add('d');
  expect(next).toBeGreaterThan(500_000);
  expect(await east.run(['mirror', 'failback', 'move', '-y', ...from(west)])).toMatchObject(DONE);
  await copyInto(east, 'move');
  await old.has(`a=1 b=2 c=3 d=${next}`);
  expect(await east.run(['mirror', 'failover', 'move', '-y', '--force'])).toMatchObject(DONE);
  expect(await old.add('e')).toBeGreaterThan(next + 499_999);
});

test('mirror schemas: a login goes only to a registry that this machine names', async () => {
  const logins = new Set<string | undefined>();
  const server = createServer(({ headers }, response) => {
    logins.add(headers.authorization);
    response.end('[]');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const loginsOf = async (argv: readonly string[], named?: string) => {
    logins.clear();
    const env = { MOLDAU_SOURCE_REGISTRY_TOKEN: 'secret', MOLDAU_SOURCE_REGISTRY_URL: named };
    await moldau(['-b', west.local.bootstrap.join(), 'mirror', ...argv], { env });
    return [...logins];
  };
  const urls = ['--source-registry', url, '--registry', (await registryOn(west, 'empty')).url];
  expect(await loginsOf(['create', 'login', '--topics', 'none', ...from(east), ...urls])).toEqual(['Bearer secret']);
  expect(await loginsOf(['check', 'login'], url)).toEqual(['Bearer secret']);
  expect(await loginsOf(['check', 'login'], `${url}/other`)).toEqual([undefined]);
  expect(await loginsOf(['check', 'login'])).toEqual([undefined]);
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-source-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const loginsOfFile = (named: string) => {
    const file = path.join(folder, 'client.properties');
    writeFileSync(file, `schema.registry.url=${named}\nbasic.auth.user.info=a:b`);
    return loginsOf(['check', 'login', ...from(east), '--source-config', file]);
  };
  expect(await loginsOfFile(url)).toEqual([`Basic ${btoa('a:b')}`]);
  expect(await loginsOfFile(`${url}/other`)).toEqual([undefined]);
  expect((await west.run(['mirror', 'edit', 'login', '--no-registries'])).err).toContain('stays closed');
  expect(await loginsOf(['check', 'login'], url)).toEqual([]);
});

test('mirror users: a listener without TLS exports none', async () => {
  expect((await west.run(['mirror', 'check', '--users', ...from(east)])).err).toContain(
    'the listener does not require TLS',
  );
});
