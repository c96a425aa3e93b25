import { type ErrorCode, RequestError } from './errors.ts';

/** Why a request or one of its items is not served. It is no `Error`, since one request may cause many. */
export interface Denial {
  readonly code: ErrorCode;
  readonly message: string;
}

/** @throws RequestError if there is a denial */
export function enforce(denial: Denial | undefined): void {
  if (denial !== undefined) throw new RequestError(denial.code, denial.message);
}

/** Rejects a request with too many items. @throws RequestError INVALID_REQUEST */
export function checkCount(count: number, most: number, what: string): void {
  if (count > most)
    throw new RequestError('INVALID_REQUEST', `at most ${most} ${what} are allowed at once, not ${count}`);
}
