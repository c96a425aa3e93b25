import type { Disk } from '@moldau/base';

const SUFFIX = '.spare';

/**
 * Maximum number of trimmed files that are kept for reuse. A checkpoint of a busy directory trims two or three files.
 */
const SPARES_MAX = 4;

/** A frame log counts as quiet if it writes less than this share of a full file between two trims. */
const QUIET_SHARE = 1 / 16;

/**
 * Files are no longer reused after this many trims in a row with few writes before each. One such trim is not enough,
 * because under load a trim may follow another at once.
 */
const QUIET_TRIMS_MAX = 3;

export interface TrimOptions {
  /**
   * A busy log keeps some of the files to overwrite them later. Default
   * false: the files are deleted, together with those that earlier trims have kept.
   */
  readonly reuse?: boolean;
  /** The trim comes too soon after others to show that the log is quiet. */
  readonly isEarly?: boolean;
}

/**
 * The trimmed files that a busy frame log keeps in order to overwrite them, instead of creating new ones. The blocks of
 * such a file are already allocated, so a sync writes no metadata of the file system. Its pages are in the page cache,
 * and nothing is deleted under load. No file is filled in advance: a log has spare files only after it has needed them,
 * and a quiet log has none.
 */
export class SpareFiles {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #quietBytesMax: number;
  /**
   * The paths of the files that are kept for reuse. A file is listed only when its rename to `.spare` is durable.
   * Otherwise a loss of power could bring back its old name after it has got a new header.
   */
  readonly #paths: string[];
  #bytesSinceTrim = 0;
  #quietTrims: number;

  private constructor(disk: Disk, directory: string, fileBytesMax: number, paths: string[]) {
    this.#disk = disk;
    this.#directory = directory;
    this.#quietBytesMax = fileBytesMax * QUIET_SHARE;
    this.#paths = paths;
    this.#quietTrims = paths.length > 0 ? 0 : QUIET_TRIMS_MAX;
  }

  /** Finds the files that an earlier run kept for reuse. The recovery of the frame log has synced their names. */
  static async open(disk: Disk, directory: string, fileBytesMax: number): Promise<SpareFiles> {
    const entries = await disk.list(directory);
    const paths = entries.filter(({ name }) => name.endsWith(SUFFIX)).map(({ name }) => `${directory}/${name}`);
    return new SpareFiles(disk, directory, fileBytesMax, paths);
  }

  /** Counts bytes that the log has written. */
  count(bytes: number): void {
    this.#bytesSinceTrim += bytes;
  }

  /** Returns the path of a spare file, which then belongs to the caller. */
  take(): string | undefined {
    return this.#paths.pop();
  }

  /** Removes the files that were kept for reuse. Durable when resolved. */
  async removeAll(): Promise<void> {
    const paths = this.#paths.splice(0);
    for (const path of paths) await this.#disk.removeFile(path);
    if (paths.length > 0) await this.#disk.syncDirectory(this.#directory);
  }

  /**
   * Takes the trimmed files out of the frame log, in their order: each is kept for reuse or removed. Without `reuse`,
   * it also removes the files that were kept before. Durable when resolved.
   */
  async retire(trimmed: readonly string[], { reuse = false, isEarly = false }: TrimOptions): Promise<void> {
    const isQuiet = this.#bytesSinceTrim < this.#quietBytesMax;
    if (!(isQuiet && isEarly)) {
      this.#quietTrims = isQuiet ? this.#quietTrims + 1 : 0;
      this.#bytesSinceTrim = 0;
    }
    const countMax = reuse && this.#quietTrims < QUIET_TRIMS_MAX ? SPARES_MAX : 0;
    const leaving = [...this.#paths.splice(countMax), ...trimmed];
    const kept: string[] = [];
    for (const path of leaving) {
      if (this.#paths.length + kept.length < countMax) {
        await this.#disk.rename(path, path + SUFFIX);
        kept.push(path + SUFFIX);
      } else {
        await this.#disk.removeFile(path);
      }
    }
    if (leaving.length > 0) await this.#disk.syncDirectory(this.#directory);
    this.#paths.push(...kept);
  }
}
