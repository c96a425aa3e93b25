import { bytesEqual, shortened, utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { TopicConfig } from '@moldau/metadata';
import { JOB_COPY_HEADERS, JOB_GROUP, JOB_STAMP, type RecordCursor } from '@moldau/records';
import { isAtJobId, valueAt } from './job-records.ts';

const GROUP_NAME = utf8Encode(JOB_GROUP);
const STAMP_NAME = utf8Encode(JOB_STAMP);
const COPY_NAMES = JOB_COPY_HEADERS.map((name) => utf8Encode(name));

/** Finds the produced records that are jobs of no queue of their topic. Dead letters and resent jobs are exempt. */
export class JobAddress {
  readonly #queues: readonly Uint8Array[];
  readonly #isOwnQueueDeleted: boolean;
  #group: Uint8Array | undefined;
  #isOfDeleted = false;
  #isCopy = false;

  constructor({ queueGroups, isOwnQueueDeleted }: TopicConfig) {
    this.#isOwnQueueDeleted = isOwnQueueDeleted;
    this.#queues = queueGroups.map((name) => utf8Encode(name));
  }

  /** Reads the header at the cursor. */
  addHeader(records: Uint8Array, cursor: RecordCursor): void {
    if (cursor.isNamed(GROUP_NAME)) this.#group = valueAt(records, cursor);
    // Any producer may give an id to a job for all queues. Only `queue.send` writes a stamp.
    else if (isAtJobId(cursor)) this.#isOfDeleted ||= this.#queues.length === 0;
    else if (cursor.isNamed(STAMP_NAME)) this.#isOfDeleted ||= this.#isOwnQueueDeleted;
    else this.#isCopy ||= COPY_NAMES.some((name) => cursor.isNamed(name));
  }

  /** Ends a record, and returns why it would never run; undefined if it is right. */
  endRecord(): string | undefined {
    const problem = this.#isCopy ? undefined : this.#problem();
    this.#group = undefined;
    this.#isOfDeleted = false;
    this.#isCopy = false;
    return problem;
  }

  #problem(): string | undefined {
    const group = this.#group;
    if (group === undefined || group.length === 0) {
      if (!this.#isOfDeleted) return undefined;
      return 'the record is a job, and its queue was deleted: declare that again';
    }
    if (this.#queues.some((name) => bytesEqual(name, group))) return undefined;
    return `the header ${JOB_GROUP} names ${shortened(utf8DecodeLossy(group))}, which is no queue of the topic: declare that queue, or leave the header out`;
  }
}
