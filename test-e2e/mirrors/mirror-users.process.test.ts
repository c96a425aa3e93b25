import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';

async function start(right: string): Promise<LockedCluster> {
  const cluster = await startLockedCluster({ settings: new Map([[`users.${right}.principals`, 'User:admin']]) });
  onTestFinished(() => cluster.close());
  return cluster;
}

function mirror(argv: readonly string[], { from, to }: Record<'from' | 'to', LockedCluster>): string[] {
  const login = ({ directory }: LockedCluster) => path.join(directory, 'users/admin/client.properties');
  const source = ['--source', from.sslBootstrap.join(), '--source-config', login(from)];
  return ['-b', to.local.bootstrap.join(), '--command-config', login(to), 'mirror', ...argv, ...source];
}

function logOf({ local }: LockedCluster): string {
  return local.nodes.map(({ plan }) => readFileSync(path.join(plan.directory, 'node.log'), 'utf8')).join('');
}

test('mirror users: a copied user logs in with its password, and both clusters audit the copy', async () => {
  const [from, to] = await Promise.all([start('export'), start('import')]);
  await using east = createClient({ bootstrap: from.local.bootstrap, tls: from.tls('admin') });
  await using west = createClient({ bootstrap: to.local.bootstrap, tls: to.tls('admin') });
  const logIn = async (password: string) => {
    const bootstrap = to.local.kafkaBootstrap.map((address) => `kafka://${address}`);
    await using client = createClient({
      bootstrap,
      tls: to.tls(),
      sasl: { mechanism: 'scram-sha-512', username: 'ann', password },
    });
    return await client.admin().listTopics();
  };
  for (const name of ['ann', 'admin']) await east.admin().setPassword({ name, password: 'first-secret' });
  const create = ['create', 'dr', '--topics', '*', '--users'];
  expect((await moldau(mirror(create, { from: to, to: from }))).err).toContain('users.export.principals');
  expect(await moldau(mirror(create, { from, to }))).toMatchObject({
    code: 0,
    err: expect.stringContaining('admin: not copied'),
  });
  const copier = new CommandProcess(mirror(['run', 'dr'], { from, to }));
  onTestFinished(() => copier.kill());
  await until('the user is copied', async () => (await west.admin().describeUsers()).length > 0);
  expect(await logIn('first-secret')).toEqual([]);

  await east.admin().setPassword({ name: 'ann', password: 'second-secret' });
  await until(
    'the copier reports',
    async () => (await moldau(mirror(['status', 'dr'], { from, to }).slice(0, -4))).code === 0,
  );
  expect(await moldau(mirror(['failover', 'dr', '-y'], { from, to }))).toMatchObject({ code: 0 });
  expect(await logIn('second-secret')).toEqual([]);
  await expect(logIn('first-secret')).rejects.toMatchObject({ code: 'AUTHENTICATION_FAILED' });
  expect(await west.admin().describeUsers()).toMatchObject([{ name: 'ann' }]);
  expect(logOf(from)).toContain('"action":"exportUsers","resource":"the keys of 2 users","outcome":"succeeded"');
  expect(logOf(to)).toContain('"action":"exportUsers","outcome":"denied"');
  expect(logOf(to)).toContain('"action":"importUsers","resource":"user ann: set","outcome":"succeeded"');
});
