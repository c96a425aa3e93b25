import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { env, stdout } from 'node:process';
import { initAuthority } from '@moldau/cli/authority';
import { type Client, createClient, type MoldauError, type SaslOptions, string } from '@moldau/client';
import { createDelegationToken } from '@moldau/kafka-protocol';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { type IdentityProvider, startIdentityProvider } from '../support/identity-provider.ts';
import { KafkaWire } from '../support/kafka-wire.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { openClient, whyMissing } from './clients.ts';
import { installClients } from './install.ts';
import { type LoginAttempt, type LoginFacts, loginAttempt } from './login-attempt.ts';
import { Table } from './table.ts';

const OTHERS = ['kcat', 'confluent-kafka', 'kafkajs', '@platformatic/kafka', 'Java'] as const;
const OURS = ['@moldau/client, gRPC', '@moldau/client, kafka://', 'moldau --command-config'] as const;
const COLUMNS = [...OTHERS, ...OURS];
const LOGINS = ['mutual TLS', 'PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER', 'delegation token'] as const;
const PASSWORD = 'open, sesame=';
/** Short, so that a test sees several sessions. */
const SESSION_MS = 2_000;
type Login = (typeof LOGINS)[number];
const LACKING: Partial<Record<Login, readonly string[]>> = {
  // Debian builds its librdkafka without the HTTP client that fetches tokens.
  OAUTHBEARER: ['kcat'],
  'delegation token': ['kcat', 'confluent-kafka', 'kafkajs', '@platformatic/kafka'],
};

const installed = await installClients();
const table = new Table(COLUMNS, 'Logins');
let provider: IdentityProvider;
let cluster: LockedCluster;
let administrator: Client;
let delegation: { readonly tokenId: string; readonly hmac: Uint8Array };

