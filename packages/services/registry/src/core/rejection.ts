import { ERROR_CODES } from '@moldau/registry-client';

/** The codes of the API, and those that are only an HTTP status. */
const CODES = {
  ...ERROR_CODES,
  badRequest: 400,
  forbidden: 40301,
  notAcceptable: 406,
  unsupportedMediaType: 415,
  busy: 503,
};
const QUOTED_CHARACTERS_MAX = 300;

export type Reason =
  | keyof typeof ERROR_CODES
  | 'badRequest'
  | 'forbidden'
  | 'notAcceptable'
  | 'unsupportedMediaType'
  | 'busy';

/** The registry does not carry out a request. The message tells the caller why, and what to do. */
export class Rejection extends Error {
  override readonly name = 'Rejection';
  readonly reason: Reason;
  readonly errorCode: number;

  constructor(reason: Reason, message: string) {
    super(message);
    this.reason = reason;
    this.errorCode = CODES[reason];
  }

  get status(): number {
    return Number(String(this.errorCode).slice(0, 3));
  }
}

/** Quotes a caller's text for a message. */
export function quoted(text: string): string {
  return `'${text.length > QUOTED_CHARACTERS_MAX ? `${text.slice(0, QUOTED_CHARACTERS_MAX)}...` : text}'`;
}
