/** Checks of what programs pass as text or bytes. The compiler does not stop a value of the type `any`. */

import { classOf, kindOf } from '../kind-of.ts';

/** Returns why a value would not come back from UTF-8, as a sentence without its subject; undefined if it would. */
export function textProblem(value: unknown): string | undefined {
  if (typeof value !== 'string') return `must be text, not ${kindOf(value)}`;
  if (value.isWellFormed()) return undefined;
  return 'must be valid Unicode, not a string with half of a surrogate pair: cut it between characters, or call toWellFormed()';
}

/** Returns the input of the codec `string()`. @throws TypeError unless UTF-8 can hold it */
export function checkedText(value: unknown): string {
  const problem = textProblem(value);
  if (typeof value !== 'string')
    throw new TypeError(
      `the input of string() ${problem}: convert it, as in String(id), or use a codec such as json()`,
    );
  if (problem !== undefined) throw new TypeError(`the input of string() ${problem}`);
  return value;
}

/** Whether a value is a Uint8Array or a Buffer, also one of another realm, as in Jest. */
export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || (ArrayBuffer.isView(value) && classOf(value) === 'Uint8Array');
}

/** Encodes with a codec that may be the user's own. @throws TypeError if it returns no bytes; the error of the codec */
export function encodeChecked<T>(codec: { readonly encode: (value: T) => Uint8Array }, value: T): Uint8Array {
  const encoded: unknown = codec.encode(value);
  if (isBytes(encoded)) return encoded;
  throw new TypeError(`a codec must return bytes, not ${kindOf(encoded)}: let encode return a Uint8Array or a Buffer`);
}
