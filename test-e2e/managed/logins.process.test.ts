/** The logins of managed services at Apache Kafka, over TLS. The keys of AWS are made up, and only sign. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, string } from '@moldau/client';
import { SourceDriver } from '@moldau/connect';
import { kafkaSource } from '@moldau/connectors';
import { startCluster } from '@moldau/testing';
import { generateAuthToken } from 'aws-msk-iam-sasl-signer-js';
import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { type IdentityProvider, startIdentityProvider } from '../support/identity-provider.ts';
import { STEP_TIMEOUT_MS } from '../support/installed.ts';
import { until } from '../support/until.ts';
import { type ManagedKafka, startManagedKafka } from './bed/managed-kafka.ts';
import { MSK } from './bed/restrictions.ts';

type Settings = Readonly<Record<string, string>>;

const SECURITY = 'org.apache.kafka.common.security';
const OAUTH_MODULE = `${SECURITY}.oauthbearer.OAuthBearerLoginModule required`;
const SCRAM_MODULE = `${SECURITY}.scram.ScramLoginModule required`;
const CONNECTION = 'Endpoint=sb://shop.example/;SharedAccessKeyName=all;SharedAccessKey=a+b/c=';
const SESSION_MS = 5_000;
const IAM: Settings = {
  'sasl.mechanism': 'AWS_MSK_IAM',
  'sasl.jaas.config': 'software.amazon.msk.auth.iam.IAMLoginModule required;',
  'sasl.client.callback.handler.class': 'software.amazon.msk.auth.iam.IAMClientCallbackHandler',
};

let kafka: ManagedKafka;
let identities: IdentityProvider;

beforeAll(async () => {
  kafka = await startManagedKafka(MSK, {
    tls: true,
    sessionMs: SESSION_MS,
    login: { username: '$ConnectionString', password: CONNECTION },
    javaFolder: path.join(import.meta.dirname, 'token-validator'),
    settings: {
      'sasl.enabled.mechanisms': 'PLAIN,OAUTHBEARER,SCRAM-SHA-512',
      'listener.name.client.oauthbearer.sasl.server.callback.handler.class': 'CloudTokens',
      'listener.name.client.oauthbearer.sasl.jaas.config': `${OAUTH_MODULE};`,
      'listener.name.client.scram-sha-512.sasl.jaas.config': `${SCRAM_MODULE};`,
    },
  });
  identities = await startIdentityProvider();
  return async () => {
    identities.close();
    await kafka[Symbol.asyncDispose]();
  };
}, STEP_TIMEOUT_MS);

beforeAll(async () => {
  await kafka.provider.admin().setPassword({ name: 'ann', password: 'secret-of-ann' });
  await kafka.provider.admin().createTopics([{ name: 'orders', partitions: 1 }]);
  await kafka.provider.producer({ value: string() }).send('orders', { value: 'first' });
});

beforeEach(() => {
  const keys = path.join(kafka.directory, 'aws-credentials');
  writeFileSync(keys, '[shop]\naws_access_key_id=shop\naws_secret_access_key=secret-of-shop\n');
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  const env = {
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL_STS: identities.endpoint(),
    AWS_CONFIG_FILE: keys,
    AWS_SHARED_CREDENTIALS_FILE: keys,
    AWS_REGION: 'eu-west-1',
    AWS_ACCESS_KEY_ID: 'app',
    AWS_SECRET_ACCESS_KEY: 'secret-of-app',
    AWS_SESSION_TOKEN: 'a+b/c=',
  };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  return () => void vi.unstubAllEnvs();
});

function oauth(clientId: string): Settings {
  return {
    'sasl.mechanisms': 'OAUTHBEARER',
    'sasl.oauthbearer.method': 'oidc',
    'sasl.oauthbearer.token.endpoint.url': identities.endpoint(),
    'sasl.oauthbearer.client.id': clientId,
    'sasl.oauthbearer.client.secret': identities.clientSecret,
  };
}

function settingsWith(login: Settings): Settings {
  return {
    'bootstrap.servers': `${kafka.address},${kafka.address.replace('127.0.0.1', 'localhost')}`,
    'security.protocol': 'SASL_SSL',
    'ssl.truststore.certificates': readFileSync(kafka.caFile, 'utf8'),
    ...login,
  };
}

function fileWith(login: Settings): string {
  const file = path.join(kafka.directory, `${crypto.randomUUID()}.properties`);
  const lines = Object.entries(settingsWith(login)).map(([name, value]) => `${name}=${value.replace(/\r?\n/g, '\\n')}`);
  writeFileSync(file, lines.join('\n'));
  return file;
}

/** Starts a server that logs in with IAM, and returns its URL. */
async function serve(...argv: string[]): Promise<string> {
  const server = new CommandProcess(['--command-config', fileWith(IAM), ...argv, '--listen', '127.0.0.1:0']);
  onTestFinished(() => server.kill());
  const url = /http:\/\/127\.0\.0\.1:\d+/;
  await server.untilSaid(url);
  return String(url.exec(server.out + server.err));
}

