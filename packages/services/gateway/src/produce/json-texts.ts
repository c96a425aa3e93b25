/** Cuts a body into the texts of its records. A value is stored with the characters that were sent. */
import { isUtf8 } from 'node:buffer';
import { lines, textChunks, utf8Text } from '@moldau/base';
import { encodingRejection, HttpError } from '@moldau/http';

/** As much as a body that is read whole. The topic's `max.message.bytes` is usually less. */
const RECORD_LENGTH_MAX = 8 * 1024 * 1024;
const SPACE = 32;

/** Decodes a body in UTF-8 as it arrives. @throws HttpError */
export async function* bodyChunks(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<string> {
  try {
    yield* textChunks(chunks, 'utf-8', 'the body');
  } catch (error) {
    throw encodingRejection(error);
  }
}

/** The text of a record. Reading it may fail for this record alone. */
export interface RecordText {
  /** In a body of JSON lines, from 1. */
  readonly lineNumber?: number;
  /** @throws InputError */
  read(): string;
}

/** Yields the lines that are not blank. @throws InputError */
export async function* recordLines(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<RecordText> {
  let lineNumber = 0;
  for await (const line of lines(chunks, RECORD_LENGTH_MAX)) {
    lineNumber++;
    if (!isBlank(line)) yield { lineNumber, read: () => utf8Text(line) };
  }
}

/** A line that is only a byte order mark is blank too. */
function isBlank(line: Uint8Array): boolean {
  return line.every((byte) => byte <= SPACE) || (line.length === 3 && isUtf8(line) && utf8Text(line) === '');
}

/** Yields objects that follow one another, each as soon as its last bracket has come. @throws HttpError */
export async function* concatenatedObjects(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let begun = '';
  let depth = 0;
  let place: 'outside' | 'string' | 'escape' = 'outside';
  for await (const chunk of chunks) {
    let start = 0;
    for (let at = 0; at < chunk.length; at++) {
      const character = chunk.charAt(at);
      if (place === 'escape') place = 'string';
      else if (place === 'string') place = character === '\\' ? 'escape' : character === '"' ? 'outside' : 'string';
      else if (character === '{') depth++;
      else if (depth === 0 && ' \t\r\n'.includes(character)) start = at + 1;
      else if (depth === 0)
        throw new HttpError(400, 'INVALID_JSON', 'the body must be JSON objects, one after the other, without commas');
      else if (character === '"') place = 'string';
      else if (character === '}' && --depth === 0) {
        yield checkRecordLength(begun + chunk.slice(start, at + 1));
        begun = '';
        start = at + 1;
      }
    }
    begun = checkRecordLength(begun + chunk.slice(start));
  }
  if (depth > 0)
    throw new HttpError(400, 'INVALID_JSON', 'the body ends within a record: check its quotes and brackets');
}

function checkRecordLength(text: string): string {
  if (text.length <= RECORD_LENGTH_MAX) return text;
  const message = `a record has more than ${RECORD_LENGTH_MAX} characters: send smaller records`;
  throw new HttpError(413, 'BODY_TOO_LARGE', message);
}
