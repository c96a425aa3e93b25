/** The filters that search text: for a given text, and for a regular expression. */
import { SCHEMA_ID_HEADERS } from '@moldau/registry-client';
import { bufferOf, type Content } from '../../decode/content.ts';
import { compilePattern } from '../../decode/pattern.ts';
import { bytesStartAt, type RecordPack, startsWithZero } from '../record-pack.ts';
import { type Filter, FilterFailure, searchedText } from './filter-record.ts';
import type { Filters } from './thread-messages.ts';

type Where = Pick<Filters, 'in' | 'match_case'>;

export function textFilter(text: string, where: Where): Filter {
  const literal = literalOf(text, where);
  return searchFilter((searched) => literal.test(searched), where);
}

/** @throws PatternError */
export function patternFilter(pattern: string, where: Where): Filter {
  const compiled = compilePattern(pattern, { ignoresCase: !where.match_case });
  return searchFilter((searched) => compiled.test(searched), where);
}

/**
 * Returns a pattern for literal text. Without the flag `u`, no other character is the same letter as one of ASCII.
 * {@link candidatesOf} relies on that.
 */
function literalOf(text: string, { match_case: matchesCase }: Where, flags = ''): RegExp {
  return new RegExp(RegExp.escape(text), matchesCase ? flags : `i${flags}`);
}

function searchFilter(test: (text: string) => boolean, { in: parts }: Where): Filter {
  const [inKey, inValue, inHeaders] = [parts.includes('key'), parts.includes('value'), parts.includes('headers')];
  const has = (content: Content | null): boolean => {
    const text = searchedText(content);
    return text !== undefined && (test(text) || (text.includes('\\') && test(unescapeJson(text))));
  };
  return (record) => {
    if ((inValue && has(record.value)) || (inKey && has(record.key))) return true;
    if (inHeaders && record.headers.some(({ name, value }) => test(name) || has(value))) return true;
    // The text may be there in another encoding. Numbers as keys often look like a frame, so only values count.
    const value = inValue ? record.value : null;
    if (value?.kind === 'bytes' && value.error !== undefined) throw new FilterFailure(value.error);
    return false;
  };
}

/** Undoes the escapes of JSON. Many programs write `ä` as `\u00e4`, and some `/` as `\/`. */
function unescapeJson(text: string): string {
  return text.replace(/(?:\\(?:u[\da-fA-F]{4}|["\\/bfnrt])){1,1000}/g, (escapes) => JSON.parse(`"${escapes}"`));
}

/**
 * Returns a function that marks the records of a pack that may contain the text. It searches the bytes of the whole pack
 * at once, and the other records need no decoding. A record is marked if its bytes have the longest ASCII piece of the
 * text, or an escape that could hide it, or if it may have a schema. Masked topics must not use this: the time of a scan
 * would tell what their bytes contain.
 */
export function candidatesOf(text: string, where: Where): (pack: RecordPack) => Uint8Array {
  const piece = text.split(/[^\0-\x7f]+/).reduce((longest, each) => (each.length > longest.length ? each : longest));
  const inBytes = piece === '' ? /[\x80-\xff]/g : literalOf(piece, where, 'g');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these characters have short escapes
  const inEscapes = /["\\/\0-\x1f]/.test(text) ? /\\/g : /\\u/g;
  const inNames = literalOf(text, where);
  const frameHeaders: readonly string[] = Object.values(SCHEMA_ID_HEADERS);
  return (pack) => {
    const marks = new Uint8Array(pack.count);
    if (pack.names.some((name) => inNames.test(name) || frameHeaders.includes(name))) return marks.fill(1);
    const bytes = bufferOf(pack.bytes).toString('latin1');
    mark(marks, pack, bytes, inBytes);
    if (bytes.includes('\\')) mark(marks, pack, bytes, inEscapes);
    for (let index = 0; index < pack.count; index++) if (startsWithZero(pack, index)) marks[index] = 1;
    return marks;
  };
}

function mark(marks: Uint8Array, pack: RecordPack, bytes: string, wanted: RegExp): void {
  let index = 0;
  wanted.lastIndex = 0;
  for (let found = wanted.exec(bytes); found !== null; found = wanted.exec(bytes)) {
    while (bytesStartAt(pack, index + 1) <= found.index) index++;
    marks[index] = 1;
    wanted.lastIndex = bytesStartAt(pack, index + 1);
  }
}
