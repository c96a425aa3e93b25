import { HttpError } from '@moldau/http';

export function badRecord(message: string, cause?: unknown): HttpError {
  return new HttpError(422, 'BAD_RECORD', message, { cause });
}
