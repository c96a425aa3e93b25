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
    'remote.log.storage.url',
  ]);
});

test.each(['process.roles=voter', 'node.id=x', 'controller.quorum.voters=x', 'listeners=x', 'insecure.listeners=x'])(
  'settings: %s is one fault, and causes no others',
  async (set) => {
    const [name = ''] = set.split('=');
    const sets = [...BROKER.filter((each) => !each.startsWith(name)), set];
    expect(await faultsOf({ sets })).toEqual([expect.stringMatching(`^${name} `)]);
  },
);

test('settings: variables for Kafka lead to those of Moldau, also if the node starts', async () => {
  const env = { KAFKA_NODE_ID: '1', KAFKA_CFG_LOG_RETENTION_HOURS: '1', KAFKA_HEAP_OPTS: '-Xmx1G', KAFKA_PORT: '1' };
  expect(await faultsOf({ env })).toContain(
    'the variables of a node begin with MOLDAU_: rename KAFKA_NODE_ID to MOLDAU_NODE_ID, KAFKA_CFG_LOG_RETENTION_HOURS to MOLDAU_LOG_RETENTION_HOURS',
  );
  expect((await readConfig({ env, sets: BROKER })).unread).toBe(
    'the variables of a node begin with MOLDAU_: rename KAFKA_CFG_LOG_RETENTION_HOURS to MOLDAU_LOG_RETENTION_HOURS',
  );
});
