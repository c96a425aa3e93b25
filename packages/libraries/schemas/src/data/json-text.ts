/** JSON text that keeps every digit of whole numbers. */

import { type JsonNumbers, NUMBER_LENGTH_MAX, parseJson } from '@moldau/base';
import { isList, isObject, type JsonValue, toSafeNumber } from './json-value.ts';

const NUMBERS: JsonNumbers<number | bigint> = {
  suspect: /\d{16}|\d[eE]\+?\d{3}/,
  read: (literal) => {
    if (literal.length > NUMBER_LENGTH_MAX) return undefined;
    if (literal.length > 15 && /^-?\d+$/.test(literal)) return toSafeNumber(BigInt(literal));
    const number = Number(literal);
    return Number.isFinite(number) ? number : undefined;
  },
};

/** Parses JSON. A byte order mark is ignored. @throws JsonError */
export function parseJsonValue(text: string): JsonValue {
  return parseJson(text.charCodeAt(0) === 0xfeff ? text.slice(1) : text, NUMBERS);
}

/** Returns the compact text of a value. With `sorted`, equal values have equal texts. */
export function jsonText(value: JsonValue, order: 'given' | 'sorted' = 'given'): string {
  if (isList(value)) return `[${value.map((item) => jsonText(item, order)).join(',')}]`;
  if (typeof value === 'bigint') return String(value);
  if (!isObject(value)) return JSON.stringify(value);
  const names = order === 'sorted' ? Object.keys(value).sort() : Object.keys(value);
  return `{${names.map((name) => `${JSON.stringify(name)}:${jsonText(value[name] ?? null, order)}`).join(',')}}`;
}
