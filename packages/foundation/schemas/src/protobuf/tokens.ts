import { concatBytes, lineAndColumn, quoted, utf8Encode } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import { NAME_LENGTH_MAX } from '../limits.ts';

const SPACE = /[\s\ufeff]+|\/\/[^\r\n]*/y;
/** A name, a number, or one other character. Confluent's parser allows packages such as `my-app.2026`. */
const TOKEN = /[A-Za-z_][\w-]*(?:\.\d[\w-]*){0,32}|0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?f?|./suy;
const ESCAPE = /\\(?:([0-7]{1,3})|[xX]([\da-fA-F]{1,2})|u([\da-fA-F]{4})|U(000[\da-fA-F]{5}|0010[\da-fA-F]{4})|(.))/gs;
const LETTERS: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** The tokens of a .proto file, with one of lookahead. */
export class Tokens {
  /** The next token. A string has its quotes. It is empty at the end. */
  next = '';
  readonly #text: string;
  #start = 0;

  constructor(text: string) {
    this.#text = text;
    this.take();
  }

  take(): string {
    const taken = this.next;
    this.#start += taken.length;
    this.#skipSpace();
    TOKEN.lastIndex = this.#start;
    this.next = TOKEN.exec(this.#text)?.[0] ?? '';
    if (this.next === '"' || this.next === "'") this.next = this.#quoted(this.next);
    else if (this.next.length > NAME_LENGTH_MAX)
      throw this.error(`A word has more than ${NAME_LENGTH_MAX} characters.`);
    return taken;
  }

  /** Takes the next token if it is this one. */
  takes(token: string): boolean {
    if (this.next !== token) return false;
    this.take();
    return true;
  }

  expect(token: string): void {
    if (!this.takes(token)) throw this.unexpected(`"${token}"`);
  }

  name(): string {
    if (!/^[A-Za-z_]/.test(this.next)) throw this.unexpected('a name');
    return this.take();
  }

  /** Takes a name with dots, which can also begin with one. */
  dottedName(): string {
    let name = (this.takes('.') ? '.' : '') + this.name();
    while (this.takes('.')) {
      name += `.${this.name()}`;
      if (name.length > NAME_LENGTH_MAX) throw this.error(`A name has more than ${NAME_LENGTH_MAX} characters.`);
    }
    return name;
  }

  integer(): number {
    const sign = this.takes('-') ? -1 : 1;
    const value = integerLiteral(this.next);
    if (value === undefined) throw this.unexpected('a whole number');
    this.take();
    return sign * Number(value) + 0;
  }

  get isAtString(): boolean {
    return /^["']/.test(this.next);
  }

  /** Takes strings that follow one another, and returns their bytes. */
  string(): Uint8Array {
    if (!this.isAtString) throw this.unexpected('a string');
    const parts: Uint8Array[] = [];
    while (this.isAtString) parts.push(unescaped(this.take().slice(1, -1)));
    return concatBytes(parts);
  }

  unexpected(expected: string): SchemaError {
    return this.error(
      `Expected ${expected}, but found ${this.next === '' ? 'the end of the text' : quoted(this.next)}.`,
    );
  }

  error(problem: string): SchemaError {
    return new SchemaError(`At ${lineAndColumn(this.#text, this.#start)}: ${problem}`);
  }

  #skipSpace(): void {
    for (;;) {
      SPACE.lastIndex = this.#start;
      if (SPACE.test(this.#text)) this.#start = SPACE.lastIndex;
      else if (this.#text.startsWith('/*', this.#start)) {
        const end = this.#text.indexOf('*/', this.#start + 2);
        if (end < 0) throw this.error('The comment has no end.');
        this.#start = end + 2;
      } else return;
    }
  }

  #quoted(quote: string): string {
    const text = this.#text;
    for (let at = this.#start + 1; at < text.length && text[at] !== '\n'; at += text[at] === '\\' ? 2 : 1) {
      if (text[at] === quote) return text.slice(this.#start, at + 1);
    }
    throw this.error('The string has no end in its line.');
  }
}

/** Returns the value of a decimal, octal or hexadecimal number without a sign. */
export function integerLiteral(text: string): bigint | undefined {
  if (/^0[0-7]+$/.test(text)) return BigInt(`0o${text}`);
  return /^(0|[1-9]\d*|0[xX][\da-fA-F]+)$/.test(text) ? BigInt(text) : undefined;
}

/** Returns the bytes of a string with the escapes of C. */
export function unescaped(text: string): Uint8Array {
  const parts: Uint8Array[] = [];
  let done = 0;
  for (const { 0: found, 1: octal, 2: hex, 3: short, 4: long, 5: letter = '', index } of text.matchAll(ESCAPE)) {
    parts.push(utf8Encode(text.slice(done, index)));
    const code = short ?? long;
    if (octal !== undefined) parts.push(Uint8Array.of(Number.parseInt(octal, 8)));
    else if (hex !== undefined) parts.push(Uint8Array.of(Number.parseInt(hex, 16)));
    else if (code !== undefined) parts.push(utf8Encode(String.fromCodePoint(Number.parseInt(code, 16))));
    else parts.push(utf8Encode(LETTERS[letter] ?? letter));
    done = index + found.length;
  }
  return concatBytes([...parts, utf8Encode(text.slice(done))]);
}

/** The reverse of {@link unescaped}. With `keepsUtf8`, text beyond ASCII stays readable. */
export function escaped(bytes: Uint8Array, keepsUtf8: boolean): string {
  const text = keepsUtf8 ? textOf(bytes) : undefined;
  const octal = (character: string): string =>
    /["\\]/.test(character) ? `\\${character}` : `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`;
  if (text !== undefined && !text.includes('\ufffd')) return text.replace(/["\\]|[^ -~\u0080-\uffff]/g, octal);
  return Array.from(bytes, (byte) => String.fromCharCode(byte).replace(/["\\]|[^ -~]/, octal)).join('');
}

/** Returns the text of a string. Bytes that are not UTF-8 are replaced. */
export function textOf(bytes: Uint8Array): string {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
}
