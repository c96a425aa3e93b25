import { printableLines, utf8Decode } from '@moldau/base';
import type { Message, RecordHeader } from '@moldau/client';
import { bigintJson } from './json.ts';

/** UTF-8 text as a string, other bytes as `{"base64": "..."}`. */
export type JsonBytes = string | { readonly base64: string } | null;

/** A record, with the version that it has given its key if it was read by that. */
export type ShownRecord = Message & { readonly version?: string };

/** One line of `consume -o jsonl`, which `produce --input jsonl` can read. */
export interface JsonRecord {
  readonly topic: string;
  readonly partition: number;
  /** A string only above 2^53. */
  readonly offset: number | string;
  readonly version?: string;
  readonly timestamp: number;
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly headers: readonly JsonHeader[];
}

export interface JsonHeader {
  readonly name: string;
  readonly value: JsonBytes;
}

export function jsonRecord(message: ShownRecord): JsonRecord {
  const { topic, partition, offset, version, timestamp, key, value, headers } = message;
  return {
    topic,
    partition,
    offset: bigintJson(offset),
    ...(version !== undefined && { version }),
    timestamp,
    key: jsonBytes(key),
    value: jsonBytes(value),
    headers: jsonHeaders(headers),
  };
}

/** Gives the same text as `toJson` for each record. That function's replacer takes several times as long. */
export function jsonLines(messages: readonly ShownRecord[]): string {
  let text = '';
  for (const message of messages) text += `${JSON.stringify(jsonRecord(message))}\n`;
  return printableLines(text);
}

export function jsonHeaders(headers: readonly RecordHeader[]): readonly JsonHeader[] {
  return headers.map(({ name, value }) => ({ name, value: jsonBytes(value) }));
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
