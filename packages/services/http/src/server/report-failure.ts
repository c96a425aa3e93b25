import type { Logger } from '@moldau/base';
import { type HttpError, httpErrorOf, INTERNAL_ERROR } from '../http-error.ts';

/** Returns the rejection for a failure, and logs the failure if it is a bug. */
export function reportFailure(error: unknown, logger: Logger): HttpError {
  const rejection = httpErrorOf(error);
  if (rejection.code === INTERNAL_ERROR) logger.error('http.request_failed', { err: rejection.cause });
  return rejection;
}
