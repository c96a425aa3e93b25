// The metadata of a committed offset is `streamTimeMs=<decimal>`. Other programs may have committed any other text.

/** Returns the metadata for a stream time. */
export function encodeStreamTime(streamTimeMs: number): string {
  return `streamTimeMs=${streamTimeMs}`;
}

/** Returns -1 if the metadata has no stream time. */
export function decodeStreamTime(metadata: string): number {
  return Number(/^streamTimeMs=(\d{1,16})\b/.exec(metadata)?.[1] ?? -1);
}
