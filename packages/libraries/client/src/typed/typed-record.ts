/**
 * Writes the records of typed topics. A record contains the input of its schema, so that consumers can run the same
 * schema with its defaults and transforms. The producer validates the JSON that it writes, and not the given object:
 * what it accepts, a consumer accepts too.
 */
import { utf8Encode } from '@moldau/base';
import { frame } from '@moldau/registry-client/framing';
import { checkObject } from '../checks.ts';
import { bytes, jsonText } from '../codec.ts';
import { MoldauError } from '../errors.ts';
import { type EncodedRecord, encodeRecord, type ProducerRecord } from '../record.ts';
import { withoutUnknown } from './closed-objects.ts';
import type { Registered, Registrations } from './registrations.ts';
import type { SchemaPart, TypedTopic } from './typed-topic.ts';
import { badField, type FieldPlace, type Validated, validate } from './validation.ts';

/** With `later`, the bytes only stand for the size, which the final ones do not exceed. */
interface Written {
  readonly bytes: Uint8Array | null;
  readonly later?: Promise<Uint8Array | MoldauError>;
}

const NOTHING: Written = { bytes: null };
const BYTES = bytes();

/**
 * Encodes and validates a record. If a validator or the registry needs time, the record is `pending`.
 *
 * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT
 */
export function encodeTypedRecord(
  topic: TypedTopic,
  record: ProducerRecord<unknown, unknown>,
  of: { readonly registrations: Registrations | undefined; readonly nowMs: number },
): EncodedRecord {
  checkObject('record', record);
  const write = (name: 'key' | 'value', part: SchemaPart): Written =>
    writeJson(record[name], part, { topic: topic.name, part: name }, () => of.registrations?.of(topic, name, part));
  const keyPart = topic.key;
  const hasKey = record.key !== undefined && record.key !== null;
  const key = hasKey && 'schema' in keyPart ? write('key', keyPart) : NOTHING;
  const value = record.value === null ? NOTHING : write('value', topic.value);
  const encoded = encodeRecord<unknown, Uint8Array>(
    topic.name,
    { ...record, key: 'schema' in keyPart ? key.bytes : record.key, value: value.bytes },
    { key: 'schema' in keyPart ? BYTES : keyPart, value: BYTES },
    of.nowMs,
  );
  if (key.later === undefined && value.later === undefined) return encoded;
  const pending = Promise.all([key.later ?? encoded.data.key, value.later ?? encoded.data.value]).then(
    ([key, value]) => {
      if (key instanceof MoldauError) return key;
      return value instanceof MoldauError ? value : { key, value };
    },
  );
  return { ...encoded, pending };
}

/** @throws MoldauError BAD_RECORD */
function writeJson(
  input: unknown,
  { schema }: SchemaPart,
  field: FieldPlace,
  register: () => ReturnType<Registrations['of']> | undefined,
): Written {
  let text: string;
  try {
    text = jsonText(input);
  } catch (cause) {
    throw badField(field, 'cannot be written as JSON', cause);
  }
  const value: unknown = JSON.parse(text);
  const validated = validate(schema, value, field);
  if (validated instanceof MoldauError) throw validated;
  const registered = register();
  const payload = utf8Encode(text);
  const finish = (valid: Validated<unknown>, as: Registered | MoldauError | undefined): Uint8Array | MoldauError => {
    if (valid instanceof MoldauError) return valid;
    if (as === undefined || as instanceof MoldauError) return as ?? payload;
    const { output } = valid;
    try {
      if (withoutUnknown({ value, output }, as.jsonSchema) === value) return frame(as.id, payload);
      // A validator may have changed the parsed value.
      return frame(as.id, utf8Encode(jsonText(withoutUnknown({ value: JSON.parse(text), output }, as.jsonSchema))));
    } catch (cause) {
      return badField(field, 'cannot be written as JSON', cause);
    }
  };
  if (validated instanceof Promise || registered instanceof Promise) {
    const later = Promise.all([validated, registered]).then(([valid, as]) => finish(valid, as));
    return { bytes: registered === undefined ? payload : frame(0, payload), later };
  }
  const written = finish(validated, registered);
  if (written instanceof MoldauError) throw written;
  return { bytes: written };
}
