/** JSON text that keeps every digit of whole numbers, and errors with a line and a column. */

import { NUMBER_LENGTH_MAX } from '@moldau/base';
import { DEPTH_MAX } from '../limits.ts';
import { isList, isObject, type JsonValue, narrowed, put } from './json-value.ts';

/** The text is not JSON. The message does not quote it. */
export class JsonTextError extends Error {
  override readonly name = 'JsonTextError';
}

/** Text with a number that a double may not hold. It may also be within a string. */
const SUSPECT = /\d{16}|\d[eE]\+?\d{3}/;
const NUMBER = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;
const WORDS = [
  ['true', true],
  ['false', false],
  ['null', null],
] as const;

/** Parses JSON. A byte order mark is ignored. @throws JsonTextError */
export function parseJson(marked: string): JsonValue {
  const text = marked.charCodeAt(0) === 0xfeff ? marked.slice(1) : marked;
  if (!SUSPECT.test(text)) {
    try {
      const value: JsonValue = JSON.parse(text);
      if (text.length <= 2 * DEPTH_MAX || isShallow(value, 0)) return value;
    } catch (error) {
      // The parser below finds the place.
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return new Parser(text).document();
}

/** Returns the compact text of a value. With `sorted`, equal values have equal texts. */
export function jsonText(value: JsonValue, order: 'given' | 'sorted' = 'given'): string {
  if (isList(value)) return `[${value.map((item) => jsonText(item, order)).join(',')}]`;
  if (typeof value === 'bigint') return String(value);
  if (!isObject(value)) return JSON.stringify(value);
  const names = order === 'sorted' ? Object.keys(value).sort() : Object.keys(value);
  return `{${names.map((name) => `${JSON.stringify(name)}:${jsonText(value[name] ?? null, order)}`).join(',')}}`;
}

/** Returns the line and the column of a place in a text. */
export function placeIn(text: string, at: number): string {
  const lines = text.slice(0, at).split(/\r\n|\r|\n/);
  return `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
}

function isShallow(value: JsonValue, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return (
    depth < DEPTH_MAX && (isList(value) ? value : Object.values(value)).every((part) => isShallow(part, depth + 1))
  );
}

class Parser {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): JsonValue {
    const value = this.#value(0);
    if (this.#next() !== '') throw this.#error('expected the end of the text');
    return value;
  }

  #value(depth: number): JsonValue {
    const first = this.#next();
    if (first === '"') return this.#string();
    if (first === '[') {
      const list: JsonValue[] = [];
      this.#each(']', depth, () => list.push(this.#value(depth + 1)));
      return list;
    }
    if (first === '{') {
      const object: Record<string, JsonValue> = {};
      this.#each('}', depth, () => {
        if (this.#next() !== '"') throw this.#error('expected a name in double quotes');
        const name = this.#string();
        if (!this.#takes(':')) throw this.#error('expected a colon');
        put(object, name, this.#value(depth + 1));
      });
      return object;
    }
    const word = WORDS.find(([text]) => this.#text.startsWith(text, this.#at));
    if (word === undefined) return this.#number();
    this.#at += word[0].length;
    return word[1];
  }

  #each(closing: string, depth: number, read: () => void): void {
    if (depth >= DEPTH_MAX) throw this.#error(`it has more than ${DEPTH_MAX} levels`);
    this.#at++;
    if (this.#takes(closing)) return;
    do read();
    while (this.#takes(','));
    if (!this.#takes(closing)) throw this.#error(`expected a comma or ${closing}`);
  }

  #string(): string {
    const text = this.#text;
    let end = this.#at + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
    try {
      const value: string = JSON.parse(text.slice(this.#at, end + 1));
      this.#at = end + 1;
      return value;
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw this.#error('the string has no end, a control character or an invalid escape');
    }
  }

  #number(): number | bigint {
    NUMBER.lastIndex = this.#at;
    const [literal, places, exponent] = NUMBER.exec(this.#text) ?? [];
    if (literal === undefined) throw this.#error('expected a value');
    const isLong = literal.length > 15 && places === undefined && exponent === undefined;
    if (literal.length > NUMBER_LENGTH_MAX || (!isLong && !Number.isFinite(Number(literal))))
      throw this.#error('the number is too large');
    this.#at += literal.length;
    return isLong ? narrowed(BigInt(literal)) : Number(literal);
  }

  #takes(character: string): boolean {
    if (this.#next() !== character) return false;
    this.#at++;
    return true;
  }

  #next(): string {
    for (; ; this.#at++) {
      const character = this.#text.charAt(this.#at);
      if (character !== ' ' && character !== '\n' && character !== '\r' && character !== '\t') return character;
    }
  }

  #error(problem: string): JsonTextError {
    return new JsonTextError(`not valid JSON at ${placeIn(this.#text, this.#at)}: ${problem}`);
  }
}
