import { type Client, createClient } from '@moldau/client';
import { type ConnectWorker, startWorker } from '@moldau/connect';
import { type ConsoleOptions, startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { type Registry, startRegistry } from '@moldau/registry';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { CLUSTER, PATIENT, Viewer } from '../../packages/services/console/test/viewer.ts';
import { type IdentityProvider, startIdentityProvider } from '../support/identity-provider.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';

const logger = pinoLogger({ level: 'silent' });
const loginOf = (user: string) => ({ user, password: `planted-${user}` });
let provider: IdentityProvider;
let cluster: LockedCluster;
let client: Client;
let registry: Registry;
let worker: ConnectWorker;

/** `ann` may describe one topic. `viewer` may also see the cluster's configs, and `root` may change its ACLs. */
beforeAll(async () => {
  provider = await startIdentityProvider();
  const settings = new Map([...provider.settings, ['sasl.enabled.mechanisms', 'SCRAM-SHA-256,OAUTHBEARER']]);
  cluster = await startLockedCluster({ users: ['admin'], settings });
  const own = { bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin'), logger };
  client = createClient(own);
  const admin = client.admin();
  await admin.createTopics([{ name: 'open' }, { name: 'closed' }]);
  for (const name of ['ann', 'viewer', 'root']) await admin.setPassword({ name, password: loginOf(name).password });
  const onCluster = { resourceType: 'cluster', resourceName: 'kafka-cluster' } as const;
  await admin.createAcls([
    { principal: 'User:ann', operation: 'describe', resourceType: 'topic', resourceName: 'open' },
    { principal: 'User:viewer', operation: 'describe-configs', ...onCluster },
    { principal: 'User:root', operation: 'all', ...onCluster },
  ]);
  [registry, worker] = await Promise.all([
    startRegistry({ client: own, listen: '127.0.0.1:0', logger }),
    startWorker({
      client: own,
      listen: '127.0.0.1:0',
      plugins: [],
      directories: [],
      version: 'test',
      users: { console: 'of-the-worker' },
    }),
  ]);
});
afterAll(async () => {
  await Promise.all([registry.close(), worker.close(), client.close()]);
  await cluster.close();
  provider.close();
});

describe.each(['grpc', 'kafka'] as const)('console of a locked cluster over %s', (protocol) => {
  /** The console has the certificate of the super user, which no viewer may get. */
  async function open(options: Partial<ConsoleOptions> = {}) {
    const { bootstrap, kafkaBootstrap } = cluster.local;
    const addresses = protocol === 'grpc' ? bootstrap : kafkaBootstrap.map((address) => `kafka://${address}`);
    const audited: string[] = [];
    const server = await startConsole({
      client: { bootstrap: addresses, tls: cluster.tls('admin'), logger },
      mechanism: protocol === 'kafka' ? 'scram-sha-256' : undefined,
      listen: '127.0.0.1:0',
      auditLogger: pinoLogger({ human: false, write: (line) => audited.push(line) }),
      ...options,
    });
    onTestFinished(() => server.close());
    const as = async (user: string): Promise<Viewer> => {
      const viewer = new Viewer(server.url);
      expect(await viewer.signIn(loginOf(user))).toMatchObject({ status: 200, json: { user } });
      return viewer;
    };
    return { url: server.url, audited, as };
  }

  test('a session begins with a password or a token, needs its CSRF token, and ends at sign-out', async () => {
    const { url, audited } = await open();
    const viewer = new Viewer(url);
    expect((await viewer.get('/api/session')).json).toMatchObject({ needs_sign_in: true, is_signed_in: false });
    for (const path of [
      `${CLUSTER}/topics`,
      '/api/audit',
      '/api/sessions',
      '/api/streams',
      '/api/mirrors',
      '/api/registry/subjects',
      '/api/connect/x',
      '/metrics',
    ])
      expect(await viewer.get(path), path).toMatchObject({ status: 401 });
    expect(await viewer.signIn({ user: 'ann', password: 'planted-wrong' })).toMatchObject({ status: 401 });
    const { headers } = await viewer.signIn(loginOf('ann'));
    expect(headers['set-cookie']).toEqual([
      expect.stringMatching(/^moldau_session\d+=[\w-]{43}; HttpOnly; SameSite=Strict$/),
    ]);
    const forged = await viewer.ask('DELETE', `${CLUSTER}/topics/open`, undefined, { 'x-csrf-token': 'none' });
    expect(forged.json.code).toBe('CSRF_TOKEN_INVALID');

    const earlier = { cookie: viewer.cookie };
    expect((await viewer.signIn({ token: provider.token('tom') })).json.user).toBe('tom');
    expect(await viewer.get(`${CLUSTER}/topics`, earlier)).toMatchObject({ status: 401 });
    expect(await viewer.get(`${CLUSTER}/topics`)).toMatchObject({ status: 200, json: { data: [] } });
    expect((await viewer.ask('DELETE', '/api/session')).json).toMatchObject({ is_signed_in: false });
    expect(await viewer.get(`${CLUSTER}/topics`)).toMatchObject({ status: 401 });
    expect(audited.map((line) => JSON.parse(line))).toMatchObject([
      { user: 'ann', action: 'signIn', outcome: 'denied' },
      { user: 'ann', action: 'signIn', outcome: 'done' },
      { user: 'tom', action: 'signIn' },
      { user: 'tom', action: 'signOut' },
    ]);
    expect(audited.join()).not.toContain('planted');
  });

  test('a viewer sees and changes only what the brokers allow, and pages name what they lack', async () => {
    const { as } = await open();
    const [ann, root] = [await as('ann'), await as('root')];
    const topics = await ann.get(`${CLUSTER}/topic-summaries`);
    expect(topics.json.data).toMatchObject([
      { topic_name: 'open', records_count: 0, size_bytes: null, cleanup_policy: null },
    ]);
    const denied = { code: 'CLUSTER_AUTHORIZATION_FAILED' };
    const { json: overview } = await ann.get(`${CLUSTER}/overview`);
    expect(overview).toMatchObject({ topics_count: 1, quorum: null, brokers: [{ directories: null }] });
    expect(overview.gaps).toContainEqual(expect.objectContaining({ part: 'controllers', ...denied }));
    expect((await root.get(`${CLUSTER}/overview`)).json.quorum).toMatchObject({ leader_id: 11 });
    expect(await ann.get(`${CLUSTER}/consumer-group-summaries`)).toMatchObject({ status: 200, json: { data: [] } });
    expect(await ann.get(`${CLUSTER}/topics/closed/summary`)).toMatchObject({ status: 403 });
    expect(await ann.ask('DELETE', `${CLUSTER}/topics/open`)).toMatchObject({ status: 403 });
    const deletion = { user: 'ann', action: 'deleteTopic', resource: 'topic_name=open', outcome: 'denied' };
    expect((await ann.get('/api/audit')).json).toMatchObject({ data: [deletion, { user: 'ann' }], gaps: [denied] });
    expect((await root.get('/api/audit')).json).toMatchObject({ data: [deletion, { user: 'root' }, { user: 'ann' }] });
  });

  test('a viewer is told their own rights, and never denied one that the protocol cannot tell', async () => {
    const { as } = await open();
    const principal = `User:rights-${protocol}`;
    await client.admin().setPassword({ name: principal.slice(5), password: loginOf(principal.slice(5)).password });
    await client.admin().alterGroupOffsets('hers', [{ topic: 'open', partition: 0, offset: 0n }]);
    await client.admin().createAcls([
      { principal, operation: 'write', resourceType: 'topic', resourceName: 'open' },
      { principal, operation: 'create', resourceType: 'topic', resourceName: 'new', patternType: 'prefixed' },
      { principal, operation: 'read', resourceType: 'group', resourceName: 'hers' },
    ]);
    const [own, root] = [await as(principal.slice(5)), await as('root')];
    const allowedIfTold = protocol === 'grpc' ? true : 'UNSUPPORTED_VERSION';
    for (const [viewer, question, expected] of [
      [own, 'WRITE TOPIC open', true],
      [own, 'DELETE TOPIC open', false],
      [own, 'WRITE TOPIC closed', false],
      [own, 'CREATE TOPIC newer', allowedIfTold],
      [own, 'CREATE TOPIC ', allowedIfTold],
      [own, 'READ GROUP hers', true],
      [own, 'DELETE GROUP hers', false],
      [own, 'READ GROUP other', false],
      [own, 'ALTER CLUSTER kafka-cluster', false],
      [own, 'DELETE CLUSTER kafka-cluster', false],
      [root, 'ALTER CLUSTER kafka-cluster', true],
      [root, 'DELETE CLUSTER kafka-cluster', true],
    ] as const) {
      const [operation, type, name] = question.split(' ');
      const query = `operation=${operation}&resource_type=${type}${name ? `&resource_name=${name}` : ''}`;
      const { json } = await viewer.get(`${CLUSTER}/access?${query}`);
      expect.soft(json.is_allowed ?? json.code, question).toBe(expected);
    }
  });

  test("without a login of its own, the console calls Connect with the viewer's", async () => {
    const own = { bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin'), logger };
    await using other = await startWorker({ client: own, groupId: 'other', listen: '127.0.0.1:0', plugins: [] });
    const { as } = await open({ connect: new Map([['w', { url: other.url }]]) });
    expect(await (await as('viewer')).get('/api/connect/w/connectors')).toMatchObject({ status: 200, json: [] });
  });

  test("the console's own logins give a viewer no rights at Connect or the registry", async () => {
    const connect = new Map([['w', { url: worker.url, login: { user: 'console', password: 'of-the-worker' } }]]);
    const { as } = await open({ connect, registry: { url: registry.url, login: loginOf('root') } });
    const outcomes = async (user: string): Promise<string[]> => {
      const viewer = await as(user);
      const replies = [
        await viewer.get('/api/connect/w/connectors'),
        await viewer.ask('DELETE', '/api/connect/w/connectors/none'),
        await viewer.get('/api/registry/schemas/types'),
        await viewer.ask('DELETE', '/api/registry/subjects/none'),
      ];
      return replies.map(({ json }) => (json.code === 'CLUSTER_AUTHORIZATION_FAILED' ? 'stopped' : 'passed'));
    };
    expect(await outcomes('ann')).toEqual(['stopped', 'stopped', 'stopped', 'stopped']);
    expect(await outcomes('viewer')).toEqual(['passed', 'stopped', 'passed', 'stopped']);
    expect(await outcomes('root')).toEqual(['passed', 'passed', 'passed', 'passed']);
    expect(await (await as('viewer')).get('/api/connect/w/connectors')).toMatchObject({ status: 200, json: [] });
  });

  test("a registry that checks logins gets the viewer's, and decides itself", async () => {
    const { as } = await open({ registry: { url: registry.url } });
    const schema = { schema: '"string"' };
    const rejection = await (await as('root')).ask('POST', '/api/registry/subjects/s/versions', schema);
    expect(rejection).toMatchObject({ status: 403, json: { code: 'SERVICE_REFUSED' } });
    const name = `writer-${protocol}`;
    await client.admin().setPassword({ name, password: loginOf(name).password });
    await client
      .admin()
      .createAcls([{ principal: `User:${name}`, operation: 'all', resourceType: 'topic', resourceName: '*' }]);
    expect(await (await as(name)).ask('POST', '/api/registry/subjects/s/versions', schema)).toMatchObject({
      json: { id: 1 },
    });
  });

  test('a stream of records ends when its viewer signs out', async () => {
    const { url } = await open();
    const name = `reader-${protocol}`;
    await client
      .admin()
      .createAcls([{ principal: `User:${name}`, operation: 'read', resourceType: 'topic', resourceName: 'open' }]);
    const viewer = new Viewer(url);
    await viewer.signIn({ token: provider.token(name) });
    const headers = { cookie: viewer.cookie, accept: 'text/event-stream' };
    const stream = await fetch(`${url}/api/topics/open/partitions/0/records`, { headers });
    expect(stream.status).toBe(200);
    await viewer.ask('DELETE', '/api/session');
    expect(await stream.text()).not.toContain('failure');
  });

  test('a session ends when its user is deleted', async () => {
    const { as } = await open({ loginMsMax: 200 });
    const name = `gone-${protocol}`;
    await client.admin().setPassword({ name, password: loginOf(name).password });
    const viewer = await as(name);
    await client.admin().deleteUsers([name]);
    await expect.poll(() => viewer.get(`${CLUSTER}/topics`), PATIENT).toMatchObject({ status: 401 });
    await expect
      .poll(() => viewer.get(`${CLUSTER}/topics`), PATIENT)
      .toMatchObject({ json: { code: 'NOT_SIGNED_IN' } });
  });
});
