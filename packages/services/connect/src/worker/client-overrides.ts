/** The settings `producer.override.*`, `consumer.override.*` and `admin.override.*` of a connector (KIP-458). */
import { type Fields, type ForeignSettings, field } from '../sdk/config.ts';

const client = { group: 'Client', importance: 'low' } as const;
const time = (doc: string, ms: number) => field.int({ ...client, doc: `${doc}, in ms.`, default: ms, min: 1 });

export const PRODUCER_FIELDS: Fields<{
  'producer.override.compression.type': 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd';
  'producer.override.buffer.memory': number;
  'producer.override.request.timeout.ms': number;
  'producer.override.delivery.timeout.ms': number;
  'producer.override.transaction.timeout.ms': number;
}> = {
  'producer.override.compression.type': field.choice(['none', 'gzip', 'snappy', 'lz4', 'zstd'], {
    ...client,
    doc: 'Compression of the records.',
    default: 'none',
  }),
  'producer.override.buffer.memory': field.long({
    ...client,
    doc: 'Bytes of the records that are not acknowledged yet. A larger record is rejected.',
    default: 33_554_432,
    min: 262_144,
  }),
  'producer.override.request.timeout.ms': time('Time after which a request is repeated', 30_000),
  'producer.override.delivery.timeout.ms': time('Time without an acknowledgement until the task restarts', 120_000),
  'producer.override.transaction.timeout.ms': time('Time after which the cluster aborts a transaction', 60_000),
};

export const CONSUMER_FIELDS: Fields<{
  'consumer.override.auto.offset.reset': 'earliest' | 'latest' | 'none';
  'consumer.override.group.id': string;
  'consumer.override.isolation.level': 'read_committed' | 'read_uncommitted';
  'consumer.override.client.rack': string;
  'consumer.override.max.poll.records': number;
  'consumer.override.max.poll.interval.ms': number;
}> = {
  'consumer.override.auto.offset.reset': field.choice(['earliest', 'latest', 'none'], {
    ...client,
    doc: 'Where the sink starts in a topic without a committed offset.',
    default: 'earliest',
  }),
  'consumer.override.group.id': field.string({ ...client, doc: 'The group. Default: `connect-NAME`.', default: '' }),
  'consumer.override.isolation.level': field.choice(['read_committed', 'read_uncommitted'], {
    ...client,
    doc: 'Whether records of open and aborted transactions are left out.',
    default: 'read_committed',
  }),
  'consumer.override.client.rack': field.string({ ...client, doc: 'The zone of the replicas to read.', default: '' }),
  'consumer.override.max.poll.records': field.int({
    ...client,
    doc: 'Most records that the sink gets at once.',
    default: 100_000,
    min: 1,
  }),
  'consumer.override.max.poll.interval.ms': time('Time after which a busy task gives up its partitions', 300_000),
};

export const OVERRIDE_PREFIXES: readonly string[] = ['producer.override.', 'consumer.override.', 'admin.override.'];

/** The other settings below each of these prefixes. To run without a refused one could send records elsewhere. */
export const OTHER_OVERRIDES: ForeignSettings = {
  noBearing: [
    {
      names: ['acks', 'enable.idempotence', 'retries', 'max.in.flight.requests.per.connection', 'check.crcs'],
      why: 'Writes are idempotent and wait for all in-sync replicas. Checksums are checked.',
    },
    {
      names: ['linger.ms', 'batch.size', 'max.request.size', 'max.block.ms', 'fetch.*', 'max.partition.fetch.bytes'],
      why: "The worker sizes batches itself. The topic's `max.message.bytes` limits a record.",
    },
    {
      names: [
        'session.timeout.ms',
        'heartbeat.interval.ms',
        'partition.assignment.strategy',
        'group.protocol',
        'group.remote.assignor',
        'enable.auto.commit',
        'auto.commit.interval.ms',
        'allow.auto.create.topics',
      ],
      why: 'The worker manages groups, commits and topics.',
    },
    {
      names: [
        '*.backoff.ms',
        '*.backoff.max.ms',
        '*.buffer.bytes',
        '*.timeout.ms',
        'socket.*',
        'connections.max.idle.ms',
        'client.dns.lookup',
        'metadata.*',
        'metrics.*',
        'enable.metrics.push',
        'compression.*.level',
        'partitioner.adaptive.partitioning.enable',
      ],
      why: "They tune Java's client.",
    },
    {
      names: [
        'compression.type',
        'buffer.memory',
        'auto.offset.reset',
        'group.id',
        'isolation.level',
        'client.rack',
        'max.poll.*',
      ],
      why: 'Where they are not listed above, the task has no such client, or uses it only for dead letters.',
    },
  ],
  warned: [
    {
      names: ['client.id', 'transactional.id', 'group.instance.id'],
      why: 'The worker chooses the ids of its clients.',
    },
    {
      names: ['interceptor.classes', 'metric.reporters', 'confluent.monitoring.*'],
      why: 'Java classes do not run here.',
    },
  ],
  unsupported: [
    {
      names: ['bootstrap.*', 'security.*', 'sasl.*', 'ssl.*'],
      instead: 'The cluster and the login cannot be overridden. Start a group of workers that has them.',
      protects: true,
    },
    {
      names: ['*.serializer', '*.deserializer'],
      instead: 'Set `key.converter` and `value.converter`.',
      protects: true,
    },
    {
      names: ['partitioner.class', 'partitioner.ignore.keys'],
      instead: 'Set the partition in a transform.',
      harmless: ['false', 'org.apache.kafka.clients.producer.internals.DefaultPartitioner'],
      protects: true,
    },
    { names: ['*'], instead: 'It cannot be overridden. Check its spelling, or remove it.', protects: true },
  ],
};
