import { type Offset, RecentlyUsed } from '@moldau/base';
import type { UnfinishedRecords } from '../runs/unfinished-records.ts';
import { jobAt } from '../state/job-actions.ts';
import type { SharePartition } from '../state/share-partition.ts';

/** Maximum number of jobs whose expiry a partition remembers: about 1 MB. Workers expire the others when they get them. */
const JOBS_MAX = 20_000;

export interface ExpiringJob {
  readonly offset: Offset;
  /** Unix time. */
  readonly expiresMs: number;
}

/** Ends expired jobs before a delivery, where each would cost a permit of the rate limit and a turn of a worker. Pure. */
export class Expiries {
  /** By the base offset of their batch, in the order of reading. */
  readonly #batches = new Map<Offset, { readonly end: Offset; readonly jobs: readonly ExpiringJob[] }>();
  #count = 0;
  #ended: RecentlyUsed<Offset, UnfinishedRecords> | undefined;

  /** Remembers the jobs of a batch. It forgets finished batches, and the oldest if there are too many. */
  note(state: SharePartition, { first, end }: Record<'first' | 'end', Offset>, jobs: readonly ExpiringJob[]): void {
    this.#forget(first);
    for (const [oldest, batch] of this.#batches) {
      if (batch.end > state.startOffset && this.#count + jobs.length <= JOBS_MAX) break;
      this.#forget(oldest);
    }
    this.#batches.set(first, { end, jobs });
    this.#count += jobs.length;
  }

  /** Ends the jobs of a batch that wait, and have expired. Returns whether there were any. */
  end(state: SharePartition, baseOffset: Offset, wallMs: number): boolean {
    let hasEnded = false;
    for (const { offset, expiresMs } of this.#batches.get(baseOffset)?.jobs ?? []) {
      if (expiresMs > wallMs || offset < state.startOffset) continue;
      const job = jobAt(state, offset);
      if (job?.kind !== 'waiting' || !state.mayAlter(offset, 'expire')) continue;
      state.alter(offset, 'expire');
      this.#ended ??= new RecentlyUsed({ entriesMax: JOBS_MAX });
      this.#ended.set(offset, job);
      hasEnded = true;
    }
    return hasEnded;
  }

  /** Returns a job that {@link end} has lately ended, as it was while it waited. Its caller asks whether it has run. */
  ended(offset: Offset): UnfinishedRecords | undefined {
    return this.#ended?.get(offset);
  }

  #forget(baseOffset: Offset): void {
    this.#count -= this.#batches.get(baseOffset)?.jobs.length ?? 0;
    this.#batches.delete(baseOffset);
  }
}
