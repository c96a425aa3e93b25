/**
 * The records of `_schemas`, as Confluent's registry writes them. Keys and values are JSON, and a tombstone removes.
 *
 *   {"keytype":"SCHEMA","subject":S,"version":V,"magic":1}      {"subject","version","id","md5","schemaType","schema",...}
 *   {"keytype":"CONFIG","subject":S,"magic":0}                  {"compatibilityLevel",...}
 *   {"keytype":"MODE","subject":S,"magic":0}                    {"mode"}
 *   {"keytype":"DELETE_SUBJECT","subject":S,"magic":0}          {"subject","version"}
 *   {"keytype":"CLEAR_SUBJECT","subject":S,"magic":0}           {"subject"}
 *   {"keytype":"CONTEXT","tenant":"default","context":C,"magic":0}
 *   {"keytype":"ASSOC","resourceName":T,...}                    {"subject","resourceName","associationType",...}
 *   {"keytype":"NOOP","subject":"__takeover","magic":0}         {}
 *   {"keytype":"NOOP","subject":"__restore","magic":0}          {"restoreId"}
 *   {"keytype":"NOOP","subject":":C:__highest_id","magic":0}    {"highestId"}
 *
 * The last three are Moldau's own. They are NOOPs, which other registries skip. The forced failover of a mirror writes the
 * last one for the context `.__GLOBAL`.
 */
import { unreachable } from '@moldau/base';
import { contextOf, guidText, qualified, SCHEMA_TYPES, split } from '@moldau/registry-client';
import {
  type Content,
  configOf,
  contentOf,
  type Fields,
  fieldsOf,
  flagOf,
  integerOf,
  metadataOf,
  modeOf,
  optional,
  textOf,
} from '../core/fields.ts';
import { guidOf } from '../core/guid.ts';
import type { Change, Version } from '../core/registry-state.ts';
import type { MetadataCipher } from './metadata-cipher.ts';

const HIGHEST_ID = '__highest_id';
const RESTORE = '__restore';
const TAKEOVER = '__takeover';
/** This property says that the sensitive ones are encrypted with `metadata.encoder.secret`. */
const ENCRYPTED = '__enc__';
const TENANT = 'default';

/** Undefined for a registry without the secret. */
type Cipher = MetadataCipher | undefined;

export interface StoredRecord {
  readonly key: string;
  readonly value: string | null;
}

export function encodeChange(change: Change, cipher: Cipher): StoredRecord {
  const value = change.value === undefined ? null : JSON.stringify(storedValue(change, cipher));
  return { key: keyOf(change), value };
}

export function keyOf(change: Change): string {
  const key = (keytype: string, subject: string): string =>
    JSON.stringify({ keytype, subject: subject || undefined, magic: 0 });
  switch (change.kind) {
    case 'version':
    case 'plugin-version':
      return JSON.stringify({ keytype: 'SCHEMA', subject: change.subject, version: change.version, magic: 1 });
    case 'config':
      return key('CONFIG', change.scope);
    case 'mode':
      return key('MODE', change.scope);
    case 'delete-subject':
      return key('DELETE_SUBJECT', change.subject);
    case 'clear-deleted':
      return key('CLEAR_SUBJECT', change.scope);
    case 'context':
      return JSON.stringify({ keytype: 'CONTEXT', tenant: TENANT, context: change.context, magic: 0 });
    case 'association':
      return change.key;
    case 'takeover':
      return key('NOOP', TAKEOVER);
    case 'restore':
      return key('NOOP', RESTORE);
    case 'highest-id':
      return key('NOOP', qualified(HIGHEST_ID, change.context));
    default:
      return unreachable(change);
  }
}

/** Returns undefined for a kind of record that means nothing here. @throws SyntaxError, Rejection for a malformed one */
export function decodeChange(record: StoredRecord, timestamp: number, cipher: Cipher): Change | undefined {
  const key = fieldsOf(JSON.parse(record.key), 'the key');
  const fields = record.value ? fieldsOf(JSON.parse(record.value), 'the value') : undefined;
  const subject = qualified(optional(key, 'subject', textOf) ?? '');
  switch (textOf(key['keytype'], 'keytype')) {
    case 'SCHEMA': {
      const version = integerOf(key['version'], 'version');
      if (fields && !SCHEMA_TYPES.some((type) => type === (fields['schemaType'] ?? 'AVRO')))
        return { kind: 'plugin-version', subject, version, value: integerOf(fields['id'], 'id') };
      return {
        kind: 'version',
        subject,
        version,
        value: fields && { subject, version, ...versionOf(fields, timestamp, cipher) },
      };
    }
    case 'CONFIG':
      return { kind: 'config', scope: subject, value: fields && configOf(fields) };
    case 'MODE':
      return { kind: 'mode', scope: subject, value: fields && modeOf(fields['mode']) };
    case 'DELETE_SUBJECT':
      return { kind: 'delete-subject', subject, value: fields && integerOf(fields['version'], 'version') };
    case 'CLEAR_SUBJECT':
      return { kind: 'clear-deleted', scope: subject, value: fields && true };
    case 'CONTEXT':
      return { kind: 'context', context: textOf(key['context'], 'context'), value: fields && true };
    case 'ASSOC':
      return { kind: 'association', key: record.key, value: fields };
    case 'NOOP':
      if (subject === TAKEOVER) return { kind: 'takeover', value: fields && true };
      if (subject === RESTORE) return { kind: 'restore', value: fields && textOf(fields['restoreId'], 'restoreId') };
      if (split(subject).name !== HIGHEST_ID) return undefined;
      return { kind: 'highest-id', context: contextOf(subject), value: fields && integerOf(fields['highestId'], 'id') };
    default:
      return undefined;
  }
}

