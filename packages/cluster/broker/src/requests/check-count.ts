import { RequestError } from '@moldau/base';

/** Rejects a request with too many items. @throws RequestError INVALID_REQUEST */
export function checkCount(count: number, most: number, what: string): void {
  if (count > most)
    throw new RequestError('INVALID_REQUEST', `at most ${most} ${what} are allowed at once, not ${count}`);
}
