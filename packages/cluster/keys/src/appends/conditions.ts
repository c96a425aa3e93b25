import { ByteWriter, utf8DecodeLossy, utf8Encode, varlongSize } from '@moldau/base';
import {
  type BatchHeader,
  IF_VERSION,
  type KeyVersion,
  NO_VERSION,
  parseVersion,
  RecordCursor,
  VERSION_OF_PREVIOUS,
} from '@moldau/records';

/** The version that a key must have. `invalid` stands for a header that cannot be read. */
type Condition = KeyVersion | typeof NO_VERSION | typeof VERSION_OF_PREVIOUS | 'invalid';

/** A produced record without the header of its condition. */
export interface SentRecord {
  /** The whole record, as it is stored. */
  readonly bytes: Uint8Array;
  readonly key: Uint8Array;
  readonly isTombstone: boolean;
  readonly condition: Condition | undefined;
}

const NAME = utf8Encode(IF_VERSION);
/** Longer than any version. */
const TEXT_BYTES_MAX = 32;
/** Records and headers visited in one step: about 2 ms. */
const FIELDS_PER_STEP = 5_000;

/** Whether the header at the cursor is a condition. */
export function isAtCondition(cursor: RecordCursor): boolean {
  return cursor.isNamed(NAME);
}

/**
 * Copies valid records without their conditions. A condition must not be stored, because a program that copies the record
 * would send it again. Runs in steps, between which the event loop can do other work.
 */
export function* takeConditions(
  plain: Uint8Array,
  { recordCount }: BatchHeader,
): Generator<void, { readonly plain: Uint8Array; readonly records: SentRecord[] }> {
  const writer = new ByteWriter(plain.length);
  const cursor = new RecordCursor(plain);
  const found: (Omit<SentRecord, 'bytes' | 'key'> & Record<'end' | 'keyStart' | 'keyBytes', number>)[] = [];
  for (let [index, fields] = [0, 0]; index < recordCount; index++) {
    cursor.nextRecord();
    const { start, end, keyStart, keyBytes, headersLeft } = cursor;
    const isTombstone = cursor.valueBytes < 0;
    const [bodyStart, countStart] = [afterVarint(plain, start), pairEnd(cursor)];
    const headersStart = afterVarint(plain, countStart);
    let condition: Condition | undefined;
    let [cutStart, cutEnd] = [end, end];
    for (let at = headersStart; cursor.headersLeft > 0; at = pairEnd(cursor)) {
      cursor.nextHeader();
      if (++fields % FIELDS_PER_STEP === 0) yield;
      if (!isAtCondition(cursor)) continue;
      condition = condition === undefined ? conditionAt(plain, cursor) : 'invalid';
      [cutStart, cutEnd] = [at, pairEnd(cursor)];
    }
    const headerCount = headersLeft - (condition === undefined ? 0 : 1);
    writer.varlong(countStart - bodyStart + varlongSize(headerCount) + (end - headersStart) - (cutEnd - cutStart));
    const movedKeyStart = writer.position + keyStart - bodyStart;
    writer.bytes(plain.subarray(bodyStart, countStart)).varlong(headerCount);
    if (headerCount > 0) writer.bytes(plain.subarray(headersStart, cutStart)).bytes(plain.subarray(cutEnd, end));
    found.push({ end: writer.position, keyStart: movedKeyStart, keyBytes, isTombstone, condition });
    if (++fields % FIELDS_PER_STEP === 0) yield;
  }
  const copy = writer.finish();
  const records = found.map(({ end, keyStart, keyBytes, isTombstone, condition }, index) => ({
    bytes: copy.subarray(found[index - 1]?.end ?? 0, end),
    key: copy.subarray(keyStart, keyStart + keyBytes),
    isTombstone,
    condition,
  }));
  return { plain: copy, records };
}

function conditionAt(plain: Uint8Array, { valueStart, valueBytes }: RecordCursor): Condition {
  if (valueBytes < 0 || valueBytes > TEXT_BYTES_MAX) return 'invalid';
  const text = utf8DecodeLossy(plain.subarray(valueStart, valueStart + valueBytes));
  return text === NO_VERSION || text === VERSION_OF_PREVIOUS ? text : (parseVersion(text) ?? 'invalid');
}

/** Returns the end of the value of the current record or header. */
function pairEnd({ valueStart, valueBytes }: RecordCursor): number {
  return valueStart + Math.max(0, valueBytes);
}

function afterVarint(plain: Uint8Array, start: number): number {
  let at = start;
  while ((plain[at] ?? 0) >= 128) at++;
  return at + 1;
}
