import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type AclOperation, createClient, type NewAcl } from '@moldau/client';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';

/** The operations on the topic, as docs/reference/schema-registry.md lists them. */
const USERS: Readonly<Record<string, readonly AclOperation[]>> = {
  registry: ['read', 'write', 'create', 'describe-configs'],
  owner: ['describe', 'create', 'alter-configs'],
  producer: ['describe', 'create'],
  consumer: ['describe'],
  stranger: [],
};
const PASSWORD = 'a-long-password';

let cluster: LockedCluster;

beforeAll(async () => {
  cluster = await startLockedCluster();
  await using client = createClient({ bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin') });
  const acls = Object.entries(USERS).flatMap(([name, operations]) =>
    operations.map(
      (operation): NewAcl => ({
        principal: `User:${name}`,
        operation,
        resourceType: 'topic',
        resourceName: '_schemas',
      }),
    ),
  );
  acls.push({
    principal: 'User:registry',
    operation: 'write',
    resourceType: 'transactional-id',
    resourceName: 'moldau-registry-_schemas',
  });
  await client.admin().createAcls(acls);
  await Promise.all(Object.keys(USERS).map((name) => client.admin().setPassword({ name, password: PASSWORD })));
  await until('the broker has all users', async () => (await client.admin().describeUsers()).length >= 5);
});
afterAll(() => cluster.close());

test.for(['grpc', 'kafka'])('registry on a locked cluster, %s: the ACLs of the guide decide', async (protocol) => {
  const { bootstrap, kafkaBootstrap } = cluster.local;
  const pem = readFileSync(path.join(cluster.directory, 'nodes/localhost/keystore.pem'));
  await using registry = await startRegistry({
    client: {
      bootstrap: protocol === 'grpc' ? bootstrap : kafkaBootstrap.map((address) => `kafka://${address}`),
      tls: cluster.tls(),
      sasl: { mechanism: 'scram-sha-256', username: 'registry', password: PASSWORD },
    },
    listen: '127.0.0.1:0',
    tls: { cert: pem, key: pem },
  });
  const as = (username: string, password = PASSWORD) =>
    new RegistryClient({ url: registry.url, tls: cluster.tls(), login: { username, password } });
  const lacks = (right: string) => ({
    status: 403,
    errorCode: 40301,
    message: expect.stringContaining(`right ${right} `),
  });
  const schema = { schema: '"string"' };

  await expect(new RegistryClient({ url: registry.url }).subjects()).rejects.toThrow('certificate');
  await expect(new RegistryClient({ url: registry.url, tls: cluster.tls() }).subjects()).rejects.toMatchObject({
    status: 401,
  });
  await expect(as('stranger', 'wrong').subjects()).rejects.toMatchObject({ status: 401 });
  await expect(as('stranger').subjects()).rejects.toMatchObject(lacks('Describe'));
  await expect(as('consumer').register(protocol, schema)).rejects.toMatchObject(lacks('Create'));
  await expect(as('producer').setMode('READONLY')).rejects.toMatchObject(lacks('AlterConfigs'));
  await as('owner').setConfig({ compatibilityLevel: 'FULL' }, { subject: protocol });
  const id = await as('producer').register(protocol, schema);
  expect(await as('consumer').register(protocol, schema)).toBe(id);
  await expect(as('stranger').schemaById(id)).rejects.toMatchObject(lacks('Describe'));
  await expect(as('producer').deleteSubject(protocol)).rejects.toMatchObject(lacks('AlterConfigs'));
  expect(await as('owner').deleteSubject(protocol)).toEqual([1]);
});
