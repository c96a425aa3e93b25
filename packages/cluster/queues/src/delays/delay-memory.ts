import type { RecordState } from '../runs/record-state.ts';

/** Memory of a run that waits, with the run of done records that may follow it. */
const RUN_BYTES = 500;
/** An offset and a time. */
const RECORD_BYTES = 16;
/** Two neighbours are joined if they fit into one run, so runs of delayed records are at least half full on average. */
const RECORDS_PER_RUN = 512;
/** A partition that takes less reads on at the limit, so that one full queue does not stop those with few delays. */
const SMALL_BYTES_MAX = 16 * 1024;

/** Returns about the memory that a run takes because its records wait for their time or a retry. */
export function delayBytes({ kind, dueMs, waiting }: RecordState): number {
  if (kind === 'delayed') return RUN_BYTES + RECORD_BYTES * (waiting?.offsets.length ?? 0);
  return kind === 'available' && dueMs > 0 ? RUN_BYTES : 0;
}

/** Returns about the number of runs that so many delayed records take, once they are read. */
export function expectedRuns(records: number): number {
  return records / RECORDS_PER_RUN;
}

/** Returns about the memory of these waiting runs and delayed records, and of further runs for the records. */
export function expectedDelayBytes({ runs, records }: { readonly runs: number; readonly records: number }): number {
  return Math.ceil(RUN_BYTES * (runs + expectedRuns(records)) + RECORD_BYTES * records);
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

  /** Sets what a partition takes. It must set 0 when it ends. */
  set(partition: object, bytes: number): void {
    this.#bytes += bytes - (this.#parts.get(partition) ?? 0);
    if (bytes === 0) this.#parts.delete(partition);
    else this.#parts.set(partition, bytes);
  }

  /** Whether the partition may read no new records now, or if it took `moreBytes`. They stay in the log. */
  stops(partition: object, moreBytes = 0): boolean {
    return this.#bytes + moreBytes >= this.bytesMax && (this.#parts.get(partition) ?? 0) + moreBytes > SMALL_BYTES_MAX;
  }
}
