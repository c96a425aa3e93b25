import { defineSink, field, type SinkConnector } from '@moldau/connect';
import { CREDENTIAL_SOURCES } from '@moldau/s3';
import { keyConverterFor, RECORD_FORM, recordJson } from '../services/payload.ts';
import { JSON_LINES, lines, type ObjectFormat } from './object-format.ts';
import { parquet } from './parquet.ts';
import { byPartition } from './partitioner.ts';
import { S3Task } from './s3-task.ts';
import { checkStore, openStore, STORE_FIELDS } from './store-settings.ts';

/** Writes the records of each partition to objects in a bucket, each record once. */
export const s3Sink: SinkConnector = defineSink({
  name: 'S3Sink',
  version: '1',
  exactNumbers: true,
  description: 'Writes records to S3 as JSON lines or Parquet, each record exactly once.',
  config: {
    ...STORE_FIELDS,
    'aws.credentials': field.choice(CREDENTIAL_SOURCES, {
      default: 'default',
      lenient: true,
      doc: 'Where the worker has its credentials. `default` tries the others in this order.',
    }),
    format: field.choice(['json', 'parquet'], { default: 'json', doc: 'JSON lines or Parquet.' }),
    compression: field.choice(['none', 'gzip', 'snappy'], { default: 'none', doc: '`snappy` needs Parquet.' }),
    'record.form': RECORD_FORM,
    'flush.size': field.int({ default: 100_000, min: 1, doc: 'Records after which an object is uploaded.' }),
    'rotate.age.ms': field.int({
      default: 60_000,
      min: 0,
      doc: 'Time in ms after its first record after which an object is uploaded.',
    }),
  },
  defaults: (config) => keyConverterFor(config['record.form']),
  check(config) {
    if (config.format === 'json' && config.compression === 'snappy') return { compression: 'snappy needs Parquet.' };
    if (config.format === 'parquet' && config['record.form'] === 'envelope')
      return { 'record.form': 'An envelope needs the format json.' };
    if (config['aws.credentials'] !== 'default' && config['aws.access.key.id'] !== '')
      return { 'aws.credentials': 'Use either this setting or a key.' };
    return checkStore(config, config['aws.credentials']);
  },
  async open(context) {
    const { config } = context;
    const { compression } = config;
    const format: ObjectFormat<unknown> =
      config.format === 'json'
        ? lines((record) => recordJson(record, config['record.form']), {
            ...JSON_LINES,
            gzipLevel: compression === 'gzip' ? -1 : undefined,
          })
        : await parquet({ compression, extension: '.parquet', debeziumTimes: config['parquet.debezium.times'] });
    const store = await openStore(context, config['aws.credentials']);
    return new S3Task(context, store, {
      format,
      placeOf: byPartition,
      delimiter: '+',
      ageMsMax: () => config['rotate.age.ms'],
    });
  },
});
