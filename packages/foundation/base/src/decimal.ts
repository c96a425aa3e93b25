/** Decimals of any precision, as Connect, Avro and Confluent's Protobuf types store them. */

/** Characters of a number, and places of a decimal. Turning digits into a bigint takes quadratic time. */
export const NUMBER_LENGTH_MAX = 1000;
/** A number in the usual notation: sign, whole digits, places, exponent. */
export const DECIMAL: RegExp = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;

/** The number `unscaled` / 10 ^ `scale`. Callers keep the scale within {@link NUMBER_LENGTH_MAX} before they compute. */
export interface Decimal {
  readonly unscaled: bigint;
  readonly scale: number;
}

/** Parses a number. Returns undefined for other text, and for text that is too long. */
export function parseDecimal(text: string): Decimal | undefined {
  const match = text.length > NUMBER_LENGTH_MAX ? null : DECIMAL.exec(text);
  if (match === null) return undefined;
  const [, sign, whole, places = '', exponent = '0'] = match;
  return { unscaled: BigInt(`${sign}${whole}${places}`), scale: places.length - Number(exponent) };
}

/** Whether two texts spell the same number, such as `1500.0` and `1.5e3`. */
export function isSameDecimal(left: string, right: string): boolean {
  return normalized(left) === normalized(right);
}

/** Returns the same text for all spellings of a number, and other text as it is. */
function normalized(text: string): string {
  const decimal = parseDecimal(text);
  if (decimal === undefined || decimal.unscaled === 0n) return decimal ? '0' : text;
  const digits = String(decimal.unscaled);
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return `${digits.slice(0, end)}e${digits.length - end - decimal.scale}`;
}

/** Returns the digits of a decimal at another scale, or undefined if places would be lost. */
export function unscaledAt({ unscaled, scale }: Decimal, to: number): bigint | undefined {
  const factor = 10n ** BigInt(Math.abs(to - scale));
  if (to >= scale) return unscaled * factor;
  return unscaled % factor === 0n ? unscaled / factor : undefined;
}

/** Whether a number is a multiple of another. It computes with decimals, because 19.99 is no multiple of 0.01 in binary. */
export function isMultiple(value: number | bigint, of: number | bigint): boolean {
  if (Number.isSafeInteger(value) && Number.isSafeInteger(of)) return Number(value) % Number(of) === 0;
  const [dividend, divisor] = [parseDecimal(String(value)), parseDecimal(String(of))];
  if (dividend === undefined || divisor === undefined) return false;
  const scale = Math.max(dividend.scale, divisor.scale);
  return (unscaledAt(dividend, scale) ?? 0n) % (unscaledAt(divisor, scale) ?? 1n) === 0n;
}

/** Returns a decimal as text without an exponent. */
export function formatDecimal({ unscaled, scale }: Decimal): string {
  if (scale <= 0) return String(unscaled * 10n ** BigInt(-scale));
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, '0');
  return `${unscaled < 0n ? '-' : ''}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}

/** Returns an integer big-endian in two's complement, as short as possible but with at least `lengthMin` bytes. */
export function unscaledToBytes(unscaled: bigint, lengthMin = 1): Uint8Array {
  const length = Math.max(lengthMin, ((unscaled < 0n ? ~unscaled : unscaled).toString(2).length >> 3) + 1);
  const bytes = new Uint8Array(length);
  for (let at = length - 1, rest = unscaled; at >= 0; at--, rest >>= 8n) bytes[at] = Number(rest & 255n);
  return bytes;
}

/** The reverse of {@link unscaledToBytes}. No bytes are 0. */
export function unscaledFromBytes(bytes: Uint8Array): bigint {
  return BigInt.asIntN(bytes.length * 8, BigInt(`0x0${Buffer.from(bytes).toString('hex')}`));
}
