import type { Offset } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';
import type { Partition } from '../broker-view.ts';
import type { ReadRecords } from '../delays/delayed-runs.ts';
import type { UnreadableDelay } from '../delays/delivery-times.ts';
import type { ShareContext } from './share-context.ts';

/** Time between two log lines of one event. The next line counts the records in between. */
const REPORT_EVERY_MS = 60_000;
/** Maximum length of a header's value in a log line. */
const VALUE_LENGTH_MAX = 64;

type Fields = Readonly<Record<string, string | number>>;

interface Report {
  nextMs: number;
  /** What has happened since the last line, with the fields of the first case. */
  pending: { readonly fields: Fields; records: number } | undefined;
}

/** Counts and logs the records of one share partition that will not be delivered as their producer meant. */
export class ShareWarnings {
  readonly #context: ShareContext;
  readonly #groupId: string;
  readonly #partition: Partition;
  readonly #reports = new Map<string, Report>();

  constructor(context: ShareContext, groupId: string, partition: Partition) {
    this.#context = context;
    this.#groupId = groupId;
    this.#partition = partition;
  }

  unreadable({ offset, header, value }: UnreadableDelay): void {
    this.#context.counters.unreadableDelays++;
    const fields = { offset, header, value: value.slice(0, VALUE_LENGTH_MAX) };
    this.#note('the delay of a record cannot be read, and is ignored', 1, fields);
  }

  /** Reports the new records of a batch that retention may delete before they are due. */
  checkRetention(header: BatchHeader, records: readonly ReadRecords[], isNew: (offset: Offset) => boolean): void {
    const { retentionMs, queueGroups } = this.#partition.config;
    if (retentionMs < 0 || queueGroups.includes(this.#groupId)) return;
    if (records.every(({ due }) => due === 'absent')) return;
    const { ageMsMin } = this.#partition.log.appendAges({ from: header.baseOffset, to: header.baseOffset + 1 });
    const sentMs = Math.max(header.maxTimestamp, this.#context.broker.clock.wallMs() - ageMsMin);
    let offset = header.baseOffset;
    for (const { end, due } of records) {
      if (due !== 'absent' && due > sentMs + retentionMs && isNew(offset)) {
        this.#context.counters.delaysBeyondRetention += end - offset;
        const fields = { offset, delayMs: due - sentMs, retentionMs, toDo: 'raise retention.ms of the topic' };
        this.#note('records are delayed for longer than their topic keeps them', end - offset, fields);
      }
      offset = end;
    }
  }

  deleted(records: number): void {
    if (records === 0) return;
    this.#context.counters.deletedRecords += records;
    const fields = { logStartOffset: this.#partition.history.startOffset ?? -1 };
    this.#note('records were deleted before their share group had finished them', records, fields);
  }

  /**
   * Reports that the partition is at its limit of runs.
   *
   * @param records the number of records that the group does not get meanwhile
   */
  full(records: number, runs: number): void {
    const event = 'a share group gets no new records, because too many wait for a retry, a dead letter or their time';
    if (this.#isQuiet(event)) return;
    this.#note(event, records, { runs });
  }

  outOfMemory(records: number): void {
    const event = 'a share group gets no new records, because delayed records fill their memory on this broker';
    if (this.#isQuiet(event)) return;
    const { bytes, bytesMax } = this.#context.delayMemory;
    this.#note(event, records, { bytes, bytesMax, toDo: 'raise group.share.delayed.max.bytes, or add brokers' });
  }

  /** Logs what is due. Must be called periodically. @param isLast logs all that is left */
  flush(isLast = false): void {
    const { clock, logger } = this.#context.broker;
    for (const [event, report] of this.#reports) {
      if (report.pending === undefined || (!isLast && this.#isQuiet(event))) continue;
      const { topic, partition } = this.#partition;
      const { fields, records } = report.pending;
      logger.warn(event, { groupId: this.#groupId, topic, partition, records, ...fields });
      this.#reports.set(event, { nextMs: clock.nowMs() + REPORT_EVERY_MS, pending: undefined });
    }
  }

  #isQuiet(event: string): boolean {
    return this.#context.broker.clock.nowMs() < (this.#reports.get(event)?.nextMs ?? Number.NEGATIVE_INFINITY);
  }

  #note(event: string, records: number, fields: Fields): void {
    const report = this.#reports.get(event) ?? { nextMs: Number.NEGATIVE_INFINITY, pending: undefined };
    report.pending ??= { fields, records: 0 };
    report.pending.records += records;
    this.#reports.set(event, report);
  }
}