beforeAll(async () => {
  for (const login of LOGINS) table.row(login);
  provider = await startIdentityProvider();
  const settings = new Map([
    ...provider.settings,
    ['sasl.enabled.mechanisms', 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER'],
    ['delegation.token.secret.key', crypto.randomUUID()],
    ['connections.max.reauth.ms', String(SESSION_MS)],
    // All clients try their wrong passwords from one address.
    ['sasl.server.lockout.ms', '0'],
    // A client that is taken for anyone else may not write.
    ['super.users', 'User:admin;User:ann;User:bob'],
  ]);
  cluster = await startLockedCluster({ users: ['ann'], settings });
  await initAuthority({ directory: file('foreign'), users: ['ann'] });
  administrator = createClient({ bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin') });
  await administrator.admin().setPassword({ name: 'ann', password: PASSWORD });
  const wire = await KafkaWire.open(cluster.sslBootstrap.join(), { tls: cluster.tls('ann') });
  delegation = await wire.ask(createDelegationToken, 2, { renewers: [], maxLifetimeMs: -1 });
  await wire.close();
});

afterAll(async () => {
  stdout.write(`\n${table}\n\n`);
  await administrator?.close();
  await cluster?.close();
  provider?.close();
  const { MOLDAU_INTEROP_TABLE } = env;
  if (MOLDAU_INTEROP_TABLE !== undefined) table.writeInto(MOLDAU_INTEROP_TABLE);
});

describe('logins: right credentials write, and wrong ones are rejected', () => {
  test.for(sampled([...new Set(['confluent-kafka', 'Java', ...OTHERS] as const)], 2))('%s', async (name, context) => {
    const missing = whyMissing(name, installed);
    if (missing !== undefined) context.skip(`${name} could not be installed: ${missing}`);
    const client = await openClient(name, installed, '');
    table.version(name, client.version);
    await fillColumn(
      name,
      (topic, attempts) => client.logIn(topic, attempts),
      // A rejected certificate is an alert, a close or a reset, depending on the client and on timing.
      (login) => (login === 'mutual TLS' ? /./ : /authentication (failed|error)|AuthenticationException/i),
    );
  });

  test.for(OURS)('%s', async (name) => {
    table.version(name, 'this one');
    const send = name === 'moldau --command-config' ? sendByCommand : sendByClient;
    const isKafka = name.endsWith('kafka://');
    const addressOf = ({ bootstrap }: LoginAttempt): string => (isKafka ? `kafka://${bootstrap}` : grpc());
    await fillColumn(
      name,
      (topic, attempts) => Promise.all(attempts.map((each) => send(topic, { ...each, bootstrap: addressOf(each) }))),
      // A Kafka listener closes the connection without a reason.
      (login) => (isKafka && login === 'mutual TLS' ? /rejects the client certificate/ : /AUTHENTICATION_FAILED/),
    );
  });
});

describe.each([
  ['gRPC', grpc],
  ['kafka://', () => `kafka://${cluster.local.kafkaBootstrap}`],
])('client over %s', (_, address) => {
  test('records flow through several sessions, until the user is deleted', async () => {
    const topic = await newTopic();
    const connect = (username: string): Client =>
      createClient({
        bootstrap: [address()],
        tls: cluster.tls(),
        sasl: { mechanism: 'scram-sha-512', username, password: PASSWORD },
      });
    await using ann = connect('ann');
    const created = await ann.admin().setPassword({ name: 'bob', password: PASSWORD });
    expect(await ann.admin().describeUsers(['bob'])).toEqual([created]);
    await using bob = connect('bob');
    const producer = bob.producer({ value: string() });
    const records = bob
      .consumer({ assignments: [{ topic, from: 'earliest' }], value: string() })
      [Symbol.asyncIterator]();
    const endMs = performance.now() + 1.2 * SESSION_MS;
    for (let count = 0; performance.now() < endMs; count++) {
      await producer.send(topic, { value: String(count) });
      expect((await records.next()).value).toMatchObject({ value: String(count) });
    }
    await ann.admin().deleteUsers(['bob']);
    await expect(records.next()).rejects.toMatchObject({ code: 'AUTHENTICATION_FAILED' });
    // The producer's session may last a little longer, and a record in flight at its end has an unknown outcome.
    await until('the producer is rejected', () =>
      producer.send(topic, { value: 'late' }).then(
        () => false,
        ({ code }: MoldauError) => code === 'AUTHENTICATION_FAILED',
      ),
    );
  });

  test('an untrusted broker fails the first attempt', async () => {
    await using client = createClient({ bootstrap: [address()], tls: true });
    await expect(client.admin().listTopics()).rejects.toMatchObject({ code: 'AUTHENTICATION_FAILED', attempts: 1 });
  });
});

test('command config: the rejection of the OAuth server is reported, without the secret', async () => {
  const said = await sendByCommand(
    'none',
    loginAttempt({ ...factsOf('OAUTHBEARER', true), bootstrap: grpc(), password: 'sesame' }),
  );
  expect(said).toContain('/token answered 401 invalid_client');
  expect(said).not.toContain('sesame');
});

test("command config: stores in PKCS12, as OpenSSL and Java's keytool write them", async (context) => {
  if (installed.java.missing !== undefined) context.skip(installed.java.missing);
  const run = (program: string, line: string): Buffer =>
    execFileSync(program, line.split(' '), { cwd: cluster.directory, stdio: 'pipe' });
  run('openssl', 'pkcs12 -export -in users/ann/keystore.pem -out key.p12 -passout pass:first-secret');
  run('keytool', '-importcert -noprompt -file ca.pem -keystore trust.p12 -storepass second-secret');
  const java = {
    'security.protocol': 'SSL',
    'ssl.keystore.location': file('key.p12'),
    'ssl.keystore.password': 'first-secret',
    'ssl.truststore.location': file('trust.p12'),
    'ssl.truststore.password': 'second-secret',
  };
  expect(await sendByCommand(await newTopic(), { bootstrap: grpc(), value: 'PKCS12', java })).toBeUndefined();
});

async function fillColumn(
  name: (typeof COLUMNS)[number],
  send: (topic: string, attempts: readonly LoginAttempt[]) => Promise<readonly (string | undefined)[]>,
  rejection: (login: Login) => RegExp,
): Promise<void> {
  const lacks = (login: Login): boolean => LACKING[login]?.includes(name) ?? false;
  for (const login of LOGINS) table.note(login, name, lacks(login) ? 'lacks' : 'failed');
  const logins = LOGINS.filter((login) => !lacks(login));
  const topic = await newTopic();
  const errors = await send(
    topic,
    logins.flatMap((login) => [true, false].map((isRight) => loginAttempt(factsOf(login, isRight)))),
  );
  const access = ['-b', grpc(), '--command-config', file('users/admin/client.properties')];
  const { out } = await moldau([...access, 'consume', topic, '--until-end']);
  for (const [index, login] of logins.entries()) {
    const [right, wrong = ''] = errors.slice(2 * index);
    const written = out
      .split('\n')
      .filter((line) => line.startsWith(login))
      .join();
    const isPassed = right === undefined && rejection(login).test(wrong) && written === `${login} right`;
    expect.soft(isPassed, JSON.stringify({ login, right, wrong, written })).toBe(true);
    if (isPassed) table.note(login, name, 'passed');
  }
}

function factsOf(login: Login, isRight: boolean): LoginFacts {
  const common = { value: `${login} ${isRight ? 'right' : 'wrong'}`, caFile: file('ca.pem') };
  const user = {
    ...common,
    bootstrap: cluster.local.kafkaBootstrap.join(),
    username: 'ann',
    password: isRight ? PASSWORD : 'wrong',
  };
  const hmac = Buffer.from(isRight ? delegation.hmac : delegation.hmac.toReversed()).toString('base64');
  const keyStoreFile = file(`${isRight ? '.' : 'foreign'}/users/ann/keystore.pem`);
  const oauth = {
    password: provider.clientSecret,
    token: provider.token('ann', isRight),
    tokenEndpoint: provider.endpoint(isRight),
  };
  const facts: Record<Login, LoginFacts> = {
    'mutual TLS': { ...common, bootstrap: cluster.sslBootstrap.join(), keyStoreFile },
    PLAIN: { ...user, mechanism: 'plain' },
    'SCRAM-SHA-256': { ...user, mechanism: 'scram-sha-256' },
    'SCRAM-SHA-512': { ...user, mechanism: 'scram-sha-512' },
    OAUTHBEARER: { ...user, mechanism: 'oauthbearer', ...oauth },
    'delegation token': {
      ...user,
      mechanism: 'scram-sha-256',
      username: delegation.tokenId,
      password: hmac,
      tokenAuth: true,
    },
  };
  return facts[login];
}

async function sendByClient(topic: string, attempt: LoginAttempt): Promise<string | undefined> {
  const { bootstrap, value, tls, mechanism, username = '', password = '', tokenAuth, token = '' } = attempt;
  const sasl: SaslOptions | undefined =
    mechanism === 'oauthbearer'
      ? { mechanism, token: () => token }
      : mechanism && { mechanism, username, password, tokenAuth };
  await using client = createClient({ bootstrap: [bootstrap], tls, sasl });
  const sent = client.producer({ value: string() }).send(topic, { value });
  return await sent.then(
    () => undefined,
    ({ code, message }: MoldauError) => `${code}: ${message}`,
  );
}

async function sendByCommand(
  topic: string,
  { bootstrap, value, java }: Pick<LoginAttempt, 'bootstrap' | 'value' | 'java'>,
): Promise<string | undefined> {
  const config = file(`${value}.properties`);
  writeFileSync(
    config,
    Object.entries(java)
      .map((setting) => setting.join('='))
      .join('\n'),
  );
  const { code, err } = await moldau(['-b', bootstrap, '--command-config', config, 'produce', topic], { stdin: value });
  return code === 0 ? undefined : err;
}

async function newTopic(): Promise<string> {
  const name = crypto.randomUUID();
  await administrator.admin().createTopics([{ name, partitions: 1 }]);
  // Waits until the leader has opened the log. Some clients send without retries.
  await administrator.admin().listOffsets([{ topic: name, partition: 0, at: 'latest' }]);
  return name;
}

function grpc(): string {
  return cluster.local.bootstrap.join();
}

function file(name: string): string {
  return path.join(cluster.directory, name);
}
