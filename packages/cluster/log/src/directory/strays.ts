import { type Disk, isMissing } from '@moldau/base';
import { parseReplicaDirectoryName } from './replica-directory.ts';

const STRAY_NAME = 'stray';

/** The name of a stray replica's directory: `<replica>.<wall time of the move, ms>`. */
const PATTERN = /^(.+)\.(\d{1,16})$/;

/**
 * Replicas under `stray/`. They were moved there because it is not certain that they are no longer needed, and are
 * deleted after some time. Directories with other names, such as those moved there by hand, are kept.
 */
export class Strays {
  readonly #disk: Disk;
  readonly #directory: string;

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
    while (taken.has(`${name}.${atMs}`)) atMs++;
    try {
      await this.#disk.rename(`${this.#directory}/${name}`, `${this.#path}/${name}.${atMs}`);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
    await this.#disk.syncDirectory(this.#path);
    await this.#disk.syncDirectory(this.#directory);
  }

  /** Deletes the replicas that were moved to `stray/` before this time. Returns their names. */
  async removeOlder(thanWallMs: number): Promise<string[]> {
    const removed: string[] = [];
    for (const { name, kind } of await this.#list()) {
      const [, replica = '', atMs] = PATTERN.exec(name) ?? [];
      const isStray = kind === 'directory' && parseReplicaDirectoryName(replica) !== undefined;
      if (!isStray || Number(atMs) >= thanWallMs) continue;
      await this.#disk.removeDirectory(`${this.#path}/${name}`);
      removed.push(name);
    }
    return removed;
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
