/** Files in the shapes of managed services. The commands end before they connect, so no broker's name is looked up. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { HttpListener } from '@moldau/host/http';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { usageError } from '../src/cli-error.ts';
import type { CliIo } from '../src/io.ts';
import { runCommand } from './run-command.ts';

const MSK = 'b-1.shop.abc123.c2.kafka.eu-west-1.amazonaws.com:9096';
const CONNECTION = 'Endpoint=sb://shop.example/;SharedAccessKeyName=send;SharedAccessKey=sesame+/=';
const SERVERS = 'bootstrap.servers=a.example:9092, b.example:9092\n';
const SASL = 'security.protocol=SASL_SSL\nsasl.mechanism=';
const IAM = `${SASL}AWS_MSK_IAM
sasl.client.callback.handler.class = software.amazon.msk.auth.iam.IAMClientCallbackHandler
sasl.jaas.config = software.amazon.msk.auth.iam.IAMLoginModule required`;
const IAM_OAUTH = `${SASL}OAUTHBEARER
sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required awsProfileName="shop";
sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler
sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler`;
const PLAIN = `${SASL}PLAIN\nsasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required`;
const API_KEY = `${PLAIN} username='KEY' password='sesame';
client.dns.lookup=use_all_dns_ips
session.timeout.ms=45000
acks=all
client.id=ccloud-java-client-1234\n`;
const UNFILLED_REGISTRY = `schema.registry.url=https://{{ SR_ENDPOINT }}
basic.auth.credentials.source=USER_INFO
basic.auth.user.info={{ SR_API_KEY }}:{{ SR_API_SECRET }}`;
const OAUTH = `${SASL}OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=http://127.0.0.1:1/token\n`;
const JAVA_OAUTH = `${OAUTH}sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler
sasl.jaas.config= \\
  org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \\
    clientId='app' clientSecret='sesame' scope='kafka' \\
    extension_logicalCluster='lkc-1' extension_identityPoolId='pool-1,pool-2';\n`;
const LIBRDKAFKA_OAUTH = `${OAUTH}sasl.oauthbearer.method=oidc
sasl.oauthbearer.client.id=app
sasl.oauthbearer.client.secret=sesame
ssl.ca.location=probe
sasl.oauthbearer.extensions=`;
const EXTENSIONS = { extensions: { logicalCluster: 'lkc-1', identityPoolId: 'pool-1,pool-2' } };
const FILE = '--command-config client.properties';

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-managed-'));
  return () => rmSync(directory, { recursive: true });
});

/** Returns the options of the command's first client, and checks that it prints no secret. */
async function moldau(content: string | Uint8Array, line = `topic list ${FILE}`, env: Record<string, string> = {}) {
  writeFileSync(path.join(directory, 'client.properties'), content);
  const clients: Parameters<CliIo['createClient']>[0][] = [];
  const options = { directory, env: { MOLDAU_CONFIG_DIR: directory, ...env } };
  const said = await runCommand(line.split(' '), options, (given) => {
    clients.push(given);
    throw usageError('stopped');
  });
  expect(said.out + said.err).not.toContain('sesame');
  return { ...said, client: clients[0], warnings: said.err.match(/(?<=^warning: ).*/gm) ?? [] };
}

test.each([
  ['MSK with IAM', `${IAM};`, { mechanism: 'oauthbearer' }],
  ['MSK with IAM over OAUTHBEARER', IAM_OAUTH, { mechanism: 'oauthbearer' }],
  ['an API key, with an unfilled registry', API_KEY + UNFILLED_REGISTRY, { username: 'KEY', password: 'sesame' }],
  ["Java's extensions", JAVA_OAUTH, EXTENSIONS],
  ["librdkafka's extensions", `${LIBRDKAFKA_OAUTH}logicalCluster=lkc-1, identityPoolId=pool-1,pool-2`, EXTENSIONS],
  [
    'a connection string',
    `${PLAIN} username="$ConnectionString" password="${CONNECTION}";`,
    { username: '$ConnectionString', password: CONNECTION },
  ],
  ['a password with brackets', `${PLAIN} username=a password="<x7id>.{{q}}";`, { password: '<x7id>.{{q}}' }],
])('managed files: %s needs no change, also in a profile', async (_, content, sasl) => {
  await moldau(SERVERS + content, `profile create cloud ${FILE}`);
  for (const login of [FILE, '--profile cloud'])
    expect(await moldau(SERVERS + content, `topic list ${login}`)).toMatchObject({
      warnings: [],
      client: { bootstrap: ['kafka://a.example:9092', 'kafka://b.example:9092'], tls: { checkHostName: true }, sasl },
    });
});

test.each([
  ['c.example:9098', 'kafka://', `${IAM};`],
  [MSK, 'kafka://', `${SASL}SCRAM-SHA-512\nsasl.username=a\nsasl.password=b`],
  ['b.example:9092', '', SERVERS + API_KEY],
  ['b.example:19100', '', SERVERS + API_KEY],
  ['b.example:19100', '', 'bootstrap.servers={{ BROKER_ENDPOINT }}'],
])('managed files: -b %s gets the scheme "%s"', async (address, scheme, content) => {
  await moldau(content, `profile create cloud -b ${address} ${FILE}`);
  for (const login of [`-b ${address} ${FILE}`, '--profile cloud'])
    expect(await moldau(content, `topic list ${login}`)).toMatchObject({
      warnings: [],
      client: { bootstrap: [scheme + address] },
    });
});

