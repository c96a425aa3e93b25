/** Finds and decodes the lines in the bytes of a text file. */

import { type Encoding, InputError, textIn } from '@moldau/base';
import { DataError } from '@moldau/connect';

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;

/** The text of a line is `[start, end)`. The next line starts at `next`, which equals `end` if there is no line end yet. */
export interface Line {
  readonly start: number;
  readonly end: number;
  readonly next: number;
}

/**
 * Returns the lines from `from` on. LF, CRLF and CR end a line. The bytes before `from` must be those of the file, because
 * a line end there may belong to a line that was taken earlier.
 */
export function* linesOf(bytes: Buffer, from: number, encoding: Encoding): Iterable<Line> {
  const width = encoding.startsWith('utf-16') ? 2 : 1;
  const unitAt = (at: number): number | undefined => {
    if (at < 0 || at + width > bytes.length) return undefined;
    return width === 1 ? bytes[at] : encoding === 'utf-16le' ? bytes.readUInt16LE(at) : bytes.readUInt16BE(at);
  };
  const isEnd = (unit: number | undefined): boolean => unit === LINE_FEED || unit === CARRIAGE_RETURN;
  const after = (end: number): number =>
    end + (unitAt(end) === CARRIAGE_RETURN && unitAt(end + width) === LINE_FEED ? 2 * width : width);
  const before = unitAt(from - width);
  const isLateEnd =
    before === CARRIAGE_RETURN
      ? unitAt(from) === LINE_FEED
      : before !== undefined && before !== LINE_FEED && isEnd(unitAt(from));
  for (let start = isLateEnd ? after(from) : from; start < bytes.length; ) {
    let end = start;
    while (end + width <= bytes.length && !isEnd(unitAt(end))) end += width;
    const line = isEnd(unitAt(end))
      ? { start, end, next: after(end) }
      : { start, end: bytes.length, next: bytes.length };
    yield line;
    start = line.next;
  }
}

/** Returns the text of a line without a byte order mark. It throws `DataError` rather than return other characters. */
export function decodeLine(bytes: Buffer, encoding: Encoding): string {
  try {
    const text = textIn(encoding, bytes);
    if (text.includes('\0')) throw new DataError('It has a zero byte. For UTF-16, set `encoding`.');
    return text;
  } catch (error) {
    throw error instanceof InputError
      ? new DataError(`It is not ${encoding}. Set \`encoding\`, for example to latin1.`)
      : error;
  }
}
