import { MalformedBytesError, type Offset, RequestError, sleep, yieldToIo } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import { type BatchHeader, isAppendTime, isControl, splitBatches, walkRecords } from '@moldau/records';
import { ROUND_TIMEOUT_MS, ScheduleTable } from '@moldau/schedules';
import type { BrokerView, Partition } from '../broker-view.ts';

/** Size of one read. Other work gets a turn between two reads. */
const READ_BYTES = 64 * 1024;
/** Records of a large batch that are applied in one turn. Each may need its cron expression parsed. */
const RECORDS_PER_STEP = 100;
/** Time between two looks at the last stable offset, while a round waits for it. */
const STABLE_CHECK_MS = 10;

/** Reads the committed records of a topic `QUEUE.schedules` into a table, during one leadership of this broker. */
export class ScheduleReader {
  readonly table: ScheduleTable = new ScheduleTable();
  readonly #broker: BrokerView;
  readonly #partition: Partition;
  readonly #checkActive: () => void;
  #nextOffset: Offset = 0;

  /** @param checkActive throws a RequestError when the reading must end */
  constructor(broker: BrokerView, partition: Partition, checkActive: () => void) {
    this.#broker = broker;
    this.#partition = partition;
    this.#checkActive = checkActive;
  }

  get isBehind(): boolean {
    return this.#nextOffset < this.#end;
  }

  get #end(): Offset {
    return this.#broker.reads.readableEnd(this.#partition, true);
  }

  /** Reads all committed records. It first waits until no transaction is open below `endMin`. @throws RequestError */
  async catchUp(endMin: Offset = 0): Promise<void> {
    const { clock, timers } = this.#broker;
    for (const deadlineMs = clock.nowMs() + ROUND_TIMEOUT_MS; this.#end < endMin; ) {
      this.#checkActive();
      if (clock.nowMs() >= deadlineMs)
        throw new RequestError('REQUEST_TIMED_OUT', `a transaction in topic ${this.#partition.topic} is still open`);
      await sleep(timers, STABLE_CHECK_MS);
    }
    for (const end = this.#end; this.#nextOffset < end; ) {
      const read = await this.#read(end);
      try {
        for (const part of read.parts)
          for (const { header, position } of splitBatches(part))
            if (!isControl(header) && header.recordCount > 0 && !isAborted(header, read.aborted ?? []))
              await this.#apply(part.subarray(position), header);
        this.#nextOffset = read.bytes === 0 ? end : read.nextOffset;
      } finally {
        read.release();
      }
      await yieldToIo(timers);
    }
    await this.table.findNextTicks(timers);
    this.#checkActive();
  }

  async #read(end: Offset): Promise<ReadResult> {
    const { reads } = this.#broker;
    this.#checkActive();
    try {
      const from = Math.max(this.#nextOffset, this.#partition.history.knownStart());
      const limits = { maxBytes: READ_BYTES, end, minOneBatch: true, withAborted: true };
      return await reads.readRemaining(this.#partition, from, limits);
    } catch (cause) {
      if (cause instanceof RequestError) throw cause;
      const { code, message } = reads.fault(this.#partition, cause);
      throw new RequestError(code, message, { cause });
    }
  }

  async #apply(batch: Uint8Array, header: BatchHeader): Promise<void> {
    try {
      await this.#broker.batches.read(batch, header, (plain) =>
        walkRecords(
          plain,
          header,
          ({ key, valueStart, valueBytes, timestampMs }) => {
            this.table.apply({
              key: key === undefined ? null : plain.subarray(...key),
              value: valueBytes < 0 ? null : plain.subarray(valueStart, valueStart + valueBytes),
              timestamp: isAppendTime(header) ? header.maxTimestamp : timestampMs,
            });
            return true;
          },
          RECORDS_PER_STEP,
        ),
      );
    } catch (err) {
      if (!(err instanceof MalformedBytesError)) throw err;
      const fields = { topic: this.#partition.topic, offset: header.baseOffset, err };
      this.#broker.logger.error('a batch of schedules cannot be read, and is left out', fields);
    }
    this.#checkActive();
  }
}
