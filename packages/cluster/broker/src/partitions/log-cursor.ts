import { assert, type Offset } from '@moldau/base';
import type { PartitionLog, ReadLimits, ReadResult } from '@moldau/log';

/** A log, or the history of its partition. */
type Readable = Pick<PartitionLog, 'read' | 'memoryStart'>;

type CursorLimits = Pick<ReadLimits, 'withAborted' | 'spanMsMax'>;

/**
 * The position of a reader in one log. Batches in memory are returned at once. Batches on the disk or in the bucket
 * are read ahead, one read at a time, and returned on a later turn, so no caller waits.
 */
export class LogCursor {
  readonly #log: Readable;
  readonly #onRead: () => void;
  readonly #onFault: (error: unknown) => void;
  readonly #withAborted: boolean;
  readonly #spanMsMax: number;
  #position: Offset;
  #read: ReadResult | undefined;
  #reading = false;
  #closed = false;
  #afterRead: (() => void)[] = [];

  constructor(
    log: Readable,
    position: Offset,
    on: { readonly read: () => void; readonly fault: (error: unknown) => void },
    { withAborted = false, spanMsMax = Infinity }: CursorLimits,
  ) {
    this.#log = log;
    this.#position = position;
    this.#onRead = on.read;
    this.#onFault = on.fault;
    this.#withAborted = withAborted;
    this.#spanMsMax = spanMsMax;
  }

  /** Everything below this offset was returned. */
  get position(): Offset {
    return this.#position;
  }

  /** Whether a disk read is running or its result waits to be taken. */
  get onDisk(): boolean {
    return this.#reading || this.#read !== undefined;
  }

  /** Whether the next batches are not in memory, or a disk read of them was started. */
  get needsDisk(): boolean {
    return this.onDisk || this.#position < this.#log.memoryStart;
  }

  /** Size of the finished read that waits to be taken. */
  get readBytes(): number {
    return this.#read?.bytes ?? 0;
  }

  get isReading(): boolean {
    return this.#reading;
  }

  /**
   * Returns whole batches below `end`, or undefined when none are available now. With `minOneBatch` it returns at least
   * one, whatever its size. The caller must release them.
   */
  take(end: Offset, bytesMax: number, minOneBatch = true): ReadResult | undefined {
    if (this.#read !== undefined) return this.#taken(this.#read);
    if (this.#reading || this.#closed || this.#position >= end) return undefined;
    const read = this.#log.read(this.#position, {
      maxBytes: bytesMax,
      end,
      minOneBatch,
      withAborted: this.#withAborted,
      spanMsMax: this.#spanMsMax,
    });
    if (!(read instanceof Promise)) return this.#taken(read);
    this.#reading = true;
    read.then(
      (result) => {
        this.#readEnded();
        if (this.#closed) return result.release();
        this.#read = result;
        this.#onRead();
      },
      (error: unknown) => {
        this.#readEnded();
        if (!this.#closed) this.#onFault(error);
      },
    );
    return undefined;
  }

  /** Drops a result that was not taken. It is read again when it is needed. */
  dropRead(): void {
    this.#read?.release();
    this.#read = undefined;
  }

  /** Registers a callback for the end of the running read. */
  afterRead(run: () => void): void {
    this.#afterRead.push(run);
  }

  close(): void {
    this.#closed = true;
    this.dropRead();
  }

  #readEnded(): void {
    this.#reading = false;
    const ended = this.#afterRead;
    this.#afterRead = [];
    for (const run of ended) run();
  }

  #taken(read: ReadResult): ReadResult | undefined {
    this.#read = undefined;
    if (read.bytes === 0) return undefined;
    assert(read.nextOffset > this.#position, 'a read advances', { next: read.nextOffset, position: this.#position });
    this.#position = read.nextOffset;
    return read;
  }
}
