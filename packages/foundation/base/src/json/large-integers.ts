/**
 * The reader of the JSON in records. Other languages write 64-bit ids as numbers, and `JSON.parse` rounds those beyond
 * 2^53, so that two ids become one. Only a text with such a number is read by the slower parser.
 */

import { isSameDecimal, NUMBER_LENGTH_MAX } from '../decimal.ts';
import { type Json, JsonError, parseJson } from './parse-json.ts';

/** The value of a JSON text. A float may be rounded, and an integer is not. */
export interface JsonReadings {
  /** With numbers, if they would be written with the same digits again. Otherwise the place of one that would not. */
  readonly withNumbers: Json<number> | JsonError;
  /** Reads the text again, with a bigint for each integer beyond 2^53. Undefined if the text has no large number. */
  readonly readWithBigints?: () => Json<number | bigint> | JsonError;
}

/** @throws JsonError if the text is not JSON */
export function parseJsonReadings(text: string): JsonReadings {
  try {
    const value: Json<number> = JSON.parse(text);
    if (!hasLargeNumber(value)) return { withNumbers: value };
  } catch (error) {
    // Its message quotes the text. The parser below names the place instead.
    if (!(error instanceof SyntaxError)) throw error;
  }
  return {
    withNumbers: parseLarge(text, (literal, double) => (isSameDecimal(literal, String(double)) ? double : undefined)),
    readWithBigints: () =>
      parseLarge(text, (literal) => {
        const whole = /^(-?\d+)(?:\.0+)?$/.exec(literal)?.[1];
        return whole === undefined ? undefined : BigInt(whole);
      }),
  };
}

function parseLarge<N>(
  text: string,
  readLarge: (literal: string, double: number) => N | undefined,
): Json<N | number> | JsonError {
  const read = (literal: string): N | number | undefined => {
    const double = Number(literal);
    if (!isLarge(double)) return double;
    if (!Number.isFinite(double) || literal.length > NUMBER_LENGTH_MAX) return undefined;
    // A number with an exponent is a float.
    return /e/i.test(literal) ? double : readLarge(literal, double);
  };
  try {
    return parseJson(text, { suspect: /^/, read });
  } catch (error) {
    if (error instanceof JsonError && error.kind === 'number') return error;
    throw error;
  }
}

function isLarge(double: number): boolean {
  return Math.abs(double) > Number.MAX_SAFE_INTEGER;
}

function hasLargeNumber(value: Json<number> | undefined): boolean {
  if (typeof value === 'number') return isLarge(value);
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.some(hasLargeNumber);
  for (const name in value) if (hasLargeNumber((value as Readonly<Record<string, Json<number>>>)[name])) return true;
  return false;
}
