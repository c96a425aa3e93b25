import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { type ConsoleOptions, type SsoOptions, startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { startRegistry } from '@moldau/registry';
import { afterAll, describe, expect, test } from 'vitest';
import { CLUSTER, PATIENT } from '../../../packages/services/console/test/viewer.ts';
import { CommandProcess } from '../../support/command.ts';
import { startLockedCluster } from '../../support/locked-cluster.ts';
import { NIGHTLY, sampled, sized } from '../../support/tier.ts';
import { until } from '../../support/until.ts';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from '../browser.ts';
import { fill, offered, press, shown, visit } from '../site.ts';
import { BRIEF_SECONDS, CLIENT, RESOURCE, startOpenIdProvider } from './openid-provider.ts';
import { type Instance, PUBLIC, Visitor } from './visitor.ts';

const TOPIC = '_moldau-console-sessions';
const TOPICS = `${CLUSTER}/topics`;
const SKEW_SECONDS = 1;
const listen = '127.0.0.1:0';
const sessionKey = 'planted-key-'.repeat(3);

const open = await browserOfFile();
const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const folder = stack.adopt(mkdtempSync(path.join(tmpdir(), 'moldau-sso-')), (made) =>
  rmSync(made, { recursive: true }),
);
const provider = stack.use(await startOpenIdProvider(folder));
const settings = new Map([
  ['sasl.enabled.mechanisms', 'SCRAM-SHA-256,OAUTHBEARER'],
  ['sasl.oauthbearer.jwks.endpoint.url', provider.jwksUrl],
  ['sasl.oauthbearer.expected.issuer', provider.issuer],
  ['sasl.oauthbearer.expected.audience', `${RESOURCE},${CLIENT.clientId}`],
  ['sasl.oauthbearer.clock.skew.seconds', String(SKEW_SECONDS)],
]);
/** A second broker gets the topic of the sessions, so that a test can take it offline. */
const brokers = sized({ usual: 1, nightly: 2 });
const cluster = stack.adopt(await startLockedCluster({ brokers, users: ['console'], settings }), (started) =>
  started.close(),
);
const { bootstrap, kafkaBootstrap } = cluster.local;
const lines: string[] = [];
const logger = pinoLogger({ human: false, write: (line) => lines.push(line) });
const asAdmin = { bootstrap, tls: cluster.tls('admin'), logger };
const client = stack.use(createClient(asAdmin));
const admin = client.admin();
const onTopic = (user: string, resourceName: string) =>
  ({ principal: `User:${user}`, resourceType: 'topic', resourceName }) as const;
await admin.createTopics([{ name: 'open', partitions: 1 }, { name: 'closed' }]);
if (brokers > 1) await admin.createTopics([{ name: TOPIC, assignments: [{ partition: 0, brokerIds: [2] }] }]);
for (const name of ['console', 'pat']) await admin.setPassword({ name, password: 'planted-password' });
await admin.createAcls([
  ...(['create', 'read', 'write'] as const).map((operation) => ({ ...onTopic('console', TOPIC), operation })),
  { ...onTopic('*', 'open'), operation: 'read' },
  { ...onTopic('large10', '_schemas'), operation: 'describe' },
  { principal: 'User:root', operation: 'all', resourceType: 'cluster', resourceName: 'kafka-cluster' },
]);
await until('the brokers have the ACLs', async () => (await admin.describeAcls()).length === 6);
const registry = stack.use(await startRegistry({ client: asAdmin, listen, logger }));

function serve(sso: Partial<SsoOptions> = {}, options: Partial<ConsoleOptions> = {}) {
  return startConsole({
    client: { bootstrap, tls: cluster.tls('console'), logger },
    sso: {
      ...CLIENT,
      issuer: provider.issuer,
      ca: provider.ca,
      sessionKey,
      parameters: { resource: RESOURCE },
      ...sso,
    },
    ...{ listen, allowedHosts: [PUBLIC.host], registry, logger, auditLogger: logger },
    ...options,
  });
}

function overKafka(addresses: readonly string[], tls: ReturnType<typeof cluster.tls>): Partial<ConsoleOptions> {
  const sasl = { mechanism: 'scram-sha-256', username: 'console', password: 'planted-password' } as const;
  return { client: { bootstrap: addresses.map((address) => `kafka://${address}`), tls, sasl, logger } };
}

const first = stack.use(await serve());
const second = stack.use(
  await serve({ isOnly: true }, { ...overKafka(kafkaBootstrap, cluster.tls()), readOnly: true }),
);

async function signIn(user: string, at: Instance = first): Promise<Visitor> {
  const visitor = new Visitor(provider.ca);
  await visitor.ask(at, await visitor.authorize(at, user));
  return visitor;
}
const sessionOf = async (visitor: Visitor, at: Instance = first) => (await visitor.ask(at, '/api/session')).json;
const statusOf = async (visitor: Visitor, at: Instance = first) => (await visitor.ask(at, TOPICS)).status;
const auditOf = (user: string) => lines.map((line) => JSON.parse(line)).filter((entry) => entry.user === user);
const grantsOf = (user: string): number => provider.grants.filter((grant) => grant.user === user).length;

function copyOf({ cookies }: Visitor): Visitor {
  const copy = new Visitor(provider.ca);
  for (const [name, value] of cookies) copy.cookies.set(name, value);
  return copy;
}

async function follow(visitor: Visitor, { url }: Instance) {
  const headers = { ...visitor.headers, accept: 'text/event-stream' };
  const [response] = await once(get(`${url}/api/topics/open/partitions/0/records`, { headers }), 'response');
  const stream = { text: '', ended: once(response, 'end') };
  response.on('data', (chunk: Buffer) => {
    stream.text += chunk;
  });
  return stream;
}

describe('single sign-on', () => {
  test('Chromium comes back from the other site to its page, and an administrator ends a session', async (context) => {
    const address = `${first.url}/#/topics?filter=op%20en`;
    const page = await open(context, address, { ignoreHTTPSErrors: true });
    const continueAs = async (Name: string): Promise<void> => {
      await press(page, 'Continue with single sign-on');
      await fill(page, { Name });
      await press(page, 'Go');
    };
    await continueAs('stranger');
    await shown(page, 'access_denied: not in the team');
    expect([await accessibilityFaults(page), await overflowOnPhone(page)]).toEqual([[], 0]);
    await continueAs('root');
    await page.getByRole('link', { name: 'open' }).waitFor();
    expect(page.url()).toBe(address);
    await visit(page, '/topics/open/produce');
    await shown(page, 'You are not allowed to produce');
    await visit(page, '/topics/open/partitions');
    const ofRoot = ['Show in flow', 'Fork topic', 'Delete topic', 'Reassign', 'Delete records'];
    await expect.poll(() => offered(page), PATIENT).toEqual(ofRoot);
    const eve = await signIn('eve');
    await visit(page, '/sessions');
    await press(page, 'End the session of eve');
    await shown(page, 'The session of eve has ended');
    expect([await accessibilityFaults(page), await overflowOnPhone(page)]).toEqual([[], 0]);
    expect((await sessionOf(eve, second)).sso.reason).toBe('your session was ended by root');
    await Promise.all([page.waitForEvent('load'), press(page, 'Sign out')]);
    await press(page, 'Use a login of the cluster');
    await fill(page, { User: 'pat', Password: 'planted-password' });
    await press(page, 'Sign in');
    await shown(page, 'This browser');
  });

  test("a flow ends on another instance, gives the viewer's rights, and sign-out ends it on both", async () => {
    const ann = new Visitor(provider.ca);
    const back = await ann.authorize(first, 'ann', '#//other.example');
    await ann.authorize(first, 'ann', '#/another-tab');
    const { headers } = await ann.ask(second, back);
    expect(headers.location).toBe('../#//other.example');
    expect(headers['set-cookie']?.[0]).toMatch(/^moldau_session=[\w-]+; HttpOnly; SameSite=Strict; Secure$/);
    for (const at of [first, second])
      expect((await ann.ask(at, TOPICS)).json.data).toMatchObject([{ topic_name: 'open' }]);
    expect(await ann.ask(first, '/api/registry/subjects')).toMatchObject({ status: 403 });
    expect(await (await signIn('large10')).ask(first, '/api/registry/subjects')).toMatchObject({ status: 200 });
    const [copy, stream] = [copyOf(ann), await follow(ann, second)];
    await ann.ask(first, '/api/session', 'DELETE');
    await stream.ended;
    expect([await statusOf(copy), await statusOf(copy, second)]).toEqual([401, 401]);
    expect(provider.revoked).toContain('ann');
    expect(auditOf('ann')).toMatchObject([
      { action: 'signIn', outcome: 'done' },
      { action: 'signOut', outcome: 'done' },
    ]);
  });

  test('a code works once, and only with the flow that has asked for it', async () => {
    const [own, other] = [new Visitor(provider.ca), new Visitor(provider.ca)];
    const [back, otherBack] = [await own.authorize(first, 'bea'), await other.authorize(first, 'bob')];
    const reasonAfter = async (visitor: Visitor, target: string): Promise<unknown> => {
      await visitor.ask(first, target);
      return (await sessionOf(visitor)).sso.reason;
    };
    expect(await reasonAfter(other, back)).toMatch('began in another browser');
    expect(await reasonAfter(other, otherBack.replace(/code=[^&]+/, /code=[^&]+/.exec(back)?.[0] ?? ''))).toMatch(
      'invalid_grant',
    );
    const copy = copyOf(own);
    expect(await reasonAfter(own, back)).toBeNull();
    expect(await reasonAfter(copy, back)).toMatch('invalid_grant');
    for (const address of ['https://other.example/', `javascript://${PUBLIC.host}/`, '//x', 1])
      expect(await other.ask(first, '/api/sso', 'POST', { address })).toMatchObject({ status: 400 });
  });

  test('others are listed and ended only with Alter, also in a read-only console without passwords', async () => {
    const [cy, root, pat] = [await signIn('cy'), await signIn('root'), new Visitor(provider.ca)];
    const login = { user: 'pat', password: 'planted-password' };
    expect((await pat.ask(second, '/api/session', 'POST', login)).json.code).toBe('SSO_ONLY');
    await pat.ask(first, '/api/session', 'POST', login);
    const { data } = (await cy.ask(first, '/api/sessions')).json;
    expect(data).toMatchObject([{ user: 'cy', is_current: true }]);
    const target = `/api/sessions/${data[0].id}`;
    expect(await pat.ask(first, target, 'DELETE')).toMatchObject({ status: 403 });
    expect((await root.ask(second, target, 'DELETE')).json).toEqual({ warnings: [] });
    await root.ask(first, `/api/sessions/${(await pat.ask(first, '/api/sessions')).json.data.at(-1).id}`, 'DELETE');
    expect([await statusOf(cy), await statusOf(pat)]).toEqual([401, 401]);
  });

  test.each<[string, Partial<SsoOptions>, RegExp]>([
    ['secret', { clientSecret: 'planted-wrong' }, /rejected the console.*client secret/],
    [
      'issuer',
      { issuer: provider.issuer.replace('localhost', '127.0.0.1') },
      /reports its issuer as https:..localhost/,
    ],
    ['path', { issuer: `${provider.issuer}/realm` }, /status 404.*--oidc-issuer/],
    ['authority', { ca: undefined }, /certificate.*--oidc-ca/],
    ['audience', { parameters: { resource: 'urn:other' } }, /claim "aud".*an audience of its own/],
    ['opaque', { parameters: {} }, /opaque.*--oidc-token id/],
    ['claim', { userClaim: 'upn' }, /no claim upn/],
    ['large12', {}, /the limit is 15000/],
  ])('a failure is named: %s', async (user, sso, reason) => {
    await using web = await serve(sso);
    const told = await signIn(user, web).then(async (visitor) => (await sessionOf(visitor, web)).sso.reason, String);
    expect(told).toMatch(reason);
  });

  test.concurrent('two instances refresh a rotating token without a second use', async () => {
    const visitor = await signIn('brief-two');
    await delay(BRIEF_SECONDS * 1000);
    const instances = [first, second, first, second];
    expect(await Promise.all(instances.map((at) => statusOf(visitor, at)))).toEqual([200, 200, 200, 200]);
    expect(grantsOf('brief-two')).toBeGreaterThan(1);
    const used = provider.grants.flatMap((grant) => grant.used ?? []);
    expect(used).toEqual([...new Set(used)]);
  });

  test.concurrent('streams outlive their token without a request', async ({ expect }) => {
    const visitor = await signIn('brief-stream');
    const streams = await Promise.all([first, second].map((at) => follow(visitor, at)));
    await delay((BRIEF_SECONDS + SKEW_SECONDS) * sized({ usual: 1_100, nightly: 4_000 }));
    await client.producer().send('open', { value: Buffer.from('late record') });
    for (const stream of streams) await expect.poll(() => stream.text, PATIENT).toContain('late record');
    await visitor.ask(first, '/api/session', 'DELETE');
  });

  test.concurrent.for([
    ['brief-gone', 'invalid_grant'],
    ['brief-once', 'no refresh token'],
  ] as const)('the session of %s ends with the reason %s', async ([user, reason], { expect }) => {
    const visitor = await signIn(user);
    provider.disabled.add(user);
    await expect.poll(() => statusOf(visitor), PATIENT).toBe(401);
    await expect.poll(async () => (await sessionOf(visitor, second)).sso.reason, PATIENT).toMatch(reason);
    expect(auditOf(user)).toMatchObject([{ outcome: 'done' }, { action: 'continueSession', outcome: 'denied' }]);
  });

  test.concurrent('a session expires when it is idle, and with a stream after its lifetime', async () => {
    await using web = await serve({}, { sessions: { idleMsMax: 2_000, lifetimeMsMax: 4_000 } });
    const idle = await signIn('idle', web);
    const startMs = Date.now();
    const stream = await follow(await signIn('busy', web), web);
    await delay(2_000);
    expect((await sessionOf(idle)).sso.reason).toBe('your session has expired');
    await stream.ended;
    expect(Date.now() - startMs).toBeGreaterThan(3_500);
  });

  test('a session of the command, with the ID token, survives kill -9', async () => {
    writeFileSync(path.join(folder, 'key'), `${sessionKey}\n`);
    writeFileSync(path.join(folder, 'secret'), CLIENT.clientSecret);
    const flags = {
      'bootstrap-server': bootstrap[0],
      'command-config': path.join(cluster.directory, 'users/console/client.properties'),
      listen,
      'allow-host': PUBLIC.host,
      'oidc-issuer': provider.issuer,
      'oidc-client-id': CLIENT.clientId,
      'oidc-session-key-file': path.join(folder, 'key'),
      'oidc-secret-file': path.join(folder, 'secret'),
      'oidc-ca': path.join(folder, 'ca.pem'),
      'oidc-token': 'id',
    };
    const command = new CommandProcess([
      'console',
      ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
    ]);
    stack.defer(() => command.kill());
    await command.untilSaid(/http:/);
    const visitor = await signIn('kim', { url: /http:[/\d.:]+/.exec(command.out)?.[0] ?? '' });
    await command.kill();
    await using restarted = await serve();
    expect(await statusOf(visitor, restarted)).toBe(200);
  });

  test('while the provider is down, a console starts and no session ends', async () => {
    const [lasting, brief] = [await signIn('lasting'), await signIn('brief-outage')];
    provider.isDown = true;
    await using web = await serve();
    await expect(signIn('new', web)).rejects.toThrow('the identity provider cannot be used');
    await expect.poll(async () => (await brief.ask(web, TOPICS)).json.code, PATIENT).toBe('SSO_UNAVAILABLE');
    expect(await statusOf(lasting, web)).toBe(200);
    await lasting.ask(web, '/api/session', 'DELETE');
    expect(auditOf('lasting').at(-1)).toMatchObject({ action: 'signOut', outcome: 'partly done' });
    provider.isDown = false;
    for (const at of [first, web]) await expect.poll(() => statusOf(brief, at), PATIENT).toBe(200);
  });

  test('topic and logs show no secret, and copied or changed records bring no session back', async () => {
    const visitor = await signIn('copied');
    const [end] = await admin.listOffsets([{ topic: TOPIC, partition: 0, at: 'latest' }]);
    const values: Buffer[] = [];
    for await (const { value, offset } of client.consumer({
      assignments: [{ topic: TOPIC, partition: 0, from: 'earliest' }],
    })) {
      values.push(Buffer.from(value ?? []));
      if (offset + 1n === end?.offset) break;
    }
    const readable = [...lines, ...values, ...values.map((value) => Buffer.from(String(value), 'base64url'))].join();
    const tokens = provider.grants.flatMap(({ body }) =>
      ['access', 'id', 'refresh'].flatMap((kind) => body[`${kind}_token`] ?? []),
    );
    expect(tokens.length).toBeGreaterThan(2);
    expect(['planted', ...tokens].filter((secret) => readable.includes(secret))).toEqual([]);
    await copyOf(visitor).ask(first, '/api/session', 'DELETE');
    const producer = client.producer();
    const wrong = [
      null,
      Buffer.from('{}'),
      Buffer.from(`AAAA${values[0]}`),
      Buffer.from(visitor.cookies.get('moldau_session') ?? ''),
    ];
    await Promise.all([...values, ...wrong].map((value) => producer.send(TOPIC, { value })));
    await using web = await serve();
    expect([await statusOf(visitor), await statusOf(visitor, web)]).toEqual([401, 401]);
    const metrics = await fetch(`${web.url}/metrics`, {
      headers: { authorization: `Basic ${btoa('pat:planted-password')}` },
    });
    expect(await metrics.text()).toMatch(/sso_topic_up 1\n.*sso_records_skipped_total 4\n/s);
  });

  const denial = { ...onTopic('console', TOPIC), operation: 'all', permission: 'deny' } as const;
  const outages = [
    { kind: 'denied', begin: () => admin.createAcls([denial]), end: () => admin.deleteAcls([denial]) },
    { kind: 'offline', begin: () => cluster.local.kill('broker-2'), end: async () => cluster.local.start('broker-2') },
  ];
  test.each(sampled(outages, 1, { isCostly: true }))(
    'while the topic is $kind, each instance works alone',
    async (outage) => {
      const [staying, leaving, brief] = [await signIn('staying'), await signIn('leaving'), await signIn('brief-alone')];
      expect(await statusOf(leaving, second)).toBe(200);
      await outage.begin();
      for (const at of [first, second])
        await expect.poll(async () => (await sessionOf(staying, at)).sso.sharing_problem, PATIENT).toMatch(TOPIC);
      await using started = await serve();
      const late = await signIn('late', started);
      expect([await statusOf(late, started), await statusOf(late), await statusOf(staying, second)]).toEqual([
        200, 503, 200,
      ]);
      await copyOf(leaving).ask(first, '/api/session', 'DELETE');
      expect(await statusOf(leaving)).toBe(401);
      const grants = grantsOf('brief-alone');
      await until('it is refreshed', async () => (await statusOf(brief)) === 200 && grantsOf('brief-alone') > grants);
      await outage.end();
      await expect
        .poll(async () => [await statusOf(late, second), await statusOf(leaving, second)], PATIENT)
        .toEqual([200, 401]);
      expect(await statusOf(brief, second)).toBe(200);
    },
  );

  test('a deleted topic is made again, and running instances keep their sessions', NIGHTLY, async () => {
    const before = await signIn('before');
    await admin.deleteTopics([TOPIC]);
    const after = await signIn('after');
    await expect.poll(() => statusOf(after, second), PATIENT).toBe(200);
    expect(await statusOf(before)).toBe(200);
  });

  test.each([
    ['OAUTHBEARER', new Map(), /SCRAM-SHA-512.*OAUTHBEARER in sasl.enabled/],
    [
      'keys',
      new Map(settings).set('sasl.oauthbearer.jwks.endpoint.url', `${provider.jwksUrl}/none`),
      /keys of the identity provider/,
    ],
  ])('brokers without %s are named', NIGHTLY, async (_, wrong, reason) => {
    const { local, tls } = stack.adopt(await startLockedCluster({ settings: wrong }), (started) => started.close());
    for (const options of [
      { client: { bootstrap: local.bootstrap, tls: tls(), logger } },
      overKafka(local.kafkaBootstrap, tls()),
    ]) {
      await using web = await serve({}, options);
      expect((await sessionOf(await signIn('early', web), web)).sso.reason).toMatch(reason);
    }
  });
});
