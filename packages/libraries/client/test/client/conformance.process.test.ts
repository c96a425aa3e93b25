import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { LoneKafka } from '@moldau/bench';
import { pinoLogger } from '@moldau/host';
import { DevError, LocalCluster } from '@moldau/local-cluster';
import { sampled } from '@moldau/sim-host/test-tier';
import { describeApplication, streams, tumbling, topic as typedTopic } from '@moldau/streams';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type Client, createClient, type Isolation, MoldauError, string } from '../../src/index.ts';
import { valuesOf, warningsInto } from '../support/outcomes.ts';

// The client behaves the same over gRPC, over the Kafka protocol, and with Apache Kafka.

interface Cluster {
  readonly bootstrap: readonly string[];
  close(): Promise<void>;
}

const logger = pinoLogger({ level: 'silent' });
/** Members learn of a new assignment by a heartbeat. With the defaults, each rebalance would wait for seconds. */
const HEARTBEAT_MS = 500;
const TEXT = { key: string(), value: string() };

async function moldau(directory: string, way: 'grpc' | 'kafka'): Promise<Cluster> {
  const settings = new Map(
    ['consumer', 'share'].map((kind) => [`group.${kind}.heartbeat.interval.ms`, `${HEARTBEAT_MS}`]),
  );
  const entryFile = process.env['TEST_NODE_FILE'];
  const cluster = await LocalCluster.start({
    data: directory,
    brokers: 2,
    controllers: 1,
    port: 0,
    restart: false,
    ...(entryFile !== undefined && { entryFile }),
    settings,
  });
  await cluster.untilReady();
  const bootstrap = way === 'grpc' ? cluster.bootstrap : cluster.kafkaBootstrap.map((address) => `kafka://${address}`);
  return { bootstrap, close: () => cluster.killAll() };
}

async function apacheKafka(directory: string): Promise<Cluster> {
  const kafka = await LoneKafka.start(directory, new AbortController().signal, 'test');
  return { bootstrap: [`kafka://${kafka.address}`], close: () => kafka.close() };
}

const WAYS: readonly (readonly [string, (directory: string) => Promise<Cluster>])[] = [
  ['Moldau over gRPC', (directory) => moldau(directory, 'grpc')],
  ['Moldau over the Kafka protocol', (directory) => moldau(directory, 'kafka')],
  ['Apache Kafka', apacheKafka],
];

