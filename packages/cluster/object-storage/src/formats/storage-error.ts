import { ObjectStoreError } from '@moldau/base';

/** The base class of the errors in which the bucket answers, but its content cannot be used. */
export abstract class StorageError extends Error {}

/** Whether the bucket, its content or a missing secret has caused the error. */
export function isStorageError(error: unknown): error is Error {
  return error instanceof ObjectStoreError || error instanceof StorageError;
}
