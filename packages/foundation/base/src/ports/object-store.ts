import type { FileIdentity } from './disk.ts';

/** Most keys in one page of a list, and in one deletion: the limit of S3. */
export const OBJECT_KEYS_MAX = 1000;

export interface ObjectRange {
  readonly position: number;
  /** At least 1. */
  readonly bytes: number;
}

export interface ObjectPage {
  readonly keys: readonly string[];
  readonly hasMore: boolean;
}

/**
 * A bucket, below the operator's prefix. A key consists of letters, digits, `-` and `_`, with `/` between its parts. No
 * key is also the folder of another.
 *
 * Every call has a deadline, is tried once, and fails with an {@link ObjectStoreError}. A failed put or delete may take
 * effect, also later. Gets and lists show every finished put, and never a part of one.
 */
export interface ObjectStore {
  /** A failed put may still read its parts. A successful one does not. */
  put(key: string, parts: readonly Uint8Array[]): Promise<void>;
  /** The caller owns the buffer of the result. That is short, or empty, if the object ends before the range does. */
  get(key: string, range?: ObjectRange): Promise<Uint8Array>;
  /** Returns the first keys above `after` that begin with the prefix, sorted. With `hasMore` there is at least one. */
  list(prefix: string, after?: string): Promise<ObjectPage>;
  /** A missing key counts as deleted. Throws if any key was not deleted. */
  delete(keys: readonly string[]): Promise<void>;
  /** Present if the store is a directory. */
  readonly identify?: () => Promise<FileIdentity | undefined>;
}

/** `missing` is about an object. A missing bucket or a wrong region is `misconfigured`. */
export type ObjectStoreErrorKind = 'missing' | 'denied' | 'misconfigured' | 'throttled' | 'unavailable';

export class ObjectStoreError extends Error {
  override readonly name = 'ObjectStoreError';
  readonly kind: ObjectStoreErrorKind;
  /** The keys that a failed deletion may have left. Undefined: any of them. */
  readonly undeleted: readonly string[] | undefined;

  constructor(
    kind: ObjectStoreErrorKind,
    message: string,
    options?: { cause?: unknown; undeleted?: readonly string[] },
  ) {
    super(message, options);
    this.kind = kind;
    this.undeleted = options?.undeleted;
  }

  /** Whether the same request may succeed without an operator. */
  get mayPass(): boolean {
    return this.kind === 'throttled' || this.kind === 'unavailable';
  }
}
