import { isSameDecimal, parseDecimal } from '@moldau/base';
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

/** Whether JavaScript writes this double as the same number. Most texts are equal, which is much quicker to see. */
export function isWrittenAs(number: number, literal: string): boolean {
  const text = String(number);
  return text === literal || isSameDecimal(text, literal);
}

/** The most digits that `toPrecision` writes. */
const PRECISION_MAX = 100;

/** Whether the text of a number can be written again from its nearest double. C writes the double 0.1 as 0.10000000000000001. */
export function fitsDouble(literal: string): boolean {
  const number = Number(literal);
  if (isWrittenAs(number, literal)) return true;
  const precision =
    /[1-9](\d*[1-9])?/.exec(String(parseDecimal(literal)?.unscaled))?.[0].length ?? Number.POSITIVE_INFINITY;
  return precision <= PRECISION_MAX && isSameDecimal(number.toPrecision(precision), literal);
}

/** Returns the double for the text of a number, or throws `DataError` if digits would be lost. */
export function doubleOf(literal: string): number {
  if (fitsDouble(literal)) return Number(literal);
  throw new DataError('A number has more digits than a double. The transform Cast makes it a string, or rounds it.');
}
