import { HttpError, httpErrorOf } from '@moldau/http';
import { RegistryError } from '@moldau/registry-client';

/** Like `httpErrorOf`, also for the failures of a registry. */
export function rejectionOf(error: unknown): HttpError {
  if (!(error instanceof RegistryError)) return httpErrorOf(error);
  const { failure, status, message } = error;
  if (status === 404) return new HttpError(422, 'SCHEMA_NOT_FOUND', message, { cause: error });
  if (status === 403) return new HttpError(403, 'REGISTRY_AUTHORIZATION_FAILED', message, { cause: error });
  if (failure === 'invalid-argument' || status === 409 || status === 422)
    return new HttpError(422, 'SCHEMA_REFUSED', message, { cause: error });
  return new HttpError(502, 'REGISTRY_FAILED', message, { cause: error });
}
