import type { AbortSignalLike } from '@moldau/base';
import { MoldauError } from '@moldau/client';

/** Time limit of each call to the cluster, and the signal that ends it. */
export interface Call {
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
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
