import type { DiskSpace } from '@moldau/base';

/** The fields of Node's `statfs` that concern space. */
export interface FileSystemBlocks {
  /** Blocks available to processes without privileges. */
  readonly bavail: number;
  readonly blocks: number;
  /** Preferred transfer size. Not the unit of the blocks if `frsize` is available. */
  readonly bsize: number;
  /** Size of a block. Missing in Node 26.0, where `bsize` is the best value; both are equal on most file systems. */
  readonly frsize?: number;
}

/**
 * Returns the disk space in bytes. POSIX counts blocks in units of `f_frsize`. A directory that a virtual machine or
 * container shares with its host (virtiofs, FUSE) may prefer transfers of 1 MiB and have blocks of 4 KiB.
 */
export function diskSpace({ bavail, blocks, bsize, frsize = bsize }: FileSystemBlocks): DiskSpace {
  return { freeBytes: bavail * frsize, totalBytes: blocks * frsize };
}
