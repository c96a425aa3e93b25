import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { aclText } from '@moldau/metadata';
import { ApiService, ConfigEntry } from '@moldau/proto';
import { afterAll, expect, test } from 'vitest';
import { CLUSTER, type CurrentState, planChanges } from '../src/commands/cluster/apply-plan.ts';
import { readDeclaration } from '../src/input/declaration.ts';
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
  const present: CurrentState = { topics: [], acls: [], configs: [{ ...CLUSTER, entries }] };
  expect(planChanges(declared({ config: { same: '1', inherited: '1', changed: '1' } }), present)).toEqual([
    { kind: 'set-config', target: CLUSTER, config: { inherited: '1', changed: '1' } },
  ]);
});

test('cluster apply: a list of ACLs replaces those of its user, and no others', () => {
  const acls = aclsOf(...['ann', 'bob', 'eve', 'joe'].map((name) => ({ name, acls: [READ] })));
  const users = [{ name: 'ann', acls: [{ ...READ, resource: 'orders*' }] }, { name: 'bob' }, { name: 'eve', acls: [] }];
  const changes = planChanges(declared({ users }), { topics: [], configs: [], acls });
  expect(changes.map((change) => 'acl' in change && `${change.kind}: ${aclText(change.acl)}`)).toEqual([
    'create-acl: allow User:ann to read on topic prefix "orders" from any host',
    'delete-acl: allow User:ann to read on topic "orders" from any host',
    'delete-acl: allow User:eve to read on topic "orders" from any host',
  ]);
});

/** Applies a file to a cluster with the topic `orders`, of 2 partitions and 3 replicas, which ann may read. */
async function apply(content: unknown, flags: readonly string[] = []) {
  const cluster = new ScriptedCluster();
  cluster.addTopic('orders', 2);
  const requests: string[] = [];
  cluster.onChange = (method) => {
    if (method === ApiService.describeConfigs.path) return { resources: [] };
    if (method === ApiService.describeAcls.path) return { acls: aclsOf({ name: 'ann', acls: [READ] }) };
    requests.push(path.basename(method));
    return { metadataOffset: 1, outcomes: [], topics: [], results: [] };
  };
  const file = path.join(folder, 'cluster.json');
  writeFileSync(file, JSON.stringify(content));
  return { ...(await cluster.run(['cluster', 'apply', file, ...flags])), requests };
}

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
  [{ topics: [NEW, { name: 'orders', replicationFactor: 2 }] }, [], 2, 'reassign apply orders -r 2'],
  [{ topics: [NEW], users: [{ name: 'ann', passwordEnv: 'ANN' }] }, [], 2, 'the variable ANN'],
  [{ topics: [NEW], users: [{ name: 'ann', acls: [] }] }, [], 2, 'this deletes 1 ACL'],
  [{ topics: [NEW, NEW] }, [], 2, 'topics has new twice'],
  [{ topics: [{ name: 'new', partition: 1 }] }, [], 2, 'unknown field "partition"'],
  [{ users: [{ name: 'User:ann' }] }, [], 2, 'without User:'],
  [{ users: [{ name: 'ann', acls: [{ ...READ, operation: 'eat' }] }] }, [], 2, 'operation must be one of read'],
])('cluster apply: %j with %j changes nothing, and ends with %i', async (content, flags, code, message) => {
  expect(await apply(content, flags)).toMatchObject({ code, requests: [], err: expect.stringContaining(message) });
});
