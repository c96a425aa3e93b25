import { ERROR_CODES } from '@moldau/registry-client';

/** The codes of the API, and those that are only an HTTP status. */
const CODES = {
  ...ERROR_CODES,
  badRequest: 400,
  forbidden: 40301,
  notAcceptable: 406,
  conflict: 409,
  unsupportedMediaType: 415,
  busy: 503,
};

export type Reason =
  | keyof typeof ERROR_CODES
  | 'badRequest'
  | 'forbidden'
  | 'notAcceptable'
  | 'conflict'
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

/** Returns the result of some work, or its rejection if that has one of the reasons. */
export async function orRejection<T>(reasons: readonly Reason[], work: () => T | Promise<T>): Promise<T | Rejection> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Rejection && reasons.includes(error.reason)) return error;
    throw error;
  }
}
