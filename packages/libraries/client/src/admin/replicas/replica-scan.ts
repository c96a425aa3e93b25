/**
 * Reads the replicas of a partition side by side, and finds what differs. The logs change meanwhile, each at its own
 * pace, so a record that only some have is no difference yet: see
 * docs/design/replication.md#comparing-and-repairing-replicas.
 */
import { getOrCreate } from '@moldau/base';
import { RecordSummary, type ReplicaSummary } from '@moldau/proto';
import { allAgree, Differences, type Row } from './differences.ts';
import { type KeyShare, SuspectKeys } from './suspect-keys.ts';

/** Suspect keys of one pass. With three replicas they take about 100 MB. */
const SUSPECT_KEYS_MAX = 250_000;
/** Passes that try to confirm a difference while compaction overtakes them. */
const CONFIRMATIONS_MAX = 4;

export interface OffsetRange {
  readonly fromOffset: number;
  readonly endOffset: number;
}

/** Returns the first page of the range from each replica, when its high watermark has reached the end of the range. */
export type ReadPages = (range: OffsetRange, detail: 'batches' | 'records') => Promise<readonly ReplicaSummary[]>;

export interface ScanResult extends OffsetRange {
  readonly differences: Differences;
}

/** One comparison of a fixed set of replicas. */
export class ReplicaScan {
  readonly #readPages: ReadPages;
  readonly #keysMax: number;
  /** The highest values that any replica has reported. */
  #logStart = 0;
  #compactableEnd = 0;
  #keepsHistory = false;

  constructor(readPages: ReadPages, keysMax: number = SUSPECT_KEYS_MAX) {
    this.#readPages = readPages;
    this.#keysMax = keysMax;
  }

  /** Returns undefined if compaction has overtaken each attempt to confirm a difference. */
  async run(): Promise<ScanResult | undefined> {
    const { endOffset, open } = await this.#stableEnd();
    const differences = new Differences(open.length);
    differences.add('open-transaction', open);
    const shares: KeyShare[] = open.length > 1 ? [{ modulus: 1, remainder: 0 }] : [];
    for (const share of shares) {
      const suspects = new SuspectKeys(share, { keysMax: this.#keysMax, keepsHistory: this.#keepsHistory });
      await this.#collect(endOffset, suspects, share.modulus === 1 ? differences : undefined);
      shares.push(...suspects.deferred);
      const differing = await this.#confirm(endOffset, suspects);
      if (differing === undefined) return undefined;
      for (const row of differing) differences.add('key', row);
    }
    return { fromOffset: Math.min(this.#logStart, endOffset), endOffset, differences };
  }

  /** Returns the highest last stable offset, and where replicas stay below it although they have the same high watermark. */
  async #stableEnd(): Promise<{ readonly endOffset: number; readonly open: Row }> {
    const first = await this.#pages({ fromOffset: 0, endOffset: 0 }, 'batches');
    const endOffset = Math.max(...first.map((each) => each.lastStableOffset));
    const reached = Math.max(...first.map((each) => each.highWatermark));
    const open = (await this.#pages({ fromOffset: reached, endOffset: reached }, 'batches')).map(
      ({ lastStableOffset }) => {
        const offset = Math.max(lastStableOffset, this.#logStart);
        return offset < endOffset ? RecordSummary.create({ offset }) : undefined;
      },
    );
    return { endOffset, open };
  }

  /** The first pass. It finds the suspect keys, and adds the differing records that no compaction can explain. */
  async #collect(endOffset: number, suspects: SuspectKeys, differences: Differences | undefined): Promise<void> {
    for (let fromOffset = this.#logStart; fromOffset < endOffset; ) {
      const pages = await this.#pages({ fromOffset, endOffset }, 'batches');
      const range = { fromOffset, endOffset: Math.min(...pages.map((each) => each.nextOffset)) };
      const isEqual = pages.every(
        (each) => each.nextOffset === range.endOffset && each.batchesChecksum === pages[0]?.batchesChecksum,
      );
      fromOffset = Math.max(range.endOffset, this.#logStart);
      if (isEqual && suspects.isEmpty) continue;
      await this.#walk(range, async (rows) => {
        const odd = new Set<number>();
        for (const [offset, row] of rows) {
          if (offset < this.#compactableEnd || allAgree(row)) suspects.collect(row);
          else if (!isThinned(row)) odd.add(offset);
        }
        if (odd.size > 0 && differences !== undefined) await this.#confirmRecords(odd, differences);
      });
    }
  }

  /** Reads offsets again: a job may have been finished and removed between the responses of two replicas. */
  async #confirmRecords(offsets: ReadonlySet<number>, differences: Differences): Promise<void> {
    const ordered = [...offsets];
    await this.#walk({ fromOffset: ordered[0] ?? 0, endOffset: (ordered.at(-1) ?? 0) + 1 }, (rows) => {
      for (const [offset, row] of rows) if (offsets.has(offset) && !isThinned(row)) differences.add('record', row);
    });
  }

  /** Finds each replica's value of the suspect keys, and drops the keys that producers have written since. */
  async #confirm(collectedEnd: number, suspects: SuspectKeys): Promise<Row[] | undefined> {
    let endOffset = collectedEnd;
    for (let attempt = 0; attempt < CONFIRMATIONS_MAX; attempt++) {
      if (suspects.isEmpty) return [];
      suspects.forgetValues();
      await this.#walk({ fromOffset: 0, endOffset }, (rows) => {
        for (const [, row] of rows) suspects.update(row);
      });
      const later = { fromOffset: endOffset, endOffset: (await this.#stableEnd()).endOffset };
      const isWhole = await this.#walk(later, (rows) => {
        for (const [, row] of rows) suspects.forget(row);
      });
      const differing = suspects.differing(this.#logStart);
      if (isWhole || differing.length === 0) return differing;
      endOffset = later.endOffset;
    }
    return undefined;
  }

  /** Visits the rows of a range in order, a page at a time. Returns whether each page was whole on some replica. */
  async #walk(
    range: OffsetRange,
    visit: (rows: readonly [offset: number, row: Row][]) => Promise<void> | void,
  ): Promise<boolean> {
    let isWhole = true;
    for (let fromOffset = Math.max(range.fromOffset, this.#logStart); fromOffset < range.endOffset; ) {
      const pages = await this.#pages({ ...range, fromOffset }, 'records');
      const nextOffset = Math.min(...pages.map((each) => each.nextOffset));
      const rows = new Map<number, Row>();
      for (const [index, { records }] of pages.entries()) {
        for (const record of records) {
          if (record.offset >= this.#logStart && record.offset < nextOffset)
            getOrCreate(rows, record.offset, (): Row => pages.map(() => undefined))[index] = record;
        }
      }
      isWhole &&= pages.some(({ hasGaps }) => !hasGaps);
      await visit([...rows].sort(([left], [right]) => left - right));
      fromOffset = Math.max(nextOffset, this.#logStart);
    }
    return isWhole;
  }

  readonly #pages: ReadPages = async (range, detail) => {
    const pages = await this.#readPages(range, detail);
    this.#logStart = Math.max(this.#logStart, ...pages.map((each) => each.logStart));
    this.#compactableEnd = Math.max(this.#compactableEnd, ...pages.map((each) => each.compactableEnd));
    this.#keepsHistory ||= pages.some((each) => each.keepsHistory);
    return pages;
  };
}

/** Whether the row is a finished job, which is equal on the replicas that still have it. */
function isThinned(row: Row): boolean {
  const kept = row.filter((each) => each !== undefined);
  return kept.some(({ isFinished }) => isFinished) && allAgree(kept);
}
