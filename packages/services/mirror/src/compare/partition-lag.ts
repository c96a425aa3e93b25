import type { Offset } from '@moldau/base';
import type { PartitionProgress } from '@moldau/proto';

/**
 * Number of marks that are kept. With more, every second one is dropped. The lag in seconds is then less exact, but
 * never too low.
 */
const MARKS_MAX = 64;

/**
 * How far one copy is behind. Timestamps of records are the producers' choice, so the time comes from the source's end
 * instead: a copy that has reached the end which the source had at some time is complete up to that time.
 */
export class PartitionLag {
  #progress: PartitionProgress;
  /** Ends of the source that the copy has not reached, ascending. */
  #marks: { readonly end: Offset; readonly atMs: number }[] = [];

  /** @param earlier the last report of any copier */
  constructor(earlier: PartitionProgress | undefined, nowMs: number) {
    this.#progress = earlier ?? {
      sourceEnd: -1,
      copyEnd: -1,
      completeMs: nowMs,
      skippedOffsets: 0,
      isSourceUnknown: true,
    };
  }

  get progress(): PartitionProgress {
    return this.#progress;
  }

  /** @param askedMs Unix time before the source was asked */
  observe(
    askedMs: number,
    { sourceEnd, copyEnd = this.#progress.copyEnd }: { sourceEnd?: Offset | undefined; copyEnd?: Offset | undefined },
  ): void {
    if (sourceEnd !== undefined) {
      if (this.#marks.at(-1)?.end === sourceEnd) this.#marks.pop();
      if (this.#marks.length === MARKS_MAX) this.#marks = this.#marks.filter((_, index) => index % 2 === 0);
      this.#marks.push({ end: sourceEnd, atMs: askedMs });
    }
    const completeMs = this.#marks.findLast((mark) => mark.end <= copyEnd)?.atMs ?? this.#progress.completeMs;
    this.#marks = this.#marks.filter((mark) => mark.end > copyEnd);
    this.#progress = {
      ...this.#progress,
      sourceEnd: sourceEnd ?? this.#progress.sourceEnd,
      copyEnd,
      completeMs,
      isSourceUnknown: sourceEnd === undefined,
    };
  }

  skipped(count: number): void {
    this.#progress = { ...this.#progress, skippedOffsets: this.#progress.skippedOffsets + count };
  }

  /** Takes what another copier has counted. */
  merge({ skippedOffsets }: PartitionProgress): void {
    this.skipped(Math.max(skippedOffsets - this.#progress.skippedOffsets, 0));
  }
}

/** Returns the number of offsets that the copy lacks, as far as it is known. */
export function lagRecords({ sourceEnd, copyEnd }: Pick<PartitionProgress, 'sourceEnd' | 'copyEnd'>): number {
  return Math.max(sourceEnd - Math.max(copyEnd, 0), 0);
}

export function lagSeconds({ completeMs }: Pick<PartitionProgress, 'completeMs'>, nowMs: number): number {
  return Math.max(Math.round(nowMs - completeMs), 0) / 1000;
}
