import { bytesEqual, concatBytes } from '../bytes/concat.ts';
import { BYTE_ORDER_MARKS, byteOrderMark, strictDecoder } from '../bytes/saved-text.ts';
import { utf8Decode, utf8Encode } from '../bytes/utf8.ts';
import { InputError } from './input-error.ts';

/** Encodings of text that users bring. `latin1` is read as `windows-1252`, which is what programs save under that name. */
export const ENCODINGS = ['utf-8', 'utf-16le', 'utf-16be', 'latin1', 'windows-1252'] as const;
export type Encoding = (typeof ENCODINGS)[number];

/** Bytes 0x80 to 0x9f in Windows-1252. The `TextDecoder` of some releases of Node decodes them wrongly. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';
/** Bytes that become the arguments of one call. */
const CHUNK_BYTES = 4096;

export function windows1252Decode(bytes: Uint8Array): string {
  let text = '';
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, start + CHUNK_BYTES));
  return text.replace(/[\x80-\x9f]/g, (character) => WINDOWS_1252.charAt(character.charCodeAt(0) - 0x80));
}

/**
 * Converts text to UTF-8 and removes its byte order mark. The mark selects the encoding, and without one `wanted` does.
 * With neither the bytes stay unchanged, valid UTF-8 or not.
 *
 * @throws InputError for bytes that are invalid in the encoding
 */
export async function* inUtf8(
  input: AsyncIterable<Uint8Array | string> | Iterable<Uint8Array>,
  wanted?: Encoding,
): AsyncGenerator<Uint8Array> {
  let head: Uint8Array = new Uint8Array(0);
  let convert: Converter | undefined;
  const begin = (): Uint8Array => {
    const mark = byteOrderMark(head);
    // The caller's utf-8 keeps bytes that only look like the mark of UTF-16.
    const encoding = wanted === 'utf-8' ? wanted : (mark?.encoding ?? wanted ?? 'utf-8');
    convert = converterFrom(encoding);
    return convert(head.subarray(mark?.encoding === encoding ? mark.bytes.length : 0), { stream: true });
  };
  for await (const chunk of input) {
    const bytes = typeof chunk === 'string' ? utf8Encode(chunk) : chunk;
    if (convert !== undefined) {
      yield convert(bytes, { stream: true });
      continue;
    }
    head = concatBytes([head, bytes]);
    // A first chunk that cannot be part of a mark, such as a line of one character, is passed on at once.
    const mayGrowToMark = BYTE_ORDER_MARKS.some(
      (mark) => head.length < mark.bytes.length && bytesEqual(mark.bytes.subarray(0, head.length), head),
    );
    if (!mayGrowToMark) yield begin();
  }
  if (convert === undefined) yield begin();
  if (convert !== undefined) yield convert(new Uint8Array(0), { stream: false });
}

/** Decodes UTF-8, and replaces no character. `what` names the bytes. @throws InputError */
export function utf8Text(bytes: Uint8Array, what = 'the text'): string {
  try {
    return utf8Decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new InputError('encoding', `${what} is not UTF-8`, 'save it as UTF-8');
  }
}

type Converter = (bytes: Uint8Array, options: { readonly stream: boolean }) => Uint8Array;

function converterFrom(encoding: Encoding): Converter {
  if (encoding === 'utf-8') return (bytes) => bytes;
  if (encoding === 'latin1' || encoding === 'windows-1252') return (bytes) => utf8Encode(windows1252Decode(bytes));
  const decoder = strictDecoder(encoding);
  return (bytes, options) => {
    try {
      return utf8Encode(decoder.decode(bytes, options));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw new InputError('encoding', `the input is not ${encoding}`, 'save it as UTF-8');
    }
  };
}
