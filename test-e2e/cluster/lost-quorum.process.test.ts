import { readdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { HOST, type LocalCluster } from '@moldau/local-cluster';
import { expect, onTestFinished, test, vi } from 'vitest';
import { moldau, type Said } from '../support/command.ts';
import { startLockedCluster } from '../support/locked-cluster.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installOld, OLD_COMMIT } from '../support/old-version.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const COMMAND = 'moldau cluster quorum recover';
const TEST_MS = 360_000;
const SENDS_MAX = 200_000;

function recover(local: LocalCluster, ...words: string[]): Promise<Said> {
  const file = path.join(local.node('broker-1').plan.directory, 'node.properties');
  return moldau(['cluster', 'quorum', 'recover', '--config', file, ...words]);
}

function folderOf(local: LocalCluster, id: number, name = 'quorum'): string {
  return path.join(local.node(`controller-${id}`).plan.directory, name);
}

async function destroy(local: LocalCluster, ids: readonly number[]): Promise<void> {
  await Promise.all(ids.map((id) => local.kill(`controller-${id}`)));
  for (const id of ids) rmSync(folderOf(local, id), { recursive: true });
}

async function untilAdvised(local: LocalCluster, name: string): Promise<void> {
  const url = `http://${HOST}:${local.node(name).plan.adminPort}/readyz?verbose`;
  await vi.waitFor(async () => expect(await (await fetch(url)).text()).toContain(COMMAND), START_TIMEOUT_MS);
}

/** Waits until the leases have ended, and all nodes answer. Returns the table of the plan. */
async function untilRecoverable(local: LocalCluster): Promise<string> {
  return await vi.waitFor(
    async () => {
      const { out, err } = await recover(local, '--dry-run');
      expect(err).toMatch(/would create a quorum.*rights may be stale.*older retention.*nothing was changed/s);
      expect(out).not.toContain('silent');
      return out;
    },
    { timeout: START_TIMEOUT_MS, interval: 500 },
  );
}

test('lost quorum: under load, two controllers are destroyed, then all three, and an old one returns', {
  timeout: TEST_MS,
}, async () => {
  const cluster = await TestCluster.start({ brokers: 3, controllers: 3 });
  onTestFinished(() => cluster.close());
  const { client, local } = cluster;
  await client.admin().createTopics(['plain', 'atomic'].map((name) => ({ name, partitions: 1, replicationFactor: 3 })));
  expect(await recover(local, '--yes')).toMatchObject({ code: 1, err: expect.stringContaining('not lost') });

  const options = { value: string(), deliveryTimeoutMs: TEST_MS, lingerMs: 20 };
  const [producer, writer] = [client.producer(options), client.producer({ ...options, transactionalId: 'writer' })];
  const sent = { plain: [] as string[], atomic: [] as string[] };
  let isLoading = true;
  const load = async (values: string[], send: (value: string) => Promise<unknown>) => {
    while (isLoading && values.length < SENDS_MAX) {
      await send(String(values.length));
      values.push(String(values.length));
    }
  };
  const loads = Promise.all([
    load(sent.plain, (value) => producer.send('plain', { value })),
    load(sent.atomic, (value) => writer.transaction((transaction) => transaction.send('atomic', { value }))),
  ]);
  const untilProgress = () => {
    const [plain, atomic] = [sent.plain.length + 5, sent.atomic.length + 5];
    return Promise.race([loads, until('records flow', () => sent.plain.length > plain && sent.atomic.length > atomic)]);
  };
  const expectRecovery = async () => {
    const { code, err } = await recover(local, '--yes');
    expect([code, err]).toEqual([0, expect.stringContaining('with the voters 11, 12, 13')]);
    await untilProgress();
  };
  await untilProgress();

  await destroy(local, [12, 13]);
  await untilAdvised(local, 'broker-1');
  const [why, health, quorum] = await Promise.all([
    cluster.run(['why']),
    cluster.run(['cluster', 'health']),
    cluster.run(['cluster', 'quorum', '--timeout', '15s']),
  ]);
  expect(why.out).toContain(COMMAND);
  expect([health.code, quorum.code]).toEqual([3, 5]);
  for (const text of [why.out, health.out, quorum.err]) expect(text).toMatch(/controller 12 at \S+ does not answer/);
  expect(health.out).toMatch(/^controllers .*moldau why +NO\nbrokers +last known: 3 active +\?$/m);
  await vi.waitFor(
    async () => expect((await recover(local, '--yes')).err).toMatch(/1 voter survives no failure.*--stopped 12,13/s),
    START_TIMEOUT_MS,
  );
  for (const id of [12, 13]) local.start(`controller-${id}`);
  expect(await untilRecoverable(local)).toMatch(/12 +controller .* empty$/m);
  await expectRecovery();

  await destroy(local, [11, 12, 13]);
  for (const id of [11, 12, 13]) local.start(`controller-${id}`);
  await untilRecoverable(local);
  await expectRecovery();

  await destroy(local, [11]);
  renameSync(folderOf(local, 11, 'quorum-before/1'), folderOf(local, 11));
  local.start('controller-11');
  await untilAdvised(local, 'controller-11');
  await client.admin().createTopics([{ name: 'later', partitions: 1, replicationFactor: 3 }]);
  await expectRecovery();
  expect(readdirSync(folderOf(local, 11, 'quorum-before')).filter(Number)).toEqual(['2', '3']);

  isLoading = false;
  await loads;
  expect(await cluster.read('plain')).toEqual(sent.plain);
  await vi.waitFor(async () => expect(await cluster.read('atomic')).toEqual(sent.atomic), START_TIMEOUT_MS);
});

test('lost quorum: a locked cluster is recovered with the certificate of a node, not with that of a super user', {
  timeout: TEST_MS,
}, async () => {
  const cluster = await startLockedCluster();
  onTestFinished(() => cluster.close());
  const { local } = cluster;
  await using client = createClient({ bootstrap: local.bootstrap, tls: cluster.tls('admin') });
  await client.admin().createTopics([{ name: 'kept', partitions: 1, replicationFactor: 1 }]);
  await client.producer().send('kept', { value: null });
  await destroy(local, [11]);
  await local.kill('broker-1');
  for (const name of ['controller-11', 'broker-1']) local.start(name);
  await untilAdvised(local, 'broker-1');
  await untilRecoverable(local);

  const store = path.join(cluster.directory, 'users/admin/keystore.pem');
  expect(await recover(local, '--yes', '--set', `ssl.keystore.location=${store}`)).toMatchObject({ code: 1, out: '' });
  const { code, err } = await recover(local, '--yes');
  expect(code, err).toBe(0);
  expect(await client.producer().send('kept', { value: null })).toMatchObject({ offset: 1n });
});

test('lost quorum: a node with data of format 1 names the command, and is recovered and converted', async (context) => {
  const old = await installOld();
  if (old.missing !== undefined) return context.skip(`commit ${OLD_COMMIT} cannot be installed: ${old.missing}`);
  // That version takes them for settings.
  for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE']) vi.stubEnv(name, undefined);
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const directory = path.join(nodes.root, 'node');
  const properties = combined(await freePort(), directory);
  const before = nodes.start('node', properties, [], old.folder);
  {
    await using client = createClient({ bootstrap: [(await nodes.untilReady('node', before)).grpc] });
    await client.admin().createTopics([{ name: 'kept', partitions: 1 }]);
    await client.producer({ value: string() }).send('kept', { value: 'one' });
  }
  await before.kill();
  rmSync(path.join(directory, 'quorum'), { recursive: true });

  const node = nodes.start('node', properties);
  await until('the broker refuses', () => node.err.includes('refuses the quorum'));
  expect(node.err).toContain(COMMAND);
  await node.kill();
  const file = path.join(directory, 'node.properties');
  const { code, out, err } = await moldau(['cluster', 'quorum', 'recover', '--yes', '--config', file]);
  expect(code, err).toBe(0);
  expect(out).toContain('another cluster, would be replaced');
  const { grpc } = await nodes.untilReady('node', nodes.start('node', properties));
  expect((await moldau(['-b', grpc, 'consume', 'kept', '--until-end'])).out).toBe('one\n');
});

test('lost quorum: a stopped node is recovered in its folder, where --accept-loss fails', async () => {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const directory = path.join(nodes.root, 'node');
  const properties = combined(await freePort(), directory);
  const before = nodes.start('node', properties);
  const { grpc } = await nodes.untilReady('node', before);
  expect((await moldau(['-b', grpc, 'topic', 'create', 'kept'])).code).toBe(0);
  await before.kill();
  rmSync(path.join(directory, 'quorum'), { recursive: true });

  const file = path.join(directory, 'node.properties');
  const { code, err } = await moldau(['cluster', 'quorum', 'recover', '--yes', '--accept-loss', '--config', file]);
  expect([code, err]).toEqual([1, expect.stringMatching(/older retention.*is installed.*had no effect/s)]);
  await nodes.untilReady('node', nodes.start('node', properties));
});
