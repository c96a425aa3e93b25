import { ByteReader, ByteWriter, base64Decode, crc32c, getOrCreate } from '@moldau/base';
import type { RecordSummary } from '@moldau/proto';
import { allAgree, type Row } from './differences.ts';

/** The keys whose hashes leave this remainder. */
export interface KeyShare {
  readonly modulus: number;
  readonly remainder: number;
}

/**
 * The keys of a compacted partition whose last record is not on all replicas, with each replica's last record. If they
 * are too many, half of them are left to another pass.
 *
 * In a history all values since a key's last tombstone count. So only a tombstone clears a key, and the checksum of a
 * replica's last value also covers the earlier ones.
 */
export class SuspectKeys {
  /** The shares that did not fit. */
  readonly deferred: KeyShare[] = [];
  readonly #rows = new Map<string, Row>();
  /** In a history, each replica's last tombstone of the keys in `#rows`. */
  readonly #tombstones = new Map<string, Row>();
  readonly #keysMax: number;
  readonly #keepsHistory: boolean;
  #share: KeyShare;

  constructor(
    share: KeyShare,
    { keysMax, keepsHistory }: { readonly keysMax: number; readonly keepsHistory: boolean },
  ) {
    this.#keepsHistory = keepsHistory;
    this.#share = share;
    this.#keysMax = keysMax;
  }

  get isEmpty(): boolean {
    return this.#rows.size === 0;
  }

  /** Takes the next offset of the first pass. A record that all replicas have clears its key. */
  collect(row: Row): void {
    if (allAgree(row)) {
      this.forget(row);
      return;
    }
    for (const record of row) {
      // Compaction removes records without a key.
      if (record !== undefined && record.keyHash !== '' && this.#covers(record.keyHash))
        getOrCreate(this.#rows, record.keyHash, () => row.map(() => undefined));
    }
    this.update(row);
    while (this.#rows.size > this.#keysMax) this.#halve();
  }

  /** Prepares another pass. Tombstones are remembered: one may expire after that pass has read the value before it. */
  forgetValues(): void {
    for (const [keyHash, row] of this.#rows)
      this.#rows.set(
        keyHash,
        row.map((each, index) => (each?.isTombstone ? each : this.#tombstones.get(keyHash)?.[index])),
      );
  }

  /** Notes the records of keys that are suspect already. */
  update(row: Row): void {
    for (const [index, record] of row.entries()) {
      const last = record && this.#rows.get(record.keyHash);
      if (record === undefined || last === undefined || record.offset <= (last[index]?.offset ?? -1)) continue;
      last[index] = this.#keepsHistory ? chained(last[index], record) : record;
      if (this.#keepsHistory && record.isTombstone)
        getOrCreate(this.#tombstones, record.keyHash, () => [])[index] = record;
    }
  }

  /** Clears the keys whose earlier records this row supersedes. */
  forget(row: Row): void {
    for (const record of row)
      if (record !== undefined && (record.isTombstone || !this.#keepsHistory)) this.#drop(record.keyHash);
  }

  /** Returns the values of the keys on which the replicas disagree. A deleted or expired value counts as none. */
  differing(logStart: number): Row[] {
    return [...this.#rows.values()]
      .map((row) =>
        row.map((each) => (each === undefined || each.isTombstone || each.offset < logStart ? undefined : each)),
      )
      .filter((row) => !allAgree(row));
  }

  #covers(keyHash: string): boolean {
    const { modulus, remainder } = this.#share;
    return modulus === 1 || new ByteReader(base64Decode(keyHash)).uint32() % modulus === remainder;
  }

  #halve(): void {
    const { modulus, remainder } = this.#share;
    this.#share = { modulus: 2 * modulus, remainder };
    this.deferred.push({ modulus: 2 * modulus, remainder: remainder + modulus });
    for (const keyHash of this.#rows.keys()) if (!this.#covers(keyHash)) this.#drop(keyHash);
  }

  #drop(keyHash: string): void {
    this.#rows.delete(keyHash);
    this.#tombstones.delete(keyHash);
  }
}

/** Returns the next record of a history, with a checksum of all values since the last tombstone. */
function chained(earlier: RecordSummary | undefined, record: RecordSummary): RecordSummary {
  if (earlier === undefined || earlier.isTombstone || record.isTombstone) return record;
  const bytes = new ByteWriter(16).int64(earlier.offset).uint32(earlier.checksum).uint32(record.checksum).finish();
  return { ...record, checksum: crc32c(bytes) };
}
