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
  for await (const some of linesByChunk(input, lineBytesMax)) yield* some;
}

/** Like {@link lines}, without a promise for each line. Read all lines of a chunk before you ask for the next. */
export async function* linesByChunk(
  input: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  lineBytesMax: number,
): AsyncGenerator<Iterable<Uint8Array>> {
  /** The start of the current line, in earlier chunks. */
  let parts: Uint8Array[] = [];
  let partsBytes = 0;
  let number = 1;
  const check = (lineBytes: number): void => {
    if (lineBytes > lineBytesMax)
      throw new InputError(
        'size',
        `line ${number} has more than ${lineBytesMax} bytes`,
        'check the line ends of the input',
      );
  };
  function* endingIn(chunk: Uint8Array): Generator<Uint8Array> {
    let start = 0;
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
      check(partsBytes + end - start);
      let line = chunk.subarray(start, end);
      if (partsBytes > 0) [line, parts, partsBytes] = [concatBytes([...parts, line]), [], 0];
      yield withoutReturn(line);
      start = end + 1;
      number++;
    }
    if (start < chunk.length) parts.push(chunk.subarray(start));
    partsBytes += chunk.length - start;
    check(partsBytes);
  }
  for await (const chunk of input) yield endingIn(chunk);
  if (partsBytes === 0) return;
  const last = withoutReturn(concatBytes(parts));
  const isText = number === 1 && last.every((byte) => byte >= SPACE || byte === TAB || byte === CARRIAGE_RETURN);
  yield isText ? splitAtReturns(last) : [last];
}

function* splitAtReturns(text: Uint8Array): Generator<Uint8Array> {
  let start = 0;
  for (let end = text.indexOf(CARRIAGE_RETURN); end >= 0; end = text.indexOf(CARRIAGE_RETURN, start)) {
    yield text.subarray(start, end);
    start = end + 1;
  }
  yield text.subarray(start);
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line[line.length - 1] === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
}
