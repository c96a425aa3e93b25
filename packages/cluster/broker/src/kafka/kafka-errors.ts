import { type ErrorCode, errorNumber, NO_ERROR } from '@moldau/base';

/** Returns the number of an error code, 0 for success. */
export function outcomeNumber(error: ErrorCode | undefined): number {
  return error === undefined ? NO_ERROR : errorNumber(error);
}
