/**
 * The JSON converter. With `schemas.enable` the text is `{"schema": ..., "payload": ...}`, byte for byte as Kafka's
 * JsonConverter writes it.
 */

import { chunkedUtf8Encoder, getOrCreate } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { parseExactJson, parseJson } from '../data/json.ts';
import { type JsonStyle, JsonWriter, stringifyJson, writeJson } from '../data/json-writer.ts';
import type { Schema } from '../data/schema.ts';
import { utf8Text } from '../data/text.ts';
import { checkDepth, type Data, fieldOf, isStruct } from '../data/value.ts';
import { builtIn, idleIf, problemOf, USES_DEFAULTS } from '../sdk/built-in.ts';
import { field } from '../sdk/config.ts';
import { type ConverterPlugin, defineConverter } from '../sdk/plugin.ts';
import { isObject, type Node, parseNode, readSchema, readValue, TYPE_NAMES } from './json-reader.ts';

/** Characters of the schemas that one converter remembers. Records with the same schema then share one object. */
const REMEMBERED_LENGTH_MAX = 1024 * 1024;

export const jsonConverter: ConverterPlugin = defineConverter({
  ...builtIn('json.JsonConverter', 'JSON, with or without its schema in each record.'),
  config: {
    'schemas.enable': field.boolean({
      doc: 'Each record is an object with `schema` and `payload`.',
      default: true,
      importance: 'high',
    }),
    'schema.content': field.string({
      doc: 'For sinks, with `schemas.enable`: the schema of all records, which then have only the payload.',
      default: '',
      check: (text) => problemOf(() => readSchema(parseNode(text))),
    }),
    'decimal.format': field.choice(['BASE64', 'NUMERIC'], {
      doc: 'How decimals are written. Both forms are read.',
      default: 'BASE64',
      importance: 'low',
    }),
    ...USES_DEFAULTS,
  },
  foreign: { noBearing: [{ names: ['schemas.cache.size'], why: 'The converter sizes its cache itself.' }] },
  warnings: (config) =>
    idleIf(config['schema.content'] !== '' && !config['schemas.enable'], 'schema.content', 'with schemas.enable=false'),
  create(config, context) {
    const parse = context?.exactNumbers ? parseExactJson : parseJson;
    const readPlain = (text: string): Data => ({ value: text.trim() === '' ? null : parse(text) });
    const style = { decimals: config['decimal.format'], usesDefaults: config['replace.null.with.default'] };
    const hasEnvelope = config['schemas.enable'];
    const writer = new JsonWriter(style);
    const write = hasEnvelope ? envelopeWriter(writer, style) : (data: Data) => writer.textOf(data);
    const read = hasEnvelope ? schemaReader(config['schema.content'], style, parse) : readPlain;
    const utf8Encode = chunkedUtf8Encoder();
    return {
      encode: (data) =>
        data.value === null && data.schema === undefined ? null : utf8Encode(withJavaEscapes(write(data))),
      decode: (bytes) => (bytes === null ? { value: null } : read(utf8Text(bytes, true))),
    };
  },
});

/**
 * Escapes JSON text as Kafka's converter does. Kafka escapes characters beyond 16 bits, and writes hex in capitals. A
 * key with other bytes would change its partition.
 */
function withJavaEscapes(text: string): string {
  if (!/\\u|[\ud800-\udfff]/.test(text)) return text;
  return text.replace(/\\\\|\\u(.{4})|([\ud800-\udfff])/g, (found, hex?: string, half?: string) => {
    const code = hex ?? half?.charCodeAt(0).toString(16);
    return code === undefined ? found : `\\u${code.toUpperCase()}`;
  });
}

function envelopeWriter(writer: JsonWriter, style: JsonStyle): (data: Data) => string {
  const texts = new WeakMap<Schema, string>();
  const textOf = (schema: Schema): string => {
    const text = texts.get(schema) ?? `{${schemaMembers(schema, style, 0)}}`;
    texts.set(schema, text);
    return text;
  };
  return (data) =>
    `{"schema":${data.schema === undefined ? 'null' : textOf(data.schema)},"payload":${writer.textOf(data)}}`;
}

function schemaMembers(schema: Schema, style: JsonStyle, depth: number): string {
  checkDepth(depth);
  const inner = (part: Schema): string => schemaMembers(part, style, depth + 1);
  const members: string[] = [];
  if (schema.type === 'array') members.push(`"type":"array","items":{${inner(schema.items)}}`);
  else if (schema.type === 'map')
    members.push(`"type":"map","keys":{${inner(schema.keys)}},"values":{${inner(schema.values)}}`);
  else if (schema.type === 'struct') {
    const fields = schema.fields.map(({ name, schema: own }) => `{${inner(own)},"field":${JSON.stringify(name)}}`);
    members.push(`"type":"struct","fields":[${fields.join(',')}]`);
  } else members.push(`"type":"${TYPE_NAMES.get(schema.type)}"`);
  members.push(`"optional":${schema.optional === true}`);
  for (const name of ['name', 'version', 'doc', 'parameters'] as const) {
    const fact = schema[name];
    if (fact !== undefined) members.push(`"${name}":${stringifyJson(fact)}`);
  }
  const value = schema.default ?? null;
  if (value !== null) members.push(`"default":${writeJson({ value, schema }, style)}`);
  return members.join(',');
}

function schemaReader(content: string, { usesDefaults }: JsonStyle, parse: typeof parseJson): (text: string) => Data {
  const read = (node: Node | undefined, schema: Schema): Data => ({
    value: readValue(node, schema, { usesDefaults }),
    schema,
  });
  if (content !== '') {
    const schema = readSchema(parseNode(content));
    return (text) => read(parseNode(text), schema);
  }
  const schemas = new Map<string, Schema>();
  let rememberedLength = 0;
  return (text) => {
    const envelope = parseNode(text);
    if (!isObject(envelope) || Object.keys(envelope).sort().join() !== 'payload,schema')
      throw new DataError(
        'With schemas.enable=true a record must be an object with just "schema" and "payload". For plain JSON, set schemas.enable=false for this converter.',
      );
    if (envelope['schema'] === null) {
      const plain = parse(text);
      return { value: (isStruct(plain) ? fieldOf(plain, 'payload') : null) ?? null };
    }
    if (rememberedLength > REMEMBERED_LENGTH_MAX) {
      schemas.clear();
      rememberedLength = 0;
    }
    const key = JSON.stringify(envelope['schema']);
    if (!schemas.has(key)) rememberedLength += key.length;
    return read(
      envelope['payload'],
      getOrCreate(schemas, key, () => readSchema(envelope['schema'])),
    );
  };
}
