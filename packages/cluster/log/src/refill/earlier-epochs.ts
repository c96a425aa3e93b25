import type { LeaderEpoch, Offset } from '@moldau/base';
import { type BatchHeader, batchEndOffset } from '@moldau/records';
import { type EpochEntry, EpochHistory } from '../epoch-history.ts';

/** A run of consecutive batches with the same leader epoch. */
interface Run extends EpochEntry {
  readonly firstEnd: Offset;
  lastEnd: Offset;
}

/**
 * Collects the leader epochs of the earlier batches that a log downloads from the bucket (a refill). The log needs
 * them, because every read compares the epoch of a batch with the log's epoch history.
 */
export class EarlierEpochs {
  readonly #runs: Run[] = [];

  observe(header: BatchHeader): void {
    const { leaderEpoch: epoch, baseOffset: startOffset } = header;
    const [last, end] = [this.#runs.at(-1), batchEndOffset(header)];
    if (last?.epoch === epoch) last.lastEnd = end;
    else this.#runs.push({ epoch, startOffset, firstEnd: end, lastEnd: end });
  }

  /**
   * Returns the log's epoch history extended by the downloaded batches; undefined if their epochs contradict the log's.
   *
   * @param of `source` has the epochs that the bucket lists, and `own` those of the local log, which starts at
   *   `ownStart`. `source` takes precedence over the batches, since compaction may have removed the first batch of an
   *   epoch.
   */
  joined(of: {
    readonly source: readonly EpochEntry[];
    readonly own: readonly EpochEntry[];
    readonly ownStart: Offset;
  }): readonly EpochEntry[] | undefined {
    const known = [...of.source.filter(({ startOffset }) => startOffset < of.ownStart), ...of.own];
    const knownFrom = known[0]?.startOffset ?? of.ownStart;
    const entries: EpochEntry[] = [];
    for (const { epoch, startOffset } of [...this.#runs.filter((run) => run.startOffset < knownFrom), ...known]) {
      const last: { epoch: LeaderEpoch; startOffset: Offset } = entries.at(-1) ?? { epoch: -1, startOffset: -1 };
      if (epoch === last.epoch) continue;
      if (epoch < last.epoch || startOffset <= last.startOffset) return undefined;
      entries.push({ epoch, startOffset });
    }
    const history = new EpochHistory();
    history.replaceWith(entries);
    const agrees = ({ epoch, firstEnd, lastEnd }: Run): boolean =>
      history.epochAt(firstEnd - 1) === epoch && history.epochAt(lastEnd - 1) === epoch;
    return this.#runs.every(agrees) ? entries : undefined;
  }
}
