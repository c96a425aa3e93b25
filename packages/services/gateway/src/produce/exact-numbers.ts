/** A schema gets parsed JSON, whose numbers are doubles. A number with more digits must not be stored as another one. */

import { isSameDecimal, parseJson } from '@moldau/base';
import { MisfitError, type Schema } from '@moldau/schemas';

/** Matches each text with a number that a double may change: one of 16 digits, or with a large exponent. */
const SUSPECT = /[\d.]{16}|\d[eE][+-]?\d{3}/;
/** These become bigints. */
const EXACT = /^-?\d{1,20}$/;

/**
 * Returns the payload for a JSON text, given that of its parsed value. A JSON Schema keeps the text. In Avro and Protobuf
 * a float may round, and a decimal may not.
 *
 * @throws MisfitError
 */
export function exactPayload(
  { schema, messageIndexes }: { readonly schema: Schema; readonly messageIndexes?: readonly number[] | undefined },
  text: string,
  payload: Uint8Array,
): Uint8Array {
  const rounded = roundedNumbers(text);
  if (rounded.size === 0) return payload;
  if (schema.type !== 'JSON') {
    checkOnlyFloats(schema.decode(payload, messageIndexes), rounded);
    return payload;
  }
  const sent = Buffer.from(text);
  const misfit = schema.validate(sent);
  if (misfit !== undefined) throw new MisfitError(misfit);
  return sent;
}

/** Returns the doubles that differ from their numbers in the text, each with the count of such numbers. */
function roundedNumbers(text: string): Map<number, number> {
  const rounded = new Map<number, number>();
  const read = (literal: string): number => {
    const double = Number(literal);
    if (!EXACT.test(literal) && !isSameDecimal(String(double), literal))
      rounded.set(double, (rounded.get(double) ?? 0) + 1);
    return double;
  };
  if (SUSPECT.test(text)) parseJson(text, { suspect: SUSPECT, read });
  return rounded;
}

/** Decimals and the infinities are decoded as strings, and other floats as numbers. @throws MisfitError */
function checkOnlyFloats(decoded: unknown, rounded: Map<number, number>): void {
  const strings: { readonly path: string; readonly double: number }[] = [];
  const visit = (value: unknown, path: string): void => {
    if (typeof value === 'number' && rounded.has(value)) rounded.set(value, (rounded.get(value) ?? 0) - 1);
    if (typeof value === 'string' && rounded.has(Number(value))) strings.push({ path, double: Number(value) });
    if (typeof value !== 'object' || value === null) return;
    for (const [name, item] of Object.entries(value))
      visit(item, Array.isArray(value) ? `${path}[${name}]` : `${path}.${name}`);
  };
  visit(decoded, '$');
  const { path } = strings.find(({ double }) => (rounded.get(double) ?? 0) > 0) ?? {};
  if (path !== undefined)
    throw new MisfitError({ path, reason: 'The number does not fit into a double. Put a decimal in quotes.' });
}
