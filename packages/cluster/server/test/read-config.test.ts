import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type ConfigSources, readConfig } from '../src/read-config.ts';

test('settings file: one above the limit is rejected', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-config-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const configFile = join(directory, 'node.properties');
  writeFileSync(configFile, 'x'.repeat(10_000_000));
  await expect(readConfig({ configFile, sets: [], env: {} })).rejects.toThrow('has more than 1048576 bytes');
});

async function faultsOf(sources: Partial<ConfigSources>): Promise<string[]> {
  const reading = readConfig({ sets: [], env: {}, ...sources });
  return await reading.then(
    () => [],
    (error: Error) => error.message.split('\n'),
  );
}

const BROKER = [
  ...['process.roles=broker', 'node.id=1', 'controller.quorum.voters=11@127.0.0.1:19090'],
  ...['listeners=GRPC://127.0.0.1:19100', 'log.dirs=/data', 'metadata.log.dir=/meta'],
];

test('settings: those of a Compose file for Kafka are refused once, with all their faults', async () => {
  const sets = [
    ...['process.roles=broker,controller', 'node.id=1', 'controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093'],
    ...['listeners=PLAINTEXT://:9092,CONTROLLER://:9093', 'advertised.listeners=PLAINTEXT://kafka-1:9092'],
    'controller.listener.names=CONTROLLER',
  ];
  expect((await faultsOf({ sets })).sort()).toEqual(
    [
      /^0.0.0.0:9092 can be reached from other machines.* set insecure.listeners=true/,
      /^0.0.0.0:9093 can be reached from other machines/,
      /^advertised.listeners must have an address for CONTROLLER/,
      /^controller.listener.names .* is a setting of Kafka/,
      /^listeners has no GRPC/,
      /^log.dirs is missing/,
      /^metadata.log.dir is missing/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

test('settings: faults of logins, rights and services come with the others', async () => {
  const sets = [
    ...[...BROKER, 'cluster.id=x', 'authorizer.class.name=My', 'delegation.token.secret.key=short'],
    ...['confluent.schema.registry.url=ftp://registry', 'remote.log.storage.system.enable=true', 'broker.shards=0'],
  ];
  expect((await faultsOf({ sets })).map((fault) => /^[\w.]+/.exec(fault)?.[0]).sort()).toEqual([
    'authorizer.class.name',
    'broker.shards',
    'cluster.id',
    'confluent.schema.registry.url',
    'delegation.token.secret.key',
    'remote.log.storage.secrets',
    'remote.log.storage.url',
  ]);
});

/** Returns the settings of BROKER with these. */
function brokerWith(sets: readonly string[]): string[] {
  return [...new Map([...BROKER, ...sets].map((set) => [set.split('=')[0], set])).values()];
}

const S3 = 'remote.log.storage.s3';

/** Groups of settings, each with a part of the message for each of its faults. */
const GROUPS: Readonly<Record<string, readonly [sets: string[], faults: string[]]>> = {
  listeners: [
    [
      'listeners=GRPC://a,SSL://b,SASL_PLAINTEXT://127.0.0.1:9094,KAFKA://10.0.0.1:9092',
      'advertised.listeners=OTHER://c:1',
      'listener.security.protocol.map=GRPC:SASL_PLAINTEXT,CONTROLLER:SASL_SSL',
      'admin.listener=d',
    ],
    ['not "a"', 'not "b"', 'has OTHER', 'gives GRPC', 'gives CONTROLLER', 'not "d"', '10.0.0.1:9092 can be reached'],
  ],
  voters: [
    ['controller.quorum.voters=x,11@y,12@z:1,12@z:2,13@z:2'],
    ['not "x"', 'not "y"', 'same node id twice', 'same address twice'],
  ],
  TLS: [
    [
      ...['ssl.client.auth=required', 'ssl.cipher.suites=FAST,SAFE', 'node.principals=n;m', 'admin.principals=root'],
      ...['ssl.optional.listeners=NONE', 'security.inter.broker.protocol=SSL'],
      'ssl.principal.mapping.rules=RULE:(/x/,RULE:\\Q/y/',
    ],
    [
      ...['ssl.keystore.location is missing', 'ssl.truststore.location is missing', 'suite FAST', 'suite SAFE'],
      ...['has "n"', 'has "m"', 'has "root"', 'has NONE', 'protocol is SSL', 'rules has "("', 'have no \\Q'],
    ],
  ],
  SASL: [
    [
      ...['sasl.enabled.mechanisms=OAUTHBEARER', 'delegation.token.secret.key=short'],
      ...['sasl.oauthbearer.required.claims=hd,email=*', 'sasl.oauthbearer.groups.claim.name=$.groups'],
      'listener.name.ssl.sasl.oauthbearer.required.claims=a=b',
    ],
    ['can be guessed', 'endpoint.url is missing', 'lacks a name', 'no patterns', 'name one claim', 'has no effect: it'],
  ],
  rights: [
    ['authorizer.class.name=My', 'super.users=ann;bob', 'trusted.proxies=here,there'],
    ['"My" is not built in', '"ann" is not', '"bob" is not', '"here" is neither', '"there" is neither'],
  ],
  storage: [
    [
      ...['remote.log.storage.system.enable=true', 'remote.log.storage.url=s3://A', 'remote.log.storage.secrets=x'],
      ...[`${S3}.endpoint=ftp://x`, `${S3}.region=a b`, `${S3}.access.key.id=a b`],
      ...[`${S3}.sse.algorithm=AES256`, `${S3}.sse.kms.key.id=a b`],
    ],
    [
      ...['url must be s3:', 'secrets must have', 'endpoint must be', 'region must be', 'need each other'],
      ...['must be ASCII', 'key.id needs', 'alias or ARN'],
    ],
  ],
  registry: [
    [
      'confluent.schema.registry.url=ftp://a,http://b',
      ...['confluent.basic.auth.user.info=ann', 'confluent.bearer.auth.token=t'],
    ],
    ['list of https:', 'could read the login', 'are both set', 'USER:PASSWORD'],
  ],
  units: [
    ['log.retention.ms=1', 'log.retention.hours=1', 'log.roll.ms=100000', 'log.roll.hours=1'],
    ['log.retention.hours set the same', 'log.roll.hours set the same'],
  ],
};

test('settings: no fault hides another, in its group or outside', async () => {
  const groups = Object.values(GROUPS);
  const faults = await faultsOf({ sets: brokerWith(groups.flatMap(([sets]) => sets)) });
  const expected = groups.flatMap(([, parts]) => parts);
  expect(expected.filter((part) => !faults.some((fault) => fault.includes(part)))).toEqual([]);
  expect(faults.filter((fault) => !expected.some((part) => fault.includes(part)))).toEqual([]);
});

test.each([
  'process.roles=voter',
  'node.id=x',
  'controller.quorum.voters=x',
  'listeners=x',
  'listeners=GRPC://x',
  'listener.security.protocol.map=GRPC:TLS',
  'admin.listener=x',
  'insecure.listeners=x',
])('settings: %s is one fault, and causes no others', async (set) => {
  expect(await faultsOf({ sets: brokerWith([set]) })).toEqual([expect.stringMatching(`^${set.split('=')[0]} `)]);
});

test('settings: variables for Kafka lead to those of Moldau, also if the node starts', async () => {
  const env = { KAFKA_NODE_ID: '1', KAFKA_CFG_LOG_RETENTION_HOURS: '1', KAFKA_HEAP_OPTS: '-Xmx1G', KAFKA_PORT: '1' };
  expect(await faultsOf({ env })).toContain(
    'the variables of a node begin with MOLDAU_: rename KAFKA_NODE_ID to MOLDAU_NODE_ID, KAFKA_CFG_LOG_RETENTION_HOURS to MOLDAU_LOG_RETENTION_HOURS',
  );
  expect((await readConfig({ env, sets: BROKER })).unread).toBe(
    'the variables of a node begin with MOLDAU_: rename KAFKA_CFG_LOG_RETENTION_HOURS to MOLDAU_LOG_RETENTION_HOURS',
  );
});
