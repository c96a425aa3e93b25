import { present, utf8Encode } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, describe } from 'vitest';
import { type Client, createClient, type Message, string } from '../../src/index.ts';
import { take } from './outcomes.ts';

const logger = pinoLogger({ level: 'silent' });

/** A cluster of `@moldau/testing`, as one test sees it. Its clients and topics are removed after the test. */
export class TestCluster {
  readonly #cluster: () => Cluster;
  readonly #protocol: 'gRPC' | 'Kafka';
  readonly #clients: Client[] = [];
  /** Number of records that {@link append} has written, by partition. */
  readonly #appended = new Map<number, number>();

  constructor(cluster: () => Cluster, protocol: 'gRPC' | 'Kafka') {
    this.#cluster = cluster;
    this.#protocol = protocol;
  }

  client(): Client {
    const { bootstrap, kafka } = this.#cluster();
    const addresses = this.#protocol === 'gRPC' ? bootstrap : kafka.map((address) => `kafka://${address}`);
    const client = createClient({ bootstrap: addresses, logger });
    this.#clients.push(client);
    return client;
  }

  addTopic(name: string, partitions: number): Promise<void> {
    return this.#cluster().createTopic(name, { partitions });
  }

  /** Gives a topic with one partition a second one, and waits until the broker leads it. */
  async growTopic(topic: string): Promise<void> {
    const admin = this.client().admin();
    await admin.createPartitions([{ name: topic, partitions: 2 }]);
    await admin.listOffsets([{ topic, partition: 1, at: 'latest' }]);
  }

  /** Appends one batch to the topic `t`. The timestamp of a record is 1000 plus its offset. */
  async append(partition: number, values: readonly (string | Uint8Array)[]): Promise<void> {
    const offset = this.#appended.get(partition) ?? 0;
    this.#appended.set(partition, offset + values.length);
    const producer = this.client().producer();
    const records = values.map((value, index) => ({
      partition,
      value: typeof value === 'string' ? utf8Encode(value) : value,
      timestamp: 1000 + offset + index,
    }));
    await Promise.all(records.map((record) => producer.send('t', record)));
  }

  /** Returns all records of a partition. */
  async records(topic: string, partition: number): Promise<Message<Uint8Array, string>[]> {
    const assignments = [{ topic, partition, from: 'earliest' as const }];
    const consumer = this.client().consumer({ assignments, until: 'end', value: string() });
    return await take(consumer, Infinity);
  }

  async values(topic: string, partition: number): Promise<(string | null)[]> {
    return (await this.records(topic, partition)).map(({ value }) => value);
  }

  async clear(): Promise<void> {
    const admin = this.client().admin();
    const topics = (await admin.listTopics()).filter((name) => !name.startsWith('__'));
    if (topics.length > 0) await admin.deleteTopics(topics);
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ drain: false })));
    this.#appended.clear();
  }
}

/** Runs the tests twice on one cluster: with clients that use gRPC, and with clients that use the Kafka protocol. */
export function describeOnCluster(name: string, tests: (cluster: TestCluster) => void): void {
  describe(name, () => {
    let started: Cluster | undefined;
    beforeAll(async () => {
      started = await startCluster({ settings: { 'log.retention.ms': -1 } });
    });
    afterAll(() => started?.close());
    describe.each(['gRPC', 'Kafka'] as const)('over %s', (protocol) => {
      const cluster = new TestCluster(() => present(started, 'the cluster'), protocol);
      afterEach(() => cluster.clear());
      tests(cluster);
    });
  });
}
