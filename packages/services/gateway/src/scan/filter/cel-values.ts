import { HttpError, parseJson } from '@moldau/http';
import { type Content, isDocument, plainTextOf } from '../../decode/content.ts';
import { HIDDEN_TEXT } from '../../decode/mask-json.ts';
import { FilterFailure } from './filter-record.ts';

/** Returns a key or value for CEL: a map or list for JSON and for data with a schema, otherwise a string or bytes. */
export function celValue(content: Content | null): unknown {
  if (content?.kind === 'schema') return parseForCel(content.json);
  if (content?.kind === 'bytes' && content.error !== undefined) return new Uint8Array(content.bytes);
  const plain = celText(content);
  if (typeof plain !== 'string' || !isDocument(plain)) return plain;
  try {
    return parseForCel(plain.trimStart());
  } catch (error) {
    if (error instanceof SyntaxError) return plain;
    throw error;
  }
}

/** Returns a string, or bytes if they are not text. CEL knows the class Uint8Array. */
export function celText(content: Content | null): string | Uint8Array | null {
  if (content === null) return null;
  return content.kind === 'hidden' ? HIDDEN_TEXT : (plainTextOf(content.bytes) ?? new Uint8Array(content.bytes));
}

/** Parses JSON, with `JSON.parse` where that is exact: it is much faster than the exact parser. @throws SyntaxError */
function parseForCel(json: string): unknown {
  const state = { isRounded: false };
  const value = convertForCel(JSON.parse(json), state, 0);
  if (!state.isRounded) return value;
  try {
    return convertForCel(parseJson(json), state, 0);
  } catch (error) {
    throw error instanceof HttpError ? new FilterFailure(error.message) : error;
  }
}

const DEPTH_MAX = 200;

/** Changes a value in place. Whole numbers become the ints of CEL. */
function convertForCel(value: unknown, state: { isRounded: boolean }, depth: number): unknown {
  if (typeof value === 'number') {
    if (Number.isSafeInteger(value)) return BigInt(value);
    state.isRounded ||= Number.isInteger(value);
    return value;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (depth > DEPTH_MAX) throw new FilterFailure(`the JSON has more than ${DEPTH_MAX} levels`);
  if (Array.isArray(value)) return value.map((each) => convertForCel(each, state, depth + 1));
  const members = value as Record<string, unknown>;
  for (const name in members) {
    const member = members[name];
    if (typeof member !== 'string') members[name] = convertForCel(member, state, depth + 1);
  }
  // The library reads `constructor` to learn the type of a value.
  return Object.hasOwn(members, 'constructor') ? new Map(Object.entries(members)) : members;
}
