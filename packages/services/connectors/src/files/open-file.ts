import { constants, type Stats } from 'node:fs';
import { type FileHandle, open, stat } from 'node:fs/promises';

/** Opens a regular file at a path from `allowedPath`. It follows no link made since then, and does not hang on a pipe. */
export async function openRegular(path: string, flags: number): Promise<FileHandle> {
  const handle = await open(path, flags | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  if ((await handle.stat()).isFile()) return handle;
  await handle.close();
  throw new Error(`${JSON.stringify(path)} is not a regular file.`);
}

/** Returns the result of an operation on a file, or undefined if there is no such file. */
export function unlessMissing<T>(operation: Promise<T>): Promise<T | undefined> {
  return operation.catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
    return undefined;
  });
}

/** Returns the facts of the file that has a path now, if that is not the open one. */
export async function successorOf(handle: FileHandle, path: string): Promise<Stats | 'missing' | undefined> {
  const [own, named] = [await handle.stat(), await unlessMissing(stat(path))];
  if (named === undefined) return 'missing';
  return named.ino === own.ino && named.dev === own.dev ? undefined : named;
}

/** Fills the start of a buffer from a position, and returns that part. */
export async function readAt(handle: FileHandle, position: number, buffer: Buffer): Promise<Buffer> {
  return buffer.subarray(0, (await handle.read(buffer, 0, buffer.length, position)).bytesRead);
}
