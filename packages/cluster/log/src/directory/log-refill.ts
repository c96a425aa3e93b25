import { bytesText, DiskError, isMissing, type Offset } from '@moldau/base';
import { batchEndOffset, splitBatches } from '@moldau/records';
import { CompactedSegment } from '../compaction/compacted-segment.ts';
import { purgesBelow } from '../lineage.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import { EarlierEpochs } from '../refill/earlier-epochs.ts';
import type { RefillOutcome, RefillPart, RefillSource, RefillTarget } from '../refill/refill-types.ts';
import type { OffsetRange } from '../segment/aborted-transactions.ts';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import { scanSegment } from '../segment/segment-scan.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { WorkRate } from './work-rate.ts';

/**
 * Share of the disk that must stay free when a log downloads earlier records, in addition to the reserve for appends.
 */
const FREE_SHARE_MIN = 0.1;
/**
 * The share of its rate limit that a refill (a download of earlier records) always gets. Appends count towards the same
 * limit, so without this share a refill would never end on a busy broker.
 */
const RATE_SHARE_MIN = 1 / 8;

const BUSY: RefillOutcome = { kind: 'busy' };

/** Thrown by a step of a refill (a download of earlier records) to end the whole refill with this outcome. */
class Ended extends Error {
  readonly outcome: RefillOutcome;

  constructor(outcome: RefillOutcome) {
    super(outcome.kind);
    this.outcome = outcome;
  }
}

/**
 * One refill of a log. It fetches one part of the log's earlier records from a source such as the bucket, puts it
 * before the log, and lowers the log start offset. No compaction of the log may run meanwhile.
 *
 * The new segments are complete and synced before a checkpoint lists them with the new start. After a crash before
 * that, the log is as it was, and recovery removes their files. Like compacted segments, they have a generation above
 * 0, so nothing is appended to them.
 *
 * The log's first segment may begin below the log start. If it is unchanged since it was appended, its batches below
 * the start become readable again. It is replaced if it is damaged or compacted: below the start, compaction may have
 * removed a tombstone and kept the value.
 */
export class LogRefill {
  readonly log: HostedLog;
  /**
   * Resolves with the outcome of the refill, or rejects with an error of the source. A disk error takes the directory
   * offline.
   */
  readonly ended: Promise<RefillOutcome>;
  readonly #core: DirectoryCore;
  readonly #checkpoints: Checkpointer;
  readonly #target: RefillTarget;
  readonly #source: RefillSource;
  readonly #rate: WorkRate;
  readonly #cancelled = Promise.withResolvers<undefined>();
  #epochs = new EarlierEpochs();
  /** The new segments that this refill has written and not added to the log yet. */
  #written: CompactedSegment[] = [];
  #appendedBytes: number;
  #isCancelled = false;

  constructor(
    directory: { readonly core: DirectoryCore; readonly checkpoints: Checkpointer },
    { log, target }: { readonly log: HostedLog; readonly target: RefillTarget },
    source: RefillSource,
  ) {
    this.log = log;
    this.#core = directory.core;
    this.#checkpoints = directory.checkpoints;
    this.#target = target;
    this.#source = source;
    this.#rate = new WorkRate(this.#core.ports, () => source.bytesPerSecondMax());
    this.#appendedBytes = this.#core.appendedBytes;
    this.ended = this.#run();
  }

  /** Cancels the refill. Resolves when it no longer uses the log's files, without waiting for a running download. */
  async cancel(): Promise<void> {
    this.#isCancelled = true;
    this.#cancelled.resolve(undefined);
    this.#rate.endPause();
    // Ignore a failure here, because the caller that started the refill handles it.
    await this.ended.catch(() => undefined);
  }