test.each<[string, () => Settings]>([
  ['AWS_MSK_IAM', () => IAM],
  [
    'IAM over OAUTHBEARER, with a profile',
    () => ({
      'sasl.mechanism': 'OAUTHBEARER',
      'sasl.jaas.config': `${OAUTH_MODULE} awsProfileName="shop";`,
      'sasl.login.callback.handler.class': 'software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler',
    }),
  ],
  [
    'SCRAM',
    () => ({
      'sasl.mechanism': 'SCRAM-SHA-512',
      'sasl.jaas.config': `${SCRAM_MODULE} username="ann" password="secret-of-ann";`,
    }),
  ],
  [
    "Java's extensions",
    () => ({
      'sasl.mechanism': 'OAUTHBEARER',
      'sasl.oauthbearer.token.endpoint.url': identities.endpoint(),
      'sasl.jaas.config': `${OAUTH_MODULE} clientId='pooled' clientSecret='${identities.clientSecret}' extension_logicalCluster='lkc-1' extension_identityPoolId='pool-1';`,
    }),
  ],
  [
    "librdkafka's extensions",
    () => ({ ...oauth('pooled'), 'sasl.oauthbearer.extensions': 'logicalCluster=lkc-1,identityPoolId=pool-1' }),
  ],
  [
    '$ConnectionString',
    () => ({
      'sasl.mechanism': 'PLAIN',
      'sasl.jaas.config': `${SECURITY}.plain.PlainLoginModule required username="$ConnectionString" password="${CONNECTION}";`,
    }),
  ],
  ['client credentials', () => ({ ...oauth('app'), 'sasl.oauthbearer.scope': 'https://shop.example/.default' })],
])('managed logins: a command and KafkaSource log in with %s', async (_, login) => {
  const listed = await moldau(['--command-config', fileWith(login()), 'topic', 'list', '-q']);
  expect(listed).toEqual({ code: 0, err: '', out: expect.stringContaining('orders') });
  const config = { ...settingsWith(login()), 'source.topics': 'orders' };
  await using source = new SourceDriver(kafkaSource, config, { allowsCloudCredentials: true });
  expect(await source.read(1, 30_000)).toMatchObject([{ topic: 'orders' }]);
});

test('managed logins: Kafka refuses a wrong key, and a token without its extensions', async () => {
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'wrong');
  const said = async (login: Settings) => (await moldau(['--command-config', fileWith(login), 'topic', 'list'])).err;
  expect(await said(IAM)).toContain('invalid_token');
  expect(await said(oauth('pooled'))).toContain('no such cluster or pool');
});

test('managed logins: a program with the signer of AWS works beyond the end of a session', async () => {
  await using client = createClient({
    ...kafka.clientOptions,
    sasl: { mechanism: 'oauthbearer', token: async () => (await generateAuthToken({ region: 'eu-west-1' })).token },
  });
  expect(await client.admin().listTopics()).toContain('orders');
  await sleep(SESSION_MS);
  expect(await client.admin().listTopics()).toContain('orders');
});

test('managed logins: a profile, the streams commands and a mirror take a file for IAM with two brokers', async () => {
  const [file, env] = [fileWith(IAM), { MOLDAU_CONFIG_DIR: kafka.directory }];
  await using target = await startCluster();
  const create = ['-b', target.bootstrap.join(), 'mirror', 'create', 'move', '--topics', 'orders'];
  for (const argv of [
    ['profile', 'create', 'msk', '--command-config', file],
    ['streams', 'list', '--profile', 'msk'],
    [...create, '--source-profile', 'msk', '--dry-run'],
    [...create, '--source-config', file],
  ]) {
    const { code, err } = await moldau(argv, { env });
    expect(code, err).toBe(0);
  }
});

test('managed logins: the registry runs with IAM', async () => {
  const response = await fetch(`${await serve('registry')}/subjects`, {
    headers: { authorization: `Bearer ${identities.token('ann')}` },
  });
  expect(await response.json()).toEqual([]);
});

test('managed logins: a worker of Connect and its KafkaSource run with IAM', async () => {
  const url = await serve('connect', 'worker', '--allow-cloud-credentials', '--secret-dir', kafka.directory);
  const response = await fetch(`${url}/connectors/copy/config`, {
    method: 'PUT',
    headers: { authorization: `Bearer ${identities.token('ann')}`, 'content-type': 'application/json' },
    body: JSON.stringify({
      ...settingsWith(IAM),
      'sasl.jaas.config': `\${file:${fileWith(IAM)}:sasl.jaas.config}`,
      'connector.class': 'KafkaSource',
      'source.topics': 'orders',
      'topic.prefix': 'copy.',
    }),
  });
  expect(response.status, await response.text()).toBe(201);
  await until('the copy exists', async () => (await kafka.provider.admin().listTopics()).includes('copy.orders'));
  const assignments = [{ topic: 'copy.orders', partition: 0, from: 'earliest' } as const];
  await using consumer = kafka.provider.consumer({ assignments, value: string() });
  expect((await consumer[Symbol.asyncIterator]().next()).value).toMatchObject({ value: 'first' });
});
