import type { Stats } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { hasInode, type Inode, inodeOf } from './inode.ts';
import { exactStats, unlessMissing } from './open-file.ts';

/** What logrotate and logging libraries append: a number or a time, and perhaps the extension of a compression. */
const SUFFIX = /^[.-]\d[\d_.-]*(gz|bz2|xz|zst|zip)?$/;

export interface RotatedFile {
  readonly name: string;
  readonly inode: Inode;
  readonly isCompressed: boolean;
  readonly mtimeMs: number;
}

/** Returns the rotated files of a path that are newer than one that was read, the oldest first. */
export async function rotatedAfter(path: string, read: Pick<Stats, 'mtimeMs' | 'birthtimeMs'>): Promise<RotatedFile[]> {
  const found: RotatedFile[] = [];
  for (const name of (await unlessMissing(readdir(dirname(path)))) ?? []) {
    const suffix = name.startsWith(basename(path)) ? SUFFIX.exec(name.slice(basename(path).length)) : null;
    const stats = suffix && (await unlessMissing(lstat(join(dirname(path), name))));
    // A late write to an older file does not make it newer.
    if (!(stats?.isFile() && stats.mtimeMs > read.mtimeMs && stats.birthtimeMs >= read.birthtimeMs)) continue;
    const exact = await exactStats(join(dirname(path), name));
    // Another rotation may have renamed the file between the two looks.
    const inode = exact !== undefined && hasInode(exact, stats.ino) ? inodeOf(exact) : stats.ino;
    found.push({ name, inode, isCompressed: suffix?.[1] !== undefined, mtimeMs: stats.mtimeMs });
  }
  return found.sort((one, other) => one.mtimeMs - other.mtimeMs);
}
