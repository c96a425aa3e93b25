/** Converts a new record between the form and the request to the API. */
import { indentJson } from '@moldau/base';
import type { DecodedPart, DecodedRecord } from '@moldau/gateway';
import { encoded, queryOf } from '../state/address.ts';
import { wholeOf } from '../text/form-values.ts';
import { fromBase64, plainTextOf } from './bytes.ts';
import { encodedPart, type PartDraft, partOf } from './part-draft.ts';

export interface HeaderDraft {
  /** Identifies the header's line in the form. */
  readonly id: number;
  readonly name: string;
  readonly format: 'none' | 'text' | 'base64';
  readonly text: string;
}

export interface RecordDraft {
  readonly key: PartDraft;
  readonly value: PartDraft;
  readonly headers: readonly HeaderDraft[];
  /** The partition; empty to choose it by the key. */
  readonly partition: string;
}

export interface ProduceRequest {
  readonly path: string;
  /** The body. */
  readonly text: string;
}

export function samplePath(subject: string): string {
  return encoded`/subjects/${subject}/sample`;
}

/**
 * Returns the form's values for a new record.
 * @param sample of the topic's schema; empty if the topic may have one, and undefined if it has none
 */
export function newDraft(topic: string, sample?: string): RecordDraft {
  const part = (name: string, format: PartDraft['format'], text = ''): PartDraft => ({
    format,
    source: { format, text },
    subject: `${topic}-${name}`,
    message: '',
  });
  const value = sample === undefined ? part('value', 'text') : part('value', 'schema', sample && indentJson(sample));
  return { key: part('key', 'none'), value, headers: [], partition: '' };
}

/** Returns the form's values that produce the same bytes as an existing record, given in base64 and decoded. */
export function draftOf(raw: DecodedRecord, decoded: DecodedRecord): RecordDraft {
  const empty = newDraft(raw.topic_name);
  return {
    key: { ...empty.key, ...partOf(raw.key, decoded.key) },
    value: { ...empty.value, ...partOf(raw.value, decoded.value) },
    headers: raw.headers.map(({ name, value }, id) => ({ id, name, ...headerValueOf(value) })),
    partition: String(raw.partition_id),
  };
}

function headerValueOf(raw: DecodedPart | null): Pick<HeaderDraft, 'format' | 'text'> {
  if (raw === null) return { format: 'none', text: '' };
  const text = plainTextOf(fromBase64(String(raw.data)));
  return text === undefined || text.includes('\n')
    ? { format: 'base64', text: String(raw.data) }
    : { format: 'text', text };
}

/** @throws Error that names the field */
export function requestOf(topic: string, draft: RecordDraft): ProduceRequest {
  const [key, value] = [encodedPart('Key', draft.key), encodedPart('Value', draft.value)];
  const partition_id = draft.partition === '' ? undefined : wholeOf('Partition', draft.partition);
  const headers = draft.headers.map(({ name, format, text }) => ({
    name,
    value: format === 'none' ? null : format === 'text' ? text : { base64: text.trim() },
  }));
  return {
    path: encoded`/topics/${topic}/records` + queryOf({ ...key.query, ...value.query, partition_id }),
    text: `{"key":${key.json},"value":${value.json},"headers":${JSON.stringify(headers)}}`,
  };
}
