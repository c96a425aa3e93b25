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
