import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import {
  type BatchHeader,
  JOB_COPY_HEADERS,
  JOB_FIRST_ID,
  JOB_GROUP,
  JOB_ID,
  JOB_RESENT,
  JOB_SCHEDULE,
  JOB_TICK,
  LETTER_ORIGIN,
  RecordCursor,
} from '@moldau/records';

/** A record with an id. Its bytes are views of the decompressed records of its batch. */
export interface JobRecord {
  readonly offsetDelta: number;
  /** The id that its sender gave it, the default id that it was resent with, or its {@link tickKey}. */
  readonly id: Uint8Array;
  /** The only group that gets this job; undefined for all groups. */
  readonly group: Uint8Array | undefined;
  readonly key: Uint8Array | undefined;
  /** Whether its id is never taken for a duplicate: it is a dead letter or a resent job, or has a default id. */
  readonly isUnchecked: boolean;
}

/** Records and headers visited in one step: a few milliseconds with the digests of their ids. */
const FIELDS_PER_STEP = 5_000;
const ID_NAME = utf8Encode(JOB_ID);
const GROUP_NAME = utf8Encode(JOB_GROUP);
const LETTER_NAME = utf8Encode(LETTER_ORIGIN);
const FIRST_ID_NAME = utf8Encode(JOB_FIRST_ID);
const RESENT_NAME = utf8Encode(JOB_RESENT);
const SCHEDULE_NAME = utf8Encode(JOB_SCHEDULE);
const TICK_NAME = utf8Encode(JOB_TICK);
const SPACE = 0x20;
const COPY_NAMES = JOB_COPY_HEADERS.map((name) => utf8Encode(name));

/** Whether the header at the cursor is the id of a job. */
export function isAtJobId(cursor: RecordCursor): boolean {
  return cursor.isNamed(ID_NAME);
}

/**
 * Visits the records with an id. Of several headers with one name the last counts, and null means none. Runs in steps,
 * between which the event loop can do other work.
 *
 * @throws MalformedBytesError
 */
export function* walkJobs(
  records: Uint8Array,
  { recordCount }: BatchHeader,
  visit: (job: JobRecord) => void,
): Generator<void, void> {
  const cursor = new RecordCursor(records);
  const isAt = (name: Uint8Array): boolean => cursor.isNamed(name);
  let fields = 0;
  for (let index = 0; index < recordCount; index++) {
    cursor.nextRecord();
    const { keyStart, keyBytes } = cursor;
    let id: Uint8Array | undefined;
    let group: Uint8Array | undefined;
    let firstId: Uint8Array | undefined;
    let schedule: Uint8Array | undefined;
    let tick: Uint8Array | undefined;
    let [isCopy, isLetter] = [false, false];
    while (cursor.headersLeft > 0) {
      cursor.nextHeader();
      if (isAt(ID_NAME)) id = valueAt(records, cursor);
      else if (isAt(GROUP_NAME)) group = cursor.valueBytes === 0 ? undefined : valueAt(records, cursor);
      else if (isAt(FIRST_ID_NAME)) firstId = valueAt(records, cursor);
      else if (isAt(SCHEDULE_NAME)) schedule = valueAt(records, cursor);
      else if (isAt(TICK_NAME)) tick = valueAt(records, cursor);
      else isCopy ||= COPY_NAMES.some(isAt);
      isLetter ||= isAt(LETTER_NAME);
      if (++fields % FIELDS_PER_STEP === 0) yield;
    }
    const isUnchecked = isCopy || id === undefined;
    id ??= firstId?.subarray(0, firstId.lastIndexOf(SPACE));
    id ??= schedule && tick && tickKey({ schedule: utf8DecodeLossy(schedule), tick: utf8DecodeLossy(tick) });
    if (id !== undefined) {
      const key = keyBytes < 0 ? undefined : records.subarray(keyStart, keyStart + keyBytes);
      visit({ offsetDelta: cursor.offsetDelta, id, key, group: isLetter ? undefined : group, isUnchecked });
    }
    if (++fields % FIELDS_PER_STEP === 0) yield;
  }
}

/** Returns the positions of the jobs that are sent back from dead letters. Runs in steps. @throws MalformedBytesError */
export function* resentRecords(records: Uint8Array, { recordCount }: BatchHeader): Generator<void, Set<number>> {
  const cursor = new RecordCursor(records);
  const resent = new Set<number>();
  for (let [index, fields] = [0, 0]; index < recordCount; index++) {
    cursor.nextRecord();
    while (cursor.headersLeft > 0) {
      cursor.nextHeader();
      if (cursor.isNamed(RESENT_NAME) || cursor.isNamed(FIRST_ID_NAME)) resent.add(index);
      if (++fields % FIELDS_PER_STEP === 0) yield;
    }
    if (++fields % FIELDS_PER_STEP === 0) yield;
  }
  return resent;
}

/** Returns the bytes by which a search finds the jobs of a tick. Their ids also depend on their queues and contents. */
export function tickKey({ schedule, tick }: Readonly<Record<'schedule' | 'tick', string>>): Uint8Array {
  return utf8Encode(`@${tick} ${schedule}`);
}

export function valueAt(records: Uint8Array, { valueStart, valueBytes }: RecordCursor): Uint8Array | undefined {
  return valueBytes < 0 ? undefined : records.subarray(valueStart, valueStart + valueBytes);
}
