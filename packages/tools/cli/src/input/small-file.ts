import { createReadStream } from 'node:fs';
import { MalformedBytesError, readUpTo } from '@moldau/base';
import { PROPERTIES_BYTES_MAX, propertiesText } from '@moldau/settings';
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

/** Reads such a file as text, by default in the encodings that a node accepts for its settings. @throws CliError */
export async function readSmallText(
  file: string,
  decode: (bytes: Uint8Array) => string = propertiesText,
  bytesMax: number = PROPERTIES_BYTES_MAX,
): Promise<string> {
  return decodedText(file, await readSmallFile(file, bytesMax), decode);
}

/** `what` names the source of the bytes. @throws CliError */
export function decodedText(what: string, bytes: Uint8Array, decode: (bytes: Uint8Array) => string): string {
  try {
    return decode(bytes);
  } catch (error) {
    throw error instanceof MalformedBytesError ? usageError(`${what}: ${error.message}`) : error;
  }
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
