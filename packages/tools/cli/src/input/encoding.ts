import { BYTE_ORDER_MARKS, byteOrderMark, bytesEqual, utf8Decode } from '@moldau/base';
import { usageError } from '../cli-error.ts';

/** Supported encodings of the input. */
export const ENCODINGS = ['utf-8', 'utf-16le', 'utf-16be', 'latin1'] as const;
export type Encoding = (typeof ENCODINGS)[number];

/**
 * Converts text to UTF-8 and removes its byte order mark. Without `wanted` the mark selects the encoding; without a
 * mark the bytes stay unchanged, valid UTF-8 or not.
 *
 * @throws CliError for bytes that are invalid in the encoding
 */
export async function* inUtf8(
  input: AsyncIterable<Uint8Array | string> | Iterable<Uint8Array>,
  wanted?: Encoding,
): AsyncIterable<Uint8Array> {
  let head: Uint8Array = new Uint8Array(0);
  let convert: Converter | undefined;
  const begin = (): Uint8Array => {
    const mark = byteOrderMark(head);
    const encoding = wanted ?? mark?.encoding ?? 'utf-8';
    convert = converterFrom(encoding);
    return convert(head.subarray(mark?.encoding === encoding ? mark.bytes.length : 0), { stream: true });
  };
  for await (const chunk of input) {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    if (convert !== undefined) {
      yield convert(bytes, { stream: true });
      continue;
    }
    head = Buffer.concat([head, bytes]);
    // A first chunk that cannot be part of a mark, such as a line of one character, is passed on at once.
    const mayGrowToMark = BYTE_ORDER_MARKS.some(
      (mark) => head.length < mark.bytes.length && bytesEqual(mark.bytes.subarray(0, head.length), head),
    );
    if (!mayGrowToMark) yield begin();
  }
  if (convert === undefined) yield begin();
  if (convert !== undefined) yield convert(new Uint8Array(0), { stream: false });
}

/** @throws CliError with the line number, because decoding invalid bytes would replace characters */
export function textOf(line: Uint8Array, lineNumber?: number): string {
  try {
    return utf8Decode(line);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const where = lineNumber === undefined ? 'the text' : `line ${lineNumber}`;
    throw usageError(
      `${where} is not UTF-8`,
      'save it as UTF-8, or give its encoding to produce, such as --encoding latin1',
    );
  }
}

type Converter = (bytes: Uint8Array, options: { readonly stream: boolean }) => Uint8Array;

function converterFrom(encoding: Encoding): Converter {
  switch (encoding) {
    case 'utf-8':
      return (bytes) => bytes;
    case 'latin1':
      return (bytes) => Buffer.from(Buffer.from(bytes).toString('latin1'));
    case 'utf-16le':
    case 'utf-16be': {
      const decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
      return (bytes, options) => {
        try {
          return Buffer.from(decoder.decode(bytes, options));
        } catch (error) {
          if (!(error instanceof TypeError)) throw error;
          throw usageError(`the input is not ${encoding}`, 'choose another encoding with --encoding');
        }
      };
    }
  }
}
