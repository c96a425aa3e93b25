import { usageError } from '../cli-error.ts';

const NEWLINE = 10;
const CARRIAGE_RETURN = 13;
/** No broker accepts a larger record. Without a limit, a file without line ends would fill the memory. */
export const LINE_BYTES_MAX: number = 32 * 1024 * 1024;

/**
 * Splits a stream into lines without their line ends; the last line needs none.
 *
 * @throws CliError for a line that is too long
 */
export async function* lines(
  input: AsyncIterable<Uint8Array>,
  lineBytesMax: number = LINE_BYTES_MAX,
): AsyncIterable<Uint8Array> {
  let parts: Uint8Array[] = [];
  let partsBytes = 0;
  let number = 1;
  for await (const chunk of input) {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    let start = 0;
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
      parts.push(bytes.subarray(start, end));
      yield withoutReturn(Buffer.concat(parts));
      parts = [];
      partsBytes = 0;
      start = end + 1;
      number++;
    }
    parts.push(bytes.subarray(start));
    partsBytes += bytes.length - start;
    if (partsBytes > lineBytesMax) throw usageError(`line ${number} is longer than ${lineBytesMax} bytes`);
  }
  const last = Buffer.concat(parts);
  if (last.length > 0) yield withoutReturn(last);
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
}
