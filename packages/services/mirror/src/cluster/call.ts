import { type AbortSignalLike, splitBySize } from '@moldau/base';
import { type Client, type ClientErrorCode, MoldauError } from '@moldau/client';
import type { GuardedOptions } from '@moldau/client/parts';
import { abortable, LinkedAbortController, partsOf } from '@moldau/client/parts';
import type { Registries } from './registries.ts';

/** Time limit of each call to a cluster, and the signal that ends it. */
export interface Call extends GuardedOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

/** Timeout of a failover's calls to a source that may be gone. */
export const SOURCE_MS = 2_000;

/** Both ends of a link. */
export interface Clusters {
  /** Reached by the Kafka protocol. */
  readonly source: Client;
  /** Has the copies and the link. Reached by gRPC. */
  readonly target: Client;
  /** Needed by a link that imports schemas. */
  readonly registries?: Registries | undefined;
}

export function hasCode(error: unknown, code: ClientErrorCode): error is MoldauError {
  return error instanceof MoldauError && error.code === code;
}

/** Whether a call has failed for lack of a response. */
export function isUnanswered(error: unknown): error is MoldauError {
  return hasCode(error, 'UNREACHABLE') || hasCode(error, 'TIMED_OUT');
}

/** Returns the failure of a call. @throws the error itself if it is a bug, or if the signal has aborted */
export function failureOf(error: unknown, signal: AbortSignalLike | undefined): MoldauError {
  if (error instanceof MoldauError && signal?.aborted !== true) return error;
  throw error;
}

/** Runs work with a signal that also aborts when the time is over. @throws MoldauError TIMED_OUT */
export async function withDeadline<T>(
  client: Client,
  { timeoutMs, signal }: Call,
  work: (signal: AbortSignalLike) => Promise<T>,
): Promise<T> {
  const aborter = new LinkedAbortController(signal);
  const late = (): void =>
    aborter.abort(new MoldauError('TIMED_OUT', `the cluster did not answer within ${Math.ceil(timeoutMs)} ms`));
  const timer = partsOf(client).ports.timers.after(timeoutMs, late);
  try {
    return await abortable(work(aborter), aborter);
  } finally {
    timer.cancel();
    aborter.unlink();
  }
}

/** Splits the items into the parts of several calls. */
export function inParts<T>(items: readonly T[], countMax: number): T[][] {
  return [...splitBySize(items, countMax, () => 1)];
}

/**
 * Number of calls at the same time: enough to hide the round trips, and few enough not to crowd out the clients of a
 * broker.
 */
const CONCURRENT_MAX = 32;

/** Returns the results in the order of the items. After a failure no further item begins. */
export async function mapConcurrently<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const waiting = [...items.entries()].reverse();
  const failures: unknown[] = [];
  const workOn = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined && failures.length === 0; next = waiting.pop()) {
      try {
        results[next[0]] = await work(next[1]);
      } catch (error) {
        failures.push(error);
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(CONCURRENT_MAX, items.length) }, workOn));
  if (failures.length > 0) throw failures[0];
  return results;
}
