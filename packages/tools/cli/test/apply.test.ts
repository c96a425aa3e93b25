import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { aclText } from '@moldau/metadata';
import { ApiService, ConfigEntry } from '@moldau/proto';
import { afterAll, expect, test } from 'vitest';
import { CLUSTER, type CurrentState, planChanges } from '../src/commands/cluster/apply/cluster-plan.ts';
import { readDeclaration } from '../src/input/declaration.ts';
import { readDocuments } from '../src/input/documents.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'moldau-apply-'));
afterAll(() => rmSync(folder, { recursive: true }));

const declared = (content: unknown) => readDeclaration([content], 'file', () => undefined);
const aclsOf = (...users: unknown[]) => declared({ users }).users.flatMap(({ acls }) => acls ?? []);
const READ = { operation: 'read', resource: 'orders' };

test('cluster apply: only own values that differ are set, and other settings stay', () => {
  const entries = [
    { name: 'same', value: '1', source: 'cluster' },
    { name: 'inherited', value: '1', source: 'default' },
    { name: 'changed', value: '2', source: 'cluster' },
    { name: 'other', value: '1', source: 'cluster' },
  ].map((entry) => ConfigEntry.create(entry));
  const present: CurrentState = {
    topics: [],
    acls: [],
    memberships: [],
    quotas: [],
    owned: undefined,
    configs: [{ ...CLUSTER, entries }],
  };
  expect(planChanges(declared({ config: { same: '1', inherited: '1', changed: '1' } }), present)).toEqual([
    { kind: 'set-config', target: CLUSTER, config: { inherited: '1', changed: '1' } },
  ]);
});

test('cluster apply: a list of ACLs replaces those of its user, and no others', () => {
  const acls = aclsOf(...['ann', 'bob', 'eve', 'joe'].map((name) => ({ name, acls: [READ] })));
  const users = [{ name: 'ann', acls: [{ ...READ, resource: 'orders*' }] }, { name: 'bob' }, { name: 'eve', acls: [] }];
  const changes = planChanges(declared({ users }), {
    topics: [],
    configs: [],
    quotas: [],
    owned: undefined,
    memberships: [],
    acls,
  });
  expect(changes.map((change) => 'acl' in change && `${change.kind}: ${aclText(change.acl)}`)).toEqual([
    'create-acl: allow User:ann to read on topic prefix "orders" from any host',
    'delete-acl: allow User:ann to read on topic "orders" from any host',
    'delete-acl: allow User:eve to read on topic "orders" from any host',
  ]);
});

test('cluster apply: the lists of a team replace its members and ACLs, and no others', () => {
  const ofTeam = declared({ teams: [{ name: 'ops', acls: [READ] }] }).teams.flatMap(({ acls }) => acls ?? []);
  const acls = [...aclsOf({ name: 'ops', acls: [READ] }), ...ofTeam];
  const memberships = ['ops', 'dev', 'other'].map((team) => ({ team, user: 'ann' }));
  const teams = [{ name: 'ops', members: ['bob'], acls: [] }, { name: 'dev' }];
  expect(
    planChanges(declared({ teams }), { topics: [], configs: [], quotas: [], owned: undefined, memberships, acls }),
  ).toMatchObject([
    { kind: 'add-member', membership: { team: 'ops', user: 'bob' } },
    { kind: 'remove-member', membership: { team: 'ops', user: 'ann' } },
    { kind: 'delete-acl', acl: { principal: 'Group:ops' } },
  ]);
});

/** Applies a file to a cluster with the topic `orders`, of 2 partitions and 3 replicas, which ann may read. */
async function apply(content: unknown, flags: readonly string[] = []) {
  const cluster = new ScriptedCluster();
  cluster.addTopic('orders', 2);
  const requests: string[] = [];
  cluster.onChange = (method, request) => {
    if (method === ApiService.describeConfigs.path) return { resources: [] };
    if (method === ApiService.describeAcls.path) return { acls: aclsOf({ name: 'ann', acls: [READ] }) };
    if (!Object(request).validateOnly) requests.push(path.basename(method));
    return { metadataOffset: 1, outcomes: [], topics: [], results: [] };
  };
  const file = path.join(folder, 'cluster.json');
  writeFileSync(file, JSON.stringify(content));
  return { ...(await cluster.run(['cluster', 'apply', file, ...flags])), requests };
}

test('cluster apply: a property of a schema that is called config keeps its numbers', async () => {
  writeFileSync(
    path.join(folder, 'c.yaml'),
    'schemas: [{ subject: a, schema: { properties: { config: { maxLength: 5 } } } }]',
  );
  const [document] = await readDocuments(folder, 'c.yaml');
  expect(declared(document).schemas[0]?.schema).toEqual({ properties: { config: { maxLength: 5 } } });
});

/** Applies a factor to one partition, on brokers 1 to 4 in the zones a, a, b and c. */
async function applyFactor(state: object, topic: object, flags: readonly string[] = []) {
  const cluster = new ScriptedCluster();
  cluster.brokerIds = [1, 2, 3, 4];
  for (const [index, rack] of [...'aabc'].entries()) cluster.racks.set(index + 1, rack);
  cluster.configs = [{ name: 'min.insync.zones', value: '1' }];
  for (const partition of cluster.addTopic('orders', 1)) Object.assign(partition, { leaderId: 1, ...state });
  cluster.onChange = () => ({ metadataOffset: 1, outcomes: [] });
  const file = path.join(folder, 'factor.json');
  writeFileSync(file, JSON.stringify({ topics: [{ name: 'orders', ...topic }] }));
  const said = await cluster.run(['cluster', 'apply', file, '-y', ...flags]);
  return { ...said, target: /"brokerIds":\[(.*?)]/.exec(JSON.stringify(cluster.changes))?.[1] };
}

