import { type BigIntStats, constants } from 'node:fs';
import { type FileHandle, lstat, open, stat } from 'node:fs/promises';
import { type Encoding, InputError, textChunks } from '@moldau/base';

/** Opens a regular file at a path from `allowedPath`. It follows no link made since then, and does not hang on a pipe. A new file is private. */
export async function openRegular(path: string, flags: number): Promise<FileHandle> {
  const handle = await open(path, flags | constants.O_NOFOLLOW | constants.O_NONBLOCK, 0o600);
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
export async function successorOf(handle: FileHandle, path: string): Promise<BigIntStats | 'missing' | undefined> {
  const [own, named] = [await handle.stat({ bigint: true }), await unlessMissing(stat(path, { bigint: true }))];
  if (named === undefined) return 'missing';
  if (named.ino !== own.ino) return named;
  if (named.dev === own.dev) return undefined;
  // On Windows, libuv before 1.51 reports one device for the path of a file, and another for its handle.
  await using again = await unlessMissing(openRegular(path, constants.O_RDONLY));
  return (await again?.stat({ bigint: true }))?.dev === own.dev ? undefined : named;
}

/** Returns the facts of a file with all bits of its inode; undefined if there is no such file. */
export function exactStats(path: string): Promise<BigIntStats | undefined> {
  return unlessMissing(lstat(path, { bigint: true }));
}

/** Fills the start of a buffer from a position, and returns that part. */
export async function readAt(handle: FileHandle, position: number, buffer: Buffer): Promise<Buffer> {
  return buffer.subarray(0, (await handle.read(buffer, 0, buffer.length, position)).bytesRead);
}

/** Whether the first bytes of a file can begin a text in this encoding. */
export async function beginsAs(encoding: Encoding, handle: FileHandle): Promise<boolean> {
  try {
    await textChunks([await readAt(handle, 0, Buffer.alloc(2))], encoding, 'the file').next();
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
