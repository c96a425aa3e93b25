import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { promisify } from 'node:util';
import { DevError } from '@moldau/local-cluster';

const run = promisify(execFile);

export interface SmallDisk {
  unmount(): Promise<void>;
}

/** A broker rejects records below 256 MiB of free space. Until then this disk lasts for some minutes. */
const DISK_MIB = 768;

/**
 * Mounts a small file system in memory at this directory, so that only it fills up. Needs root.
 *
 * @throws DevError if the system rejects
 */
export async function mountSmallDisk(directory: string): Promise<SmallDisk> {
  mkdirSync(directory, { recursive: true });
  try {
    await run('mount', ['-t', 'tmpfs', '-o', `size=${DISK_MIB}m`, 'moldau-chaos', directory]);
  } catch (error) {
    throw new DevError('cannot mount the small file system that a full disk needs', {
      hint: 'run this as root on Linux, where mount -t tmpfs is allowed',
      cause: error,
    });
  }
  return {
    unmount: async () => {
      await run('umount', [directory]);
    },
  };
}
