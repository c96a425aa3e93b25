/** Program for kafkajs. The suite runs it: node kafkajs.mjs COMMAND OPTIONS */
import { createRequire } from 'node:module';
import zlib from 'node:zlib';
import kafkajs from 'kafkajs';
import snappy from 'kafkajs-snappy';
import { compressFrame, decompressFrame } from 'lz4-napi';
import { administer, namesOf, obey, say, stopped, tellRecord, tryLogins, wantedTogether } from './lines.mjs';

const { CompressionCodecs, CompressionTypes, ConfigResourceTypes, Kafka, PartitionAssigners, Partitioners } = kafkajs;
// kafkajs includes gzip. Users must add the other codecs.
CompressionCodecs[CompressionTypes.Snappy] = snappy;
// Kafka's Java client rejects frames with linked blocks, such as those of lz4js. This package writes independent blocks.
CompressionCodecs[CompressionTypes.LZ4] = () => ({
  compress: ({ buffer }) => compressFrame(buffer),
  decompress: decompressFrame,
});
CompressionCodecs[CompressionTypes.ZSTD] = () => ({
  compress: async ({ buffer }) => zlib.zstdCompressSync(buffer),
  decompress: async (buffer) => zlib.zstdDecompressSync(buffer),
});
const CODECS = { none: 'None', gzip: 'GZIP', snappy: 'Snappy', lz4: 'LZ4', zstd: 'ZSTD' };

/**
 * kafkajs's assignor is the same as Kafka's "roundrobin" under another name. With that name it can share a group with
 * other clients.
 */
const ASSIGNORS = { roundrobin: (given) => ({ ...PartitionAssigners.roundRobin(given), name: 'roundrobin' }) };

function kafka({ bootstrap }, more = {}) {
  return new Kafka({
    clientId: 'kafkajs',
    brokers: bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    // With the default it gives up before a new leader is elected on a busy machine.
    retry: { retries: 10 },
    ...more,
  });
}

function version() {
  say({ version: createRequire(import.meta.url)('kafkajs/package.json').version });
}

async function login({ topic, attempts }) {
  await tryLogins(attempts, async ({ bootstrap, value, tls, mechanism, username, password, token }) => {
    const sasl = mechanism && { mechanism, username, password, oauthBearerProvider: async () => ({ value: token }) };
    const client = kafka({ bootstrap }, { ssl: tls, sasl, retry: { retries: 0 }, connectionTimeout: 10_000 });
    const producer = client.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    await producer.send({ topic, messages: [{ value }] });
    await producer.disconnect();
  });
}

async function produce(options) {
  const { topic, compression = 'none', idempotent = false } = options;
  const producer = kafka(options).producer({
    idempotent,
    createPartitioner: Partitioners.DefaultPartitioner,
    ...(idempotent && { maxInFlightRequests: 1 }),
  });
  await producer.connect();
  for await (const records of wantedTogether()) {
    const messages = records.map(({ key, value, headers, timestamp }) => ({
      key,
      value,
      headers: Object.fromEntries(headers),
      ...(timestamp !== undefined && { timestamp: String(timestamp) }),
    }));
    try {
      const compressionType = CompressionTypes[CODECS[compression]];
      const responses = await producer.send({ topic, messages, acks: -1, compression: compressionType });
      // The response has only the first offset of each partition.
      const isOne = responses.length === 1;
      for (const [at, { index }] of records.entries()) {
        say({
          sent: index,
          ...(isOne && { partition: responses[0].partition, offset: Number(responses[0].baseOffset) + at }),
        });
      }
    } catch (error) {
      for (const { index } of records) say({ failed: index, error: namesOf(error).join(' ') });
    }
  }
  await producer.disconnect();
}

async function transact(options) {
  const { topic, transactionalId, count } = options;
  const producer = kafka(options).producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  for (let index = 0; index < count; index++) {
    const transaction = await producer.transaction();
    // One partition per call. When one broker of a call fails, kafkajs also repeats the requests that the others have not
    // answered yet, with new sequences (producer/sendMessages.js), so that their records are written twice.
    for (const partition of [0, 1]) await transaction.send({ topic, messages: [{ partition, value: String(index) }] });
    await (index % 2 === 0 ? transaction.commit() : transaction.abort());
  }
  await producer.disconnect();
}

