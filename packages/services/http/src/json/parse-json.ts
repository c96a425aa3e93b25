import { JSON_DEPTH_MAX, JsonError, type JsonNumbers, parseJson as parseJsonWith } from '@moldau/base';
import { HttpError } from '../http-error.ts';

/** The digits of an unsigned 64-bit number. Longer integers are read as floating point, as `JSON.parse` does. */
const LONG_INTEGER = /^-?\d{16,20}$/;

const NUMBERS: JsonNumbers<number | bigint> = {
  suspect: /(?:^|[-:,[\s])\d{16}/,
  read: (literal) => {
    const number = Number(literal);
    return Number.isSafeInteger(number) || !LONG_INTEGER.test(literal) ? number : BigInt(literal);
  },
};

/**
 * Like `JSON.parse`, but an integer of up to 20 digits that a number cannot hold becomes a bigint. The message of an
 * error does not quote the text, which may have a secret.
 *
 * @throws HttpError
 */
export function parseJson(text: string): unknown {
  try {
    return parseJsonWith(text, NUMBERS);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const message =
      error.kind === 'depth'
        ? `the JSON has more than ${JSON_DEPTH_MAX} levels: send a flatter value`
        : `the text is not valid JSON at character ${error.index + 1}: check its quotes and brackets`;
    throw new HttpError(400, 'INVALID_JSON', message, { cause: error });
  }
}
