/** What the file system of a data directory can do. */
import { constants } from 'node:fs';
import { open, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { isError, isShortage } from '@moldau/base';
import type { AlignedMemory } from './aligned-memory.ts';
import { diskError } from './disk-errors.ts';
import { DIRECT_IO_FLAGS } from './node-file.ts';
import type { Platform } from './platform.ts';

/** A multiple of the sectors of usual disks. */
export const BLOCK_BYTES = 4096;

/** Their types in the result of Linux's statfs. */
const EXT4 = 0xef53;
const XFS = 0x58465342;

/**
 * Whether the directory is on a file system that writes in place, and keeps its page cache coherent with direct I/O.
 * Others, such as NFS, ZFS and Btrfs, accept direct I/O with other rules and costs.
 */
export async function isExt4OrXfs(directory: string, platform: Platform): Promise<boolean> {
  return platform.hasLinuxFileSystems && [EXT4, XFS].includes((await statfs(directory)).type);
}

/** Tries a write in this directory. The answer is also no if the disk has no room for it. */
export async function takesDirectIo(directory: string, aligned: AlignedMemory): Promise<boolean> {
  const path = join(directory, 'direct-io-test');
  const pieces = aligned.copy([new Uint8Array(BLOCK_BYTES)], BLOCK_BYTES);
  if (pieces === undefined) return false;
  try {
    const handle = await open(path, DIRECT_IO_FLAGS | constants.O_CREAT);
    try {
      await handle.writev(pieces, 0);
    } finally {
      await handle.close();
    }
    return true;
  } catch (error) {
    const isRefused = isError(error) && 'code' in error && error.code === 'EINVAL';
    if (isRefused || isShortage(diskError(error, path, 'write'))) return false;
    throw error;
  } finally {
    aligned.give(pieces);
    await rm(path, { force: true });
  }
}
