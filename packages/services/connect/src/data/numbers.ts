import {
  type Decimal,
  formatDecimal,
  NUMBER_LENGTH_MAX,
  parseDecimal,
  unscaledAt,
  unscaledFromBytes,
  unscaledToBytes,
} from '@moldau/base';
import { DataError } from './data-error.ts';
import { doubleOf, isExactNumber } from './exact-number.ts';
import type { Schema } from './schema.ts';
import { mismatch, wholeNumber } from './value.ts';

export type IntegerType = 'int8' | 'int16' | 'int32' | 'int64';
export type FloatType = 'float32' | 'float64';

const BOUNDS: Readonly<Record<IntegerType, number>> = { int8: 2 ** 7, int16: 2 ** 15, int32: 2 ** 31, int64: 2 ** 63 };

/** Whether a whole number is in the range of a type. */
export function fits(value: number | bigint, type: IntegerType): boolean {
  return value >= -BOUNDS[type] && value < BOUNDS[type];
}

/** Returns a value that is a whole number in the range of a type, or throws `DataError`. */
export function integerOf(value: unknown, type: IntegerType): number | bigint {
  if (isExactNumber(value)) return integerOf(unscaledAt(decimalOf(value.rawJSON), 0) ?? Number.NaN, type);
  if (typeof value !== 'number' && typeof value !== 'bigint') throw mismatch(`an ${type}`, value);
  if ((typeof value === 'number' && !Number.isInteger(value)) || !fits(value, type))
    throw new DataError(`The number does not fit into an ${type}.`);
  return typeof value === 'number' && Number.isSafeInteger(value) ? value + 0 : wholeNumber(BigInt(value));
}

/** Returns a number in the precision of a type. A float32 gets the fewest digits that identify it: 0.1, not 0.10000000149. */
export function floatOf(value: unknown, type: FloatType): number {
  if (isExactNumber(value)) return floatOf(doubleOf(value.rawJSON), type);
  if (typeof value === 'bigint') return floatOf(doubleOf(String(value)), type);
  if (typeof value !== 'number') throw mismatch(`a ${type}`, value);
  if (type === 'float64') return value;
  const rounded = Math.fround(value);
  for (let digits = 1; digits <= 9 && rounded !== 0; digits++) {
    const short = Number(rounded.toPrecision(digits));
    if (Math.fround(short) === rounded) return short;
  }
  return rounded;
}

/** Writes a number as Java does (`1.0`, `1.5E10`), so that a key has the same bytes and partition as with Kafka. */
export function floatText(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0';
  const size = Math.abs(value);
  const [digits = '', exponent] = (size >= 1e-3 && size < 1e7 ? String(value) : value.toExponential()).split('e');
  return (digits.includes('.') ? digits : `${digits}.0`) + (exponent === undefined ? '' : `E${Number(exponent)}`);
}

/** Returns a number as the value of a decimal: without an exponent, and with at least the places of the schema. */
export function decimalText(number: unknown, schema: Schema): string {
  const decimal = decimalOf(number);
  return formatDecimal(rescale(decimal, Math.max(decimal.scale, scaleOf(schema))));
}

/** Returns the bytes of a decimal: its digits as one integer, big-endian in two's complement, as short as possible. */
export function decimalBytes(number: unknown, schema: Schema): Uint8Array {
  return unscaledToBytes(rescale(decimalOf(number), scaleOf(schema)).unscaled);
}

/** The reverse of `decimalBytes`. */
export function decimalFromBytes(bytes: Uint8Array, schema: Schema): string {
  if (bytes.length === 0 || bytes.length > NUMBER_LENGTH_MAX)
    throw new DataError(`A decimal must have 1 to ${NUMBER_LENGTH_MAX} bytes.`);
  return formatDecimal({ unscaled: unscaledFromBytes(bytes), scale: scaleOf(schema) });
}

function decimalOf(number: unknown): Decimal {
  const text = typeof number === 'object' ? '' : String(number);
  if (text.length > NUMBER_LENGTH_MAX) throw new DataError(`A decimal has more than ${NUMBER_LENGTH_MAX} characters.`);
  const decimal = parseDecimal(text);
  if (decimal === undefined) throw mismatch('a decimal number', number);
  checkedScale(decimal.scale);
  return decimal;
}

function scaleOf(schema: Schema): number {
  return checkedScale(Number.parseInt(schema.parameters?.['scale'] ?? '', 10));
}

function checkedScale(scale: number): number {
  if (Math.abs(scale) <= NUMBER_LENGTH_MAX) return scale;
  throw new DataError(`A decimal needs a scale from -${NUMBER_LENGTH_MAX} to ${NUMBER_LENGTH_MAX}.`);
}

function rescale(decimal: Decimal, scale: number): Decimal {
  const unscaled = unscaledAt(decimal, scale);
  if (unscaled === undefined) throw new DataError(`The decimal has more places than the ${scale} of its schema.`);
  return { unscaled, scale };
}
