import { assert, byteLength, DiskError, type DiskFile, pooledBytes } from '@moldau/base';
import { BlockWriter } from '../block-writer.ts';
import {
  encodeFileHeader,
  encodeFrameHeader,
  FILE_HEADER_BYTES,
  type FileHeader,
  FRAME_HEADER_BYTES,
  FRAME_PAYLOAD_BYTES_MAX,
  type Frame,
  type FramePayload,
  type FrameSequence,
} from './frame.ts';
import {
  type FrameLogCorruption,
  type FrameLogFile,
  type FrameLogOptions,
  type FrameLogPorts,
  type FrameLogTail,
  fileName,
  recoverFiles,
} from './frame-recovery.ts';
import { SpareFiles, type TrimOptions } from './spare-files.ts';

/** The result of {@link FrameLog.open}. */
export type FrameLogOpening =
  | {
      readonly kind: 'open';
      readonly log: FrameLog;
      /**
       * The bytes that were cut off the end of the last file: frames that were never synced or acknowledged, and the
       * old content of a reused file.
       */
      readonly truncatedBytes: number;
    }
  | FrameLogCorruption;

const FILE_BYTES_MAX_DEFAULT = 16 * 1024 * 1024;
/** Maximum number of buffers in one write. Linux accepts no more in one writev. */
const WRITE_PARTS_MAX = 1024;

/** A write to another file that belongs to a frame, and becomes durable in the same flush. */
export interface LinkedWrite {
  /** Performs the write when the flush of its frame starts. Durable when resolved. If it fails, the frame log fails. */
  write(): Promise<unknown>;
  /** Called when the frame and this write are durable, before the flush resolves. */
  durable(): void;
}

interface WaitingFrame extends FramePayload {
  readonly type: number;
  readonly sequence: FrameSequence;
  readonly bytes: number;
  readonly linked: LinkedWrite | undefined;
}

type FlushGroup = PromiseWithResolvers<void>;

/**
 * An append-only log of typed frames in files of bounded size. The journal of a data directory and the Raft log use it.
 *
 * Frames wait in memory until {@link FrameLog.flush}. One flush writes and syncs all waiting frames, and the next one
 * starts when it has ended (group commit). A new file is started only between two flushes, so all frames before a file
 * were durable when the file was created.
 *
 * A frame may describe a write to another file ({@link LinkedWrite}). Both become durable together: a flush ends when
 * its frames and all writes that belong to them are durable. Recovery asks the user of the log whether such a write is
 * complete ({@link FrameLogOptions.confirm}), unless a later frame or file records the frame as durable. So the user
 * may change the written bytes only after {@link FrameLog.settle}.
 *
 * After a failed write or sync the log stays failed: the content of the disk is then unknown, and a second sync may
 * succeed although the data is lost (fsyncgate).
 *
 *     open -> (append* flush)* -> closed
 *              \-> failed
 */
export class FrameLog {
  readonly #ports: FrameLogPorts;
  readonly #directory: string;
  readonly #fileBytesMax: number;
  /** The files, oldest first. Frames are written to the last one. */
  readonly #files: FrameLogFile[];
  readonly #spares: SpareFiles;
  #file: DiskFile | undefined;
  /** Set if new files use direct I/O. */
  #blockBytes: number | undefined;
  /** Set if the current file does. */
  #blocks: BlockWriter | undefined;
  #salt: number;
  #endBytes: number;
  #endCrc: number;
  #writtenEnd: FrameSequence;
  #durableEnd: FrameSequence;
  #nextSequence: FrameSequence;
  /** For all frames below this sequence, a later frame or file header on the disk records that they are durable. */
  #namedEnd: FrameSequence;
  /** The sequence after the last frame that has a {@link LinkedWrite}. */
  #linkedEnd: FrameSequence;
  #waiting: WaitingFrame[] = [];
  #waitingBytes = 0;
  #running: FlushGroup | undefined;
  /** Settles when all disk operations of a failed flush have ended. */
  #underWay: Promise<unknown> = Promise.resolve();
  #following: FlushGroup | undefined;
  #failure: unknown;
  #closed = false;
  #isRolling = false;
  /** Whether the current file was a spare one, and has its old content after the frames. */
  #isReused = false;
  #isRenewalAsked = false;

