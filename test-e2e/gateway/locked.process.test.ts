import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type Client, createClient } from '@moldau/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type IdentityProvider, startIdentityProvider } from '../support/identity-provider.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';
import { type Api, startApi, valuesOf } from './api.ts';

const WRITE = '/topics/orders/records';
const READ = '/topics/orders/partitions/0/records';
let provider: IdentityProvider;
let cluster: LockedCluster;
let admin: Client;
/** It has the certificate of the super user, and serves over TLS. */
let api: Api;

function as(user: string, password = `${user}-password`) {
  return { authorization: `Basic ${btoa(`${user}:${password}`)}` };
}

async function another(options: Parameters<typeof startApi>[0]): Promise<Api> {
  const gateway = await startApi(options);
  onTestFinished(gateway.close);
  return gateway;
}

beforeAll(async () => {
  provider = await startIdentityProvider();
  cluster = await startLockedCluster({
    settings: new Map([
      ...provider.settings,
      ['sasl.enabled.mechanisms', 'SCRAM-SHA-256,OAUTHBEARER'],
      ['group.initial.rebalance.delay.ms', '0'],
      ['trusted.proxies', '127.0.0.1'],
      ['offsets.topic.num.partitions', '1'],
    ]),
  });
  const client = { bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin') };
  admin = createClient(client);
  await admin.admin().createTopics([{ name: 'orders', partitions: 1 }]);
  for (const name of ['ann', 'bob', 'cat', 'dan'])
    await admin.admin().setPassword({ name, password: `${name}-password` });
  const topic = { resourceType: 'topic', resourceName: 'orders' } as const;
  await admin
    .admin()
    .createAcls([
      ...['ann', 'cat', 'dan'].map((user) => ({ ...topic, principal: `User:${user}`, operation: 'all' as const })),
      { ...topic, principal: 'User:bob', operation: 'describe' },
      { principal: 'User:*', operation: 'read', resourceType: 'group', resourceName: 'open' },
    ]);
  const store = readFileSync(path.join(cluster.directory, 'nodes/localhost/keystore.pem'));
  api = await startApi({ client, tls: { cert: store, key: store }, ca: cluster.tls().ca });
});

afterAll(async () => {
  await Promise.all([api.close(), admin.close()]);
  await cluster.close();
  provider.close();
});

describe('gateway on a locked cluster', () => {
  test('a caller without a login gets nothing but health and the document', async () => {
    const rejected = await api.get(READ);
    expect([rejected.status, rejected.headers['www-authenticate']]).toEqual([401, expect.stringContaining('Basic')]);
    const others = [
      api.get('/v3/clusters'),
      api.get('/metrics'),
      api.get(READ, { authorization: 'Basic' }),
      api.get('/health'),
    ];
    expect((await Promise.all(others)).map(({ status }) => status)).toEqual([401, 401, 401, 200]);
  });

  test("no caller gets the gateway's certificate on a listener that goes by certificates", async () => {
    const bootstrap = cluster.sslBootstrap.map((address) => `kafka://${address}`);
    const gateway = await another({ client: { bootstrap, tls: cluster.tls('admin') }, mechanism: 'plain' });
    expect((await gateway.get(READ)).status).toBe(401);
    expect((await gateway.get(READ, as('admin', 'anything'))).status).toBe(401);
  });

  test('the brokers decide on each right, for passwords and tokens', async () => {
    expect((await api.post(WRITE, { value: 'a' }, as('ann'))).status).toBe(200);
    const bearer = (user: string, isRight = true) => ({ authorization: `Bearer ${provider.token(user, isRight)}` });
    expect(valuesOf(await api.get(READ, bearer('ann')))).toEqual(['a']);
    expect((await api.get(READ, bearer('ann', false))).status).toBe(401);
    const poll = (group: string, user: string) =>
      api.post(`/groups/${group}/consumers/c/poll?wait_ms=60000`, { topics: ['orders'] }, as(user));
    const denied = await Promise.all([
      api.post(WRITE, [{ value: 'b' }], as('bob')),
      api.post(WRITE, '{"value":"b"}', { ...as('bob'), 'content-type': 'application/x-ndjson' }),
      api.get(READ, as('bob')),
      api.get(READ, bearer('eve')),
      poll('open', 'bob'),
      poll('closed', 'ann'),
      api.post('/v3/clusters/-/topics', { topic_name: 'new' }, as('ann')),
    ]);
    expect(denied.map(({ status }) => status)).toEqual(Array(7).fill(403));
    expect(valuesOf(await poll('open', 'ann'))).toEqual(['a']);
  });

  test('an ACL for a subnet sees the login and the address of the caller', async () => {
    const acl = { principal: 'User:fay', host: '192.0.2.0/24', operation: 'read' } as const;
    await admin.admin().createAcls([{ ...acl, resourceType: 'topic', resourceName: 'orders' }]);
    const statusOf = async (user: string, address: string) => {
      const headers = { authorization: `Bearer ${provider.token(user, true)}`, 'x-forwarded-for': address };
      return (await api.get(READ, headers)).status;
    };
    await until('the ACL applies', async () => (await statusOf('fay', '192.0.2.1')) === 200);
    expect([await statusOf('fay', '198.51.100.1'), await statusOf('eve', '192.0.2.1')]).toEqual([403, 403]);
  });

  test('each user has own idempotency keys, and needs no right on their topic', async () => {
    const write = (user: string) => api.post(WRITE, { value: 'k' }, { ...as(user), 'idempotency-key': 'k' });
    const [first, again, other] = [await write('ann'), await write('ann'), await write('cat')];
    expect([again.json.offset, other.json.offset]).toEqual([first.json.offset, first.json.offset + 1]);
    expect((await write('bob')).status).toBe(403);
  });

  test("a table is shared with no other login, and ends with its caller's right", async () => {
    const path = '/topics/orders/table';
    const acl = { principal: 'User:gil', operation: 'read', resourceType: 'topic', resourceName: 'orders' } as const;
    const gil = { authorization: `Bearer ${provider.token('gil', true)}` };
    await admin.admin().createAcls([acl]);
    await until('the ACL applies', async () => (await api.get(READ, gil)).status === 200);
    const [revoked, kept] = [api.listen(path, gil), api.listen(path, as('ann'))];
    await until('both are ready', () => [revoked, kept].every(({ text }) => text.includes('event: ready')));
    expect((await api.get(path, as('bob'))).status).toBe(403);
    await admin.admin().deleteAcls([acl]);
    await until('a new stream is refused', async () => (await api.get(READ, gil)).status === 403);
    expect((await api.get(path, gil)).status).toBe(403);
    await api.post(WRITE, { key: 'k', value: 'too late' }, as('ann'));
    await until('one has ended, and the other has the row', () => revoked.isOver && kept.text.includes('too late'));
    expect(revoked.text).toContain('TOPIC_AUTHORIZATION_FAILED');
    expect(revoked.text).not.toContain('too late');
  });

  test("a read is shared with no other login, and all its streams end with their caller's right", async () => {
    const acl = { principal: 'User:hal', operation: 'read', resourceType: 'topic', resourceName: 'orders' } as const;
    const hal = { authorization: `Bearer ${provider.token('hal', true)}` };
    await admin.admin().createAcls([acl]);
    await until('the ACL applies', async () => (await api.get(READ, hal)).status === 200);
    const [kept, ...revoked] = [api.listen(READ, as('ann')), api.listen(READ, hal), api.listen(READ, hal)];
    await api.post(WRITE, { value: 'in time' }, as('ann'));
    await until('all have the record', () => [kept, ...revoked].every(({ text }) => text.includes('in time')));
    await admin.admin().deleteAcls([acl]);
    await until('a page is refused', async () => (await api.get(`${READ}?offset=0`, hal)).status === 403);
    await api.post(WRITE, { value: 'withheld' }, as('ann'));
    await until('two have ended', () => revoked.every(({ isOver }) => isOver) && kept.text.includes('withheld'));
    for (const { text } of revoked) {
      expect(text).toContain('TOPIC_AUTHORIZATION_FAILED');
      expect(text).not.toContain('withheld');
    }
    kept.close();
  });

  test('a changed password ends its streams, also on the open connections of the Kafka protocol', async () => {
    const bootstrap = cluster.local.kafkaBootstrap.map((address) => `kafka://${address}`);
    const gateway = await another({
      client: { bootstrap, tls: cluster.tls() },
      mechanism: 'scram-sha-256',
      loginMsMax: 2_400,
    });
    // On a busy machine so short a login can expire during a request.
    const keyed = async () => (await gateway.post(WRITE, { value: 1 }, { ...as('dan'), 'idempotency-key': 'k' })).json;
    await expect.poll(keyed, { timeout: 60_000 }).toMatchObject({
      error_code: 501,
      message: expect.stringContaining('start the gateway with a login'),
    });
    const stream = gateway.listen(READ, as('dan'));
    await until('the stream is open', () => stream.text.includes('id: ') || stream.isOver);
    await admin.admin().setPassword({ name: 'dan', password: 'new-password' });
    await until('the stream has ended', () => stream.isOver);
    await until('the old password is rejected', async () => (await gateway.get(READ, as('dan'))).status === 401);
    await until(
      'the new one is accepted',
      async () => (await gateway.get(READ, as('dan', 'new-password'))).status === 200,
    );
  });

  test('wrong passwords are stopped before the brokers, and lock nobody else out', async () => {
    const statuses = async (count: number, loginAt: (at: number) => ReturnType<typeof as>) =>
      (
        await Promise.all(Array.from({ length: count }, (_, at) => api.send('GET', READ, { headers: loginAt(at) })))
      ).map(({ status }) => status);
    expect(new Set(await statuses(20, () => as('ann', 'stale')))).toEqual(new Set([401]));
    expect((await api.get(READ, as('ann'))).status).toBe(200);
    expect(new Set(await statuses(20, (at) => as('bob', `guess-${at}`)))).toEqual(new Set([401, 429]));
    expect(new Set(await statuses(60, (at) => as(`user-${at}`)))).toEqual(new Set([401, 429]));
    expect((await api.get(READ, as('ann'))).status).toBe(200);
    expect(await api.metric('moldau_http_logins_total{outcome="postponed"}', as('ann'))).toBeGreaterThan(0);
  });
});
