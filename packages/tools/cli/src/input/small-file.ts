import { createReadStream } from 'node:fs';
import { readUpTo, utf8Text } from '@moldau/base';
import { PROPERTIES_BYTES_MAX } from '@moldau/settings';
import { usageError } from '../cli-error.ts';

/** Reads a file of settings or certificates, which may be a pipe. @throws CliError */
export async function readSmallFile(file: string, bytesMax: number = PROPERTIES_BYTES_MAX): Promise<Uint8Array> {
  try {
    return await inputUpTo(createReadStream(file), bytesMax, file);
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error && 'code' in error)) throw error;
    throw usageError(error.code === 'ENOENT' ? `there is no file ${file}` : `${file} cannot be read: ${error.code}`);
  }
}

/** Reads such a file as UTF-8. @throws CliError, InputError */
export async function readSmallText(file: string, bytesMax: number = PROPERTIES_BYTES_MAX): Promise<string> {
  return utf8Text(await readSmallFile(file, bytesMax), file);
}

/** Reads a stream to its end. @throws CliError as soon as it has more bytes */
export async function inputUpTo(
  input: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  bytesMax: number,
  what: string,
): Promise<Uint8Array> {
  const bytes = await readUpTo(input, bytesMax);
  if (bytes === undefined) throw usageError(`${what} has more than ${bytesMax} bytes`);
  return bytes;
}
