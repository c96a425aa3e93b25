import type { RecordState } from '../runs/record-state.ts';

/** Memory of a run of waiting records, including the run of done records that may follow it. */
const RUN_BYTES = 500;
/** Memory of one delayed record: its offset and its due time. */
const RECORD_BYTES = 16;
/** Memory of a delivery count, or of a listed offset that was not read yet. */
const NUMBER_BYTES = 8;
/**
 * Expected number of records in a delayed run. Neighbours that fit into one run are joined, so runs are at least half
 * full on average.
 */
const RECORDS_PER_RUN = 512;
/**
 * Memory that each partition may take even when the broker is at its limit, so that one full queue does not stop those
 * with few delays.
 */
const SMALL_BYTES_MAX = 16 * 1024;

/** Estimates the memory of a run whose records wait for their time or a retry. Other runs count 0. */
export function delayBytes({ kind, dueMs, waiting, listed }: RecordState): number {
  const numbers = (waiting?.deliveryCounts ?? listed)?.length ?? 0;
  if (kind === 'delayed') return RUN_BYTES + NUMBER_BYTES * numbers + RECORD_BYTES * (waiting?.offsets.length ?? 0);
  return kind === 'available' && dueMs > 0 ? RUN_BYTES : 0;
}

/** Estimates the number of runs that this many delayed records take, once they are read. */
export function expectedRuns(records: number): number {
  return records / RECORDS_PER_RUN;
}

/** Estimates the memory of existing waiting runs, and of delayed records with the further runs that those will need. */
export function expectedDelayBytes({ runs, records }: { readonly runs: number; readonly records: number }): number {
  return Math.ceil(RUN_BYTES * (runs + expectedRuns(records)) + RECORD_BYTES * records);
}

/** Whether a queue may take this memory in a partition even when the broker is at its limit. */
export function isSmall(bytes: number): boolean {
  return bytes <= SMALL_BYTES_MAX;
}

/** The memory that delayed records take on a broker, over all groups and partitions. */
export class DelayMemory {
  readonly bytesMax: number;
  readonly #parts = new Map<object, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Sets the memory that a partition takes. The partition must set 0 when it ends. */
  set(partition: object, bytes: number): void {
    this.#bytes += bytes - (this.#parts.get(partition) ?? 0);
    if (bytes === 0) this.#parts.delete(partition);
    else this.#parts.set(partition, bytes);
  }

  /** Whether the limit forbids the partition to read newer records, supposing that it took `moreBytes` more. */
  stopsReading(partition: object, moreBytes = 0): boolean {
    return this.#bytes + moreBytes >= this.bytesMax && !isSmall((this.#parts.get(partition) ?? 0) + moreBytes);
  }
}
