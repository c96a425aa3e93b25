import { type Disk, isMissing } from '@moldau/base';
import type { ReplicaName } from '../journal/partition-frames.ts';
import { isNewCopy, parseReplicaDirectoryName } from './replica-directory.ts';

const STRAY_NAME = 'stray';

/** The name of a stray replica's directory: `<replica>.<wall time of the move, ms>[.obsolete]`. */
const PATTERN = /^(.+)\.(\d{1,16})(\.obsolete)?$/;

/** The directory of a replica under `stray/`. */
export interface StrayFolder {
  readonly path: string;
  readonly replica: ReplicaName;
  /** Wall time of the move. */
  readonly sinceMs: number;
  /** Whether it is proven that nobody needs its records. Only such a folder expires. */
  readonly isObsolete: boolean;
}

/**
 * Replicas under `stray/`. Each may be the last copy of its records until it is marked as obsolete. Directories with
 * other names, such as those moved there by hand, are left alone. All methods throw DiskError.
 */
export class Strays {
  readonly #disk: Disk;
  readonly #directory: string;
  /** The sizes of the obsolete folders, by path. They never change. */
  #obsoleteBytes: ReadonlyMap<string, number> = new Map();

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
  }

  get #path(): string {
    return `${this.#directory}/${STRAY_NAME}`;
  }

  /** Moves the directory of a replica to `stray/`, unless it has already been moved. Durable when resolved. */
  async moveAside(name: string, nowWallMs: number): Promise<void> {
    await this.#disk.makeDirectory(this.#path);
    // Find an unused name: the same replica may be moved twice, and a directory cannot be renamed to an existing one.
    const taken = new Set((await this.#disk.list(this.#path)).map((entry) => entry.name));
    let atMs = nowWallMs;
    while (taken.has(`${name}.${atMs}`) || taken.has(`${name}.${atMs}.obsolete`)) atMs++;
    try {
      await this.#disk.rename(`${this.#directory}/${name}`, `${this.#path}/${name}.${atMs}`);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
    await this.#disk.syncDirectory(this.#path);
    await this.#disk.syncDirectory(this.#directory);
  }

  async folders(): Promise<StrayFolder[]> {
    return (await this.#list()).flatMap(({ name, kind }) => {
      const [, replicaName = '', atMs, mark] = PATTERN.exec(name) ?? [];
      const replica = parseReplicaDirectoryName(replicaName);
      if (kind !== 'directory' || replica === undefined) return [];
      const isObsolete = mark !== undefined || isNewCopy({ name: replica });
      return { path: `${this.#path}/${name}`, replica, sinceMs: Number(atMs), isObsolete };
    });
  }

  /** Lets the folders expire for which the caller has a proof. Returns the others. Durable when resolved. */
  async markObsolete(isProven: (folder: StrayFolder) => boolean): Promise<StrayFolder[]> {
    const unmarked = (await this.folders()).filter(({ isObsolete }) => !isObsolete);
    const proven = new Set(unmarked.filter(isProven));
    for (const { path } of proven) await this.#disk.rename(path, `${path}.obsolete`);
    if (proven.size > 0) await this.#disk.syncDirectory(this.#path);
    return unmarked.filter((folder) => !proven.has(folder));
  }

  /** Returns the obsolete folders, and their total size. */
  async obsolete(): Promise<{ readonly folders: readonly StrayFolder[]; readonly bytes: number }> {
    const folders = (await this.folders()).filter(({ isObsolete }) => isObsolete);
    const sizes = new Map<string, number>();
    for (const folder of folders)
      sizes.set(folder.path, this.#obsoleteBytes.get(folder.path) ?? (await this.sizeBytes(folder)));
    this.#obsoleteBytes = sizes;
    return { folders, bytes: [...sizes.values()].reduce((sum, each) => sum + each, 0) };
  }

  async sizeBytes({ path }: StrayFolder): Promise<number> {
    let bytes = 0;
    for (const { name, kind } of await this.#disk.list(path)) {
      if (kind !== 'file') continue;
      const file = await this.#disk.open(`${path}/${name}`, { lane: 'bulk', mode: 'existing' });
      try {
        bytes += await file.size();
      } finally {
        await file.close();
      }
    }
    return bytes;
  }

  /** Durable when resolved. */
  async remove({ path }: StrayFolder): Promise<void> {
    await this.#disk.removeDirectory(path);
    await this.#disk.syncDirectory(this.#path);
  }

  async #list(): ReturnType<Disk['list']> {
    try {
      return await this.#disk.list(this.#path);
    } catch (error) {
      if (isMissing(error)) return [];
      throw error;
    }
  }
}
