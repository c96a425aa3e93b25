import { type AclOperation, type AclResourceType, createClient } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { readAll, TestWorker } from '../../packages/services/connect/test/worker/rig.ts';
import { startIdentityProvider } from '../support/identity-provider.ts';
import { startLockedCluster } from '../support/locked-cluster.ts';

/** Those of docs/reference/connect.md, by prefix. */
const ACLS: readonly (readonly [AclResourceType, string, ...AclOperation[]])[] = [
  ['topic', 'moldau-connect-', 'read', 'write', 'create', 'describe-configs'],
  ['group', 'moldau-connect', 'read'],
  ['transactional-id', 'moldau-connect/', 'write'],
  ['group', 'connect-', 'read', 'delete'],
  ['topic', 'numbers', 'read', 'write', 'create'],
];

const ON_CLUSTER = { resourceType: 'cluster', resourceName: 'kafka-cluster' } as const;

test('connect worker: tasks use its TLS and OAuth login, and the ACLs of the guide are enough', async () => {
  const provider = await startIdentityProvider();
  onTestFinished(() => provider.close());
  const cluster = await startLockedCluster({
    settings: new Map([...provider.settings, ['sasl.enabled.mechanisms', 'OAUTHBEARER']]),
  });
  onTestFinished(() => cluster.close());
  const { bootstrap } = cluster.local;
  await using admin = createClient({ bootstrap, tls: cluster.tls('admin') });
  await admin.admin().createAcls(
    ACLS.flatMap(([resourceType, resourceName, ...operations]) =>
      operations.map((operation) => ({
        principal: 'User:ann',
        operation,
        resourceType,
        resourceName,
        patternType: 'prefixed' as const,
      })),
    ),
  );
  const sasl = { mechanism: 'oauthbearer', token: () => provider.token('ann') } as const;
  await using rig = await TestWorker.start(bootstrap, {
    client: { bootstrap, tls: cluster.tls(), sasl },
    logLevel: 'error',
  });

  await admin.admin().createAcls([{ principal: 'User:ops', operation: 'all', ...ON_CLUSTER }]);
  rig.authorization = `Bearer ${provider.token('ops')}`;
  await rig.put('in', { 'connector.class': 'Numbers', topic: 'numbers', 'topic.creation.default.partitions': 1 });
  await rig.offsets('in', { next: 10 });
  await rig.put('out', { 'connector.class': 'Collect', topics: 'numbers', 'offset.flush.interval.ms': 20 });
  await rig.offsets('out', { kafka_offset: expect.any(Number) });
  for (const name of ['in', 'out']) {
    await rig.call('PUT', `/connectors/${name}/stop`);
    expect((await rig.call('DELETE', `/connectors/${name}/offsets`)).status).toBe(200);
  }
});

test("connect worker: on loopback too it needs the cluster's logins and rights, and stores no plain password", async () => {
  const cluster = await startLockedCluster();
  onTestFinished(() => cluster.close());
  const { bootstrap } = cluster.local;
  const client = { bootstrap, tls: cluster.tls('admin') };
  await using root = createClient(client);
  for (const name of ['analyst', 'viewer', 'ops']) await root.admin().setPassword({ name, password: 'a-password' });
  await root.admin().createAcls([
    { principal: 'User:analyst', operation: 'read', resourceType: 'topic', resourceName: '*' },
    { principal: 'User:viewer', operation: 'describe-configs', ...ON_CLUSTER },
    { principal: 'User:ops', operation: 'all', ...ON_CLUSTER },
  ]);
  const config = { 'connector.class': 'Numbers', topic: 'numbers', password: 'sesame' };
  const create = (rig: TestWorker, user?: string) => {
    rig.authorization = user && `Basic ${btoa(`${user}:a-password`)}`;
    return rig.call('POST', '/connectors', { name: 'n', config, initial_state: 'STOPPED' });
  };
  {
    await using rig = await TestWorker.start(bootstrap, { client, logLevel: 'error' });
    const statuses: number[][] = [];
    for (const user of [undefined, 'nobody', 'analyst', 'viewer']) {
      const responses = [await create(rig, user)];
      for (const route of ['/connectors', '/metrics', '/health']) responses.push(await rig.call('GET', route));
      statuses.push(responses.map(({ status }) => status));
    }
    expect(statuses).toEqual([
      [401, 401, 401, 200],
      [401, 401, 401, 200],
      [403, 403, 200, 200],
      [403, 200, 200, 200],
    ]);
    expect(await create(rig, 'ops')).toMatchObject({
      status: 400,
      body: { message: expect.stringContaining('MOLDAU_CONNECT_SECRET_KEYS') },
    });
  }
  await using rig = await TestWorker.start(bootstrap, { client, logLevel: 'error', secretKeys: ['k'.repeat(32)] });
  expect(await create(rig, 'ops')).toMatchObject({ status: 201, body: { config: { password: '[hidden]' } } });
  const stored = JSON.stringify(await readAll(root, 'moldau-connect-configs'));
  expect([stored.includes('Numbers'), stored.includes('sesame')]).toEqual([true, false]);
  await root.admin().deleteUsers(['ops']);
  expect((await rig.call('GET', '/connectors')).status).toBe(401);
});
