import { createDelegationToken, describeUserScramCredentials, encodeAuthorization } from '@moldau/kafka-protocol';
import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import type { KafkaTestClient } from '../support/kafka-test-client.ts';
import { LoginWorld, outcomeOf } from '../support/login-world.ts';
import { AclWorld, allow } from './permissions/acl-world.ts';

const DENIED = 'CLUSTER_AUTHORIZATION_FAILED';

/** The team ops may describe the cluster. */
async function open() {
  const authorizer = { superUsers: new Set<string>(), allowsIfNoAclFound: false };
  const world = await LoginWorld.start({ tokenSecret: 'key' }, { authorizer });
  await world.commit({ kind: 'acl', value: { ...allow('describe', 'cluster'), principal: 'Group:ops' } });
  const tokenOf = (...groups: string[]) =>
    world.provider.issue('eve', world.client.clock.wallMs() + 60_000, { groups });
  return { world, tokenOf };
}

async function listUsers(client: KafkaTestClient): Promise<string> {
  return outcomeOf(await client.ask(describeUserScramCredentials, 0, { users: null }));
}

test('teams: a Kafka connection has those of its last token, and gets no delegation token', async () => {
  const { world, tokenOf } = await open();
  const { client } = await world.login({ mechanism: 'OAUTHBEARER', password: tokenOf('ops') });
  expect(await listUsers(client)).toBe('ok');
  await world.login({ mechanism: 'OAUTHBEARER', password: tokenOf('dev'), client });
  expect(await listUsers(client)).toBe(DENIED);
  const created = await client.ask(createDelegationToken, 3, { renewers: [], maxLifetimeMs: -1 });
  expect(outcomeOf(created)).toBe('DELEGATION_TOKEN_REQUEST_NOT_ALLOWED');
});

test('teams: each gRPC call of a connection has those of its own token', async () => {
  const { world, tokenOf } = await open();
  let token = tokenOf('ops');
  const authorization = async () => encodeAuthorization({ scheme: 'bearer', token });
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test', authorization });
  const call = () => world.settle(channel.call(ApiService.describeTeams, {}, { timeoutMs: 1000 }));
  expect(await call()).toMatchObject({ memberships: [] });
  token = tokenOf('dev');
  await expect(call()).rejects.toMatchObject({ code: DENIED });
});

test('teams: a change is audited, outlasts a crash, and both protocols list it', async () => {
  const settings = { superUsers: new Set(['User:ANONYMOUS', 'Group:root']) };
  const world = await AclWorld.open(settings);
  const [ann, bob] = [
    { team: 'ops', user: 'ann' },
    { team: 'ops', user: 'bob' },
  ];
  const admin = world.client('gRPC').admin();
  await world.settle(admin.addTeamMembers([ann, bob]));
  await world.settle(admin.removeTeamMembers([ann], { validateOnly: true }));
  await world.settle(admin.removeTeamMembers([bob]));
  expect(world.audit().map(({ resource }) => resource)).toEqual([
    'user "ann" in team "ops": add',
    'user "bob" in team "ops": add',
    'user "bob" in team "ops": remove',
  ]);
  for (const host of ['controller', 'broker-1']) world.kill(host);
  await world.startController();
  await world.startBroker(settings);
  for (const protocol of ['gRPC', 'Kafka'] as const) {
    const described = await world.settle(world.client(protocol).admin().describeTeams());
    expect(described).toEqual({ memberships: [ann], superTeams: ['root'], hasTokenTeams: false });
  }
});
