import { type Disk, isMissing } from '@moldau/base';
import { removeIfThere } from '../checked-file.ts';
import type { Segment } from './segment.ts';

/** Retention may delete twice between two rolls. */
const SPARES_MAX = 2;

/**
 * The expired segment files that a busy log keeps for its next segments. Their blocks are allocated, so a sync changes no
 * metadata of the file system. A file stays within its log, where its old batches have lower offsets than any new one.
 * Recovery removes spare files, since no checkpoint lists them.
 */
export class SpareSegments {
  readonly #disk: Disk;
  /** Oldest first, each with the time at which its records were deleted. */
  #spares: { readonly path: string; readonly deletedMs: number }[] = [];

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  get isEmpty(): boolean {
    return this.#spares.length === 0;
  }

  /** Takes the closed file of a segment, if it is needed. The caller syncs the directory. */
  async offer(segment: Segment, deletedMs: number): Promise<void> {
    const path = `${segment.path}.spare`;
    if (this.#spares.length < SPARES_MAX && (await this.#move(segment.path, path)))
      this.#spares.push({ path, deletedMs });
  }

  /** Gives the oldest file to a new segment. Returns when its records were deleted; undefined if there is no file. */
  async giveTo(segment: Segment): Promise<number | undefined> {
    const spare = this.#spares.shift();
    return spare !== undefined && (await this.#move(spare.path, segment.path)) ? spare.deletedMs : undefined;
  }

  async remove(isDue: (deletedMs: number) => boolean): Promise<void> {
    const due = this.#spares.filter(({ deletedMs }) => isDue(deletedMs));
    this.#spares = this.#spares.filter((spare) => !due.includes(spare));
    for (const { path } of due) await removeIfThere(this.#disk, path);
  }

  /** Returns false if the file is gone. One with a second name may be somebody's backup, and is removed instead. */
  async #move(source: string, target: string): Promise<boolean> {
    try {
      const isShared = await this.#disk.hasOtherNames?.(source);
      await (isShared ? this.#disk.removeFile(source) : this.#disk.rename(source, target));
      return !isShared;
    } catch (error) {
      if (isMissing(error)) return false;
      throw error;
    }
  }
}
