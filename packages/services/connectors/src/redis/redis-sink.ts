import {
  type ConfigOf,
  DataError,
  defineSink,
  field,
  isMap,
  isStruct,
  type SinkConnector,
  type SinkRecord,
  type Value,
} from '@moldau/connect';
import { checkTemplate, fillTemplate } from '../services/names.ts';
import { bytesOf, orRejected, tombstoneError } from '../services/payload.ts';
import { type Command, checkRedis, connectRedis, REDIS_FIELDS } from './redis-connection.ts';

/** Commands that wait for their replies. */
const PIPELINE_MAX = 1000;

const CONFIG = {
  'redis.stream': field.string({
    default: `\${topic}`,
    doc: `The key of the stream, with the placeholders \`\${topic}\`, \`\${partition}\` and \`\${key}\`.`,
    check: checkTemplate,
  }),
  'key.field': field.string({ default: '', doc: 'The field that gets the key. Default: the key is left out.' }),
  'value.field': field.string({
    default: '',
    doc: 'The field that gets the whole value. Default: the fields of the value become those of the entry.',
  }),
  'stream.length.max': field.long({
    default: 0,
    min: 0,
    doc: 'Redis trims a stream to about this number of entries. 0: no limit.',
  }),
  ...REDIS_FIELDS,
};

/** Appends an entry for each record, at least once. */
export const redisSink: SinkConnector = defineSink({
  name: 'RedisStreamSink',
  version: '1',
  exactNumbers: true,
  description: 'Appends records to Redis streams.',
  config: CONFIG,
  defaults: (config) => ({
    'key.converter': 'ByteArrayConverter',
    ...(config['value.field'] === '' ? {} : { 'value.converter': 'ByteArrayConverter' }),
  }),
  check: (config) => checkRedis(config),
  async open(context) {
    const redis = await connectRedis(context.config, context.signal);
    return {
      async put(records) {
        const commands = records.flatMap(
          (record) => orRejected(context, record, () => [commandOf(record, context.config)]) ?? [],
        );
        while (commands.length > 0) await redis.send(commands.splice(0, PIPELINE_MAX));
      },
      close: async () => redis.close(),
    };
  },
});

/** Redis has no null, so such fields are left out. A tombstone is an entry with only its key. */
function commandOf(record: SinkRecord, config: ConfigOf<typeof CONFIG>): Command {
  const { 'key.field': keyField, 'value.field': valueField, 'stream.length.max': lengthMax } = config;
  const keys: Pair[] = keyField === '' ? [] : [[keyField, record.key ?? null]];
  const fields = [...keys, ...fieldsOf(record.value, valueField)].filter(([, value]) => value !== null);
  if (fields.length === 0) {
    if (record.value === null) throw tombstoneError('key.field');
    throw new DataError('The value has no field, and an entry of a stream needs one.');
  }
  const trim = lengthMax === 0 ? [] : ['MAXLEN', '~', String(lengthMax)];
  return [
    'XADD',
    fillTemplate(config['redis.stream'], record),
    ...trim,
    '*',
    ...fields.flatMap((pair) => pair.map(bytesOf)),
  ];
}

type Pair = readonly [name: Value, value: Value];

function fieldsOf(value: Value, valueField: string): readonly Pair[] {
  if (valueField !== '' || value === null) return [[valueField, value]];
  if (isMap(value)) return [...value];
  if (isStruct(value)) return Object.entries(value);
  throw new DataError('The value is no object with fields. Set value.field to write it into one field.');
}