  private constructor(
    ports: FrameLogPorts,
    options: Required<Pick<FrameLogOptions, 'directory' | 'fileBytesMax'>>,
    tail: FrameLogTail,
    spares: SpareFiles,
  ) {
    this.#ports = ports;
    this.#directory = options.directory;
    this.#fileBytesMax = options.fileBytesMax;
    this.#spares = spares;
    this.#files = [...tail.files];
    this.#file = tail.file;
    this.#salt = tail.salt;
    this.#endBytes = tail.endBytes;
    this.#endCrc = tail.endCrc;
    this.#writtenEnd = tail.endSequence;
    this.#durableEnd = tail.endSequence;
    this.#nextSequence = tail.endSequence;
    this.#namedEnd = tail.namedEnd;
    this.#linkedEnd = tail.linkedEnd;
  }

  /**
   * Opens or creates the log, and calls `onFrame` for each frame in order before it resolves. Frames beyond the last
   * recorded durable end may have been in the page cache only, so they are written again and synced first.
   *
   * @throws DiskError
   */
  static async open(
    ports: FrameLogPorts,
    options: FrameLogOptions,
    onFrame: (frame: Frame) => void,
  ): Promise<FrameLogOpening> {
    await ports.disk.makeDirectory(options.directory);
    const found = await recoverFiles(ports, options, onFrame);
    if (found.kind === 'corrupt') return found;
    const { directory, fileBytesMax = FILE_BYTES_MAX_DEFAULT } = options;
    const spares = await SpareFiles.open(ports.disk, directory, fileBytesMax);
    const log = new FrameLog(ports, { directory, fileBytesMax }, found, spares);
    // Create the first file at once. A log that was ever opened then has a file, so recovery notices when all are lost.
    if (found.file === undefined || found.endBytes >= fileBytesMax) await log.#startFile();
    return { kind: 'open', log, truncatedBytes: found.truncatedBytes };
  }

  /** The sequence that the next appended frame gets. */
  get nextSequence(): FrameSequence {
    return this.#nextSequence;
  }

  /** All frames below this sequence are synced. */
  get durableEnd(): FrameSequence {
    return this.#durableEnd;
  }

  /** Bytes of the frames that wait for a flush. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Whether a flush waits for a new file. */
  get isRolling(): boolean {
    return this.#isRolling;
  }

  /** Total size of the frames and headers on the disk. */
  get sizeBytes(): number {
    return this.#files.reduce((sum, file) => sum + file.sizeBytes, 0) + this.#endBytes;
  }

  /** Lets the log go on in files that bypass the page cache. */
  useDirectIo(blockBytes: number): void {
    this.#blockBytes = blockBytes;
  }

