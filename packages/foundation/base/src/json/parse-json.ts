/**
 * The reader of JSON from outside: exact numbers, a limit of depth, and errors that name a place and quote nothing.
 * `JSON.parse` reads nearly every text. The parser below reads the rest: texts with long numbers, and invalid ones.
 */

import { setOwnProperty } from './own-property.ts';

/** Levels of lists and objects. Code that walks a value is recursive. */
export const JSON_DEPTH_MAX = 200;

/** A value of JSON whose numbers have the type `N`. */
export type Json<N> = null | boolean | string | N | readonly Json<N>[] | { readonly [name: string]: Json<N> };

/** How a caller wants its numbers. */
export interface JsonNumbers<N> {
  /** Matches at least every text with a number for which `read` differs from `Number`. */
  readonly suspect: RegExp;
  /** Returns the value of a number from its characters, or undefined if the number is too large. */
  readonly read: (literal: string) => N | undefined;
}

/** The text is not JSON, is too deep, or has too large a number. The message does not quote the text. */
export class JsonError extends Error {
  override readonly name = 'JsonError';
  /** `several`: another list or object follows the value. */
  readonly kind: 'syntax' | 'several' | 'depth' | 'number';
  /** Index of the character in the text. */
  readonly index: number;
  /** Its line and column, as text. */
  readonly place: string;
  /** The message without the place. */
  readonly problem: string;

  constructor(problem: string, kind: JsonError['kind'], text: string, index: number) {
    const place = lineAndColumn(text, index);
    super(`not valid JSON at ${place}: ${problem}`);
    this.place = place;
    this.problem = problem;
    this.kind = kind;
    this.index = index;
  }
}

/** Parses JSON. As with `JSON.parse`, the last of two equal names counts, and `__proto__` is a name. @throws JsonError */
export function parseJson<N>(text: string, numbers: JsonNumbers<N>): Json<N | number> {
  if (!numbers.suspect.test(text)) {
    try {
      const value: Json<number> = JSON.parse(text);
      if (text.length <= 2 * JSON_DEPTH_MAX || isShallow(value)) return value;
    } catch (error) {
      // The message of `JSON.parse` quotes the text, which may have a secret, and often lacks the place.
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return new Parser(text, numbers).document();
}

const DOUBLES: JsonNumbers<number> = { suspect: /^(?!)/, read: Number };

/** Like {@link parseJson}, with the numbers of `JSON.parse`. @throws JsonError */
export function parsePlainJson(text: string): Json<number> {
  return parseJson(text, DOUBLES);
}

/** Returns the place of an index in a text, such as `line 2, column 10`. */
export function lineAndColumn(text: string, index: number): string {
  const lines = text.slice(0, index).split(/\r\n|\r|\n/);
  return `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
}

/** Whether a value has at most {@link JSON_DEPTH_MAX} levels. */
export function isShallow(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return true;
  const parts = Array.isArray(value) ? value : Object.values(value);
  return depth < JSON_DEPTH_MAX && parts.every((part) => isShallow(part, depth + 1));
}

const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const WORDS = [
  ['true', true],
  ['false', false],
  ['null', null],
] as const;

class Parser<N> {
  readonly #text: string;
  readonly #numbers: JsonNumbers<N>;
  #at = 0;

  constructor(text: string, numbers: JsonNumbers<N>) {
    this.#text = text;
    this.#numbers = numbers;
  }

  document(): Json<N> {
    const value = this.#value(0);
    const next = this.#next();
    if (next === '{' || next === '[') throw this.#error('a second value begins', 'several');
    if (next !== '') throw this.#error('expected the end of the text');
    return value;
  }

  #value(depth: number): Json<N> {
    const first = this.#next();
    if (first === '"') return this.#string();
    if (first === '[') {
      const list: Json<N>[] = [];
      this.#each(']', depth, () => list.push(this.#value(depth + 1)));
      return list;
    }
    if (first === '{') {
      const object: Record<string, Json<N>> = {};
      this.#each('}', depth, () => {
        if (this.#next() !== '"') throw this.#error('expected a name in double quotes');
        const name = this.#string();
        if (!this.#takes(':')) throw this.#error('expected a colon');
        setOwnProperty(object, name, this.#value(depth + 1));
      });
      return object;
    }
    if (first === '-' || (first >= '0' && first <= '9')) return this.#number();
    const word = WORDS.find(([text]) => this.#text.startsWith(text, this.#at));
    if (word === undefined) throw this.#error('expected a value');
    this.#at += word[0].length;
    return word[1];
  }

  #each(closing: string, depth: number, read: () => void): void {
    if (depth >= JSON_DEPTH_MAX) throw this.#error(`it has more than ${JSON_DEPTH_MAX} levels`, 'depth');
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

  #number(): N {
    NUMBER.lastIndex = this.#at;
    if (!NUMBER.test(this.#text)) throw this.#error('expected a value');
    const end = NUMBER.lastIndex;
    const value = this.#numbers.read(this.#text.slice(this.#at, end));
    if (value === undefined) throw this.#error('the number is too large', 'number');
    this.#at = end;
    return value;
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

  #error(problem: string, kind: JsonError['kind'] = 'syntax'): JsonError {
    const why = /^(\/[/*]|#)/.test(this.#text.slice(this.#at, this.#at + 2)) ? 'JSON has no comments' : problem;
    return new JsonError(why, kind, this.#text, this.#at);
  }
}
