/**
 * JSON text that keeps every digit of whole numbers. `JSON.parse` rounds them, and shows a reviver their text only from
 * Node 21 on. So a scan replaces each number with its place in a list, and the reviver looks it up.
 */

import { NUMBER_LENGTH_MAX } from '@moldau/base';
import { DataError } from '../sdk/errors.ts';
import type { Value } from './schema.ts';
import { checkDepth, wholeNumber } from './value.ts';

const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/;
/** A double holds any shorter number that has no exponent. */
const SUSPECT_NUMBER = /^.{16}|[eE]/;

export type Json<N> = null | boolean | string | N | readonly Json<N>[] | { readonly [name: string]: Json<N> };

/** Parses JSON text. A whole number that is no safe integer becomes a bigint. Throws `DataError`. */
export function parseJson(text: string): Value {
  return parseJsonWith(text, numberOf);
}

/** Parses JSON text. `exact` makes the value of each number whose digits a double may not hold. */
export function parseJsonWith<N>(text: string, exact: (literal: string) => N): Json<N | number> {
  const spans = numberSpans(text);
  if (!spans.some(([start, end]) => SUSPECT_NUMBER.test(text.slice(start, end)))) return parse(text);
  return parseSpans(text, spans, (literal) => (SUSPECT_NUMBER.test(literal) ? exact(literal) : Number(literal)));
}

/** Returns the value of a number in JSON. */
export function numberOf(literal: string): number | bigint {
  // Some programs write every number with a point.
  const [, whole] = /^(-?\d+)(?:\.0+)?$/.exec(literal) ?? [];
  if (whole !== undefined) return wholeNumber(BigInt(whole));
  const number = Number(literal);
  if (!Number.isFinite(number)) throw new DataError('A number in the JSON text is too large for 64 bits.');
  return number;
}

type Span = readonly [start: number, end: number];

/** Finds the numbers outside of strings, and checks the depth on its way. */
function numberSpans(text: string): Span[] {
  const spans: Span[] = [];
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === '"') at = closingQuote(text, at);
    else if (char === '[' || char === '{') checkDepth(depth++);
    else if (char === ']' || char === '}') depth--;
    else if (char === '-' || (char >= '0' && char <= '9')) {
      const start = at;
      while (at + 1 < text.length && '0123456789+-.eE'.includes(text.charAt(at + 1))) at++;
      spans.push([start, at + 1]);
    }
  }
  return spans;
}

function closingQuote(text: string, opening: number): number {
  let at = opening + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at;
}

function parseSpans<N>(text: string, spans: readonly Span[], number: (literal: string) => N): Json<N> {
  const numbers: N[] = [];
  let numbered = '';
  let done = 0;
  for (const [start, end] of spans) {
    if (end - start > NUMBER_LENGTH_MAX) throw new DataError(`A number has more than ${NUMBER_LENGTH_MAX} characters.`);
    const literal = text.slice(start, end);
    if (!NUMBER.test(literal)) throw notJson();
    numbered += `${text.slice(done, start)}${numbers.length}`;
    numbers.push(number(literal));
    done = end;
  }
  return parse(numbered + text.slice(done), (_name, value) => (typeof value === 'number' ? numbers[value] : value));
}

function parse<T>(text: string, reviver?: (name: string, value: unknown) => unknown): T {
  try {
    return JSON.parse(text, reviver);
  } catch (error) {
    throw error instanceof SyntaxError ? notJson() : error;
  }
}

/** The message of `JSON.parse` quotes the text, which logs and the status of a task must not show. */
function notJson(): DataError {
  return new DataError('The text is not valid JSON.');
}
