/**
 * The lane of a file's work. Lanes have separate queues with a limited number of tasks each, so that the journal's flush
 * never waits behind other work. `read` is for readers of records, and each disk has its own. `bulk` is for work that no
 * client waits for, such as compaction.
 */
export type DiskLane = 'journal' | 'checkpoint' | 'read' | 'bulk';

/** `create`: must not exist; `existing`: must exist; `createOrOpen`: either. */
export type DiskOpenMode = 'create' | 'existing' | 'createOrOpen';

export interface DiskEntry {
  readonly name: string;
  readonly kind: 'file' | 'directory';
}

/**
 * File system of one node. A file's bytes are durable after {@link DiskFile.sync}, its name after
 * {@link Disk.syncDirectory} of its directory. Both must succeed before the contents may be acknowledged. All failures
 * are {@link DiskError}s.
 */
export interface Disk {
  open(path: string, options: { readonly lane: DiskLane; readonly mode: DiskOpenMode }): Promise<DiskFile>;
  /** Creates the directory and its missing parents, and syncs each new name into its parent. */
  makeDirectory(path: string): Promise<void>;
  /** Returns the entries in the order of their names; ENOENT when the directory does not exist. */
  list(path: string): Promise<DiskEntry[]>;
  /** Atomic; replaces an existing target file. Durable after both directories are synced. */
  rename(source: string, target: string): Promise<void>;
  /** The space of a large file may become free later: see {@link DiskLockOptions.onRemovalFailed}. */
  removeFile(path: string): Promise<void>;
  /** Removes the directory and everything in it. */
  removeDirectory(path: string): Promise<void>;
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the directory for this process. The lock ends with {@link DiskLock.release} or with the process, however that
   * ends. Fails with DiskError ELOCKED while another process holds it.
   */
  lock(directory: string, options?: DiskLockOptions): Promise<DiskLock>;
  /** Space of the file system that holds this path. */
  space(path: string): Promise<DiskSpace>;
  /** Whether the file has another hard link, or is a symbolic link. Absent on a disk without links. */
  hasOtherNames?(path: string): Promise<boolean>;
  /** Absent, or without a result, on a disk whose files cannot be copied. */
  identify?(path: string): Promise<FileIdentity | undefined>;
}

/** What a file or directory keeps for life, and a copy of it does not share. A snapshot of the whole device does. */
export interface FileIdentity {
  /** Time of its creation, in ns; empty if the file system does not tell. */
  readonly created: string;
  readonly inode: string;
}

export interface DiskSpace {
  /** Bytes that can still be written. */
  readonly freeBytes: number;
  readonly totalBytes: number;
  /** Equal for the paths of one machine that share their space. Missing if it is unknown. */
  readonly fileSystem?: string;
}

export interface DiskFile {
  readonly path: string;
  size(): Promise<number>;
  /** Fills `into` from `position`. Returns the number of bytes read, which is smaller only at the end of the file. */
  read(position: number, into: Uint8Array): Promise<number>;
  /**
   * Writes the parts one after the other from `position`. After a rejection, any prefix may have been written. The
   * parts must not change until the promise settles. A write past the end fills the gap with zeros.
   */
  write(position: number, parts: readonly Uint8Array[]): Promise<void>;
  /**
   * fdatasync: makes all writes durable that had settled before the call. After a rejection their state is unknown:
   * never retry.
   */
  sync(): Promise<void>;
  /**
   * Writes like {@link write} and makes these bytes durable in one step. It does not make earlier writes durable. After
   * a rejection their state is unknown. They may be written again: if earlier writes are lost too, that fails as well,
   * or the next {@link sync} does.
   *
   * @param io `direct`: the bytes may bypass the page cache. They must be whole blocks of
   *   {@link DiskLock.directIoBlockBytes} within the size of the file
   */
  writeDurably(position: number, parts: readonly Uint8Array[], io?: 'direct'): Promise<void>;
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}

export interface DiskLockOptions {
  /** Whether to close the directory to the other accounts of the machine. Default: false. */
  readonly isPrivate?: boolean;
  /** Whether to use direct I/O if a test write shows that the directory takes it. Default: false. */
  readonly usesDirectIo?: boolean;
  /**
   * Lets the disk free the space of large files after their removal has resolved, and gets each failure of that, at the
   * latest during {@link DiskLock.release}. Default: a removal frees the space itself.
   */
  readonly onRemovalFailed?: (error: DiskError) => void;
}

export interface DiskLock {
  /** The size of a block, if the files of the locked directory use direct I/O. At most 4096. */
  readonly directIoBlockBytes?: number | undefined;
  release(): Promise<void>;
}

/** `EMFILE`: the process or the system has no descriptor left, which says nothing of the disk. */
export type DiskErrorCode = 'ENOENT' | 'EEXIST' | 'ENOSPC' | 'EMFILE' | 'EIO' | 'EACCES' | 'ELOCKED' | 'EOTHER';

/** A failed disk operation. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;
  readonly path: string;

  constructor(code: DiskErrorCode, path: string, message: string, options?: { cause?: unknown }) {
    super(`${message} (${code}, ${path})`, options);
    this.code = code;
    this.path = path;
  }
}

/** Whether space or descriptors have run out. The disk is then sound, and all that was durable is still there. */
export function isShortage(error: unknown): boolean {
  return error instanceof DiskError && (error.code === 'ENOSPC' || error.code === 'EMFILE');
}

export function isFullDisk(error: unknown): error is DiskError {
  return error instanceof DiskError && error.code === 'ENOSPC';
}

/** Whether the error says that a file or directory does not exist. */
export function isMissing(error: unknown): boolean {
  return error instanceof DiskError && error.code === 'ENOENT';
}
