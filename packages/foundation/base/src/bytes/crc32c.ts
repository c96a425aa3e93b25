/** The Castagnoli polynomial, reflected. */
const POLYNOMIAL = 0x82f63b78;
const SLICES = 8;

/** Table k at [k * 256 + b]: the checksum of byte b followed by k zero bytes (slicing by 8, Kounavis and Berry 2005). */
const TABLES = buildTables();

function buildTables(): Uint32Array {
  const tables = new Uint32Array(SLICES * 256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
    tables[byte] = crc >>> 0;
  }
  for (let slice = 1; slice < SLICES; slice++) {
    for (let byte = 0; byte < 256; byte++) {
      const previous = tables[(slice - 1) * 256 + byte] ?? 0;
      tables[slice * 256 + byte] = ((previous >>> 8) ^ (tables[previous & 255] ?? 0)) >>> 0;
    }
  }
  return tables;
}

/** CRC-32C in plain JavaScript, for tests, the simulator, and clients that cannot load the native one of `host`. */
export function crc32c(bytes: Uint8Array, previous = 0): number {
  const tables = TABLES;
  const length = bytes.length;
  let crc = ~previous;
  let at = 0;
  for (; at + SLICES <= length; at += SLICES) {
    crc ^=
      byteAt(bytes, at) | (byteAt(bytes, at + 1) << 8) | (byteAt(bytes, at + 2) << 16) | (byteAt(bytes, at + 3) << 24);
    crc =
      entry(tables, 7, crc & 255) ^
      entry(tables, 6, (crc >>> 8) & 255) ^
      entry(tables, 5, (crc >>> 16) & 255) ^
      entry(tables, 4, crc >>> 24) ^
      entry(tables, 3, byteAt(bytes, at + 4)) ^
      entry(tables, 2, byteAt(bytes, at + 5)) ^
      entry(tables, 1, byteAt(bytes, at + 6)) ^
      entry(tables, 0, byteAt(bytes, at + 7));
  }
  for (; at < length; at++) crc = entry(tables, 0, (crc ^ byteAt(bytes, at)) & 255) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/**
 * Returns the checksum of two concatenated byte ranges from the checksums of both, without reading the bytes. A CRC is
 * a polynomial over GF(2): each byte that follows multiplies it by x^8 (as in zlib's crc32_combine).
 */
export function joinCrc32c(first: number, second: number, secondBytes: number): number {
  let product = first | 0;
  for (let left = secondBytes, row = 0; left > 0; left = Math.floor(left / BASE), row += BASE) {
    const digit = left % BASE;
    if (digit > 0) product = multiply(BYTE_POWERS[row + digit] ?? 0, product);
  }
  return (product ^ second) >>> 0;
}

/** x^0 is the highest bit, because the polynomial is reflected. */
const ONE = 0x80000000;

/** A length is taken digit by digit. 9 digits of this base cover every safe integer. */
const BASE = 64;
const DIGITS = 9;

/** Entry [k * BASE + d] is x to the power of the number of bits in d * BASE^k bytes. */
const BYTE_POWERS = buildBytePowers();

function buildBytePowers(): Int32Array {
  const powers = new Int32Array(DIGITS * BASE);
  let unit = ONE >>> 8;
  for (let row = 0; row < powers.length; row += BASE) {
    let power = ONE | 0;
    for (let digit = 0; digit < BASE; digit++) {
      powers[row + digit] = power;
      power = multiply(unit, power);
    }
    unit = power;
  }
  return powers;
}

/** Product of two polynomials modulo POLYNOMIAL. It uses masks, since a processor cannot predict branches on these bits. */
function multiply(left: number, right: number): number {
  let product = 0;
  let shifted = right;
  for (let bits = left; bits !== 0; bits <<= 1) {
    product ^= shifted & (bits >> 31);
    shifted = (shifted >>> 1) ^ (POLYNOMIAL & ((shifted << 31) >> 31));
  }
  return product;
}

function byteAt(bytes: Uint8Array, index: number): number {
  return bytes[index] as number;
}

function entry(tables: Uint32Array, slice: number, byte: number): number {
  return tables[slice * 256 + byte] as number;
}