// Apache Kafka takes as long as both others, and runs at night. test-e2e/interop uses the client with it in each tier.
describe.each(sampled(WAYS, 2, { isCostly: true }))('the client and %s', (_, start) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-ways-'));
  let cluster: Cluster | undefined;
  let missing = '';
  let client: Client;

  beforeAll(async () => {
    try {
      cluster = await start(path.join(directory, 'cluster'));
    } catch (error) {
      if (!(error instanceof DevError && error.message.startsWith('not installed'))) throw error;
      missing = error.message;
      return;
    }
    client = createClient({ bootstrap: cluster.bootstrap, logger });
    await client.admin().listTopics({ timeoutMs: 120_000 });
  });

  afterAll(async () => {
    await client?.close({ drain: false });
    await cluster?.close();
    rmSync(directory, { recursive: true, maxRetries: 20, retryDelay: 100 });
  });

  /** Skips the test with the reason if the cluster cannot be installed on this machine. */
  function withCluster(name: string, run: () => Promise<void>): void {
    test(name, async (context) => {
      context.skip(missing !== '', missing);
      await run();
    });
  }

  async function newTopic(name: string, partitions = 1): Promise<string> {
    // A worker over the Kafka protocol needs a topic without retention.
    await client.admin().createTopics([{ name, partitions, configs: { 'retention.ms': '-1' } }]);
    return name;
  }

  async function read(
    topic: string,
    count: number,
    isolation: Isolation = 'read-committed',
  ): Promise<(string | null)[]> {
    await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], isolation, ...TEXT });
    const values: (string | null)[] = [];
    for await (const { value } of consumer) if (values.push(value) === count) break;
    return values;
  }

  withCluster('records are acknowledged and read in order, with every codec', async () => {
    const topic = await newTopic('codecs');
    const values: string[] = [];
    for (const compression of ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const) {
      await using producer = client.producer({ ...TEXT, compression });
      const some = Array.from({ length: 200 }, (__, n) => `${compression} ${n}`.padEnd(50));
      const sent = await Promise.all(some.map((value) => producer.send(topic, { key: 'k', value })));
      expect(sent.map(({ offset }) => offset)).toEqual(some.map((__, n) => BigInt(values.length + n)));
      values.push(...some);
    }
    expect(await read(topic, values.length)).toEqual(values);
  });

  withCluster('key, headers, timestamp and tombstone are read as they were sent', async () => {
    const topic = await newTopic('fields');
    await using producer = client.producer();
    const key = Uint8Array.of(0, 255, 128);
    const headers = [
      { name: '', value: Uint8Array.of(1) },
      { name: 'twice', value: null },
      { name: 'twice', value: new Uint8Array(0) },
    ];
    await producer.send(topic, { key, value: null, headers, timestamp: 1_234 });
    await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }] });
    for await (const message of consumer) {
      expect(message).toEqual({ topic, partition: 0, offset: 0n, timestamp: 1_234, key, value: null, headers });
      break;
    }
  });

  withCluster('a record with 1,500 headers and no timestamp can be consumed and produced again', async () => {
    const topic = await newTopic('again');
    await using producer = client.producer();
    const headers = Array.from({ length: 1_500 }, (__, n) => ({ name: `h${n % 700}`, value: Uint8Array.of(n % 256) }));
    const record = { key: null, value: Uint8Array.of(1), headers, timestamp: -1 };
    await producer.send(topic, record);
    await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }] });
    for await (const { offset, key, value, headers: read, timestamp } of consumer) {
      expect({ key, value, headers: read, timestamp }).toEqual(record);
      if (offset === 1n) break;
      await producer.send(topic, { key, value, headers: read, timestamp });
    }
  });

  for (const groupProtocol of ['classic', 'consumer'] as const) {
    withCluster(
      `${groupProtocol} group members share the partitions, and a later member continues at the commit`,
      async () => {
        const topic = await newTopic(`shared-${groupProtocol}`, 4);
        const group = `readers-${groupProtocol}`;
        await using producer = client.producer(TEXT);
        const values = Array.from({ length: 400 }, (__, n) => `v${n}`);
        await Promise.all(values.map((value, n) => producer.send(topic, { value, partition: n % 4 })));
        const seen: (string | null)[] = [];
        const members = [1, 2].map(() => client.consumer({ group, groupProtocol, topics: [topic], ...TEXT }));
        const loops = members.map(async (member) => {
          for await (const { value } of member) {
            seen.push(value);
            if (seen.length >= values.length) await Promise.all(members.map((each) => each.close()));
          }
        });
        await Promise.all(loops);
        expect(new Set(seen)).toEqual(new Set(values));
        // Groups of the other protocol cannot be described by the Kafka protocol.
        if (groupProtocol === 'classic') {
          const description = await client.admin().describeGroup(group);
          expect(description).toMatchObject({ groupId: group, state: 'Empty' });
        }
        await producer.send(topic, { value: 'later', partition: 0 });
        await using next = client.consumer({ group, groupProtocol, topics: [topic], ...TEXT });
        const left: (string | null)[] = [];
        // The last delivered records may be delivered again, because they were not processed when their member was closed.
        for await (const { value } of next) {
          left.push(value);
          if (value === 'later') break;
        }
        expect(left.length).toBeLessThan(10);
      },
    );
  }

  withCluster('each of two members gets half of the partitions, even if the first offers only range', async () => {
    const topic = await newTopic('halves', 4);
    for (const assignors of [['cooperative-sticky'], ['range']] as const) {
      const options = { group: `halves-${assignors.join()}`, topics: [topic], heartbeatIntervalMs: HEARTBEAT_MS };
      const first = client.consumer({ ...options, assignors });
      await first.start();
      const members = [first, client.consumer(options)];
      onTestFinished(async () => void (await Promise.all(members.map((member) => member.close()))));
      const loops = members.map((member) => member[Symbol.asyncIterator]().next());
      await expect
        .poll(() => members.map((member) => member.assignments().length), { timeout: 60_000 })
        .toEqual([2, 2]);
      await Promise.all(members.map((member) => member.close()));
      await Promise.all(loops);
    }
  });

  withCluster(
    'records are copied exactly once, in transactions that can be listed, described and aborted',
    async () => {
      const [from, to] = [await newTopic('copied-from'), await newTopic('copied-to')];
      await using plain = client.producer(TEXT);
      for (const value of ['a', 'b', 'c']) await plain.send(from, { value });
      await using producer = client.producer({ transactionalId: 'copier', ...TEXT });
      const failing = producer.transaction(async (transaction) => {
        await transaction.send(to, { value: 'lost' });
        throw new Error('no tea left');
      });
      await expect(failing).rejects.toThrow('no tea left');
      const stop = new AbortController();
      await using consumer = client.consumer({ group: 'copiers', topics: [from], autoCommit: false, ...TEXT });
      await consumer.run(
        async ({ value }, transaction) => {
          await transaction.send(to, { value });
          if (value === 'c') stop.abort();
        },
        { delivery: 'exactly-once', producer, signal: stop.signal },
      );
      expect(await consumer.committed()).toMatchObject([{ offset: 3n }]);
      expect(await read(to, 3)).toEqual(['a', 'b', 'c']);
      expect(await read(to, 4, 'read-uncommitted')).toEqual(['lost', 'a', 'b', 'c']);

      const admin = client.admin();
      await using stuck = client.producer({ transactionalId: 'stuck', ...TEXT });
      const aborted = stuck.transaction(async (transaction) => {
        await transaction.send(to, { value: 'stuck' });
        const described = await admin.describeTransaction('stuck');
        expect(described).toMatchObject({ state: 'Ongoing', partitions: [{ topic: to, partition: 0 }] });
        await admin.abortTransaction('stuck');
      });
      await expect(aborted).rejects.toMatchObject({ code: 'PRODUCER_FENCED' });
      expect((await admin.listTransactions()).map(({ transactionalId }) => transactionalId)).toEqual([
        'copier',
        'stuck',
      ]);
    },
  );

  withCluster('a streams application counts by a new key, and an instance without state continues', async () => {
    const [from, to] = [await newTopic('words', 2), await newTopic('word-counts')];
    const builder = streams();
    builder
      .stream(typedTopic(from, string(), string()))
      .groupBy((word) => word, string())
      .count({ store: 'counts' })
      .toStream()
      .mapValues((count, word) => `${word} ${count}`)
      .to(typedTopic(to, string(), string()));
    await using producer = client.producer(TEXT);
    const expected: string[] = [];
    for (const partition of [0, 1]) {
      await producer.send(from, { value: 'tea', partition });
      expected.push(`tea ${partition + 1}`);
      await using app = await builder.run({ applicationId: 'counter', client });
      expect(await Promise.race([app.closed, read(to, expected.length)])).toEqual(expected);
    }
    const described = await describeApplication(client, 'counter');
    expect(described?.topics.map(({ kind }) => kind).sort()).toEqual([
      'changelog',
      'manifest',
      'repartition',
      'source',
    ]);
  });

  withCluster(
    'a streams application closes the windows of a backlog after a repartition, and loses no record',
    async () => {
      const [from, to] = [await newTopic('events', 3), await newTopic('event-counts')];
      const builder = streams();
      builder
        .stream(typedTopic(from, string(), string()))
        .groupBy((word) => word, string())
        .windowedBy(tumbling('5m'))
        .count({ store: 'counts' })
        .suppress()
        .toStream()
        .map((count, { key }) => [key, `${key} ${count}`])
        .to(typedTopic(to, string(), string()));
      await using producer = client.producer(TEXT);
      const nowMs = Date.now();
      for (const partition of [0, 1])
        for (const timestamp of [nowMs - 3_600_000, nowMs])
          await producer.send(from, { value: 'tea', partition, timestamp });
      await using app = await builder.run({ applicationId: 'windows', client, quietAfterMs: 100 });
      expect(await Promise.race([app.closed, read(to, 1)])).toEqual(['tea 2']);
    },
  );

  withCluster('the admin manages topics, partitions, configs, offsets, records and groups', async () => {
    const admin = client.admin();
    const [created] = await admin.createTopics([
      { name: 'managed', partitions: 2, configs: { 'retention.ms': '1000000' } },
    ]);
    expect(created).toMatchObject({ name: 'managed', partitions: 2 });
    const again = admin.createTopics([{ name: 'managed' }]);
    await expect(again).rejects.toMatchObject({ code: 'TOPIC_ALREADY_EXISTS', topic: 'managed' });
    await admin.createPartitions([{ name: 'managed', partitions: 3 }]);
    const [topic] = await admin.describeTopics(['managed']);
    expect(topic?.partitions.map(({ partition }) => partition)).toEqual([0, 1, 2]);
    const target = { type: 'topic', name: 'managed' } as const;
    await admin.alterConfigs([{ ...target, setting: 'max.message.bytes', value: '123456' }]);
    const configured = async () => {
      const [{ entries = [] } = {}] = await admin.describeConfigs([target]);
      return ['retention.ms', 'max.message.bytes'].map((name) => entries.find((entry) => entry.name === name)?.value);
    };
    await expect.poll(configured, { timeout: 30_000 }).toEqual(['1000000', '123456']);
    await using producer = client.producer(TEXT);
    for (const value of ['a', 'b', 'c']) await producer.send('managed', { value, partition: 0, timestamp: 1_000 });
    const place = { topic: 'managed', partition: 0 };
    expect(await admin.deleteRecords([{ ...place, before: 2n }])).toEqual([2n]);
    const offsets = await admin.listOffsets([
      { ...place, at: 'earliest' },
      { ...place, at: 'latest' },
    ]);
    expect(offsets.map(({ offset }) => offset)).toEqual([2n, 3n]);
    await admin.alterGroupOffsets('managers', [{ ...place, offset: 2n }]);
    expect((await admin.listGroups()).map(({ groupId }) => groupId)).toContain('managers');
    expect((await admin.describeGroup('managers')).partitions).toMatchObject([
      { ...place, committedOffset: 2n, lag: 1n },
    ]);
    expect((await admin.describeGroups(['managers'])).groups).toEqual([await admin.describeGroup('managers')]);
    const [usage] = await admin.describeTopicUsage(['managed']);
    expect(usage?.partitions[0]).toMatchObject({ startOffset: 2n, endOffset: 3n, sizeBytes: expect.any(Number) });
    const quota = { entity: { user: 'ann', clientId: null }, values: { producer_byte_rate: 1000 } };
    await admin.alterQuotas([quota]);
    await expect.poll(() => admin.describeQuotas({ user: 'ann' }), { timeout: 30_000 }).toEqual([quota]);
    await admin.deleteGroup('managers');
    await expect(admin.describeGroup('managers')).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
    const { brokers } = await admin.describeCluster();
    const [{ brokerId = -1 } = {}] = brokers;
    const [settings] = await admin.describeConfigs([{ type: 'broker', name: String(brokerId) }]);
    expect(settings?.entries.length).toBeGreaterThan(10);
    expect((await admin.describeLogDirs(brokerId)).map(({ problem }) => problem)).toEqual(['']);
    expect((await admin.describeQuorum()).voters).toHaveLength(1);
    expect(await admin.listPartitionReassignments()).toEqual([]);
    await admin.deleteTopics(['managed']);
    expect(await admin.listTopics()).not.toContain('managed');
  });

  withCluster('a worker repeats a failed job and skips markers, and the next one gets only new jobs', async () => {
    const topic = await newTopic('jobs');
    await using producer = client.producer({ ...TEXT, transactionalId: 'jobs' });
    const send = (value: string) => producer.transaction((transaction) => transaction.send(topic, { value }));
    const handle = async (expected: readonly string[]): Promise<void> => {
      const seen: string[] = [];
      const options = { ...TEXT, group: 'workers', concurrency: 4, retries: 1, backoff: { firstMs: 0 } };
      await using worker = client.worker(topic, options, ({ value, attempt }) => {
        seen.push(`${value} ${attempt}`);
        if (value === 'bad') throw new Error('no tea left');
      });
      await Promise.race([worker.closed, expect.poll(() => seen.toSorted(), { timeout: 40_000 }).toEqual(expected)]);
    };
    for (const value of ['a', 'bad', 'c']) await send(value);
    await handle(['a 1', 'bad 1', 'bad 2', 'c 1']);
    await send('d');
    await handle(['d 1']);
  });

  withCluster('a new worker gets the earlier jobs, but none of an aborted transaction', async () => {
    const topic = await newTopic('starts');
    const warnings: string[] = [];
    await using own = createClient({ bootstrap: cluster?.bootstrap ?? [], logger: warningsInto(warnings) });
    const producer = own.producer({ ...TEXT, transactionalId: 'starts' });
    const aborted = producer.transaction(async (transaction) => {
      await transaction.send(topic, { value: 'aborted' });
      throw new Error('no tea left');
    });
    await expect(aborted).rejects.toThrow('no tea left');
    await producer.transaction((transaction) => transaction.send(topic, { value: 'committed' }));
    const jobs: unknown[] = [];
    await own.worker(topic, { ...TEXT, group: 'starters' }, ({ value }) => jobs.push(value)).ready;
    await expect.poll(() => jobs, { timeout: 30_000 }).toEqual(['committed']);
    expect(warnings).toEqual([]);
  });

  withCluster('a new worker gets the job that follows it, with all its retries and a dead letter', async () => {
    const topic = await newTopic('mails');
    const attempts: number[] = [];
    const options = { ...TEXT, group: 'mailers', retries: 6, backoff: { firstMs: 0 }, deadLetterTopic: 'dlq.mails' };
    await using worker = client.worker(topic, options, ({ attempt }) => {
      attempts.push(attempt);
      throw new Error('no tea left');
    });
    await using producer = client.producer(TEXT);
    await producer.send(topic, { value: 'bad' });
    await worker.ready;
    await using consumer = client.consumer({ ...TEXT, assignments: [{ topic: 'dlq.mails', from: 'earliest' }] });
    expect(await valuesOf(consumer, 1)).toEqual(['bad']);
    expect(attempts).toEqual([1, 2, 3, 4, 5, 6, 7]);
  });

  withCluster(
    'a topic that was just created accepts records at once, and an unknown one is reported within a second',
    async () => {
      await using producer = client.producer(TEXT);
      for (let n = 0; n < 10; n++) {
        const topic = await newTopic(`new-${n}`);
        expect(await producer.send(topic, { value: 'first' })).toMatchObject({ offset: 0n });
      }
      const sentMs = performance.now();
      const lost = await producer.send('nobody-made-this', { value: 'x' }).catch((error: unknown) => error);
      expect(lost).toBeInstanceOf(MoldauError);
      expect(lost).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION' });
      expect(performance.now() - sentMs).toBeLessThan(1_500);
    },
  );
});
