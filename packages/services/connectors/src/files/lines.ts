/** Finds and decodes the lines in the bytes of a text file. */

import { isAscii, isUtf8 } from 'node:buffer';
import { type Encoding, windows1252Decode } from '@moldau/base';
import { DataError } from '@moldau/connect';

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const DECODERS = {
  'utf-8': new TextDecoder('utf-8', { fatal: true }),
  'utf-16le': new TextDecoder('utf-16le', { fatal: true }),
  'utf-16be': new TextDecoder('utf-16be', { fatal: true }),
};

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
  const text =
    encoding === 'latin1' || encoding === 'windows-1252'
      ? decodeLatin1(bytes, encoding)
      : decodeUnicode(bytes, encoding);
  if (text.includes('\0'))
    throw new DataError('It has a zero byte. For UTF-16 without a byte order mark, set `encoding`.');
  return text;
}

function decodeLatin1(bytes: Buffer, encoding: Encoding): string {
  if (!isAscii(bytes) && isUtf8(bytes)) throw new DataError(`It is UTF-8, but \`encoding\` is ${encoding}.`);
  return windows1252Decode(bytes);
}

function decodeUnicode(bytes: Buffer, encoding: keyof typeof DECODERS): string {
  try {
    return DECODERS[encoding].decode(bytes);
  } catch (error) {
    throw error instanceof TypeError
      ? new DataError(`It is not ${encoding}. Set \`encoding\`, for example to latin1.`)
      : error;
  }
}
