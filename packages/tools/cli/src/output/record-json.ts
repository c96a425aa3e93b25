import { utf8Decode, utf8Encode } from '@moldau/base';
import type { Message, ProducerRecord, RecordHeader } from '@moldau/client';
import { usageError } from '../cli-error.ts';

/** UTF-8 text as a string, other bytes as `{"base64": "..."}`. */
export type JsonBytes = string | { readonly base64: string } | null;

/** One line of `consume -o jsonl`, which `produce --input jsonl` can read. */
export interface JsonRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly timestamp: number;
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly headers: readonly JsonHeader[];
}

export interface JsonHeader {
  readonly name: string;
  readonly value: JsonBytes;
}

export function jsonRecord(message: Message): JsonRecord {
  const { topic, partition, offset, timestamp, key, value, headers } = message;
  return {
    topic,
    partition,
    offset,
    timestamp,
    key: jsonBytes(key),
    value: jsonBytes(value),
    headers: jsonHeaders(headers),
  };
}

export function jsonHeaders(headers: readonly RecordHeader[]): readonly JsonHeader[] {
  return headers.map(({ name, value }) => ({ name, value: jsonBytes(value) }));
}

/**
 * Reads the key, value, headers and timestamp of such a line. The topic, partition and offset are ignored: they are
 * where the record came from, not where it goes.
 *
 * @throws CliError
 */
export function recordOfJson(line: string): ProducerRecord & { readonly headers: readonly RecordHeader[] } {
  let parsed: unknown;
  try {
    parsed = JSON.parse(line);
  } catch (error) {
    throw usageError(
      `the line is not JSON: ${String(error)}`,
      'with --input jsonl each line must be one JSON object, as printed by consume -o jsonl',
    );
  }
  if (typeof parsed !== 'object' || parsed === null || !('value' in parsed)) {
    throw usageError('the line has no "value"', 'to delete a key, write null as the value');
  }
  const { value } = parsed;
  const headers = 'headers' in parsed ? parsed.headers : [];
  const timestamp = 'timestamp' in parsed ? parsed.timestamp : undefined;
  if (!Array.isArray(headers)) throw usageError('"headers" must be a list of {"name", "value"}');
  if (timestamp !== undefined && typeof timestamp !== 'number') throw usageError('"timestamp" must be a number of ms');
  return {
    key: bytesOf('key' in parsed ? parsed.key : null, 'key'),
    value: bytesOf(value, 'value'),
    headers: headers.map(headerOf),
    timestamp,
  };
}

export function jsonBytes(bytes: Uint8Array | null): JsonBytes {
  if (bytes === null) return null;
  try {
    return utf8Decode(bytes);
  } catch {
    return { base64: Buffer.from(bytes).toString('base64') };
  }
}

/** Text for people: bytes that are not UTF-8 as base64. */
export function textOfBytes(bytes: Uint8Array | null): string {
  const json = jsonBytes(bytes);
  return json === null ? '' : typeof json === 'string' ? json : json.base64;
}

function headerOf(header: unknown): RecordHeader {
  if (typeof header !== 'object' || header === null || !('name' in header) || typeof header.name !== 'string') {
    throw usageError('each header must have a "name" and a "value"');
  }
  return { name: header.name, value: bytesOf('value' in header ? header.value : null, `header ${header.name}`) };
}

function bytesOf(json: unknown, what: string): Uint8Array | null {
  if (json === null) return null;
  if (typeof json === 'string') return utf8Encode(json);
  if (typeof json === 'object' && 'base64' in json && typeof json.base64 === 'string') {
    return bytesOfBase64(json.base64, what);
  }
  throw usageError(`"${what}" must be text, {"base64": "..."} or null`);
}

/**
 * Accepts the standard and the URL alphabet, with or without padding. Node ignores other characters, so they are
 * checked here.
 */
function bytesOfBase64(text: string, what: string): Uint8Array {
  const bytes = Buffer.from(text, 'base64url');
  const plain = text.replace(/=+$/, '').replaceAll('+', '-').replaceAll('/', '_');
  if (bytes.toString('base64url') !== plain) throw usageError(`"${what}" is not base64`);
  return new Uint8Array(bytes);
}
