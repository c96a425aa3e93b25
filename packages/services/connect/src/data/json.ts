/** JSON text that keeps every digit of numbers. */

import { JSON_DEPTH_MAX, type Json, JsonError, NUMBER_LENGTH_MAX, parseJson as parseExactly } from '@moldau/base';
import { DataError } from './data-error.ts';
import { exactNumber, isWrittenAs } from './exact-number.ts';
import type { Value } from './schema.ts';
import { wholeNumber } from './value.ts';

/** A double holds any shorter number that has no exponent. */
const SUSPECT_NUMBER = /^.{16}|[eE]/;
/** A text that may have such a number. */
const SUSPECT_TEXT = /(?:^|[:,[\s])(?:[-\d.]{16}|[-\d.]{1,15}[eE])/;

/** Parses JSON text. A whole number that is no safe integer becomes a bigint. Throws `DataError`. */
export function parseJson(text: string): Value {
  return parseJsonWith(text, numberOf);
}

/** Like `parseJson`, but a number that a double would change becomes an `ExactNumber`. */
export function parseExactJson(text: string): Value {
  return parseJsonWith(text, exactNumberOf);
}

/** Returns the value of a number in JSON, with all its digits. */
export function exactNumberOf(literal: string): Value {
  const number = numberOf(literal);
  return typeof number === 'bigint' || isWrittenAs(number, literal) ? number : exactNumber(literal);
}

/** Parses JSON text. `exact` makes the value of each number whose digits a double may not hold. */
export function parseJsonWith<N>(text: string, exact: (literal: string) => N): Json<N | number> {
  const read = (literal: string): N | number | undefined => {
    if (literal.length > NUMBER_LENGTH_MAX) return undefined;
    return SUSPECT_NUMBER.test(literal) ? exact(literal) : Number(literal);
  };
  try {
    return parseExactly(text, { suspect: SUSPECT_TEXT, read });
  } catch (error) {
    throw error instanceof JsonError ? new DataError(PROBLEMS[error.kind]) : error;
  }
}

const PROBLEMS: Readonly<Record<JsonError['kind'], string>> = {
  syntax: 'The text is not valid JSON.',
  several: 'The text is not valid JSON: it has several values.',
  depth: `The data has more than ${JSON_DEPTH_MAX} levels.`,
  number: `A number has more than ${NUMBER_LENGTH_MAX} characters.`,
};

function numberOf(literal: string): number | bigint {
  // Some programs write every number with a point.
  const [, whole] = /^(-?\d+)(?:\.0+)?$/.exec(literal) ?? [];
  if (whole !== undefined) return wholeNumber(BigInt(whole));
  const number = Number(literal);
  if (!Number.isFinite(number)) throw new DataError('A number in the JSON text is too large for 64 bits.');
  return number;
}
