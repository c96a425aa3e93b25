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

/** `Buffer` stops at a wrong digit, or skips it. So the text is checked here. */
function hexBytes(text: string): Uint8Array | undefined {
  return text.length % 2 !== 0 || /[^\da-f]/i.test(text) ? undefined : new Uint8Array(Buffer.from(text, 'hex'));
}

/** Accepts the standard and the URL alphabet, with or without padding. */
function base64Bytes(text: string): Uint8Array | undefined {
  const digits = text.slice(0, text.endsWith('==') ? -2 : text.endsWith('=') ? -1 : undefined);
  const bytes = Buffer.from(digits, 'base64');
  // This also checks the spare bits of the last digit. They are 0 unless the text was cut, or never was base64.
  return bytes.toString('base64url') === digits.replaceAll('+', '-').replaceAll('/', '_')
    ? new Uint8Array(bytes)
    : undefined;
}