  async #run(): Promise<RefillOutcome> {
    try {
      try {
        return await this.#refill({ trustsFirst: true });
      } finally {
        await this.#discard();
      }
    } catch (error) {
      if (error instanceof Ended) return error.outcome;
      if (!(error instanceof DiskError)) throw error;
      this.#core.fail(error);
      return BUSY;
    }
  }

  async #refill({ trustsFirst }: { readonly trustsFirst: boolean }): Promise<RefillOutcome> {
    const { segments, writtenEnd } = this.#target;
    const { startOffset: start } = this.log;
    const [first, second] = segments.segments;
    const straddling = first !== undefined && first.baseOffset < start ? first : undefined;
    const replaced = trustsFirst && straddling?.generation === 0 ? undefined : straddling;
    const end = replaced === undefined ? (straddling?.baseOffset ?? start) : (second?.baseOffset ?? writtenEnd);
    const part = await this.#unlessCancelled(this.#source.open({ start, end }));
    if (part === undefined) return BUSY;
    const facts = await this.#write(part, end);
    const uncovered = replaced === undefined ? straddling : undefined;
    if (uncovered !== undefined && !(await this.#isIntact(uncovered, { from: part.start, to: start }))) {
      // Give up if the damaged segment is the log's last one: it may grow, so it cannot be replaced.
      if (second === undefined)
        return { kind: 'stopped', reason: 'segment', message: `${uncovered.path} is damaged below offset ${start}` };
      await this.#discard();
      return await this.#refill({ trustsFirst: false });
    }
    await this.#checkpoints.withoutCheckpoint(async () => {
      const epochs = this.#epochs.joined({ source: part.epochs, own: this.log.epochs.entries, ownStart: start });
      const from = Math.max(part.start, this.#source.deletedBelow() ?? start);
      if (!this.#isCurrent || from >= start || epochs === undefined) return;
      if (part.purges !== undefined) this.log.forBroker.inheritPurges(purgesBelow(part.purges, end));
      this.#target.prepend({ start: from, end, segments: facts, replaced, epochs });
      this.#written = [];
      this.#core.observer?.refilled(this.log, Math.max(start, end));
      this.#core.checkpointLater();
    });
    if (this.log.startOffset >= start) return this.#failureReason(part, start);
    if (replaced !== undefined) {
      await this.#checkpoints.run();
      if (!this.#core.isOffline) await segments.discard([replaced]);
    }
    return { kind: 'refilled', bytes: facts.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) };
  }

  #failureReason({ epochs: source }: RefillPart, ownStart: Offset): RefillOutcome {
    if (!this.#isCurrent || this.#epochs.joined({ source, own: this.log.epochs.entries, ownStart }) !== undefined)
      return BUSY;
    return mismatch(
      `the leader epochs of the fetched records below offset ${ownStart} do not match those of the local log`,
    );
  }

  async #write(part: RefillPart, end: Offset): Promise<SegmentFacts[]> {
    const { segments } = this.#target;
    const generation = segments.nextGeneration;
    const finished: (SegmentFacts | undefined)[] = [];
    let leftBytes = part.bytes;
    for (const { read, writtenMs } of part.pieces) {
      await this.#checkSpace(leftBytes);
      const bytes = await this.#unlessCancelled(read());
      leftBytes -= bytes.length;
      await segments.makeDirectory();
      const timeMs = Math.min(writtenMs, this.log.ageNowMs);
      for (const { header, position } of splitBatches(bytes)) {
        if (batchEndOffset(header) <= part.start || header.baseOffset >= end) continue;
        if (batchEndOffset(header) > end)
          throw new Ended(mismatch(`no fetched batch ends at offset ${end}, where the local log continues`));
        let segment = this.#written.at(-1);
        if (segment === undefined || segment.sizeBytes + header.sizeBytes > this.log.config.segmentBytesMax) {
          finished.push(await segment?.finish());
          segment = new CompactedSegment(this.#core.ports, this.log.directory, generation);
          this.#written.push(segment);
        }
        this.#epochs.observe(header);
        const batch = bytes.subarray(position, position + header.sizeBytes);
        await segment.add(batch, { createdMs: timeMs, newestMs: timeMs });
        await this.#throttle(batch.length);
      }
    }
    finished.push(await this.#written.at(-1)?.finish());
    return finished.filter((each) => each !== undefined);
  }

  /**
   * Checks the segment's batches in the range, and collects their leader epochs. Returns false if one is damaged. The
   * batches lie below the log start, so the periodic check for damage (the scrub) has skipped them.
   */
  async #isIntact(segment: Segment, { from, to }: OffsetRange): Promise<boolean> {
    const { segments } = this.#target;
    this.#check();
    try {
      const { fault } = await segments.use(segment, ({ file, index }) => {
        const range = segments.rangeFrom(index.positionBelow(from), index, segment);
        return scanSegment(file, range, this.#core.checksum, async (batch, header) => {
          if (header.baseOffset >= to) return false;
          if (batchEndOffset(header) > from) this.#epochs.observe(header);
          await this.#throttle(batch.length);
          return true;
        });
      });
      this.#check();
      return fault === undefined;
    } catch (error) {
      if (isMissing(error)) this.#check();
      throw error;
    }
  }

  async #discard(): Promise<void> {
    this.#epochs = new EarlierEpochs();
    for (const segment of this.#written.splice(0)) await segment.abandon();
  }

  async #checkSpace(neededBytes: number): Promise<void> {
    const { space, path } = this.#core;
    await space.measure();
    const { totalBytes = 0, freeBytes = 0 } = space.measured ?? {};
    const lackingBytes = Math.ceil(neededBytes + totalBytes * FREE_SHARE_MIN - space.leftBytes);
    if (lackingBytes <= 0) return;
    const message = `${path} has ${bytesText(freeBytes)} free, and needs ${bytesText(lackingBytes)} more to keep a tenth of the disk for new records`;
    throw new Ended({ kind: 'stopped', reason: 'space', message });
  }

  async #throttle(bytes: number): Promise<void> {
    const { appendedBytes } = this.#core;
    const yielded = Math.min(appendedBytes - this.#appendedBytes, bytes / RATE_SHARE_MIN - bytes);
    // Appends come in bursts, and one batch of the refill is slowed down only so far. Charge the remaining appended
    // bytes to the next batches, up to what the rate allows in one second.
    this.#appendedBytes = Math.max(this.#appendedBytes + yielded, appendedBytes - this.#source.bytesPerSecondMax());
    this.#check();
    await this.#rate.throttle(bytes + yielded);
    this.#check();
  }

  async #unlessCancelled<T>(work: Promise<T>): Promise<T> {
    const done = await Promise.race([work.then((value) => ({ value })), this.#cancelled.promise]);
    if (done === undefined) throw new Ended(BUSY);
    this.#check();
    return done.value;
  }

  get #isCurrent(): boolean {
    return !this.#isCancelled && this.#core.ended() === undefined && this.#target.isCurrent();
  }

  #check(): void {
    if (!this.#isCurrent) throw new Ended(BUSY);
  }
}

function mismatch(message: string): RefillOutcome {
  return { kind: 'stopped', reason: 'mismatch', message };
}
