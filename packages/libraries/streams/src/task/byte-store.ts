/** Keys from `start` up to, but not including, `end`, in the order of unsigned bytes. A missing bound is open. */
export interface KeyRange {
  readonly start?: Uint8Array | undefined;
  readonly end?: Uint8Array | undefined;
  readonly isReversed?: boolean | undefined;
}

export type ByteEntry = readonly [key: Uint8Array, value: Uint8Array];

/** The state of one store in one task. All calls are synchronous. Neither side changes bytes that it has passed. */
export interface ByteStore {
  get(key: Uint8Array): Uint8Array | undefined;
  put(key: Uint8Array, value: Uint8Array): void;
  delete(key: Uint8Array): void;
  /** Returns the first `countMax` entries of a range. Only for stores with `isOrdered`. */
  range(range: KeyRange, countMax: number): readonly ByteEntry[];
}