test.each([
  ['acks, client.id, max.request.size', 'acks=0\nclient.id=shop\nmax.request.size=1\nlinger.ms=5'],
  ['sasl.mechanism, sasl.password', 'security.protocol=SSL\nsasl.mechanism=PLAIN\nsasl.password=sesame'],
  ['sasl.mechanisms', `sasl.mechanisms=GSSAPI\n${API_KEY}`],
  ['line 2, line 3', 'sesame+/==\nopen.sesame'],
  ['awsRoleArn in sasl.jaas.config', `${IAM} awsProfileName=a awsRoleArn=b awsAddDefaultProviders=false;`],
])('managed files: a warning names %s, also with -q', async (names, content) => {
  const { warnings } = await moldau(SERVERS + content, `topic list -q ${FILE}`);
  expect(warnings).toEqual([`client.properties: these settings have no effect: ${names}`]);
});

test.each([
  ['bootstrap.servers still has a placeholder', 'bootstrap.servers={YOUR.EVENTHUBS.FQDN}:9093'],
  ['still has a placeholder in username', `${PLAIN} username='{{ CLUSTER_API_KEY }}' password='sesame';`],
  ['sasl.password still has a placeholder', `${SASL}PLAIN\nsasl.username=a\nsasl.password=<API secret>`],
  ['extensions still has a placeholder', `${LIBRDKAFKA_OAUTH}logicalCluster=<cluster id>,identityPoolId=a`],
  ['extensions is malformed', `${LIBRDKAFKA_OAUTH}sesame`],
  ['differ in logicalCluster', `${JAVA_OAUTH}sasl.oauthbearer.extensions=logicalCluster=lkc-2`],
  ['names a Java class', `${SASL}OAUTHBEARER\nsasl.login.callback.handler.class=CustomAuthenticateCallbackHandler`],
  ['must be SASL_SSL', `${IAM.replace('SASL_SSL', 'SASL_PLAINTEXT')};`],
  ['needs both awsRoleAccessKeyId', `${IAM} awsRoleArn=a awsRoleSecretAccessKey=sesame;`],
  ['put a value with $ in single quotes', `${PLAIN} username="" password="${CONNECTION}";`],
  ['an address cannot contain', `bootstrap.servers=${CONNECTION}`],
  ['has no bootstrap.servers', `${IAM};`],
])('managed files: the error says "%s"', async (message, content) => {
  expect(await moldau(content)).toMatchObject({ client: undefined, err: expect.stringContaining(message) });
});

test('managed files: CRLF and a byte order mark change nothing', async () => {
  const text = `\ufeff${SERVERS}${JAVA_OAUTH}`.replaceAll('\n', '\r\n');
  expect(await moldau(Buffer.from(text))).toMatchObject({ warnings: [], client: { sasl: EXTENSIONS } });
});

/** Starts a registry without schemas, which also gives out tokens. */
async function startRegistry(): Promise<{ url: string; requests: IncomingHttpHeaders[] }> {
  const requests: IncomingHttpHeaders[] = [];
  const listener = new HttpListener({
    limits: { connectionsMax: 8, headersMsMax: 30_000 },
    onRequest: ({ url, headers }, response) => {
      if (url !== '/token') requests.push(headers);
      response.end(url === '/token' ? JSON.stringify({ access_token: headers.authorization?.split(' ')[1] }) : '[]');
    },
  });
  const port = await listener.listen({ host: '127.0.0.1', port: 0 }, (error) => expect.fail(error.message));
  onTestFinished(() => listener.close());
  return { url: `http://127.0.0.1:${port}`, requests };
}

const BEARER =
  'bearer.auth.logical.cluster=lsrc-1\nbearer.auth.identity.pool.id=pool-1\nbearer.auth.credentials.source=';
const POOL = { 'target-sr-cluster': 'lsrc-1', 'confluent-identity-pool-id': 'pool-1' };

