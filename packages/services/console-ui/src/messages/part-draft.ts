/** The key or the value of a new record in the form, and its conversion between formats. */
import { indentJson } from '@moldau/base';
import type { DecodedPart } from '@moldau/gateway';
import { fromBase64, hexOf, plainTextOf, toBase64 } from './bytes.ts';

type PartFormat = 'none' | 'text' | 'json' | 'schema' | 'hex' | 'base64';

/** What was last typed or loaded. Other formats are derived from it, so that a switch there and back loses nothing. */
interface Source {
  readonly format: PartFormat;
  readonly text: string;
  /** In base64, the bytes that a text by schema was decoded from. */
  readonly bytes?: string;
}

export interface PartDraft {
  readonly format: PartFormat;
  readonly source: Source;
  /** Empty for the schema of `schemaId`. */
  readonly subject: string;
  /** The schema of the record that is sent again. */
  readonly schemaId?: number;
  /** The name of the Protobuf message; empty for the schema's first. */
  readonly message: string;
}

/** Returns the text of a part in its format; undefined if its content has no text in that format. */
export function textIn({ format, source }: Pick<PartDraft, 'format' | 'source'>): string | undefined {
  const isBinary = (each: PartFormat): boolean => each === 'hex' || each === 'base64';
  if (source.text === '' || format === source.format || !(isBinary(format) || isBinary(source.format)))
    return source.text;
  if (source.format === 'schema' && source.bytes === undefined) return undefined;
  const bytes = bytesOf(source);
  // A text that is no hex or base64 was typed under the wrong format.
  if (bytes === undefined) return source.text;
  return format === 'hex' ? hexOf(bytes, ' ') : format === 'base64' ? toBase64(bytes) : plainTextOf(bytes);
}

function bytesOf({ format, text, bytes }: Source): Uint8Array | undefined {
  if (bytes !== undefined) return fromBase64(bytes);
  const digits = text.replace(/\s/g, '');
  if (format === 'hex')
    return digits.length % 2 === 0 && /^[\da-f]*$/i.test(digits)
      ? Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
      : undefined;
  if (format === 'base64')
    return digits.length % 4 === 0 && /^[a-z\d+/]*={0,2}$/i.test(digits) ? fromBase64(digits) : undefined;
  return new TextEncoder().encode(text);
}

/** Returns the form's values for a part of a record, given in base64 and decoded. Unchanged, they have its bytes. */
export function partOf(raw: DecodedPart | null, decoded: DecodedPart | null): Partial<PartDraft> {
  if (raw === null) return { format: 'none' };
  const bytes = String(raw.data);
  // A schema that a header names leaves no frame in the bytes, and the gateway would add one.
  if (decoded?.schema_id !== undefined && fromBase64(bytes)[0] === 0) {
    const source = { format: 'schema', text: indentJson(String(decoded.data)), bytes } as const;
    return { format: 'schema', source, subject: '', schemaId: decoded.schema_id, message: decoded.message ?? '' };
  }
  const text = plainTextOf(fromBase64(bytes));
  const source =
    text === undefined ? ({ format: 'base64', text: bytes } as const) : ({ format: 'text', text } as const);
  return { format: source.format, source };
}

/** Returns the JSON text of a part in the request, and its parameters. @throws Error that names the field */
export function encodedPart(
  label: 'Key' | 'Value',
  draft: PartDraft,
): { readonly json: string; readonly query: Readonly<Record<string, string | number | undefined>> } {
  const { format, source, subject, schemaId, message } = draft;
  const part = label.toLowerCase();
  const inFormat = (name: string, data: string) => ({
    json: JSON.stringify(data),
    query: { [`${part}_format`]: name },
  });
  if (format === 'none') return { json: 'null', query: {} };
  const text = textIn(draft);
  if (text === undefined) throw new Error(`${label}: type it in this format, or choose the format that it had.`);
  if (format === 'hex' || format === 'base64') return inFormat(format, text.replace(/\s/g, ''));
  if (format !== 'text') checkJson(label, text);
  if (format !== 'schema') return inFormat('text', text);
  if (subject === '' && source.bytes !== undefined) return inFormat('base64', source.bytes);
  if (subject === '' && schemaId === undefined) throw new Error(`Subject of the ${part}: choose one.`);
  if (text.trim() === 'null')
    throw new Error(`${label}: null cannot be written with a schema. Choose the format No key or Tombstone.`);
  const schema = subject === '' ? { [`${part}_schema_id`]: schemaId } : { [`${part}_subject`]: subject };
  // The text goes into the request as it was typed, because a parser would round its numbers.
  return { json: text, query: { ...schema, [`${part}_message`]: message } };
}

function checkJson(label: string, text: string): void {
  try {
    JSON.parse(text);
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    throw new Error(`${label}: correct the JSON, or choose the format Text. ${cause.message}`, { cause });
  }
}
