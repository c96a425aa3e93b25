import { type AclOperation, type AclResourceType, createClient } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { TestWorker } from '../../packages/services/connect/test/worker/rig.ts';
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

  await rig.put('in', { 'connector.class': 'Numbers', topic: 'numbers', 'topic.creation.default.partitions': 1 });
  await rig.offsets('in', { next: 10 });
  await rig.put('out', { 'connector.class': 'Collect', topics: 'numbers', 'offset.flush.interval.ms': 20 });
  await rig.offsets('out', { kafka_offset: expect.any(Number) });
  for (const name of ['in', 'out']) {
    await rig.call('PUT', `/connectors/${name}/stop`);
    expect((await rig.call('DELETE', `/connectors/${name}/offsets`)).status).toBe(200);
  }
});
