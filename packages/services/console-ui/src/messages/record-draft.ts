/** Converts a new record between the form and the request to the API. */
import { indentJson } from '@moldau/base';
import type { DecodedPart, DecodedRecord } from '@moldau/gateway';
import { parseJson } from '../api/json.ts';
import { encoded } from '../state/address.ts';
import { wholeOf } from '../text/form-values.ts';
import { fromBase64, textOf, toBase64 } from './bytes.ts';

export interface PartDraft {
  readonly format: 'none' | 'text' | 'json' | 'schema' | 'hex' | 'base64';
  readonly text: string;
  readonly subject: string;
  /** The name of the Protobuf message; empty for the schema's first. */
  readonly message: string;
}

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

export function samplePath(subject: string): string {
  return encoded`/subjects/${subject}/sample`;
}

/**
 * Returns the form's values for a new record. If the topic has a schema, the record's value is a sample of that schema.
 */
export function newDraft(topic: string, sample?: string): RecordDraft {
  const part = (name: string, format: PartDraft['format'], text = ''): PartDraft => ({
    format,
    text,
    subject: `${topic}-${name}`,
    message: '',
  });
  const value = sample === undefined ? part('value', 'text') : part('value', 'schema', indentJson(sample));
  return { key: part('key', 'none'), value, headers: [], partition: '' };
}

/** Returns the form's values that produce the same bytes as an existing record, which was loaded in base64. */
export function draftOf(record: DecodedRecord): RecordDraft {
  const empty = newDraft(record.topic_name);
  return {
    key: { ...empty.key, ...exactly(record.key) },
    value: { ...empty.value, ...exactly(record.value) },
    headers: record.headers.map(({ name, value }, id) => ({ id, name, ...exactly(value, { isOneLine: true }) })),
    partition: String(record.partition_id),
  };
}

/**
 * Returns the form's values for a key, a value or a header. The bytes stay in base64 if a text field would change their
 * line ends, or hide their control characters.
 */
function exactly(part: DecodedPart | null, { isOneLine = false } = {}): Pick<HeaderDraft, 'format' | 'text'> {
  if (part === null) return { format: 'none', text: '' };
  const text = textOf(fromBase64(String(part.data)));
  const isPlain = !/(?![\t\n])[\p{Cc}\p{Cf}\ufffd]/u.test(text) && !(isOneLine && text.includes('\n'));
  return isPlain ? { format: 'text', text } : { format: 'base64', text: String(part.data) };
}

/** Returns the body of the request. @throws Error that names the field */
export function requestOf({ key, value, headers, partition }: RecordDraft): object {
  return {
    key: dataOf('Key', key),
    value: dataOf('Value', value),
    headers: headers.map(({ name, format, text }) => ({
      name,
      value: format === 'none' ? null : format === 'text' ? toBase64(new TextEncoder().encode(text)) : text.trim(),
    })),
    partition_id: partition === '' ? null : wholeOf('Partition', partition),
  };
}

function dataOf(label: string, { format, text, subject, message }: PartDraft): object | null {
  switch (format) {
    case 'none':
      return null;
    case 'text':
      return { type: 'STRING', data: text };
    case 'json':
      jsonOf(label, text);
      return { type: 'STRING', data: text };
    case 'schema': {
      const data = jsonOf(label, text);
      if (data === null)
        throw new Error(`${label}: null cannot be written with a schema. Choose the format No key or Tombstone.`);
      return { subject, message: message || null, data };
    }
    case 'hex':
    case 'base64':
      return { type: format === 'hex' ? 'HEX' : 'BINARY', data: text.replace(/\s/g, '') };
  }
}

function jsonOf(label: string, text: string): unknown {
  try {
    return parseJson(text);
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    throw new Error(`${label}: correct the JSON, or choose the format Text. ${cause.message}`, { cause });
  }
}
