import { assert, type Offset } from '@moldau/base';

/**
 * The offsets of one log:
 *
 *
 *     start <= high watermark <= end        flushed <= flushing <= end
 *
 *     segments                        tail (memory)
 *     |-------------------------------|~~~~~~~~~~~|
 *     start                       written      flushed      end
 *                            <- the tail may drop these batches
 */
export class LogOffsets {
  start: Offset;
  /** Log end offset: the offset of the next append. */
  end: Offset;
  /** Everything below this offset survives a loss of power. */
  flushed: Offset;
  /** The end offset that the running flush will make durable. */
  flushing: Offset;
  /** The log start offset that survives a loss of power, and the one that the running flush will make durable. */
  flushedStart: Offset;
  flushingStart: Offset;
  /** The segments hold the log below this offset, or will hold it when the running write to them has ended. */
  captured: Offset;
  /** The segments hold the log below this offset, and are synced. */
  written: Offset;
  /**
   * The offset up to which the shared file of small logs holds this log, starting at `written`; undefined when the log
   * has no batches in that file.
   */
  sharedEnd: Offset | undefined;
  highWatermark: Offset;

  constructor(of: { readonly startOffset: Offset; readonly endOffset: Offset; readonly highWatermark: Offset }) {
    this.start = of.startOffset;
    this.end = of.endOffset;
    this.flushed = of.endOffset;
    this.flushing = of.endOffset;
    this.flushedStart = of.startOffset;
    this.flushingStart = of.startOffset;
    this.captured = of.endOffset;
    this.written = of.endOffset;
    this.highWatermark = Math.max(of.startOffset, Math.min(of.highWatermark, of.endOffset));
  }

  /** Makes the log empty, starting at this offset. */
  reset(offset: Offset): void {
    this.start = offset;
    this.end = offset;
    this.flushed = offset;
    this.flushing = offset;
    this.flushedStart = offset;
    this.flushingStart = offset;
    this.captured = offset;
    this.written = offset;
    this.highWatermark = offset;
  }

  /**
   * Lowers the log start offset when earlier records have come back from the bucket. `flushedStart` is lowered at once
   * too, because the records below it count as permanently deleted.
   */
  lowerStart(offset: Offset): void {
    assert(offset < this.start, 'a refill lowers the start', { offset, start: this.start });
    this.start = offset;
    this.flushedStart = Math.min(this.flushedStart, offset);
    this.flushingStart = Math.min(this.flushingStart, offset);
  }

  /** Lowers all end offsets to this batch boundary in one step, so that callers never see inconsistent offsets. */
  truncateTo(boundary: Offset): void {
    assert(boundary >= this.start, 'a log is truncated at or above its start', { boundary, start: this.start });
    this.end = boundary;
    this.flushed = Math.min(this.flushed, boundary);
    this.flushing = Math.min(this.flushing, boundary);
    this.captured = Math.min(this.captured, boundary);
    this.written = Math.min(this.written, boundary);
    this.highWatermark = Math.min(this.highWatermark, boundary);
  }

  /** Applies the offsets that recovery found. Everything up to the end is durable. */
  recovered(startOffset: Offset, endOffset: Offset): void {
    assert(endOffset >= this.end, 'a log ends at or after its last batch', { endOffset, end: this.end });
    this.start = Math.max(this.start, Math.min(startOffset, endOffset));
    this.flushedStart = this.start;
    this.flushingStart = this.start;
    this.end = endOffset;
    this.flushed = endOffset;
    this.flushing = endOffset;
  }

  flushStarts(): void {
    this.flushing = this.end;
    this.flushingStart = this.start;
  }

  /**
   * Marks what the flush covered as durable, except what was truncated in the meantime. Returns whether this changed
   * anything.
   */
  flushEnds(): boolean {
    assert(this.flushing <= this.end, 'a flush reaches no further than the log');
    const hasMoved = this.flushing > this.flushed || this.flushingStart > this.flushedStart;
    this.flushed = Math.max(this.flushed, this.flushing);
    this.flushedStart = Math.max(this.flushedStart, this.flushingStart);
    return hasMoved;
  }
}
