import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';
import { installJava, javaIn } from './install.ts';

const java = await installJava();
let cluster: LockedCluster;

beforeAll(async () => {
  const settings = new Map([
    ['group.initial.rebalance.delay.ms', '0'],
    ['offsets.topic.num.partitions', '1'],
    ['log.level', 'error'],
  ]);
  cluster = await startLockedCluster({ users: ['ann', 'bob', 'carl'], settings });
  expect(await as('admin', 'topic create orders stock -r 1')).toMatchObject({ code: 0 });
}, START_TIMEOUT_MS);
afterAll(() => cluster.close());

function as(user: string, line: string): ReturnType<typeof moldau> {
  const file = path.join(cluster.directory, 'users', user, 'client.properties');
  return moldau(['-b', cluster.local.bootstrap.join(), '--command-config', file, ...line.split(' ')], {
    stdin: 'hello\n',
  });
}

test("ACLs: kafka-acls grants and revokes what Kafka's Java client and kafka-configs may do", async (context) => {
  if (java.missing !== undefined) return context.skip(java.missing);
  expect(await as('admin', 'user team add shop ann')).toMatchObject({ code: 0 });
  const alter = 'ann kafka-configs --alter --topic orders --add-config retention.ms=3600000';
  const steps: readonly (readonly [string, RegExp])[] = [
    ['ann kafka-acls --list', /ClusterAuthorizationException/],
    [
      'admin kafka-acls --add --allow-principal User:ann --producer --topic ord --resource-pattern-type prefixed',
      /= done/,
    ],
    ['ann produce orders', /= done/],
    ['ann produce stock', /TopicAuthorizationException/],
    ['ann consume orders billing', /GroupAuthorizationException/],
    [
      'admin kafka-acls --add --allow-principal User:ann --allow-host 127.0.0.1 --consumer --topic orders --group billing',
      /= done/,
    ],
    ['ann consume orders billing', /hello\n= done/],
    [alter, /TopicAuthorizationException/],
    ['admin kafka-acls --add --allow-principal User:ann --operation AlterConfigs --topic orders', /= done/],
    [alter, /Completed updating config/],
    ['ann kafka-configs --describe --topic orders', /retention\.ms=3600000/],
    [
      'admin kafka-configs --alter --user eve --add-config SCRAM-SHA-256=[password=hunter2]',
      /Completed updating config/,
    ],
    [
      'admin kafka-acls --list --topic orders --resource-pattern-type match',
      /name=ord, patternType=PREFIXED.*operation=WRITE/s,
    ],
    ['admin kafka-acls --remove --force --topic orders', /= done/],
    ['ann consume orders billing', /TopicAuthorizationException/],
    ['admin kafka-acls --add --allow-principal Group:shop --producer --topic stock', /= done/],
    ['admin kafka-acls --list --principal Group:shop', /principal=Group:shop/],
    ['ann produce stock', /= done/],
    ['admin kafka-acls --remove --force --topic stock', /= done/],
  ];
  let said = '';
  const argv = [cluster.sslBootstrap.join(), path.join(cluster.directory, 'users')];
  const run = new ClientProcess(javaIn(java.folder, 'JavaAcls'), argv, (line) => {
    said += `${line}\n`;
  });
  run.write(steps.map(([line]) => `${line}\n`).join(''));
  await run.finish();
  const responses = said.split(/(?<=^= .*\n)/m);
  for (const [index, [line, expected]] of steps.entries()) expect(responses[index], line).toMatch(expected);
}, 240_000);

test("ACLs: Kafka's Admin reports each denied call as a failure of authorization", async (context) => {
  if (java.missing !== undefined) return context.skip(java.missing);
  const ends: string[] = [];
  const argv = [cluster.sslBootstrap.join(), path.join(cluster.directory, 'users/carl/client.properties')];
  await new ClientProcess(javaIn(java.folder, 'JavaDenied'), argv, (line) => ends.push(line)).finish();
  expect(ends).toContain('alterPartitionReassignments ClusterAuthorizationException');
  expect(ends.filter((end) => !end.endsWith('AuthorizationException'))).toEqual([]);
});

test('ACLs: moldau acl manages them and names the rule that decides, and the audit log ignores log.level', async () => {
  const steps: readonly (readonly [user: string, line: string, code: number, said: RegExp])[] = [
    ['admin', 'acl create --user bob --write stock --dry-run', 0, /nothing was created/],
    ['bob', 'produce stock', 1, /TOPIC_AUTHORIZATION_FAILED.*acl check/s],
    ['bob', 'acl create --user bob --all cluster', 1, /lacks the permission alter on the cluster/],
    ['admin', 'acl check --user bob --write stock', 3, /denied .* has no ACL/],
    ['admin', 'acl check --user admin --alter cluster', 0, /super\.users/],
    ['admin', 'acl create --user bob', 2, /operation is missing/],
    ['admin', 'acl create --user bob --read queue:a', 2, /not a resource/],
    ['admin', 'acl create --user bob --write st* --read group:shop', 0, /User:bob +allow +read +group +shop/],
    ['admin', 'acl check --user bob --write stock', 0, /allow User:bob to write on topic prefix "st"/],
    ['admin', 'acl check --user bob --read stock', 3, /none allows this/],
    ['bob', 'produce stock', 0, /stock/],
    ['admin', 'acl create --user * --write stock --host 127.0.0.1 --deny', 0, /deny/],
    ['admin', 'acl check --user bob --write stock', 3, /deny User:\* to write on topic "stock" from 127\.0\.0\.1/],
    ['admin', 'acl check --user bob --write stock --host 10.0.0.1', 0, /allowed/],
    ['bob', 'produce stock', 1, /lacks the permission write on topic stock/],
    ['admin', 'acl list stock --no-headers', 0, /^User:\* +deny.*\nUser:bob +allow +write.*\n$/],
    ['admin', 'acl create --team ops --read stock', 0, /Group:ops +allow.*no members yet/s],
    ['admin', 'user team add ops bob', 0, /ops +bob/],
    ['admin', 'acl check --user bob --team ops --read stock', 0, /User:bob .*allow Group:ops to read/],
    ['admin', 'user team remove ops bob bbo', 1, /no user "bbo" in team "ops"/],
    ['admin', 'user team list --user bob --no-headers', 0, /^ops +bob\n$/],
    ['admin', 'acl delete --user bob', 2, /deletes 2 ACLs/],
    ['admin', 'acl delete --user bob --write st* -y', 0, /prefixed/],
    [
      'admin',
      'acl list --user bob --no-headers',
      0,
      /^Group:ops +allow.*\nUser:\* +deny.*\nUser:bob +allow +read.*\n$/,
    ],
  ];
  for (const [user, line, code, said] of steps) {
    const { out, err, ...ended } = await as(user, line);
    expect({ ...ended, said: out + err }, line).toEqual({ code, said: expect.stringMatching(said) });
  }
  const log = readFileSync(path.join(cluster.directory, '../broker-1/node.log'), 'utf8');
  expect(log).toMatch(
    /"principal":"User:bob","peer":"127\.0\.0\.1:\d+","action":"produce","resource":"topic stock","outcome":"denied"/,
  );
});
