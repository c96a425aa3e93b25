import { base64Decode, base64Encode } from '../bytes/base64.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import { InputError } from './input-error.ts';

/** Returns the bytes of a key, a value or a header that is given as a string. @throws InputError */
export function bytesOfString(given: unknown, format: 'text' | 'hex' | 'base64', what: string): Uint8Array {
  if (typeof given !== 'string')
    throw new InputError('bytes', `${what} must be a string, because its format is ${format}`, 'put it in quotes');
  if (format === 'text') {
    if (!/\p{Cs}/u.test(given)) return utf8Encode(given);
    throw new InputError('bytes', `${what} has half of a surrogate pair`, 'send such bytes as base64');
  }
  const bytes = format === 'hex' ? hexBytes(given) : base64Bytes(given);
  if (bytes !== undefined) return bytes;
  throw new InputError('bytes', `${what} is not ${format}`, 'check it, or choose another format');
}

function hexBytes(text: string): Uint8Array | undefined {
  if (text.length % 2 !== 0 || /[^\da-f]/i.test(text)) return undefined;
  return new Uint8Array(text.length / 2).map((_, index) => Number.parseInt(text.slice(2 * index, 2 * index + 2), 16));
}

/** Accepts the standard and the URL alphabet, with or without padding. */
function base64Bytes(text: string): Uint8Array | undefined {
  const digits = text.slice(0, text.endsWith('==') ? -2 : text.endsWith('=') ? -1 : undefined);
  if (digits.length % 4 === 1 || /[^\w+/-]/.test(digits)) return undefined;
  const padded = digits
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .padEnd(Math.ceil(digits.length / 4) * 4, '=');
  const bytes = base64Decode(padded);
  // The last digit has spare bits. They are 0 unless the text was cut, or never was base64.
  return padded.endsWith(base64Encode(bytes.subarray(bytes.length - (bytes.length % 3)))) ? bytes : undefined;
}
