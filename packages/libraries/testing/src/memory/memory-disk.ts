import {
  assert,
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskFile,
  type DiskLane,
  type DiskLock,
  type DiskOpenMode,
  type DiskSpace,
} from '@moldau/base';
import { type FileNode, Tree } from '@moldau/sim-host';
import { FileBytes } from './file-bytes.ts';

/** The space that the disk reports. The real limit is the memory of the process, whose size is unknown. */
const SPACE: DiskSpace = { freeBytes: Number.MAX_SAFE_INTEGER, totalBytes: Number.MAX_SAFE_INTEGER };

/**
 * A file system in memory. It outlives the lives of its node. Writes are durable at once, because power is never lost.
 * For that reason only the names are in the simulator's tree, whose own files store each byte twice in order to lose
 * some.
 */
export class MemoryDisk implements Disk {
  readonly #tree = new Tree();
  readonly #bytes = new WeakMap<FileNode, FileBytes>();
  readonly #locks = new Set<string>();

  async open(path: string, { mode }: { readonly lane: DiskLane; readonly mode: DiskOpenMode }): Promise<DiskFile> {
    const found = this.#tree.find(path);
    if (found === undefined) {
      if (mode === 'existing') throw new DiskError('ENOENT', path, 'no such file');
      return new MemoryFile(path, this.#bytesOf(this.#tree.createFile(path)));
    }
    if (mode === 'create') throw new DiskError('EEXIST', path, 'the file exists');
    if (found.kind !== 'file') throw new DiskError('EOTHER', path, 'not a file');
    return new MemoryFile(path, this.#bytesOf(found));
  }

  async makeDirectory(path: string): Promise<void> {
    this.#tree.makeDirectory(path);
  }

  async list(path: string): Promise<DiskEntry[]> {
    const entries = [...this.#tree.directory(path).seen].map(([name, { kind }]) => ({ name, kind }));
    return entries.sort((left, right) => (left.name < right.name ? -1 : 1));
  }

  async rename(source: string, target: string): Promise<void> {
    this.#tree.rename(source, target);
  }

  async removeFile(path: string): Promise<void> {
    this.#tree.removeFile(path);
  }

  async removeDirectory(path: string): Promise<void> {
    this.#tree.removeDirectory(path);
  }

  async syncDirectory(path: string): Promise<void> {
    this.#tree.syncDirectory(path);
  }

  async lock(directory: string): Promise<DiskLock> {
    this.#tree.directory(directory);
    if (this.#locks.has(directory)) throw new DiskError('ELOCKED', directory, 'another node uses this directory');
    this.#tree.makeDirectory(`${directory}/lock`);
    this.#locks.add(directory);
    return { release: async () => void this.#locks.delete(directory) };
  }

  async space(): Promise<DiskSpace> {
    return SPACE;
  }

  #bytesOf(file: FileNode): FileBytes {
    const found = this.#bytes.get(file) ?? new FileBytes();
    this.#bytes.set(file, found);
    return found;
  }
}

class MemoryFile implements DiskFile {
  readonly path: string;
  readonly #bytes: FileBytes;

  constructor(path: string, bytes: FileBytes) {
    this.path = path;
    this.#bytes = bytes;
  }

  async size(): Promise<number> {
    return this.#bytes.size;
  }

  async read(position: number, into: Uint8Array): Promise<number> {
    return this.#bytes.read(position, into);
  }

  async write(position: number, parts: readonly Uint8Array[]): Promise<void> {
    assert(position >= 0, 'the position is not negative', { position });
    let at = position;
    for (const part of parts) {
      this.#bytes.write(at, part);
      at += part.length;
    }
  }

  async sync(): Promise<void> {
    // All writes are durable already.
  }

  writeDurably(position: number, parts: readonly Uint8Array[]): Promise<void> {
    return this.write(position, parts);
  }

  async truncate(size: number): Promise<void> {
    this.#bytes.truncate(size);
  }

  async close(): Promise<void> {
    // There is no file handle to release.
  }
}
