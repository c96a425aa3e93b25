/**
 * A position alone cannot tell whether a file was truncated and has grown again, or was replaced. So an offset also has a
 * hash of the bytes before the position, and every read covers those bytes again.
 */

import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { type FileHandle, lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { hasInode, type Inode } from './inode.ts';
import { exactStats, openRegular, readAt, unlessMissing } from './open-file.ts';

/** Bytes before the position that the hash covers. */
export const HASHED_BYTES = 1024;

/** An offset of Kafka's connector, or of an operator, has only the position. */
export type FileOffset = {
  readonly position: number;
  readonly hash?: string;
  readonly inode?: Inode;
  /** When the file was last changed before it was read, in Unix ms. */
  readonly modified?: number;
  /** The position is within a line that was rejected for its length. */
  readonly skipping?: boolean;
  /** The file was read to its end after it was replaced or deleted, so its absence is no gap. */
  readonly ended?: boolean;
  /** When the file was created, in Unix ms. It is stored with `ended`. */
  readonly created?: number;
};

/** Returns the hash for the position that is at `end` in `bytes`. */
export function hashBefore(bytes: Buffer, end: number): string {
  return createHash('sha256')
    .update(bytes.subarray(Math.max(0, end - HASHED_BYTES), end))
    .digest('hex')
    .slice(0, 16);
}

/** Reads from `HASHED_BYTES` before an offset on. Returns undefined if the file does not continue that offset. */
export async function readFrom(
  handle: FileHandle,
  { position, hash }: FileOffset,
  buffer: Buffer,
): Promise<{ readonly bytes: Buffer; readonly from: number } | undefined> {
  const from = Math.min(position, HASHED_BYTES);
  const bytes = await readAt(handle, position - from, buffer);
  return bytes.length >= from && (hash === undefined || hash === hashBefore(bytes, from)) ? { bytes, from } : undefined;
}

/** Opens a file if it continues an offset. */
export async function openAt(path: string, offset: FileOffset): Promise<FileHandle | undefined> {
  const handle = await unlessMissing(openRegular(path, constants.O_RDONLY));
  let continues = false;
  try {
    continues = handle !== undefined && (await readFrom(handle, offset, Buffer.alloc(HASHED_BYTES))) !== undefined;
    return continues ? handle : undefined;
  } finally {
    if (!continues) await handle?.close();
  }
}

/** Opens the file that continues an offset: the same file under any name in its folder, the file at `path`, or a copy. */
export async function findContinuation(path: string, offset: FileOffset): Promise<FileHandle | undefined> {
  for await (const candidate of candidates(path, offset)) {
    const handle = await openAt(candidate, offset);
    if (handle !== undefined) return handle;
  }
  return undefined;
}

async function* candidates(
  path: string,
  { inode, modified = Number.POSITIVE_INFINITY }: FileOffset,
): AsyncIterable<string> {
  const isUsual = inode === undefined || hasInode(await exactStats(path), inode);
  if (isUsual) yield path;
  if (inode === undefined) return;
  const copies: string[] = [];
  for (const name of (await unlessMissing(readdir(dirname(path)))) ?? []) {
    const sibling = join(dirname(path), name);
    const stats = await unlessMissing(lstat(sibling));
    if (sibling === path || stats?.isFile() !== true) continue;
    if (hasInode(await exactStats(sibling), inode)) yield sibling;
    // An older file may have the same bytes, but its lines were read in their time.
    else if (name.startsWith(basename(path)) && stats.mtimeMs >= modified) copies.push(sibling);
  }
  if (!isUsual) yield path;
  yield* copies;
}
