import { DiskError, type DiskFile, isFullDisk, isMissing, type Ports, PureAbortController, sleep } from '@moldau/base';

// To free space, a node must first write: a deletion needs the journal, retention a checkpoint, and both a change of the
// metadata. A start writes too. Another program that fills the disk would take a reserve that is released as a whole, so
// each write gets only about as much as it lacks.
//
// The file holds zeros and is never synced. After a crash it may be shorter, and is then filled again.

const FILE_NAME = 'reserve';
const PIECE_BYTES = 2 * 1024 * 1024;
const RETRY_MS = 2000;

type ReservePorts = Pick<Ports, 'disk' | 'timers' | 'logger'>;

/** A file that holds some space of a disk for the writes that find none. */
export class SpaceReserve {
  readonly #ports: ReservePorts;
  readonly #directory: string;
  readonly #bytes: number;
  readonly #closed = new PureAbortController();
  #changes: Promise<unknown> = Promise.resolve();
  #filling: Promise<void> | undefined;
  /** Set once the reserve is kept. */
  #onError: ((error: unknown) => void) | undefined;
  #isDrawn = false;

  constructor(ports: ReservePorts, directory: string, bytes: number) {
    this.#ports = ports;
    this.#directory = directory;
    this.#bytes = bytes;
  }

  /** Whether a write has found no space, and the disk has not had room for the whole reserve since. */
  get isDrawn(): boolean {
    return this.#isDrawn;
  }

  /**
   * Fills the reserve in the background, now and after each draw. The directory must be known to belong to this node.
   *
   * @param onError gets an error that is not one of the disk
   */
  keep(onError: (error: unknown) => void): void {
    this.#onError = onError;
    this.#filling ??= this.#fill(0).catch(onError);
  }

  /** Frees up to this many bytes. Returns false if none are left. @throws DiskError */
  draw(bytes: number): Promise<boolean> {
    return this.#inTurn(async () => {
      if (!this.#isDrawn) this.#ports.logger.warn('a disk is full; writes use its reserve', { path: this.#directory });
      this.#isDrawn = true;
      if (this.#onError !== undefined) this.#filling ??= this.#fill(RETRY_MS).catch(this.#onError);
      try {
        return await this.#withFile('existing', async (file, size) => {
          if (size > 0) await file.truncate(Math.max(0, size - bytes));
          return size > 0;
        });
      } catch (error) {
        if (isMissing(error) || isFullDisk(error)) return false;
        throw error;
      }
    });
  }

  /** Stops filling. What the file holds stays for the next start. */
  async close(): Promise<void> {
    this.#closed.abort();
    await this.#filling;
  }

  async #fill(delayMs: number): Promise<void> {
    for (let pauseMs = delayMs; ; ) {
      if (pauseMs > 0) await sleep(this.#ports.timers, pauseMs, this.#closed);
      if (this.#closed.aborted) return;
      try {
        const outcome = await this.#inTurn(() => this.#addPiece());
        if (outcome === 'whole') return;
        pauseMs = outcome === 'added' ? 0 : RETRY_MS;
      } catch (err) {
        if (!(err instanceof DiskError)) throw err;
        pauseMs = RETRY_MS;
        if (isFullDisk(err)) continue;
        // The next write of the directory's owner decides whether the disk has failed.
        this.#ports.logger.warn('the reserve of a disk cannot be written', { path: this.#directory, err });
        this.#end();
        return;
      }
    }
  }

  async #addPiece(): Promise<'added' | 'whole' | 'no room'> {
    // As much again stays free, or the next writes would draw at once.
    if ((await this.#ports.disk.space(this.#directory)).freeBytes < 2 * this.#bytes) return 'no room';
    const isWhole = await this.#withFile('createOrOpen', async (file, size) => {
      if (size < this.#bytes) await file.write(size, [new Uint8Array(Math.min(PIECE_BYTES, this.#bytes - size))]);
      return size + PIECE_BYTES >= this.#bytes;
    });
    if (isWhole) this.#end();
    return isWhole ? 'whole' : 'added';
  }

  /** Lets the next draw begin to fill again. */
  #end(): void {
    this.#isDrawn = false;
    this.#filling = undefined;
  }

  async #withFile<T>(mode: 'existing' | 'createOrOpen', use: (file: DiskFile, size: number) => Promise<T>): Promise<T> {
    const file = await this.#ports.disk.open(`${this.#directory}/${FILE_NAME}`, { lane: 'bulk', mode });
    try {
      return await use(file, await file.size());
    } finally {
      await file.close();
    }
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#changes.then(change);
    this.#changes = Promise.allSettled([done]);
    return done;
  }
}
