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

/** Only a number with a point or an exponent becomes a `number`, so that `1.0` differs from `1`. */
export const WRITTEN_NUMBERS: JsonNumbers<number | bigint> = {
  suspect: /\d/,
  read: (literal) => (/[.eE]/.test(literal) ? Number(literal) : BigInt(literal)),
};

/** Parses JSON. A byte order mark is ignored. @throws JsonError */
export function parseJsonValue(text: string, numbers: JsonNumbers<number | bigint> = NUMBERS): JsonValue {
  return parseJson(text.charCodeAt(0) === 0xfeff ? text.slice(1) : text, numbers);
}

/** Returns the compact text of a value. With `sorted`, equal values have equal texts. */
export function jsonText(
  value: JsonValue,
  order: 'given' | 'sorted' = 'given',
  scalarText: (value: string | number | boolean | null) => string = JSON.stringify,
): string {
  if (isList(value)) return `[${value.map((item) => jsonText(item, order, scalarText)).join(',')}]`;
  if (typeof value === 'bigint') return String(value);
  if (!isObject(value)) return scalarText(value);
  const names = order === 'sorted' ? Object.keys(value).sort() : Object.keys(value);
  return `{${names.map((name) => `${scalarText(name)}:${jsonText(value[name] ?? null, order, scalarText)}`).join(',')}}`;
}
