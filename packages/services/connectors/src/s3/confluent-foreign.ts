import type { ForeignSettings } from '@moldau/connect';

/** The rest of Confluent's S3SinkConnectorConfig, StorageSinkConnectorConfig, StorageCommonConfig and PartitionerConfig. */
export const CONFLUENT_FOREIGN: ForeignSettings = {
  noBearing: [
    {
      names: ['s3.part.size', 's3.elastic.buffer.*', 's3.http.send.expect.continue', 's3.send.digest'],
      why: 'An object is uploaded in one request, with its checksum.',
    },
    {
      names: [
        's3.part.retries',
        's3.retry.backoff.ms',
        'retry.backoff.ms',
        'shutdown.timeout.ms',
        'max.write.duration.ms',
      ],
      why: 'The worker stops a task, and starts it again after a failure that may pass.',
    },
    {
      names: ['schemas.cache.config', 'schema.cache.size', 'max.files.scan.limit', 'partitioner.max.open.files'],
      why: 'The task has its own bounds, such as `buffer.bytes`.',
    },
    { names: ['schema.generator.class'], why: 'It concerns only tables of Hive.' },
    {
      names: ['keys.format.class', 'headers.format.class', 'tombstone.encoded.partition'],
      why: 'Keys, headers and tombstones are not stored.',
    },
  ],
  warned: [
    {
      names: ['schema.compatibility'],
      harmless: ['NONE'],
      why: 'Each change of the schema begins a new object. Records keep their own schema.',
    },
    {
      names: ['enhanced.avro.schema.support', 'allow.optional.map.keys'],
      why: 'The schema of an object is the one that AvroConverter would write.',
    },
    { names: ['report.null.values.to.dlq'], harmless: ['false'], why: 'An ignored tombstone is no dead letter.' },
    {
      names: ['s3.object.behavior.on.tagging.error'],
      harmless: ['fail'],
      why: 'Tags are part of the upload, which fails without s3:PutObjectTagging.',
    },
  ],
  unsupported: [
    {
      names: ['storage.class'],
      harmless: ['io.confluent.connect.s3.storage.S3Storage'],
      instead: 'Name another store in store.url.',
    },
    {
      names: ['store.kafka.keys', 'store.kafka.headers'],
      harmless: ['false'],
      instead: 'Use S3Sink with record.form=envelope.',
    },
    { names: ['s3.proxy.*'], instead: 'Start the worker with HTTPS_PROXY and NODE_USE_ENV_PROXY=1.' },
    {
      names: ['s3.wan.mode'],
      harmless: ['false'],
      instead: 'Set store.url=https://s3-accelerate.amazonaws.com and s3.path.style.access.enabled=false.',
    },
    { names: ['directory.delim'], harmless: ['/'], instead: 'Remove it: a slash separates folders.' },
    { names: ['filename.offset.zero.pad.width'], harmless: ['10'], instead: 'Remove it: offsets have ten digits.' },
    {
      names: ['s3.schema.partition.affix.type'],
      harmless: ['NONE'],
      instead: 'Use FieldPartitioner with a field that names the type.',
    },
  ],
};
