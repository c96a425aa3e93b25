/** The S3 sink under Confluent's name. It is a definition of its own, because many defaults differ from those of `S3Sink`. */

import { hash } from 'node:crypto';
import { DAY_MS } from '@moldau/base';
import {
  type ConfigOf,
  type ConfigProblems,
  DataError,
  defineSink,
  field,
  problemOf,
  type SinkConnector,
  type SinkRecord,
  writeJson,
} from '@moldau/connect';
import type { CredentialSource } from '@moldau/s3';
import { bytesOf, keyConverterFor } from '../services/payload.ts';
import { idleSettings, patternCheck } from '../services/setting-checks.ts';
import { checkTimeZone } from '../sql/time-zone.ts';
import { avro } from './avro.ts';
import { CONFLUENT_FOREIGN } from './confluent-foreign.ts';
import { JSON_LINES, lines, type ObjectFormat } from './object-format.ts';
import { parquet } from './parquet.ts';
import { byFields, byPartition, byTime, localClock, type Partitioner, timeInField } from './partitioner.ts';
import { type ObjectRules, S3Task } from './s3-task.ts';
import { checkStore, openStore, STORE_FIELDS } from './store-settings.ts';

const DAILY = "'year'=YYYY/'month'=MM/'day'=dd";
const PERIODS = new Map([
  ['DailyPartitioner', { pattern: DAILY, durationMs: DAY_MS }],
  ['HourlyPartitioner', { pattern: `${DAILY}/'hour'=HH`, durationMs: DAY_MS / 24 }],
]);
/** The classes of both versions of the SDK for Java, and Confluent's own. */
const PROVIDERS: Readonly<Record<string, CredentialSource>> = {
  DefaultCredentialsProvider: 'default',
  DefaultAWSCredentialsProviderChain: 'default',
  AwsAssumeRoleCredentialsProvider: 'default',
  EnvironmentVariableCredentialsProvider: 'environment',
  ProfileCredentialsProvider: 'profile',
  WebIdentityTokenCredentialsProvider: 'web-identity',
  WebIdentityTokenFileCredentialsProvider: 'web-identity',
  ContainerCredentialsProvider: 'container',
  InstanceProfileCredentialsProvider: 'instance',
};

