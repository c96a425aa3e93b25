import { ByteReader, MalformedBytesError, type Offset, unixMsProblem, utf8Decode } from '@moldau/base';
import {
  type BatchHeader,
  DELIVER_AFTER,
  DELIVER_AT,
  isAppendTime,
  JOB_EXPIRES,
  JOB_GROUP,
  LETTER_ORIGIN,
  parseDeliverAfter,
  parseDeliverAt,
  parseJobExpiry,
} from '@moldau/records';
import type { ReadRecords } from './delayed-runs.ts';

/** Records visited in one step: about 1 ms. */
const RECORDS_PER_STEP = 10_000;

/** Other headers are skipped without decoding their names. */
const NAME_LENGTHS = [DELIVER_AT, DELIVER_AFTER, JOB_EXPIRES, JOB_GROUP, LETTER_ORIGIN].map(({ length }) => length);

/** A header that should delay its record, but has a value that cannot be read. */
export interface UnreadableDelay {
  readonly offset: Offset;
  readonly header: string;
  readonly value: string;
}

export interface ReadOptions {
  /** Records that are addressed to another share group are `absent`. Default: none is. */
  readonly group?: string | undefined;
  readonly onUnreadable?: (delay: UnreadableDelay) => void;
  /** Called for each record that has a key. */
  readonly onKey?: ((offset: Offset, key: Uint8Array) => void) | undefined;
  /** Called for each record that expires, with the Unix time. */
  readonly onExpiry?: (offset: Offset, expiresMs: number) => void;
  /** Called for each record. `share` is its part of the batch's bytes, from 0 to 1. */
  readonly onRecord?: (offset: Offset, due: ReadRecords['due'], share: number) => void;
}

/**
 * Returns when the records of a batch are due, as runs in order. Reads no values. Runs in steps,
 * between which the event loop can do other work.
 *
 * Stored states rely on these times (`delayed-runs.ts`). To give a stored record another time needs a new level.
 *
 * @param records the decompressed records of the batch, without its header
 * @throws MalformedBytesError
 */
export function* deliveryTimes(
  records: Uint8Array,
  header: BatchHeader,
  options: ReadOptions = {},
): Generator<void, ReadRecords[]> {
  const reader = new ByteReader(records);
  const runs: ReadRecords[] = [];
  const add = (lastDelta: number, due: ReadRecords['due']): void => {
    const end = header.baseOffset + lastDelta + 1;
    if (runs.at(-1)?.due === due) runs[runs.length - 1] = { end, due };
    else runs.push({ end, due });
  };
  let nextDelta = 0;
  for (let index = 0; index < header.recordCount; index++) {
    const start = reader.position;
    const end = reader.varint() + reader.position;
    reader.skip(1);
    const timestampDelta = reader.varlong();
    const offsetDelta = reader.varint();
    if (offsetDelta < nextDelta || offsetDelta > header.lastOffsetDelta) {
      throw new MalformedBytesError(`offset delta ${offsetDelta} follows ${nextDelta - 1} in a batch`);
    }
    // Compaction leaves gaps.
    if (offsetDelta > nextDelta) add(offsetDelta - 1, 'absent');
    const keyBytes = reader.varint();
    if (keyBytes >= 0 && options.onKey !== undefined)
      options.onKey(header.baseOffset + offsetDelta, reader.bytes(keyBytes));
    else if (keyBytes > 0) reader.skip(keyBytes);
    skipNullable(reader);
    const timestampMs = isAppendTime(header) ? header.maxTimestamp : header.baseTimestamp + timestampDelta;
    const offset = header.baseOffset + offsetDelta;
    const due = dueOf(reader, { offset, timestampMs }, options);
    add(offsetDelta, due);
    if (reader.position !== end) throw new MalformedBytesError('the fields of a record do not end with it');
    options.onRecord?.(offset, due, (end - start) / records.length);
    nextDelta = offsetDelta + 1;
    if (index % RECORDS_PER_STEP === RECORDS_PER_STEP - 1) yield;
  }
  if (nextDelta <= header.lastOffsetDelta) add(header.lastOffsetDelta, 'absent');
  return runs;
}

/** Reads the headers of a record. A header that cannot be read delays nothing: the record must not get lost. */
function dueOf(
  reader: ByteReader,
  { offset, timestampMs }: { readonly offset: Offset; readonly timestampMs: number },
  { group, onUnreadable, onExpiry }: ReadOptions,
): ReadRecords['due'] {
  let dueMs = 0;
  let expiresMs: number | undefined;
  let [isForOthers, isLetter] = [false, false];
  for (let count = reader.varint(); count > 0; count--) {
    const nameBytes = reader.varint();
    if (!NAME_LENGTHS.includes(nameBytes)) {
      reader.skip(nameBytes);
      skipNullable(reader);
      continue;
    }
    const name = decodeText(reader.bytes(nameBytes));
    const valueBytes = reader.varint();
    const value = valueBytes < 0 ? '' : decodeText(reader.bytes(valueBytes));
    isLetter ||= name === LETTER_ORIGIN;
    if (name === JOB_GROUP) isForOthers = group !== undefined && value !== '' && value !== group;
    if (name === JOB_EXPIRES) expiresMs = parseJobExpiry(value);
    if (name !== DELIVER_AT && name !== DELIVER_AFTER) continue;
    const ms = name === DELIVER_AT ? parseDeliverAt(value) : parseDeliverAfter(value);
    if (ms !== undefined) dueMs = name === DELIVER_AT ? ms : Math.max(0, timestampMs) + ms;
    const isMisread =
      ms === undefined || (name === DELIVER_AT ? unixMsProblem(ms, 'due') !== undefined : !Number.isSafeInteger(dueMs));
    if (isMisread) onUnreadable?.({ offset, header: name, value });
  }
  if (isForOthers && !isLetter) return 'absent';
  if (expiresMs !== undefined && !isLetter) onExpiry?.(offset, expiresMs);
  return Number.isSafeInteger(dueMs) ? dueMs : 0;
}

function skipNullable(reader: ByteReader): void {
  const length = reader.varint();
  if (length > 0) reader.skip(length);
}

/** Returns an empty text for bytes that are not UTF-8. */
function decodeText(bytes: Uint8Array): string {
  try {
    return utf8Decode(bytes);
  } catch {
    return '';
  }
}
