import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Client, createClient, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startApi } from '../gateway/api.ts';
import { moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const password = 'a-long-password';
const logger = pinoLogger({ level: 'silent' });
let cluster: LockedCluster;
let root: Client;

beforeAll(async () => {
  cluster = await startLockedCluster();
  root = createClient({ bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin'), logger });
  await root.admin().createTopics([{ name: 'payroll', partitions: 1 }]);
  await root.producer({ value: string() }).send('payroll', { value: 'before' });
}, START_TIMEOUT_MS);

afterAll(async () => {
  await root.close();
  await cluster.close();
});

/** Reads the topic over both protocols, and returns the codes with which the readers have ended so far. */
async function startReaders(username: string): Promise<string[]> {
  const [read, ends]: [string[], string[]] = [[], []];
  const { bootstrap, kafkaBootstrap } = cluster.local;
  for (const addresses of [bootstrap, kafkaBootstrap.map((address) => `kafka://${address}`)]) {
    const sasl = { mechanism: 'scram-sha-256', username, password } as const;
    const client = createClient({ bootstrap: addresses, tls: cluster.tls(), sasl, logger });
    onTestFinished(() => client.close({ drain: false }));
    client
      .consumer({ assignments: [{ topic: 'payroll', from: 'earliest' }], value: string() })
      .run(({ value }) => void read.push(String(value)))
      .catch(({ code }: { code: string }) => ends.push(code));
  }
  await until('both readers have the record', () => read.length === 2);
  return ends;
}

test('revocation: a deleted user loses its readers, its session at the gateway and its rights', async () => {
  const admin = root.admin();
  await admin.setPassword({ name: 'reader', password });
  const right = { principal: 'User:reader', operation: 'read', resourceType: 'topic' } as const;
  await admin.createAcls([
    { ...right, resourceName: 'payroll' },
    { ...right, resourceName: 'secret', permission: 'deny' },
  ]);
  await admin.addTeamMembers([{ team: 'staff', user: 'reader' }]);
  const ends = await startReaders('reader');
  const gateway = await startApi({ client: { bootstrap: cluster.local.bootstrap, tls: cluster.tls() } });
  onTestFinished(gateway.close);
  const login = { authorization: `Basic ${btoa(`reader:${password}`)}` };
  expect((await gateway.send('GET', '/metrics', { headers: login })).status).toBe(200);

  await admin.deleteUsers(['reader']);
  // The gateway answers this route without the brokers, and would check the login anew only after 30 s.
  const isRejected = async () => (await gateway.send('GET', '/metrics', { headers: login })).status === 401;
  await until('the gateway rejects the login', isRejected, { deadlineMs: 20_000 });
  await until('both readers have ended', () => ends.length === 2);
  expect(ends).toEqual(['AUTHENTICATION_FAILED', 'AUTHENTICATION_FAILED']);
  expect(await admin.describeAcls({ principal: 'User:reader' })).toMatchObject([{ permission: 'deny' }]);
  expect((await admin.describeTeams()).memberships).toEqual([]);
});

test('revocation: a cluster file deletes, after asking, only the users that it has given a password', async () => {
  const config = path.join(cluster.directory, 'users/admin/client.properties');
  const apply = (name: string, users: readonly object[], ...flags: string[]) => {
    const file = path.join(cluster.directory, name);
    writeFileSync(file, JSON.stringify(users.length === 0 ? { name: 'shop' } : { users }));
    return moldau(
      ['--command-config', config, '-b', cluster.local.bootstrap.join(), 'cluster', 'apply', file, ...flags],
      { env: { PASSWORD: password } },
    );
  };
  const user = (name: string) => ({
    name,
    passwordEnv: 'PASSWORD',
    acls: [{ operation: 'read', resource: 'payroll' }],
  });
  const names = async () => (await root.admin().describeUsers()).map(({ name }) => name);
  await root.admin().setPassword({ name: 'manual', password });
  await apply('other.json', [user('other')]);
  await apply('shop.json', [user('ann'), user('bob'), { ...user('common'), shared: true }, { name: 'manual' }]);
  const ends = await startReaders('ann');

  expect(await apply('shop.json', [user('ann')])).toMatchObject({ code: 2, err: expect.stringContaining('1 user') });
  expect(await names()).toEqual(['ann', 'bob', 'common', 'manual', 'other']);
  expect(await apply('shop.json', [user('ann')], '--yes')).toMatchObject({ code: 0 });
  expect([await names(), ends]).toEqual([['ann', 'common', 'manual', 'other'], []]);
  expect(await root.admin().describeAcls({ principal: 'User:bob' })).toEqual([]);

  // Another team's file can have the same file name.
  const refusal = { code: 2, err: expect.stringContaining('a name of its own') };
  expect(await apply('shop.json', [user('stranger')], '--yes')).toMatchObject(refusal);
  expect(await names()).toEqual(['ann', 'common', 'manual', 'other']);

  await apply('shop.json', [], '--yes');
  expect(await names()).toEqual(['common', 'manual', 'other']);
  await until('both readers have ended', () => ends.length === 2);
});

function applyFile(content: object, bootstrap: readonly string[], ...flags: string[]) {
  const file = path.join(cluster.directory, 'rights.json');
  writeFileSync(file, JSON.stringify(content));
  const config = path.join(cluster.directory, 'users/admin/client.properties');
  return moldau(['--command-config', config, '-b', bootstrap.join(), 'cluster', 'apply', file, ...flags]);
}

const READ = { operation: 'read', resource: 'payroll' };

test('revocation: a cluster file revokes, after asking, the rights of its teams and of its users without a password', async () => {
  const admin = root.admin();
  const { bootstrap } = cluster.local;
  const aclsOf = async (principal: string) => (await admin.describeAcls({ principal })).map((acl) => acl.permission);
  const users = [
    { name: 'CN=job', acls: [READ, { operation: 'write', resource: 'payroll', deny: true }] },
    { name: 'CN=common', acls: [READ], shared: true },
  ];
  const teams = [
    { name: 'audit', members: ['eve'], acls: [READ] },
    { name: 'split', acls: [READ] },
  ];
  await applyFile({ name: 'rights', users, teams }, bootstrap);
  await applyFile({ name: 'people', teams: [{ name: 'split', members: ['joe'] }] }, bootstrap);

  const question = { code: 2, err: expect.stringContaining('ACLs of User:CN=job') };
  expect(await applyFile({ name: 'rights' }, bootstrap)).toMatchObject(question);
  expect(await aclsOf('Group:audit')).toEqual(['allow']);
  expect(await applyFile({ name: 'rights' }, bootstrap, '--yes')).toMatchObject({ code: 0 });
  const left = await Promise.all(['User:CN=job', 'User:CN=common', 'Group:audit', 'Group:split'].map(aclsOf));
  expect(left).toEqual([['deny'], ['allow'], [], []]);
  expect((await admin.describeTeams()).memberships).toEqual([{ team: 'split', user: 'joe' }]);
  expect(await applyFile({ name: 'rights' }, bootstrap)).toMatchObject({ code: 0 });
});

test('revocation: over kafka:// a cluster file is incomplete while the cluster has users that it does not name', async () => {
  const bootstrap = cluster.sslBootstrap.map((address) => `kafka://${address}`);
  await root.admin().deleteAcls([{}]);
  const [first, second] = ['CN=first', 'CN=second'].map((name) => ({ name, acls: [READ] }));
  expect(await applyFile({ users: [first, second] }, bootstrap)).toMatchObject({ code: 0 });
  const incomplete = { code: 4, err: expect.stringContaining('keep their rights: User:CN=second.') };
  expect(await applyFile({ users: [first] }, bootstrap, '--yes')).toMatchObject(incomplete);
  expect(await applyFile({ users: [first, { name: 'CN=second', shared: true }] }, bootstrap)).toMatchObject({
    code: 0,
  });
});