test.each([
  [
    'a key',
    'basic.auth.credentials.source=USER_INFO\nbasic.auth.user.info=SR:a:sesame',
    `Basic ${btoa('SR:a:sesame')}`,
  ],
  ['a key under the older name', 'schema.registry.basic.auth.user.info=SR:sesame', `Basic ${btoa('SR:sesame')}`],
  ["the brokers' key", `${API_KEY}basic.auth.credentials.source=SASL_INHERIT`, `Basic ${btoa('KEY:sesame')}`],
  ['a token', `${BEARER}STATIC_TOKEN\nbearer.auth.token=sesame`, 'Bearer sesame'],
  ["the brokers' token", `${JAVA_OAUTH}${BEARER}SASL_OAUTHBEARER_INHERIT`, `Bearer ${btoa('app:sesame')}`],
  [
    'an OAuth client',
    `${BEARER}OAUTHBEARER\nbearer.auth.issuer.endpoint.url=http://127.0.0.1:1/token\nbearer.auth.client.id=sr\nbearer.auth.client.secret=sesame`,
    `Bearer ${btoa('sr:sesame')}`,
  ],
])('managed files: the registry gets %s, also from the current profile', async (_, login, authorization) => {
  const { url, requests } = await startRegistry();
  const content = `${SERVERS}schema.registry.url=${url}\n${login.replace('http://127.0.0.1:1', url)}`;
  expect(await moldau(content, `schema list ${FILE}`)).toMatchObject({ code: 0, warnings: [] });
  await moldau(content, `profile create cloud ${FILE}`);
  expect(await moldau(content, 'schema list', { MOLDAU_PROFILE: 'cloud' })).toMatchObject({
    code: 0,
    err: expect.stringContaining('registry of the current profile'),
  });
  const headers = { authorization, ...(authorization.startsWith('Bearer') && POOL) };
  expect(requests).toMatchObject([headers, headers]);
});

test('managed files: -b with an address of the file stays gRPC, and the user is told', async () => {
  expect((await moldau(SERVERS, `topic list -b b.example:9092 ${FILE}`)).err).toContain('write kafka://b.example:9092');
  expect((await moldau(SERVERS, `topic list ${FILE}`)).err).not.toContain('gRPC');
});

test('managed files: a login goes only to the registry that is named beside it', async () => {
  const { url, requests } = await startRegistry();
  const other = 'schema.registry.url=http://127.0.0.1:1\nbasic.auth.user.info=SR:sesame';
  expect((await moldau(other, `schema list --url ${url} ${FILE}`)).err).toContain('--command-config has no effect');
  await moldau(`schema.registry.url=${url}`, `schema list ${FILE}`, { MOLDAU_REGISTRY_TOKEN: 'sesame' });
  expect(requests.map(({ authorization }) => authorization)).toEqual([undefined, undefined]);
});

test('managed files: what does not reach the registry is reported', async () => {
  const content = `${SERVERS}schema.registry.url=${(await startRegistry()).url}\nschema.registry.proxy.host=a`;
  expect((await moldau(content, `schema list ${FILE}`)).err).toContain('no effect: schema.registry.proxy.host');
  expect((await moldau(content, `connect worker ${FILE}`)).err).toContain(
    'schema.registry.url of the properties file has no effect',
  );
  expect((await moldau(UNFILLED_REGISTRY, `schema list ${FILE}`)).err).toContain('url still has a placeholder');
});

test('managed files: MOLDAU_COMMAND_CONFIG gives the login, but not to the brokers of -b', async () => {
  const env = { MOLDAU_COMMAND_CONFIG: 'client.properties' };
  expect((await moldau(SERVERS + API_KEY, 'topic list', env)).client).toMatchObject({ sasl: { username: 'KEY' } });
  expect((await moldau(SERVERS + API_KEY, 'topic list -b 127.0.0.1:1', env)).client).not.toHaveProperty('sasl');
  expect((await moldau(SERVERS + API_KEY, 'version', env)).warnings).toEqual([]);
});

test('managed files: MOLDAU_COMMAND_CONFIG does not disturb commands that do not need it', async () => {
  const env = { MOLDAU_COMMAND_CONFIG: 'client.properties' };
  const { url } = await startRegistry();
  expect.soft((await moldau(SERVERS, `schema list --url ${url}`, env)).warnings).toEqual([]);
  // The needless option ends the run just before it would start its own cluster.
  expect((await moldau(SERVERS, 'chaos run kill-leader --upgrade-from old', env)).err).toContain('upgrade');
});

test('managed files: two variables that name different brokers are rejected', async () => {
  const env = { MOLDAU_COMMAND_CONFIG: 'client.properties', MOLDAU_BOOTSTRAP_SERVER: 'c.example:9092' };
  const { code, err, client } = await moldau(SERVERS + API_KEY, 'topic list', env);
  expect([code, client]).toEqual([2, undefined]);
  expect(err).toMatch(/MOLDAU_BOOTSTRAP_SERVER names c.example:9092.*MOLDAU_COMMAND_CONFIG.*a.example:9092/);
});

test.each([
  ['the file has no brokers', 'security.protocol=PLAINTEXT', 'topic list', 'c.example:19100', 'c.example:19100'],
  ['they share a broker', SERVERS, 'topic list', 'B.example:9092', 'kafka://a.example:9092'],
  ['one is empty', SERVERS, 'topic list', '', 'kafka://a.example:9092'],
  ['a flag names the file', SERVERS, `topic list ${FILE}`, 'c.example:9092', 'kafka://a.example:9092'],
])('managed files: both variables may be set if %s', async (_, content, line, brokers, first) => {
  const env = { MOLDAU_COMMAND_CONFIG: 'client.properties', MOLDAU_BOOTSTRAP_SERVER: brokers };
  expect((await moldau(content, line, env)).client?.bootstrap).toContain(first);
});
