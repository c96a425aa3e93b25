import { DataError } from '../sdk/errors.ts';
import type { Schema } from './schema.ts';
import { mismatch, wholeNumber } from './value.ts';

/** Characters of a number, and places of a decimal. Turning digits into a bigint takes quadratic time. */
export const NUMBER_LENGTH_MAX = 1000;
/** A number in the usual notation: sign, whole digits, places, exponent. */
export const DECIMAL: RegExp = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;

export type IntegerType = 'int8' | 'int16' | 'int32' | 'int64';
export type FloatType = 'float32' | 'float64';

const BOUNDS: Readonly<Record<IntegerType, number>> = { int8: 2 ** 7, int16: 2 ** 15, int32: 2 ** 31, int64: 2 ** 63 };

/** Whether a whole number is in the range of a type. */
export function fits(value: number | bigint, type: IntegerType): boolean {
  return value >= -BOUNDS[type] && value < BOUNDS[type];
}

/** Returns a value that is a whole number in the range of a type, or throws `DataError`. */
export function integerOf(value: unknown, type: IntegerType): number | bigint {
  if (typeof value !== 'number' && typeof value !== 'bigint') throw mismatch(`an ${type}`, value);
  if ((typeof value === 'number' && !Number.isInteger(value)) || !fits(value, type))
    throw new DataError(`The number does not fit into an ${type}.`);
  return typeof value === 'number' && Number.isSafeInteger(value) ? value + 0 : wholeNumber(BigInt(value));
}

/** Returns a number in the precision of a type. A float32 gets the fewest digits that identify it: 0.1, not 0.10000000149. */
export function floatOf(value: unknown, type: FloatType): number {
  if (typeof value !== 'number' && typeof value !== 'bigint') throw mismatch(`a ${type}`, value);
  if (type === 'float64') return Number(value);
  const rounded = Math.fround(Number(value));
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

/** The number `unscaled` / 10 ^ `scale`. */
interface Decimal {
  readonly unscaled: bigint;
  readonly scale: number;
}

/** Returns a number as the value of a decimal: without an exponent, and with at least the places of the schema. */
export function decimalText(number: unknown, schema: Schema): string {
  const decimal = parseDecimal(number);
  return plainText(rescale(decimal, Math.max(decimal.scale, scaleOf(schema))));
}

/** Returns the bytes of a decimal: its digits as one integer, big-endian in two's complement, as short as possible. */
export function decimalBytes(number: unknown, schema: Schema): Uint8Array {
  const { unscaled } = rescale(parseDecimal(number), scaleOf(schema));
  const length = ((unscaled < 0n ? ~unscaled : unscaled).toString(2).length >> 3) + 1;
  return Buffer.from(
    BigInt.asUintN(length * 8, unscaled)
      .toString(16)
      .padStart(length * 2, '0'),
    'hex',
  );
}

/** The reverse of `decimalBytes`. */
export function decimalFromBytes(bytes: Uint8Array, schema: Schema): string {
  if (bytes.length === 0 || bytes.length > NUMBER_LENGTH_MAX)
    throw new DataError(`A decimal must have 1 to ${NUMBER_LENGTH_MAX} bytes.`);
  return plainText({
    unscaled: BigInt.asIntN(bytes.length * 8, BigInt(`0x${Buffer.from(bytes).toString('hex')}`)),
    scale: scaleOf(schema),
  });
}

function parseDecimal(number: unknown): Decimal {
  const text = typeof number === 'object' ? '' : String(number);
  if (text.length > NUMBER_LENGTH_MAX) throw new DataError(`A decimal has more than ${NUMBER_LENGTH_MAX} characters.`);
  const match = DECIMAL.exec(text);
  if (match === null) throw mismatch('a decimal number', number);
  const [, sign, whole, places = '', exponent = '0'] = match;
  return { unscaled: BigInt(`${sign}${whole}${places}`), scale: checkedScale(places.length - Number(exponent)) };
}

function scaleOf(schema: Schema): number {
  return checkedScale(Number.parseInt(schema.parameters?.['scale'] ?? '', 10));
}

function checkedScale(scale: number): number {
  if (Math.abs(scale) <= NUMBER_LENGTH_MAX) return scale;
  throw new DataError(`A decimal needs a scale from -${NUMBER_LENGTH_MAX} to ${NUMBER_LENGTH_MAX}.`);
}

function rescale({ unscaled, scale }: Decimal, to: number): Decimal {
  const factor = 10n ** BigInt(Math.abs(to - scale));
  if (to >= scale) return { unscaled: unscaled * factor, scale: to };
  if (unscaled % factor !== 0n) throw new DataError(`The decimal has more places than the ${to} of its schema.`);
  return { unscaled: unscaled / factor, scale: to };
}

function plainText(decimal: Decimal): string {
  const { unscaled, scale } = decimal;
  if (scale <= 0) return String(rescale(decimal, 0).unscaled);
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, '0');
  return `${unscaled < 0n ? '-' : ''}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}
