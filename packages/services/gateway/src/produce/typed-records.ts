/** The records of Confluent's REST API v3, in which each key and value names its type. */
import { bytesOfString, memberTexts, parseIsoTime, quoted } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import { parseJson } from '@moldau/http';
import { parseRequestPart } from '../app/route.ts';
import { badRecord } from './bad-record.ts';
import { encodeBy, encodeWarily, type SchemaEncoder } from './schema-encoder.ts';
import { type DeliveryReport, type Encoding, TypedData, TypedRecord } from './shapes.ts';

interface EncodedPart {
  readonly bytes: Uint8Array | null;
  readonly report: DeliveryReport['key'];
}

interface Reading {
  readonly encoder: SchemaEncoder;
  /** Undefined if neither the request nor the gateway names one. */
  readonly encoding: Encoding | undefined;
}

const STRING_FORMATS = { STRING: 'text', HEX: 'hex', BINARY: 'base64' } as const;
const SCHEMA_TYPES = { AVRO: 'AVRO', JSONSCHEMA: 'JSON', PROTOBUF: 'PROTOBUF' } as const;

/** Returns the record with what its delivery report says of its parts. @throws HttpError */
export async function typedRecord(
  text: string,
  reading: Reading,
): Promise<{ readonly record: ProducerRecord; readonly notes: Pick<DeliveryReport, 'key' | 'value'> }> {
  const json = parseJson(text);
  const given = parseRequestPart(TypedRecord, json, 'the record');
  for (const name of ['key', 'value']) checkHasData(name, Object(json)[name] ?? {});
  const texts = memberTexts(text);
  const part = (name: 'key' | 'value'): Promise<EncodedPart> =>
    encodePart(name, given[name], {
      ...reading,
      dataText: () => memberTexts(texts.get(name) ?? '{}').get('data') ?? '',
    });
  const [key, value] = [await part('key'), await part('value')];
  const headers = (given.headers ?? []).map(({ name, value: data }, index) => ({
    name,
    value: data === null || data === undefined ? null : bytesOfString(data, 'base64', `header ${index + 1}`),
  }));
  const timestamp = typeof given.timestamp === 'string' ? timeOf(given.timestamp) : undefined;
  return {
    record: { key: key.bytes, value: value.bytes, headers, partition: given.partition_id ?? undefined, timestamp },
    notes: { key: key.report, value: value.report },
  };
}

/** Without `data` a part is null. So a value that lacks its wrapper would delete its key. @throws HttpError */
function checkHasData(part: string, given: object): void {
  const unknown =
    'data' in given ? undefined : Object.keys(given).find((name) => !Object.hasOwn(TypedData.shape, name));
  if (unknown !== undefined)
    throw badRecord(
      `the ${part} has no "data", but the unknown field ${quoted(unknown)}: write {"type": "JSON", "data": ...}`,
    );
}

async function encodePart(
  part: 'key' | 'value',
  given: TypedData | null | undefined,
  { encoder, encoding, dataText }: Reading & { readonly dataText: () => string },
): Promise<EncodedPart> {
  if (given?.data === null || given?.data === undefined) return { bytes: null, report: undefined };
  const { type, data } = given;
  const choice = {
    subject: given.subject ?? undefined,
    strategy: given.subject_name_strategy ?? undefined,
    id: given.schema_id ?? undefined,
    version: given.schema_version ?? undefined,
    text: given.schema ?? undefined,
    message: given.message ?? undefined,
  };
  if (type === 'JSON' || type === 'STRING' || type === 'HEX' || type === 'BINARY') {
    if (Object.values(choice).some((each) => each !== undefined))
      throw badRecord(`the type ${type} has no schema: leave out the type of the ${part}, or its schema`);
    const bytes = type === 'JSON' ? Buffer.from(dataText()) : bytesOfString(data, STRING_FORMATS[type], `the ${part}`);
    return { bytes, report: { type, size: bytes.length } };
  }
  const chosen = await encoder.choose({ part, ...choice, type: type ? SCHEMA_TYPES[type] : undefined });
  const sent = { json: data, text: dataText };
  const bytes = encoding ? encodeBy(chosen, sent, part, encoding) : encodeWarily(chosen, sent, part);
  const { schema, subject, id: schema_id, version: schema_version } = chosen;
  const found = schema.type === 'JSON' ? 'JSONSCHEMA' : schema.type;
  return { bytes, report: { type: found, size: bytes.length, subject, schema_id, schema_version } };
}

function timeOf(text: string): number {
  const unixMs = parseIsoTime(text)?.unixMs ?? -1;
  if (unixMs < 0) throw badRecord('the timestamp must be a time since 1970, such as 2026-05-12T14:30:00Z');
  return unixMs;
}