async function consume(options) {
  const { topics, count, timestamp } = options;
  const places = timestamp === undefined ? [] : await placesAt(options);
  const consumer = kafka(options).consumer({ groupId: `consume-${process.pid}-${Date.now()}`, maxWaitTimeInMs: 200 });
  await consumer.connect();
  await consumer.subscribe({ topics, fromBeginning: true });
  let missing = count;
  const { promise: all, resolve } = Promise.withResolvers();
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message }) => {
      if (missing <= 0) return;
      tell(topic, partition, message);
      if (--missing === 0) resolve();
    },
  });
  for (const place of places) consumer.seek(place);
  await Promise.race([all, new Promise((later) => setTimeout(later, 60_000))]);
  await consumer.disconnect();
}

async function placesAt(options) {
  const admin = kafka(options).admin();
  await admin.connect();
  const found = [];
  for (const topic of options.topics) {
    const places = await admin.fetchTopicOffsetsByTimestamp(topic, options.timestamp);
    found.push(...places.map(({ partition, offset }) => ({ topic, partition, offset })));
  }
  await admin.disconnect();
  return found;
}

async function member(options) {
  const consumer = kafka(options).consumer({
    groupId: options.group,
    sessionTimeout: options.sessionMs,
    heartbeatInterval: options.heartbeatMs,
    maxWaitTimeInMs: 200,
    ...(options.assignor !== undefined && { partitionAssigners: [ASSIGNORS[options.assignor]] }),
  });
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    say({ assigned: payload.memberAssignment[options.topic] ?? [] });
  });
  await consumer.connect();
  await consumer.subscribe({ topic: options.topic, fromBeginning: true });
  await consumer.run({
    autoCommitInterval: 200,
    eachMessage: async ({ topic, partition, message }) => tell(topic, partition, message),
  });
  await stopped();
  await consumer.disconnect();
}

function tell(topic, partition, { offset, timestamp, key, value, headers }) {
  const pairs = Object.entries(headers ?? {}).flatMap(([name, data]) => [data].flat().map((each) => [name, each]));
  tellRecord({ topic, partition, offset, timestamp, key, value, headers: pairs });
}

/** kafkajs cannot change configs incrementally: configs that are not in the request are reset to their defaults. */
async function admin(options) {
  const client = kafka(options).admin();
  await client.connect();
  const resource = (topic) => ({ type: ConfigResourceTypes.TOPIC, name: topic });
  const actions = {
    create: async (topic, numPartitions, replicationFactor, configs) => {
      const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value }));
      const isMade = await client.createTopics({
        topics: [{ topic, numPartitions, replicationFactor, configEntries }],
      });
      // kafkajs does not treat an existing topic as an error.
      if (!isMade) throw new Error('TOPIC_ALREADY_EXISTS');
    },
    topics: () => client.listTopics(),
    describe: async (topic) => {
      const { topics } = await client.fetchTopicMetadata({ topics: [topic] });
      return { partitions: topics[0].partitions.length, replicas: topics[0].partitions[0].replicas.length };
    },
    config: async (topic, name) => {
      const { resources } = await client.describeConfigs({ includeSynonyms: true, resources: [resource(topic)] });
      return resources[0].configEntries.find(({ configName }) => configName === name).configValue;
    },
    alter: (topic, name, value) =>
      client.alterConfigs({ resources: [{ ...resource(topic), configEntries: [{ name, value }] }] }),
    grow: (topic, count) => client.createPartitions({ topicPartitions: [{ topic, count }] }),
    trim: async (topic, offset) => {
      // kafkajs looks up the leader only in metadata that it has already.
      await client.fetchTopicOffsets(topic);
      await client.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: String(offset) }] });
      const [first] = await client.fetchTopicOffsets(topic);
      return Number(first.low);
    },
    commit: (groupId, topic, offset) =>
      client.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: String(offset) }] }),
    committed: async (groupId, topic) => {
      const [{ partitions }] = await client.fetchOffsets({ groupId, topics: [topic] });
      const offset = Number(partitions.find(({ partition }) => partition === 0).offset);
      return offset < 0 ? null : offset;
    },
    delete: (topic) => client.deleteTopics({ topics: [topic] }),
    groups: async () => (await client.listGroups()).groups.map(({ groupId }) => groupId),
    group: async (group) => {
      const { groups } = await client.describeGroups([group]);
      return { state: groups[0].state.toLowerCase(), members: groups[0].members.length };
    },
    forget: (group) => client.deleteGroups([group]),
  };
  await administer(actions, options.steps);
  await client.disconnect();
}

await obey({ version, login, produce, transact, consume, member, admin });
