import { concatBytes } from '../bytes/concat.ts';
import { InputError } from './input-error.ts';

const TAB = 9;
const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const SPACE = 32;

/**
 * Splits a stream into lines without their line ends, LF or CRLF; the last line needs none. CR alone ends lines only in a
 * text that has no LF at all. Elsewhere it may be data.
 *
 * @throws InputError for a line that is too long
 */
export async function* lines(
  input: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  lineBytesMax: number,
): AsyncGenerator<Uint8Array> {
  let parts: Uint8Array[] = [];
  let partsBytes = 0;
  let number = 1;
  const take = (part: Uint8Array): void => {
    parts.push(part);
    partsBytes += part.length;
    if (partsBytes > lineBytesMax)
      throw new InputError(
        'size',
        `line ${number} has more than ${lineBytesMax} bytes`,
        'check the line ends of the input',
      );
  };
  for await (const chunk of input) {
    let start = 0;
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
      const part = chunk.subarray(start, end);
      take(part);
      yield withoutReturn(parts.length === 1 ? part : concatBytes(parts));
      parts = [];
      partsBytes = 0;
      start = end + 1;
      number++;
    }
    take(chunk.subarray(start));
  }
  if (partsBytes === 0) return;
  const last = withoutReturn(concatBytes(parts));
  let start = 0;
  if (number === 1 && last.every((byte) => byte >= SPACE || byte === TAB || byte === CARRIAGE_RETURN)) {
    for (let end = last.indexOf(CARRIAGE_RETURN); end >= 0; end = last.indexOf(CARRIAGE_RETURN, start)) {
      yield last.subarray(start, end);
      start = end + 1;
    }
  }
  yield last.subarray(start);
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
}