test.each([
  ['a rise takes a new zone', { replicas: [3, 1] }, 3, 0, '3,1,4'],
  ['a fall keeps two zones', { replicas: [1, 2, 3] }, 2, 0, '1,3'],
  ['a fall keeps the leader', { replicas: [1, 2, 3], leaderId: 3 }, 1, 0, '3'],
  ['a fall keeps what is in sync', { replicas: [1, 3, 4], isr: [1, 4] }, 2, 0, '1,4'],
  ['a rise in progress goes on', { replicas: [1, 2, 3], addingReplicas: [3] }, 3, 0, undefined],
  ['a rise in progress is taken back', { replicas: [1, 2, 3], addingReplicas: [3] }, 2, 0, '1,2'],
  [
    'another move is not overruled',
    { replicas: [1, 3, 2], addingReplicas: [3], removingReplicas: [2] },
    3,
    1,
    undefined,
  ],
])('cluster apply: %s', async (_, state, replicationFactor, code, target) => {
  expect(await applyFactor(state, { replicationFactor })).toMatchObject({ code, target });
});

test('cluster apply: min.insync.zones rises after the factor', async () => {
  const topic = { replicationFactor: 3, config: { 'min.insync.zones': '2', 'retention.ms': '9' } };
  const { out } = await applyFactor({ replicas: [1] }, topic, ['--dry-run']);
  expect(out).toMatch(/retention.ms=9\nadd-replicas.*\n.*min.insync.zones=2/);
});

const NEW = { name: 'new' };

test('cluster apply: the defaults change before topics are created, and an existing topic grows', async () => {
  const topics = [NEW, { name: 'orders', partitions: 3, replicationFactor: 3 }];
  expect(await apply({ topics, config: { 'num.partitions': '2' } })).toMatchObject({
    code: 0,
    requests: ['AlterConfigs', 'CreateTopics', 'CreatePartitions'],
  });
});

test.each([
  [{ topics: [{ name: 'orders', partitions: 2 }] }, ['--brokers', '4'], 0, ''],
  [{ topics: [NEW] }, ['--dry-run'], 0, 'nothing was changed'],
  [{ topics: [NEW] }, ['--brokers', '4', '--timeout', '300ms'], 5, 'only 3 of 4 brokers run'],
  [{ topics: [NEW, { name: 'orders', partitions: 1 }] }, [], 2, 'cannot shrink to 1'],
  [{ topics: [NEW, { name: 'orders', replicationFactor: 2 }] }, [], 2, 'this deletes replicas of 1 topic'],
  [{ topics: [NEW, { name: 'orders', replicationFactor: 4 }] }, [], 1, 'needs 4 brokers'],
  [
    { config: { 'min.insync.replicas': '3' }, topics: [{ name: 'orders', replicationFactor: 2 }] },
    ['-y'],
    2,
    'has min.insync.replicas=3',
  ],
  [{ quotas: [{ config: {} }] }, [], 2, 'needs a user'],
  [{ quotas: [{ user: 'ann', config: { rate: 1 } }] }, [], 2, 'there is no quota "rate"'],
  [{ schemas: [{ subject: 'a' }, { subject: ':.:a' }] }, [], 2, 'schemas has a twice'],
  [{ schemas: [{ subject: 'a' }] }, [], 2, 'either schema or file'],
  [{ schemas: [{ subject: 'a', schema: { type: 'integer', maximum: 2 ** 63 } }] }, [], 2, 'too large'],
  [{ topics: [NEW], schemas: [{ subject: 'a', schema: { type: 'record' } }] }, [], 2, 'INVALID_SCHEMA'],
  [{ schemas: [{ subject: 'a', schema: '"A"', references: [{ name: 'A', subject: 'a' }] }] }, [], 2, 'cycle: a, a'],
  [{ topics: [NEW], connectors: [{ name: 'c' }] }, [], 2, 'needs a name and a connector.class'],
  [{ topics: [NEW], users: [{ name: 'ann', passwordEnv: 'ANN' }] }, [], 2, 'the variable ANN'],
  [{ topics: [NEW], users: [{ name: 'ann', acls: [] }] }, [], 2, 'this deletes 1 ACL'],
  [{ topics: [NEW, NEW] }, [], 2, 'topics has new twice'],
  [{ topics: [{ name: 'new', partition: 1 }] }, [], 2, 'unknown field "partition"'],
  [{ users: [{ name: 'User:ann' }] }, [], 2, 'without User:'],
  [{ users: [{ name: 'ann', acls: [{ ...READ, operation: 'eat' }] }] }, [], 2, 'operation must be one of read'],
])('cluster apply: %j with %j changes nothing, and ends with %i', async (content, flags, code, message) => {
  expect(await apply(content, flags)).toMatchObject({ code, requests: [], err: expect.stringContaining(message) });
});

test('cluster apply: a validation config without effect is named', async () => {
  const { err } = await apply({ topics: [{ name: 'orders', config: { 'schema.validation.formats.enable': 'true' } }] });
  expect(err).toContain('topic orders: schema.validation.formats.enable has no effect');
});