  /**
   * Adds a frame to the next flush. The parts must not change until that flush has ended.
   *
   * @param type 0..255, defined by the caller
   * @param batches see {@link FramePayload.batches}
   */
  append(type: number, parts: readonly Uint8Array[], linked?: LinkedWrite, batches?: Uint8Array): FrameSequence {
    const bytes = byteLength(parts);
    assert(!this.#closed, 'appends need an open log', { directory: this.#directory });
    assert(bytes <= FRAME_PAYLOAD_BYTES_MAX, 'a payload is within its bound', { bytes });
    const sequence = this.#nextSequence++;
    this.#waiting.push({ type, sequence, parts, batches, bytes, linked });
    if (linked !== undefined) this.#linkedEnd = this.#nextSequence;
    this.#waitingBytes += bytes + FRAME_HEADER_BYTES;
    return sequence;
  }

  /**
   * Resolves when every frame appended before the call is durable. All calls for one flush share a promise.
   *
   * @throws DiskError from the first failure on
   */
  flush(): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    if (this.#waiting.length === 0) return this.#running?.promise ?? Promise.resolve();
    return this.#nextGroup();
  }

  /**
   * Flushes as {@link FrameLog.flush} does, and records on the disk that these frames are durable. Recovery then no
   * longer checks their writes to other files ({@link LinkedWrite}), so the caller may change the bytes of those
   * writes.
   *
   * @throws DiskError
   */
  async settle(): Promise<void> {
    const end = this.#linkedEnd;
    await this.flush();
    while (end > this.#namedEnd) await this.#nextGroup();
  }

  /**
   * Removes the files that hold only frames below `sequence`. The oldest file is removed first, so that the remaining
   * files are a suffix of the log after a crash. The file being written stays.
   */
  async trim(sequence: FrameSequence, options: TrimOptions = {}): Promise<void> {
    assert(sequence <= this.#durableEnd, 'only durable frames are trimmed', { sequence, durableEnd: this.#durableEnd });
    const firstNeeded = this.#files.findLastIndex(({ firstSequence }) => firstSequence <= sequence);
    const trimmed = this.#files.splice(0, Math.max(0, firstNeeded)).map(({ path }) => path);
    await this.#spares.retire(trimmed, options);
  }

  /**
   * Removes the spare files, and goes on in a file without earlier content. A {@link trim} without reuse can then remove
   * every byte that was written before this call. Must not run during a trim.
   *
   * @throws DiskError
   */
  async renew(): Promise<void> {
    await this.#spares.removeAll();
    if (this.#failure !== undefined) throw this.#failure;
    this.#isRenewalAsked = true;
    await this.#nextGroup();
  }

  /** Flushes the waiting frames and closes the file. Closing a failed log only closes the file. */
  async close(): Promise<void> {
    if (this.#closed) return;
    if (this.#failure === undefined) await this.flush();
    await this.abandon();
  }

  /** Closes the file without a flush, as a crash would. */
  async abandon(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    // Wait for a running write, which needs the file. Ignore its error, which goes to the caller of flush().
    await this.#running?.promise.catch(() => undefined);
    await this.#underWay;
    await this.#file?.close();
    this.#file = undefined;
  }

  #nextGroup(): Promise<void> {
    const group = this.#following ?? Promise.withResolvers<void>();
    this.#following = group;
    if (this.#running === undefined) this.#flushWaiting().catch((error: unknown) => this.#fail(error));
    return group.promise;
  }

  /**
   * Runs flushes until none is requested any more. A failure rejects the promises that flush() and settle() returned.
   */
  async #flushWaiting(): Promise<void> {
    for (let group = this.#following; group !== undefined; group = this.#following) {
      this.#following = undefined;
      this.#running = group;
      if (this.#closed) {
        this.#fail(new DiskError('EOTHER', this.#directory, 'the log was closed'));
        return;
      }
      const frames = this.#waiting;
      this.#waiting = [];
      this.#spares.count(this.#waitingBytes);
      this.#waitingBytes = 0;
      try {
        // If settle() asks for a flush without frames, start a new file. Its header records that all earlier frames are
        // durable.
        const isNamingDue = frames.length === 0 && this.#namedEnd < this.#writtenEnd;
        const isRenewing = this.#isRenewalAsked;
        this.#isRenewalAsked = false;
        const isLeft = this.#hasFrames && (isRenewing || this.#isDirectIoDue);
        const hasRoom = this.#endBytes < this.#fileBytesMax && !isNamingDue && !isLeft;
        const file = (hasRoom ? this.#file : undefined) ?? (await this.#roll());
        if (isRenewing && this.#isReused) await this.#dropOldContent(file);
        if (frames.length > 0) await this.#writeAll(file, frames);
      } catch (error) {
        this.#fail(error);
        return;
      }
      this.#running = undefined;
      group.resolve();
    }
  }

  /** A file without frames cannot be left, since it has the name that the next one would get. */
  get #hasFrames(): boolean {
    return this.#endBytes > FILE_HEADER_BYTES;
  }

  /** Whether direct I/O waits for a new file. */
  get #isDirectIoDue(): boolean {
    return this.#blockBytes !== undefined && this.#blocks === undefined;
  }

  /** Cuts a reused file that has no frames yet down to its header. */
  async #dropOldContent(file: DiskFile): Promise<void> {
    assert(!this.#hasFrames, 'only a file without frames is cut');
    await file.truncate(FILE_HEADER_BYTES);
    await file.sync();
    this.#isReused = false;
  }

  #fail(error: unknown): void {
    this.#failure = error;
    const groups = [this.#running, this.#following];
    this.#running = undefined;
    this.#following = undefined;
    for (const group of groups) group?.reject(error);
  }

  async #writeAll(file: DiskFile, frames: readonly WaitingFrame[]): Promise<void> {
    const namedEnd = this.#durableEnd;
    const work: Promise<unknown>[] = [this.#write(file, frames)];
    for (const { linked } of frames) if (linked !== undefined) work.push(linked.write());
    try {
      await (work.length === 1 ? work[0] : Promise.all(work));
    } catch (error) {
      this.#underWay = Promise.allSettled(work);
      throw error;
    }
    this.#durableEnd = this.#writtenEnd;
    this.#namedEnd = Math.max(this.#namedEnd, namedEnd);
    for (const { linked } of frames) linked?.durable();
  }

  /** Writes the frames to the file. Durable when resolved. */
  async #write(file: DiskFile, frames: readonly WaitingFrame[]): Promise<void> {
    const headers = pooledBytes(frames.length * FRAME_HEADER_BYTES);
    let parts: Uint8Array[] = [];
    let bytes = 0;
    let isSplit = false;
    for (const [index, frame] of frames.entries()) {
      assert(frame.sequence === this.#writtenEnd, 'frames are written in order', { sequence: frame.sequence });
      const header = headers.subarray(index * FRAME_HEADER_BYTES, (index + 1) * FRAME_HEADER_BYTES);
      const { type, sequence } = frame;
      const fields = { previousCrc: this.#endCrc, type, sequence, durableEnd: this.#durableEnd };
      this.#endCrc = encodeFrameHeader(header, fields, frame, this.#salt, this.#ports.checksum);
      if (this.#blocks === undefined && parts.length > 0 && parts.length + 1 + frame.parts.length > WRITE_PARTS_MAX) {
        await file.write(this.#endBytes, parts);
        isSplit = true;
        this.#endBytes += bytes;
        parts = [];
        bytes = 0;
      }
      parts.push(header, ...frame.parts);
      bytes += FRAME_HEADER_BYTES + frame.bytes;
      this.#writtenEnd = frame.sequence + 1;
    }
    if (isSplit) {
      await file.write(this.#endBytes, parts);
      await file.sync();
    } else {
      await (this.#blocks?.append(file, this.#endBytes, parts, 'direct') ?? file.writeDurably(this.#endBytes, parts));
    }
    this.#endBytes += bytes;
  }

  async #roll(): Promise<DiskFile> {
    this.#isRolling = true;
    try {
      return await this.#startFile();
    } finally {
      this.#isRolling = false;
    }
  }

  /** Starts a new file. Its header and name are durable before its first frame is written. */
  async #startFile(): Promise<DiskFile> {
    const { disk, random } = this.#ports;
    assert(this.#writtenEnd === this.#durableEnd, 'a new file starts after all frames before it are durable');
    const previous = this.#file;
    const last = this.#files.at(-1);
    if (previous !== undefined && last !== undefined) {
      this.#files[this.#files.length - 1] = { ...last, sizeBytes: this.#endBytes };
    }
    const path = `${this.#directory}/${fileName(this.#writtenEnd)}`;
    const salt = random.uint32();
    const spare = this.#spares.take();
    this.#isReused = spare !== undefined;
    if (this.#blockBytes !== undefined) this.#blocks = new BlockWriter(this.#blockBytes, this.#fileBytesMax);
    const isPadded = spare !== undefined || this.#blocks !== undefined;
    const header = { firstSequence: this.#writtenEnd, previousCrc: this.#endCrc, salt, isPadded };
    if (spare !== undefined) await this.#reuse(spare, path, header);
    const file = await disk.open(path, { lane: 'journal', mode: spare === undefined ? 'create' : 'existing' });
    this.#file = file;
    if (spare === undefined) await this.#writeHeader(file, header);
    await disk.syncDirectory(this.#directory);
    await previous?.close();
    this.#files.push({ path, firstSequence: this.#writtenEnd, sizeBytes: 0 });
    this.#salt = salt;
    this.#endBytes = FILE_HEADER_BYTES;
    this.#namedEnd = this.#writtenEnd;
    return file;
  }

  /**
   * Turns a trimmed file that was kept for reuse into the next file of the log. The new header is durable before the
   * file gets its new name, because with its old header the file would count as corrupt.
   */
  async #reuse(spare: string, path: string, header: FileHeader): Promise<void> {
    const file = await this.#ports.disk.open(spare, { lane: 'journal', mode: 'existing' });
    try {
      await this.#writeHeader(file, header);
    } finally {
      await file.close();
    }
    await this.#ports.disk.rename(spare, path);
  }

  async #writeHeader(file: DiskFile, header: FileHeader): Promise<void> {
    await file.write(0, [encodeFileHeader(header, this.#ports.checksum)]);
    await file.sync();
  }
}
