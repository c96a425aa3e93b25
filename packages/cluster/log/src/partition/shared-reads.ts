/**
 * Lets readers of nearly the same offsets share one read of the disk, and its checksums.
 *
 * A data directory remembers the offsets of its recent reads. A read that starts within one of them shows that its log
 * has several readers, and only then are that log's batches kept too. So a lone reader goes on reusing one buffer,
 * which stays in the processor's cache.
 */
import { concatBytes, type Offset, type Timer, type Timers } from '@moldau/base';
import { READ_BYTES_MAX, type SegmentBatches } from './segment-reads.ts';
import { type ReadLimits, sliceBatches } from './tail.ts';

/** The most reads that are remembered. Each read searches them all. */
const READS_MAX = 1024;
/** All reads are forgotten this often, so that their memory returns when the readers have gone. */
const FORGET_MS = 5_000;

export interface SharedLog {
  /** Changes whenever an offset of the segments may get another batch, or lose its batch. */
  readonly contentVersion: number;
  readSegments(from: Offset, limits: ReadLimits): Promise<SegmentBatches>;
}

interface Read {
  readonly log: SharedLog;
  readonly contentVersion: number;
  readonly from: Offset;
  readonly maxBytes: number;
  /** While the read runs, only its first offset is known to belong to it. */
  to: Offset;
  bytes: number;
  /** Set while the read runs. It has those who wait for its end. */
  waiting: (() => void)[] | undefined;
  isWantedAgain: boolean;
  kept: KeptBatches | undefined;
}

export class SharedReads {
  readonly #timers: Timers;
  readonly #bytesMax: number;
  /** The oldest first. */
  readonly #reads = new Set<Read>();
  #bytes = 0;
  #timer: Timer | undefined;
  #isClosed = false;

  /** @param bytesMax the size of the remembered reads, and so the distance up to which readers share */
  constructor(timers: Timers, bytesMax: number) {
    this.#timers = timers;
    this.#bytesMax = bytesMax;
  }

  /** Returns what the log's `readSegments` would, or the first batches of that. */
  async read(log: SharedLog, from: Offset, limits: ReadLimits): Promise<SegmentBatches> {
    const maxBytes = Math.min(limits.maxBytes, READ_BYTES_MAX);
    const earlier = this.#find(log, from, maxBytes);
    if (earlier !== undefined) {
      earlier.isWantedAgain = true;
      const { waiting } = earlier;
      if (waiting !== undefined) await new Promise<void>((resolve) => waiting.push(resolve));
      const lent = earlier.contentVersion === log.contentVersion ? earlier.kept?.lend(from, limits) : undefined;
      if (lent !== undefined) return lent;
    }
    const read = this.#begin(log, from, maxBytes);
    try {
      return this.#remember(read, await log.readSegments(from, limits));
    } finally {
      if (read.bytes === 0) this.#forget(read);
      for (const resume of read.waiting ?? []) resume();
      read.waiting = undefined;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#forgetAll();
  }

  /** Returns the newest read that has the offset. Much smaller reads would slow the reader down, and do not count. */
  #find(log: SharedLog, from: Offset, maxBytes: number): Read | undefined {
    let found: Read | undefined;
    for (const read of this.#reads) {
      if (read.log !== log || from < read.from || from >= read.to) continue;
      if (read.contentVersion === log.contentVersion && maxBytes <= 2 * read.maxBytes) found = read;
    }
    return found;
  }

  #begin(log: SharedLog, from: Offset, maxBytes: number): Read {
    const { contentVersion } = log;
    const read: Read = {
      log,
      contentVersion,
      from,
      maxBytes,
      to: from + 1,
      bytes: 0,
      waiting: [],
      isWantedAgain: false,
      kept: undefined,
    };
    if (this.#isClosed) return read;
    this.#reads.add(read);
    this.#timer ??= this.#timers.after(FORGET_MS, () => this.#forgetAll());
    return read;
  }

  #remember(read: Read, result: SegmentBatches): SegmentBatches {
    const [batches] = result.parts;
    if (batches === undefined || !this.#reads.has(read)) return result;
    read.to = result.nextOffset;
    read.bytes = result.bytes;
    this.#bytes += read.bytes;
    const isShared = this.#reads.values().some(({ log, isWantedAgain }) => isWantedAgain && log === read.log);
    if (isShared) read.kept = new KeptBatches(batches, result.release);
    const returned = read.kept?.lendAll(result.nextOffset) ?? result;
    for (const oldest of this.#reads) {
      if (this.#bytes <= this.#bytesMax && this.#reads.size <= READS_MAX) break;
      this.#forget(oldest);
    }
    return returned;
  }

  #forget(read: Read): void {
    if (!this.#reads.delete(read)) return;
    this.#bytes -= read.bytes;
    read.kept?.drop();
    read.kept = undefined;
  }

  #forgetAll(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    for (const read of this.#reads) this.#forget(read);
  }
}

/**
 * Checked batches, whose buffer is given back when they are dropped and their last reader is done. Budgets count only
 * the bytes of batches, so batches that fill less than half of their buffer are copied.
 */
class KeptBatches {
  readonly #batches: Uint8Array;
  readonly #giveBack: (() => void) | undefined;
  #holders = 1;

  constructor(batches: Uint8Array, giveBack: () => void) {
    const isCopied = isSmallPart(batches);
    this.#batches = isCopied ? concatBytes([batches]) : batches;
    if (isCopied) giveBack();
    else this.#giveBack = giveBack;
  }

  /** Returns undefined if no batch fits the limits. */
  lend(from: Offset, limits: ReadLimits): SegmentBatches | undefined {
    const slice = sliceBatches(this.#batches, from, limits, true);
    return slice && this.#lend(isSmallPart(slice.bytes) ? concatBytes([slice.bytes]) : slice.bytes, slice.endOffset);
  }

  lendAll(nextOffset: Offset): SegmentBatches {
    return this.#lend(this.#batches, nextOffset);
  }

  drop(): void {
    if (--this.#holders === 0) this.#giveBack?.();
  }

  #lend(part: Uint8Array, nextOffset: Offset): SegmentBatches {
    let holds = part.buffer === this.#batches.buffer;
    if (holds) this.#holders++;
    const release = (): void => {
      if (holds) this.drop();
      holds = false;
    };
    return { kind: 'read', parts: [part], bytes: part.length, nextOffset, isAtEnd: false, release };
  }
}

function isSmallPart(view: Uint8Array): boolean {
  return 2 * view.length < view.buffer.byteLength;
}
