import type { AbortSignalLike } from '@moldau/base';
import { MoldauError } from '@moldau/client';

/** Time limit of each call to the cluster, and the signal that ends it. */
export interface Call {
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

/** With these, the cluster tells this caller nothing, however often it asks. */
const UNTOLD =
  /^(UNKNOWN_TOPIC_OR_PARTITION|INVALID_TOPIC_EXCEPTION|GROUP_ID_NOT_FOUND|UNSUPPORTED_VERSION|\w+_AUTHORIZATION_FAILED)$/;

/** Whether a failure only says that the item is missing or hidden from the caller. */
export function isUntold(error: unknown): boolean {
  return error instanceof MoldauError && UNTOLD.test(error.code);
}

/** Returns undefined if the item is missing or hidden from the caller. A change then meets its own errors. @throws any other failure */
export async function ifTold<T>(asking: Promise<T>): Promise<T | undefined> {
  try {
    return await asking;
  } catch (error) {
    if (isUntold(error)) return undefined;
    throw error;
  }
}

/** Returns the result of a call, or its failure. @throws an error that is a bug, and any error after the signal has aborted */
export async function unlessRejected<T>({ signal }: Call, work: Promise<T>): Promise<T | MoldauError> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof MoldauError && signal?.aborted !== true) return error;
    throw error;
  }
}