function versionOf(fields: Fields, timestamp: number, cipher: Cipher): Omit<Version, 'subject' | 'version'> {
  const content = contentOf(fields);
  const md5 = Buffer.from(optional(fields, 'md5', textOf) ?? '', 'base64');
  return {
    id: integerOf(fields['id'], 'id'),
    guid: md5.length === 16 ? guidText(md5) : guidOf(content),
    ...content,
    ...withoutCiphertext(content, cipher),
    // Confluent's registry writes `ts` only when it restores a record from its cache, and then with `offset`.
    isForeign: typeof fields['ts'] !== 'number' || 'offset' in fields,
    ts: typeof fields['ts'] === 'number' ? fields['ts'] : timestamp,
    deleted: optional(fields, 'deleted', flagOf) ?? false,
  };
}

/** Decrypts the sensitive properties, and sets aside those for which there is no key. */
function withoutCiphertext({ metadata }: Content, cipher: Cipher): Pick<Version, 'metadata' | 'encrypted'> {
  const { [ENCRYPTED]: mark, ...stored } = metadata?.properties ?? {};
  if (mark === undefined) return { metadata };
  const sensitive = new Set(metadata?.sensitive);
  const [plain, encrypted] = [new Map<string, string>(), new Map<string, string>()];
  for (const [name, text] of Object.entries(stored)) {
    const value = sensitive.has(name) ? cipher?.decrypt(text) : text;
    (value === undefined ? encrypted : plain).set(name, value ?? text);
  }
  return {
    metadata: metadataOf({ ...metadata, properties: Object.fromEntries(plain) }, 'metadata'),
    ...(encrypted.size > 0 && { encrypted: Object.fromEntries(encrypted) }),
  };
}

function withCiphertext({ metadata, encrypted }: Version, cipher: Cipher): object | undefined {
  const sensitive = new Set(metadata?.sensitive);
  const sealed = Object.entries(metadata?.properties ?? {}).flatMap(([name, value]) =>
    cipher && sensitive.has(name) ? [[name, cipher.encrypt(value)]] : [],
  );
  if (sealed.length === 0 && encrypted === undefined) return metadata;
  const properties = { ...metadata?.properties, ...Object.fromEntries(sealed), ...encrypted, [ENCRYPTED]: 'true' };
  return { ...metadata, properties };
}

function storedValue(change: Change, cipher: Cipher): object | undefined {
  switch (change.kind) {
    case 'version':
      return change.value && storedVersion(change.value, cipher);
    case 'config':
      return { subject: change.scope || undefined, ...change.value };
    case 'mode':
      return { subject: change.scope || undefined, mode: change.value };
    case 'delete-subject':
      return { subject: change.subject, version: change.value };
    case 'clear-deleted':
      return { subject: change.scope || undefined };
    case 'context':
      return { tenant: TENANT, context: change.context };
    case 'association':
      return change.value;
    case 'plugin-version':
      return { id: change.value };
    case 'takeover':
      return {};
    case 'restore':
      return { restoreId: change.value };
    case 'highest-id':
      return { highestId: change.value };
    default:
      return unreachable(change);
  }
}

function storedVersion(value: Version, cipher: Cipher): object {
  const { subject, version, id, guid, schemaType, references, schema, ruleSet, ts, deleted } = value;
  return {
    subject,
    version,
    id,
    md5: Buffer.from(guid.replaceAll('-', ''), 'hex').toString('base64'),
    schemaType: schemaType === 'AVRO' ? undefined : schemaType,
    references: references.length === 0 ? undefined : references,
    schema,
    metadata: withCiphertext(value, cipher),
    ruleSet,
    ts,
    deleted,
  };
}
