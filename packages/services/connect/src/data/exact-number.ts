import { DataError } from './data-error.ts';

/**
 * A number of JSON without a schema whose digits a double does not hold, such as 99999999999999.99. It is what
 * `JSON.rawJSON` returns, so a plugin with its own copy of this package recognises it.
 *
 * A string would be written in quotes. Plugins expect a `number`, so only those that declare `exactNumbers` get this.
 */
export type ExactNumber = { readonly rawJSON: string };

/** TypeScript's library lacks these two. */
const RAW = JSON as JSON & { rawJSON(text: string): ExactNumber; isRawJSON(value: unknown): boolean };

export function exactNumber(literal: string): ExactNumber {
  return RAW.rawJSON(literal);
}

/** Whether a value is an exact number. Only a plugin with `exactNumbers` gets one. */
export function isExactNumber(value: unknown): value is ExactNumber {
  return typeof value === 'object' && RAW.isRawJSON(value);
}

/** Returns the significant digits of a number. If its nearest double has the same ones, it also has the same exponent. */
export function digitsOf(literal: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(literal.replace('.', '').replace(/e.*/i, ''))?.[0] ?? '';
}

/** The most digits that `toPrecision` writes. */
const PRECISION_MAX = 100;

/** Whether the text of a number can be written again from its nearest double. C writes the double 0.1 as 0.10000000000000001. */
export function fitsDouble(literal: string): boolean {
  const [digits, number] = [digitsOf(literal), Number(literal)];
  if (digits === digitsOf(String(number))) return true;
  return digits.length <= PRECISION_MAX && digits === digitsOf(number.toPrecision(digits.length));
}

/** Returns the double for the text of a number, or throws `DataError` if digits would be lost. */
export function doubleOf(literal: string): number {
  if (fitsDouble(literal)) return Number(literal);
  throw new DataError('A number has more digits than a double. The transform Cast makes it a string, or rounds it.');
}
