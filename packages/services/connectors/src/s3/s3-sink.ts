import { defineSink, field, type SinkConnector } from '@moldau/connect';
import { checkUrl } from '../services/connection.ts';
import { keyConverterFor, RECORD_FORM } from '../services/payload.ts';
import { Bucket } from './bucket.ts';
import { jsonLines } from './object-format.ts';
import { parquet } from './parquet.ts';
import { S3Task } from './s3-task.ts';

const MIB = 1024 * 1024;

function patternCheck(pattern: RegExp, problem: string): (text: string) => string | undefined {
  return (text) => (pattern.test(text) ? undefined : problem);
}

/** The check of a credential, which becomes part of a header. */
const CREDENTIAL = patternCheck(/^[!-~]+$/, 'The value must be ASCII without spaces.');

/** Writes the records of each partition to objects in a bucket, each record once. */
export const s3Sink: SinkConnector = defineSink({
  name: 'S3Sink',
  version: '1',
  description: 'Writes records to S3 as JSON lines or Parquet, each record exactly once.',
  config: {
    's3.bucket.name': field.string({
      doc: 'The bucket. It must exist.',
      check: patternCheck(/^(?!.*\.\.)[a-z\d][a-z\d.-]{1,61}[a-z\d]$/i, 'The value is no name of a bucket.'),
    }),
    's3.region': field.string({
      default: 'us-east-1',
      doc: 'The region of the bucket.',
      check: patternCheck(/^[\w-]+$/, 'The value is no name of a region.'),
    }),
    'store.url': field.string({
      default: '',
      doc: 'URL of another store than AWS. The name of the bucket is then part of the path.',
      check: checkUrl('https', 'http'),
    }),
    'aws.access.key.id': field.string({ doc: 'The access key.', check: CREDENTIAL }),
    'aws.secret.access.key': field.password({ doc: 'Its secret.' }),
    'aws.session.token': field.password({ default: '', doc: 'The token of a temporary key.', check: CREDENTIAL }),
    'topics.dir': field.string({
      default: 'topics',
      doc: 'The beginning of the names of all objects.',
      check: patternCheck(
        /^(?=.{1,400}$)[\w=-][\w=.-]*(\/[\w=-][\w=.-]*)*$/,
        'The value must be a relative path of at most 400 letters, digits and the characters _ = . -',
      ),
    }),
    format: field.choice(['json', 'parquet'], { default: 'json', doc: 'JSON lines or Parquet.' }),
    compression: field.choice(['none', 'gzip', 'snappy'], { default: 'none', doc: '`snappy` needs Parquet.' }),
    'record.form': RECORD_FORM,
    'flush.size': field.int({ default: 100_000, min: 1, doc: 'Records after which an object is uploaded.' }),
    'rotate.bytes': field.int({
      default: 16 * MIB,
      min: 1,
      max: 256 * MIB,
      doc: 'Bytes before compression after which an object is uploaded.',
    }),
    'rotate.age.ms': field.int({
      default: 60_000,
      min: 0,
      doc: 'Time in ms after its first record after which an object is uploaded.',
    }),
    'buffer.bytes': field.int({
      default: 32 * MIB,
      min: 1,
      doc: 'Bytes that a task holds for all partitions. Above them it uploads its largest object.',
    }),
    'request.timeout.ms': field.int({ default: 60_000, min: 1, doc: 'Time in ms for one request to S3.' }),
  },
  defaults: (config) => keyConverterFor(config['record.form']),
  check(config) {
    if (config.format === 'json')
      return config.compression === 'snappy' ? { compression: 'snappy needs Parquet.' } : {};
    return config['record.form'] === 'envelope' ? { 'record.form': 'An envelope needs the format json.' } : {};
  },
  async open(context) {
    const { config } = context;
    const { 'store.url': url, 's3.bucket.name': name, 's3.region': region } = config;
    const bucket = await Bucket.open({
      url: url === '' ? `https://s3.${region}.amazonaws.com` : url,
      name,
      region,
      // The certificates of AWS do not cover the host of a bucket with a dot in its name.
      isPathStyle: url !== '' || name.includes('.'),
      accessKey: config['aws.access.key.id'],
      secretKey: config['aws.secret.access.key'],
      sessionToken: config['aws.session.token'],
      timeoutMs: config['request.timeout.ms'],
    });
    return config.format === 'json'
      ? new S3Task(context, bucket, jsonLines(config['record.form'], config.compression === 'gzip'))
      : new S3Task(context, bucket, await parquet(config.compression));
  },
});
