/** What a record of a load contains follows from its key and its number, so that any reader can check it. */

export interface RecordName {
  /** `key-N`. */
  readonly key: string;
  readonly sequence: number;
}

export interface ContentOptions {
  /** Default 100, the size of a small event. */
  readonly valueBytes?: number;
  /** One record of a key in this many is a tombstone. Default: none. */
  readonly tombstoneEvery?: number;
}

export const VALUE_BYTES = 100;
export const JOB_DELAY_MS = 2_000;
/** Of this many jobs, one is of each unusual kind. */
const JOB_ROUND = 25;

/** Returns the value of a record; null for a tombstone. */
export function contentOf(
  record: RecordName,
  { valueBytes = VALUE_BYTES, tombstoneEvery }: ContentOptions,
): string | null {
  if (tombstoneEvery !== undefined && turnOf(record) % tombstoneEvery === tombstoneEvery - 1) return null;
  return ''.padEnd(valueBytes, `${record.key}#${record.sequence} `);
}

/** A `flaky` job fails in its first attempt, and a `doomed` one in all. */
export function jobKindOf(job: RecordName): 'plain' | 'delayed' | 'flaky' | 'doomed' {
  return (['plain', 'delayed', 'flaky', 'doomed'] as const)[turnOf(job) % JOB_ROUND] ?? 'plain';
}

/** The keys are out of step, so that the load is the same at all times. */
function turnOf({ key, sequence }: RecordName): number {
  return Number(key.slice('key-'.length)) + sequence;
}
