/**
 * A record as JSON, as `moldau produce --input jsonl` and the gateway read it:
 *
 *     {"key": "a", "value": {"total": 12}, "headers": {"via": "curl"}, "partition_id": 0, "timestamp": 1798200000000}
 *
 * A copy is a line that `moldau consume -o jsonl` or `kcat -J` has printed. Its topic, partition and offset say where the
 * record came from, not where it goes.
 */
import { INT32_MAX } from '../int32.ts';
import { parsePrintedTime } from '../iso-time.ts';
import { memberTexts } from '../json/json-tokens.ts';
import { InputError } from './input-error.ts';
import { quoted } from './shortened.ts';
import { bytesOfString } from './string-bytes.ts';
import { unixMsProblem } from './unix-ms.ts';

export interface JsonRecord {
  /** Undefined if the record names none. */
  readonly key: JsonPart | undefined;
  readonly value: JsonPart;
  readonly headers: readonly { readonly name: string; readonly value: Uint8Array | null }[];
  readonly partition: number | undefined;
  /** Unix ms; -1 for a record without a time. */
  readonly timestamp: number | undefined;
  readonly isCopy: boolean;
}

/** A key or a value. */
export interface JsonPart {
  readonly json: unknown;
  /** Returns its characters in the input, so that numbers keep their digits. */
  text(): string;
}

interface Options {
  /** How the strings of header values stand for bytes. Default: text. */
  readonly headerFormat?: 'text' | 'hex' | 'base64';
  /** Is told of a topic, partition or offset in a record that is no copy. Without it, such a record is rejected. */
  readonly onIgnored?: (field: string) => void;
}

type Fields = Readonly<Record<string, unknown>>;

const FIELDS = ['key', 'value', 'headers', 'partition_id', 'timestamp'];
const ORIGIN = ['topic', 'partition', 'offset'];
const OF_COPY = [...ORIGIN, 'version'];
const OF_KCAT = ['payload', 'ts', 'tstype', 'broker'];
const FORM = 'a record is an object with "value", and may have "key", "headers", "partition_id" and "timestamp"';

/** Reads a record from its text and the JSON that was parsed from it. @throws InputError */
export function jsonRecordOf(json: unknown, text: string, options: Options = {}): JsonRecord {
  if (!isFields(json)) throw new InputError('fields', 'the record is not an object', FORM);
  const isCopy = ORIGIN.every((name) => name in json);
  const isOfKcat = isCopy && 'payload' in json && !('value' in json);
  for (const name of Object.keys(json)) {
    if (FIELDS.includes(name) || (isCopy && OF_COPY.includes(name)) || (isOfKcat && OF_KCAT.includes(name))) continue;
    if (options.onIgnored === undefined || !ORIGIN.includes(name)) {
      const hint = name === 'partition' ? 'write "partition_id"' : FORM;
      throw new InputError('fields', `the record has an unknown field ${quoted(name)}`, hint);
    }
    options.onIgnored(name);
  }
  if (!isOfKcat && !('value' in json))
    throw new InputError('fields', 'the record has no "value"', 'to delete a key, write null');
  const part = (name: string): JsonPart => ({ json: json[name], text: () => memberTexts(text).get(name) ?? '' });
  return {
    key: 'key' in json ? part('key') : undefined,
    value: part(isOfKcat ? 'payload' : 'value'),
    headers: headerEntries(json['headers'] ?? [], isOfKcat).map(([name, value]) => ({
      name,
      value: headerBytes(name, value, options.headerFormat ?? 'text'),
    })),
    partition: partitionOf(json['partition_id'] ?? undefined),
    timestamp: timestampOf(json['timestamp'] ?? json['ts'] ?? undefined, isCopy),
    isCopy,
  };
}

/**
 * Returns a string as its text, and other JSON with the characters that were sent.
 *
 * @param unwraps whether `{"base64": "..."}` stands for these bytes @throws InputError
 */
export function jsonPartBytes(part: JsonPart, what: string, unwraps: boolean): Uint8Array | null {
  const { json } = part;
  if (json === null) return null;
  if (unwraps && isWrapped(json)) return bytesOfString(json.base64, 'base64', what);
  return bytesOfString(typeof json === 'string' ? json : part.text(), 'text', what);
}

/** kcat prints names and values in turn, or an object with a list of values for each name. */
function headerEntries(json: unknown, isOfKcat: boolean): (readonly [name: string, value: unknown])[] {
  if (isFields(json)) {
    return Object.entries(json).flatMap(([name, value]) =>
      (isOfKcat && Array.isArray(value) ? value : [value]).map((each: unknown) => [name, each] as const),
    );
  }
  const wrong = (): InputError =>
    new InputError('value', '"headers" is not valid', 'write an object of strings, or a list of {"name", "value"}');
  if (!Array.isArray(json)) throw wrong();
  return json.flatMap((each: unknown, index) => {
    if (isOfKcat && index % 2 === 1) return [];
    const header = isOfKcat ? { name: each, value: json[index + 1] } : each;
    if (!isFields(header)) throw wrong();
    const { name, value = null, ...others } = header;
    if (typeof name !== 'string' || Object.keys(others).length > 0) throw wrong();
    return [[name, value] as const];
  });
}

function headerBytes(name: string, json: unknown, format: 'text' | 'hex' | 'base64'): Uint8Array | null {
  if (json === null) return null;
  const what = `the header ${quoted(name)}`;
  if (isWrapped(json)) return bytesOfString(json.base64, 'base64', what);
  if (typeof json === 'string') return bytesOfString(json, format, what);
  throw new InputError('value', `${what} is not valid`, 'write a string, {"base64": "..."} or null');
}

function partitionOf(json: unknown): number | undefined {
  if (json === undefined || (isWhole(json) && json >= 0 && json <= INT32_MAX)) return json;
  throw new InputError('value', '"partition_id" is not valid', `write a whole number from 0 to ${INT32_MAX}`);
}

/** A copy keeps any time that its record had. */
function timestampOf(json: unknown, isCopy: boolean): number | undefined {
  if (json === undefined) return undefined;
  const problem = typeof json === 'number' && !isCopy ? unixMsProblem(json) : undefined;
  if (problem !== undefined)
    throw new InputError('value', `the timestamp ${problem}`, 'to keep it, write a string in ISO 8601');
  const time = typeof json === 'string' ? parsePrintedTime(json)?.unixMs : json;
  if (isWhole(time) && time >= -1) return time;
  throw new InputError('value', '"timestamp" is not valid', 'write Unix time in ms, or such as "2026-05-12T14:30:00Z"');
}

function isWrapped(json: unknown): json is { readonly base64: string } {
  return isFields(json) && typeof json['base64'] === 'string' && Object.keys(json).length === 1;
}

function isFields(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

function isWhole(json: unknown): json is number {
  return Number.isSafeInteger(json);
}
