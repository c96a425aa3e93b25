import { type Content, textOf } from '../../decode/content.ts';
import type { RecordParts } from '../../decode/frame.ts';
import { type DecodeContext, headerContent, partContent } from '../../decode/record-content.ts';

/** A record as filters see it: decoded and masked. Each part is decoded when a filter first asks for it. */
export class FilterRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly #parts: RecordParts;
  readonly #reading: DecodeContext;
  #key: Content | null | undefined;
  #value: Content | null | undefined;

  constructor(
    place: Pick<FilterRecord, 'partition' | 'offset' | 'timestamp'>,
    parts: RecordParts,
    reading: DecodeContext,
  ) {
    this.partition = place.partition;
    this.offset = place.offset;
    this.timestamp = place.timestamp;
    this.#parts = parts;
    this.#reading = reading;
  }

  get key(): Content | null {
    this.#key ??= partContent(this.#parts, 'key', this.#reading);
    return this.#key;
  }

  get value(): Content | null {
    this.#value ??= partContent(this.#parts, 'value', this.#reading);
    return this.#value;
  }

  get headers(): readonly { readonly name: string; readonly value: Content | null }[] {
    return this.#parts.headers.map((header) => ({ name: header.name, value: headerContent(header, this.#reading) }));
  }
}

/** Returns the text that filters search; undefined for a part that is null or hidden. */
export function searchedText(content: Content | null): string | undefined {
  if (content === null || content.kind === 'hidden') return undefined;
  return content.kind === 'schema' ? content.json : textOf(content.bytes);
}

/** Says whether a record is a match. @throws FilterFailure */
export type Filter = (record: FilterRecord) => boolean;

/** A filter is not valid, or cannot judge a record. The message is for its author. */
export class FilterFailure extends Error {
  override readonly name = 'FilterFailure';
}
