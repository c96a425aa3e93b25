import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describeGroups, findCoordinator, joinGroup } from '@moldau/kafka-protocol';
import { startCluster } from '@moldau/testing';
import { beforeAll, describe, expect, test } from 'vitest';
import { installClients } from '../interop/install.ts';
import { KafkaWire } from '../support/kafka-wire.ts';
import { until } from '../support/until.ts';

/* Kafka clients with a cluster within this process: injected faults and the cluster's clock. */

const SESSION_MS = 45_000;

interface Kafkajs {
  readonly Kafka: new (options: { brokers: readonly string[]; logLevel: number; retry?: object }) => KafkajsClient;
}

// biome-ignore lint/suspicious/noExplicitAny: its types are not installed with it
type KafkajsClient = any;

let kafkajs: Kafkajs | undefined;
let missing = '';

beforeAll(async () => {
  const { npm } = await installClients();
  if (npm.missing !== undefined) {
    missing = npm.missing;
    return;
  }
  const folder = path.join(npm.folder, '../node_modules/kafkajs');
  const { main } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  kafkajs = (await import(pathToFileURL(path.join(folder, main)).href)).default;
}, 180_000);

function connect(brokers: readonly string[]): KafkajsClient {
  if (kafkajs === undefined) throw new Error(`kafkajs cannot be installed: ${missing}`);
  return new kafkajs.Kafka({ brokers, logLevel: 0, retry: { initialRetryTime: 20, retries: 10 } });
}

describe('kafkajs', () => {
  test('retries rejected requests; a fault of another API has no effect', async () => {
    await using cluster = await startCluster({ topics: ['orders'] });
    const kafka = connect(cluster.kafka);
    const rejected = cluster.inject({ api: 'Produce', error: 'NOT_ENOUGH_REPLICAS', times: 2 });
    const other = cluster.inject({ api: 'DeleteTopics', error: 'NOT_CONTROLLER' });
    const producer = kafka.producer();
    await producer.connect();
    const [sent] = await producer.send({ topic: 'orders', messages: [{ value: 'one' }] });
    await producer.disconnect();
    expect(sent).toMatchObject({ errorCode: 0, baseOffset: '0' });
    expect([rejected.count, other.count]).toEqual([2, 0]);
  });

  test('retries after REQUEST_TIMED_OUT, which duplicates the record because it is in the log', async () => {
    await using cluster = await startCluster({ topics: ['orders'] });
    cluster.inject({ api: 'Produce', error: 'REQUEST_TIMED_OUT' });
    const producer = connect(cluster.kafka).producer();
    await producer.connect();
    const [sent] = await producer.send({ topic: 'orders', messages: [{ value: 'one' }] });
    await producer.disconnect();
    expect(sent).toMatchObject({ baseOffset: '1' });
  });

  test('a group member continues after faults, a killed broker, and a day on the clock', async () => {
    await using cluster = await startCluster({ brokers: 3, topics: [{ name: 'orders', partitions: 1 }] });
    const kafka = connect(cluster.kafka);
    const consumer = kafka.consumer({ groupId: 'readers' });
    const read: string[] = [];
    await consumer.connect();
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }: KafkajsClient) => void read.push(String(message.value)) });
    const producer = kafka.producer();
    await producer.connect();
    const reads = async (value: string): Promise<void> => {
      await producer.send({ topic: 'orders', messages: [{ value }] });
      await until(`${value} has been read`, () => read.includes(value));
    };
    await reads('first');
    const faults = [
      cluster.inject({ api: 'Fetch', error: 'NOT_LEADER_OR_FOLLOWER' }),
      cluster.inject({ api: 'Metadata', error: 'LEADER_NOT_AVAILABLE' }),
    ];
    await until('both faults have been returned', () => faults.every(({ count }) => count === 1));
    await reads('after faults');
    await cluster.kill(2);
    await reads('after a kill');
    await cluster.clock.advance(86_400_000);
    await reads('after a day');
    await consumer.disconnect();
    await producer.disconnect();
  });
});

test('cluster clock: a silent group member is removed when the clock passes its session timeout', async () => {
  await using cluster = await startCluster();
  const wire = await KafkaWire.open(cluster.kafka[0] ?? '');
  const groupId = 'silent';
  await until('the group has a coordinator', async () => {
    const { errorCode } = await wire.ask(findCoordinator, 3, { key: groupId });
    return errorCode === 0;
  });
  const join = { groupId, sessionTimeoutMs: SESSION_MS, rebalanceTimeoutMs: SESSION_MS, protocolType: 'consumer' };
  const protocols = [{ name: 'range', metadata: new Uint8Array(0) }];
  let memberId = '';
  await until('the member has joined', async () => {
    const joined = await wire.ask(joinGroup, 5, { ...join, memberId, protocols });
    memberId = joined.memberId;
    return joined.errorCode === 0;
  });
  const members = async (): Promise<number | undefined> => {
    const { groups } = await wire.ask(describeGroups, 5, { groups: [groupId] });
    return groups[0]?.members.length;
  };
  await cluster.clock.advance(SESSION_MS / 3);
  expect(await members()).toBe(1);
  await cluster.clock.advance(SESSION_MS);
  expect(await members()).toBe(0);
  await wire.close();
});
