/** Text is UTF-8 unless its user names an encoding. The decoder drops a byte order mark, and replaces no character. */
import { utf8Encode } from '../bytes/utf8.ts';
import { InputError } from './input-error.ts';

/** Encodings that users may name. `latin1` is read as `windows-1252`, which is what programs save under that name. */
export const ENCODINGS = ['utf-8', 'utf-16le', 'utf-16be', 'latin1', 'windows-1252'] as const;
export type Encoding = (typeof ENCODINGS)[number];

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const UTF_8 = new TextDecoder('utf-8', { fatal: true });

/** Decodes a whole text in UTF-8. `what` names it in the error. @throws InputError */
export function utf8Text(bytes: Uint8Array, what = 'the text'): string {
  return decode(UTF_8, bytes, { what, stream: false });
}

/** Decodes a whole text in any encoding that `TextDecoder` knows. @throws InputError; RangeError for an unknown one */
export function textIn(encoding: string, bytes: Uint8Array, what = 'the text'): string {
  const decoder = encoding === 'utf-8' ? UTF_8 : new TextDecoder(encoding, { fatal: true });
  return decode(decoder, bytes, { what, stream: false });
}

/** Decodes a text as its bytes arrive. @throws InputError */
export async function* textChunks(chunks: Chunks, encoding: Encoding, what: string): AsyncGenerator<string> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  for await (const chunk of chunks) yield decode(decoder, chunk, { what, stream: true });
  yield decode(decoder, new Uint8Array(), { what, stream: false });
}

/** Converts a text to UTF-8 as its bytes arrive. @throws InputError */
export async function* inUtf8(chunks: Chunks, encoding: Encoding): AsyncGenerator<Uint8Array> {
  for await (const text of textChunks(chunks, encoding, 'the input')) yield utf8Encode(text);
}

function decode(decoder: typeof UTF_8, bytes: Uint8Array, { what, stream }: { what: string; stream: boolean }): string {
  try {
    return decoder.decode(bytes, { stream });
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new InputError('encoding', `${what} is not ${decoder.encoding.toUpperCase()}`, 'save it as UTF-8');
  }
}
