/**
 * Decides when the offset of change capture is stored, and with it when the slot advances.
 *
 * Only the WAL has the order of commits. So while rows are held, the offset stays before them, and the next task reads
 * them again in that order. But a forgotten row must not fill the disk of the database. After `WAL_BYTES_MAX` the offset is
 * deleted and the slot advances. The running task still knows the order, and a next one would scan the table.
 */

import type { SourceBatch, SourceOffset } from '@moldau/connect';
import { parseLsn } from '../postgres-cdc/position.ts';

/** A quarter of PostgreSQL's default of `max_wal_size`. It also bounds what a restarted task must read again. */
const WAL_BYTES_MAX = 256n * 1024n * 1024n;

export class Checkpoint {
  /** The offsets that are not stored yet, by their partitions. */
  readonly #offsets = new Map<string, SourceOffset>();
  #newest: Pick<SourceBatch, 'onCommitted'> | undefined;
  /** The first position that is not stored, and the last. */
  #span: { readonly first: bigint; readonly last: bigint } | undefined;

  /** Whether the slot has to pass the rows that are held. */
  get isOverdue(): boolean {
    return this.#span !== undefined && this.#span.last - this.#span.first > WAL_BYTES_MAX;
  }

  /** Notes a batch of change capture. */
  add(batch: SourceBatch): void {
    this.#newest = batch;
    for (const each of batch.offsets ?? []) {
      this.#offsets.set(JSON.stringify(each.partition), each);
      if (!hasPosition(each)) continue;
      const last = parseLsn(String(each.offset?.['lsn']));
      this.#span = { first: this.#span?.first ?? last, last };
    }
  }

  /** Returns what to commit now. Each row of the noted batches must be gone or held. */
  take({ isHeld }: { readonly isHeld: boolean }): SourceBatch | undefined {
    const newest = this.#newest;
    if (newest === undefined || (isHeld && !this.isOverdue)) return undefined;
    const offsets = [...this.#offsets.values()];
    const batch = { records: [], offsets, onCommitted: () => newest.onCommitted?.() };
    if (isHeld) return { ...batch, offsets: offsets.filter(hasPosition).map((each) => ({ ...each, offset: null })) };
    this.#offsets.clear();
    this.#newest = undefined;
    this.#span = undefined;
    return batch;
  }
}

function hasPosition({ offset }: SourceOffset): boolean {
  return offset?.['lsn'] !== undefined;
}