const short = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Returns the options of a field that names a class of Java. */
function oneClassOf(names: readonly string[]): { doc: string; check(text: string): string | undefined } {
  return {
    doc: `${names.map((name) => `\`${name}\``).join(', ')}; with or without the package.`,
    check: (text) => (names.includes(short(text)) ? undefined : `The class must be one of: ${names.join(', ')}.`),
  };
}

const CONFIG = {
  ...STORE_FIELDS,
  's3.region': { ...STORE_FIELDS['s3.region'], default: 'us-west-2' },
  'parquet.debezium.times': { ...STORE_FIELDS['parquet.debezium.times'], default: false },
  's3.credentials.provider.class': field.string({
    default: 'DefaultCredentialsProvider',
    ...oneClassOf(Object.keys(PROVIDERS)),
  }),
  'format.class': field.string(oneClassOf(['JsonFormat', 'AvroFormat', 'ParquetFormat', 'ByteArrayFormat'])),
  's3.compression.type': field.choice(['none', 'gzip'], { default: 'none', doc: 'For JSON and bytes.' }),
  's3.compression.level': field.int({ default: -1, min: -1, max: 9, doc: 'The level of that gzip.' }),
  'json.decimal.format': field.choice(['BASE64', 'NUMERIC'], { default: 'BASE64', doc: 'Decimals with a schema.' }),
  'avro.codec': field.choice(['null', 'deflate', 'snappy'], { default: 'null', doc: 'The compression of Avro.' }),
  'connect.meta.data': field.boolean({
    default: true,
    doc: 'Whether schemas of Avro have attributes such as `connect.name`.',
  }),
  'parquet.codec': field.choice(['none', 'uncompressed', 'gzip', 'snappy'], {
    default: 'snappy',
    doc: 'The compression of Parquet.',
  }),
  'format.bytearray.extension': field.string({
    default: '.bin',
    doc: 'The end of the names.',
    check: patternCheck(/^(\.\w{1,20}){1,3}$/, 'like .bin'),
  }),
  'format.bytearray.separator': field.string({ default: '\n', keepsSpaces: true, doc: 'The text after each value.' }),
  'behavior.on.null.values': field.string({
    default: 'fail',
    doc: 'With `fail` a tombstone is a bad record. `ignore` leaves it out.',
    check: patternCheck(/^(fail|ignore)$/i, 'fail or ignore. S3Sink with record.form=envelope writes tombstones'),
  }),
  'flush.size': field.int({ min: 1, doc: 'Records of a partition after which they are uploaded.' }),
  'rotate.interval.ms': field.long({
    default: -1,
    doc: 'A record that is so many ms after the first begins a new object. It needs a partitioner by time.',
  }),
  'rotate.file.on.partition.change': field.boolean({
    default: true,
    doc: 'With that interval, a record for another folder does so too.',
  }),
  'rotate.schedule.interval.ms': field.long({
    default: -1,
    doc: 'Objects are uploaded at each multiple of this time after midnight.',
  }),
  'partitioner.class': field.string({
    default: 'DefaultPartitioner',
    ...oneClassOf(['DefaultPartitioner', 'FieldPartitioner', 'TimeBasedPartitioner', ...PERIODS.keys()]),
  }),
  'partition.field.name': field.list({ default: [], doc: 'The fields of `FieldPartitioner`. Dots lead into structs.' }),
  'partition.duration.ms': field.long({ default: -1, doc: 'The period of a folder of `TimeBasedPartitioner`.' }),
  'path.format': field.string({ default: '', doc: `Its name, such as \`${DAILY}\`.` }),
  locale: field.string({ default: 'en', doc: 'Names of months and days exist only in English.' }),
  timezone: field.string({
    default: 'UTC',
    doc: 'The zone of folders and of the schedule.',
    check: checkTimeZone,
  }),
  'timestamp.extractor': field.choice(['Wallclock', 'Record', 'RecordField'], {
    default: 'Wallclock',
    doc: 'The time that chooses the folder.',
  }),
  'timestamp.field': field.string({
    default: 'timestamp',
    doc: 'The field for `RecordField`: Unix ms, or ISO 8601 with UTC as default.',
  }),
  'file.delim': field.string({
    default: '+',
    doc: 'Separates topic, partition and offset in a name.',
    check: patternCheck(/^[+_#=.-]{1,3}$/, 'one to three of . + _ # = -'),
  }),
  's3.object.tagging': field.boolean({
    default: false,
    doc: 'Whether objects get the tags `startOffset`, `endOffset` and `recordCount`.',
  }),
  's3.object.tagging.key.value.pairs': field.list({
    default: [],
    doc: 'Further tags, each `key:value`.',
    check: (pairs) => (pairs.every((pair) => /^[^:]+:[^:]*$/.test(pair)) ? undefined : 'Each tag must be key:value.'),
  }),
};

type Config = ConfigOf<typeof CONFIG>;

/** The S3 sink with Confluent's settings, defaults and names of objects. */
export const confluentS3Sink: SinkConnector = defineSink({
  name: 'S3SinkConnector',
  aliases: ['io.confluent.connect.s3.S3SinkConnector'],
  version: '1',
  exactNumbers: true,
  description: "The S3 sink with Confluent's settings, defaults and names of objects.",
  config: CONFIG,
  foreign: CONFLUENT_FOREIGN,
  defaults: (config) => ({
    ...keyConverterFor('value'),
    ...(short(config['format.class']) === 'ByteArrayFormat' && { 'value.converter': 'ByteArrayConverter' }),
  }),
  check(config) {
    if (config['s3.credentials.provider.class'].includes('AssumeRole') && config['aws.role.arn'] === '')
      return { 'aws.role.arn': 'This class of provider needs a role.' };
    return { ...checkPartitioner(config), ...checkStore(config, sourceOf(config)) };
  },
  warnings: (config) => warningsOf(config),
  async open(context) {
    const { config } = context;
    return new S3Task(context, await openStore(context, sourceOf(config)), rulesOf(config, await formatOf(config)));
  },
});

function sourceOf(config: Config): CredentialSource {
  return PROVIDERS[short(config['s3.credentials.provider.class'])] ?? 'default';
}

function isByTime(config: Config): boolean {
  return !/^(Default|Field)/.test(short(config['partitioner.class']));
}

function rulesOf<T>(config: Config, format: ObjectFormat<T>): ObjectRules<T> {
  const { 'rotate.interval.ms': intervalMs, 'rotate.schedule.interval.ms': scheduleMs } = config;
  const localOf = localClock(config.timezone);
  const tags = Object.fromEntries(config['s3.object.tagging.key.value.pairs'].map((pair) => pair.split(':')));
  // The clock gives a record another folder after a restart. So no object may span records that it does not have.
  const hasOneFolder =
    config['timestamp.extractor'] === 'Wallclock' || (intervalMs > 0 && config['rotate.file.on.partition.change']);
  return {
    format: {
      ...format,
      row(record) {
        if (record.value !== null) return format.row(record);
        if (/ignore/i.test(config['behavior.on.null.values'])) return undefined;
        throw new DataError('The record is a tombstone. To leave those out, set behavior.on.null.values=ignore.');
      },
    },
    delimiter: config['file.delim'],
    placeOf: partitionerOf(config),
    partitioner: partitionerDigest(config),
    ageMsMax: () =>
      scheduleMs > 0 ? scheduleMs - ((localOf(Date.now()) % DAY_MS) % scheduleMs) : Number.POSITIVE_INFINITY,
    rotates({ first, next }) {
      if (first.timeMs === undefined || next.timeMs === undefined) return false;
      return (
        (hasOneFolder && first.folder !== next.folder) || (intervalMs > 0 && next.timeMs - first.timeMs >= intervalMs)
      );
    },
    tagsOf: ({ start, end }, count) =>
      config['s3.object.tagging']
        ? { startOffset: `${start}`, endOffset: `${end - 1n}`, recordCount: `${count}`, ...tags }
        : undefined,
  };
}

async function formatOf(config: Config): Promise<ObjectFormat<unknown>> {
  const name = short(config['format.class']);
  if (name === 'AvroFormat') return await avro(config['avro.codec'], config['connect.meta.data']);
  if (name === 'ParquetFormat') {
    const compression = config['parquet.codec'] === 'uncompressed' ? 'none' : config['parquet.codec'];
    const extension = `${{ none: '', gzip: '.gz', snappy: '.snappy' }[compression]}.parquet`;
    return await parquet({ compression, extension, debeziumTimes: config['parquet.debezium.times'] });
  }
  const gzipLevel = config['s3.compression.type'] === 'gzip' ? config['s3.compression.level'] : undefined;
  if (name === 'JsonFormat') {
    const style = { decimals: config['json.decimal.format'], usesDefaults: false };
    return lines(({ value, valueSchema: schema }) => writeJson({ value, schema }, style), { ...JSON_LINES, gzipLevel });
  }
  // A view would keep its whole batch in memory.
  return lines(({ value }) => new Uint8Array(bytesOf(value)), {
    separator: config['format.bytearray.separator'],
    extension: config['format.bytearray.extension'],
    type: 'application/octet-stream',
    gzipLevel,
  });
}

function partitionerOf(config: Config): Partitioner {
  const name = short(config['partitioner.class']);
  if (!isByTime(config)) return name === 'FieldPartitioner' ? byFields(config['partition.field.name']) : byPartition;
  const timeOf = {
    Wallclock: () => Date.now(),
    Record: ({ timestamp }: SinkRecord) => timestamp,
    RecordField: timeInField(config['timestamp.field']),
  }[config['timestamp.extractor']];
  return byTime({ ...periodOf(config), zone: config.timezone, timeOf });
}

function periodOf(config: Config): { readonly pattern: string; readonly durationMs: number } {
  const own = { pattern: config['path.format'], durationMs: config['partition.duration.ms'] };
  return PERIODS.get(short(config['partitioner.class'])) ?? own;
}

/** Objects store it, so it must stay the same for the same settings. */
function partitionerDigest(config: Config): string | undefined {
  if (short(config['partitioner.class']) === 'DefaultPartitioner') return undefined;
  const { 'timestamp.extractor': extractor, timezone } = config;
  const { pattern, durationMs } = periodOf(config);
  const settings = isByTime(config)
    ? [pattern, durationMs, timezone, extractor, extractor === 'RecordField' && config['timestamp.field']]
    : config['partition.field.name'];
  return hash('sha256', JSON.stringify(settings)).slice(0, 16);
}

function checkPartitioner(config: Config): ConfigProblems {
  const name = short(config['partitioner.class']);
  const needed = `${name} needs this setting.`;
  if (name === 'FieldPartitioner' && config['partition.field.name'].length === 0)
    return { 'partition.field.name': needed };
  if (name !== 'TimeBasedPartitioner') return {};
  if (config['partition.duration.ms'] <= 0) return { 'partition.duration.ms': needed };
  if (/MMM|E|a/.test(config['path.format'].replace(/'[^']*'/g, '')) && !/^(en|us)/i.test(config.locale))
    return { locale: 'Names in path.format exist only in English. Use numbers, or locale=en.' };
  if (config['path.format'] === '') return { 'path.format': needed };
  const problem = problemOf(() => partitionerOf(config));
  return problem === undefined ? {} : { 'path.format': problem };
}

function warningsOf(config: Config): ConfigProblems {
  const partitioner = short(config['partitioner.class']);
  const format = short(config['format.class']);
  const idle = idleSettings(CONFIG, config);
  return {
    ...idle(!isByTime(config), ['rotate.interval.ms', 'timestamp.extractor'], `with ${partitioner}`),
    ...idle(partitioner !== 'TimeBasedPartitioner', ['path.format', 'partition.duration.ms'], `with ${partitioner}`),
    ...idle(partitioner !== 'FieldPartitioner', ['partition.field.name'], `with ${partitioner}`),
    ...idle(config['timestamp.extractor'] !== 'RecordField', ['timestamp.field'], 'with this timestamp.extractor'),
    ...idle(/Avro|Parquet/.test(format), ['s3.compression.type'], `with ${format}`),
    ...idle(format !== 'AvroFormat', ['avro.codec', 'connect.meta.data'], `with ${format}`),
    ...idle(format !== 'ParquetFormat', ['parquet.codec', 'parquet.debezium.times'], `with ${format}`),
    ...idle(format !== 'JsonFormat', ['json.decimal.format'], `with ${format}`),
    ...idle(
      format !== 'ByteArrayFormat',
      ['format.bytearray.extension', 'format.bytearray.separator'],
      `with ${format}`,
    ),
    ...idle(config['s3.compression.type'] === 'none', ['s3.compression.level'], 'without s3.compression.type=gzip'),
    ...idle(!config['s3.object.tagging'], ['s3.object.tagging.key.value.pairs'], 'without s3.object.tagging=true'),
    ...idle(
      config['aws.access.key.id'] !== '' && sourceOf(config) !== 'default',
      ['s3.credentials.provider.class'],
      'beside aws.access.key.id',
    ),
    ...(isByTime(config) &&
      config['timestamp.extractor'] === 'Wallclock' && {
        'timestamp.extractor':
          'With Wallclock a restart can repeat records in a later folder. Record writes each once.',
      }),
  };
}
