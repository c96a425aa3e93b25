import { MalformedBytesError, type Offset, RequestError, yieldToIo } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import type { ListedJob, ListJobsRequest, ListJobsResponse } from '@moldau/proto';
import {
  type BatchAt,
  type BatchRecord,
  batchEndOffset,
  decompressedRecords,
  inSteps,
  isControl,
  jobIdOf,
  readRecords,
  splitBatches,
} from '@moldau/records';
import type { BrokerView } from '../broker-view.ts';
import { deliveryTimes } from '../delays/delivery-times.ts';
import { keyHash } from '../order/key-order.ts';
import { DUE_AFTER_CRASH } from '../runs/record-state.ts';
import type { UnfinishedRecords } from '../runs/unfinished-records.ts';
import { type InspectedPartition, readFrom } from './queue-counts.ts';

// The state tells which offsets can be in the list, and the log is read only there. Deliveries go on meanwhile, so the
// state is asked again after each read.

/** Time after which a page ends. */
const PAGE_MS_MAX = 500;
/** Size at which a page ends. The job that reaches it is included. */
const PAGE_BYTES_MAX = 1024 * 1024;
const VALUE_BYTES_MAX = 64 * 1024;
/** About the size of a header without its name and value. */
const HEADER_BYTES = 8;
/** Time for a read from object storage. */
const READ_MS_MAX = 2000;
/** Maximum number of ranges of the state that are visited in one turn: a few ms. */
const RANGES_PER_TURN = 20_000;

export type JobQuery = Pick<ListJobsRequest, 'fromOffset' | 'state' | 'limit'>;
export type JobPage = Pick<ListJobsResponse, 'jobs' | 'nextOffset'>;

interface SingleJob {
  readonly id: string;
  readonly timestampMs: number;
  readonly unfinished: ListedJob | undefined;
}

/** Collects one page of the unfinished jobs of a share partition, without changing its state. */
export class JobList {
  readonly #broker: BrokerView;
  readonly #of: InspectedPartition;
  readonly #query: JobQuery;
  readonly #wallMs: number;
  readonly #deadlineMs: number;
  #end: Offset;
  /** Called for each job of the group that is read, finished or not. */
  #onJob: ((record: BatchRecord) => void) | undefined;
  readonly #jobs: ListedJob[] = [];
  /** With an order by key, the keys of the unfinished jobs that this page has read. */
  readonly #keys = new Set<number>();
  /** Whether `#keys` covers all unfinished jobs before the next offset. */
  #hasAllKeys: boolean;
  #next: Offset;
  #bytes = 0;

  constructor(broker: BrokerView, of: InspectedPartition, query: JobQuery) {
    const { clock } = broker;
    this.#broker = broker;
    this.#of = of;
    this.#query = query;
    this.#wallMs = clock.wallMs();
    this.#deadlineMs = clock.nowMs() + PAGE_MS_MAX;
    this.#end = broker.reads.readableEnd(of.partition, of.isCommittedOnly);
    this.#next = query.fromOffset;
    this.#hasAllKeys = query.fromOffset <= of.state.startOffset;
  }

  /** @throws RequestError */
  async page(): Promise<JobPage> {
    do {
      if (this.#seek()) await this.#read();
      await yieldToIo(this.#broker.timers);
    } while (this.#next < this.#end && !this.#isOver);
    return { jobs: this.#jobs, nextOffset: this.#next < this.#end ? this.#next : undefined };
  }

  /** Reads only the job at the query's offset, also if it is finished. Undefined if there is none. @throws RequestError */
  async single(group: string): Promise<SingleJob | undefined> {
    const { topic, partition, log, history } = this.#of.partition;
    if (this.#next >= log.endOffset || this.#next < history.knownStart()) return undefined;
    if (this.#next >= this.#end)
      throw new RequestError(
        'OFFSET_NOT_AVAILABLE',
        'the job is not replicated yet, or waits behind an open transaction; try again',
      );
    this.#end = this.#next + 1;
    let found: SingleJob | undefined;
    this.#onJob = (record) => {
      const { timestampMs } = record;
      const id = jobIdOf({ group, topic }, { ...record, partition, timestamp: timestampMs });
      found = { id, timestampMs, unfinished: this.#jobs[0] };
    };
    await this.#read();
    return found;
  }

  get #isFull(): boolean {
    return this.#jobs.length >= this.#query.limit || this.#bytes >= PAGE_BYTES_MAX;
  }

  get #isOver(): boolean {
    return this.#isFull || this.#next >= this.#end || this.#broker.clock.nowMs() >= this.#deadlineMs;
  }

  /** Moves towards the next offset that can be in the list. Returns whether it is there. */
  #seek(): boolean {
    const { state: wanted } = this.#query;
    let ranges = 0;
    for (const { first, kind, dueMs } of this.#unfinished(
      Math.max(this.#next, this.#of.partition.history.startOffset ?? 0),
    )) {
      this.#next = first;
      if (first >= this.#end || ++ranges > RANGES_PER_TURN) return false;
      if (kind === 'dead') continue;
      if (this.#isWanted(this.#stateOf(kind, dueMs)) || (kind === 'unread' && wanted === 'delayed')) return true;
      this.#hasAllKeys = false;
    }
    this.#next = this.#end;
    return false;
  }

  /** The unfinished records of the state, and those behind its end. */
  *#unfinished(from: Offset): Iterable<UnfinishedRecords> {
    const { state } = this.#of;
    if (from < state.endOffset) yield* state.unfinished(from);
    yield {
      first: Math.max(from, state.endOffset),
      end: this.#end,
      kind: 'unread',
      dueMs: 0,
      deliveryCount: 0,
      isHeld: false,
    };
  }

  async #read(): Promise<void> {
    const deadlineMs = this.#broker.clock.nowMs() + READ_MS_MAX;
    const read = await readFrom(this.#broker, this.#of, { from: this.#next, deadlineMs });
    if (read === undefined)
      throw new RequestError(
        'REQUEST_TIMED_OUT',
        'the jobs are in object storage, which has not answered in time; try again',
      );
    try {
      await this.#addBatches(read);
    } catch (cause) {
      if (!(cause instanceof MalformedBytesError)) throw cause;
      throw new RequestError('INVALID_RECORD', `the jobs at offset ${this.#next} cannot be read: ${cause.message}`, {
        cause,
      });
    } finally {
      read.release();
    }
  }

  async #addBatches(read: ReadResult): Promise<void> {
    for (const part of read.parts) {
      for (const batch of splitBatches(part)) {
        const { header } = batch;
        const hasJobs = header.recordCount > 0 && !isControl(header) && !isAborted(header, read.aborted ?? []);
        if (hasJobs) await this.#addBatch(part, batch);
        if (!this.#isFull) this.#next = Math.max(this.#next, batchEndOffset(header));
        if (this.#isOver) return;
      }
    }
    this.#next = read.bytes === 0 ? this.#end : read.nextOffset;
  }

  async #addBatch(part: Uint8Array, { header, position }: BatchAt): Promise<void> {
    const plain = await decompressedRecords(this.#broker, part.subarray(position, position + header.sizeBytes), header);
    const times = await inSteps(deliveryTimes(plain, header, { group: this.#of.group }), this.#broker.timers);
    let at = 0;
    for (const record of readRecords(plain, header)) {
      if (record.offset < this.#next) continue;
      if (record.offset >= this.#end) return;
      while ((times[at]?.end ?? Number.POSITIVE_INFINITY) <= record.offset) at++;
      const due = times[at]?.due ?? 'absent';
      if (due !== 'absent') {
        this.#add(record, due);
        this.#onJob?.(record);
      }
      this.#next = record.offset + 1;
      if (this.#isFull) return;
    }
  }

  /** Adds the record if it is unfinished and wanted. @param headerMs the due time in its headers; 0: none */
  #add(record: BatchRecord, headerMs: number): void {
    const { offset, timestampMs } = record;
    const [known] = this.#unfinished(offset);
    if (known?.first !== offset || known.kind === 'dead' || (known.kind === 'unread' && headerMs < known.dueMs)) return;
    const timeMs =
      known.kind === 'unread' || known.dueMs === 0 || known.dueMs === DUE_AFTER_CRASH ? headerMs : known.dueMs;
    const state = this.#stateOf(known.kind, known.kind === 'unread' ? headerMs : known.dueMs);
    const isHeld = this.#noteKey(record, known);
    if (!this.#isWanted(state)) return;
    // The timestamp is of the sender's clock, which may be ahead.
    const sinceMs = this.#of.state.dueSince(offset, timeMs, this.#wallMs);
    const dueMs = Math.ceil(state === 'delayed' ? timeMs : Math.min(Math.max(sinceMs, timestampMs), this.#wallMs));
    const headers = record.headers.map(({ name, value }) => ({ name, value: this.#copy(value) }));
    for (const { name } of headers) this.#bytes += HEADER_BYTES + name.length;
    const [key, value] = [this.#copy(record.key), this.#copy(record.value?.subarray(0, VALUE_BYTES_MAX))];
    const content = { key, value, valueBytes: record.value?.length ?? 0, headers };
    this.#jobs.push({ offset, state, timestampMs, dueMs, deliveryCount: known.deliveryCount, isHeld, ...content });
  }

  /**
   * Notes the key of an unfinished job. Returns whether the job waits for an earlier one with that key; undefined if
   * that is unknown.
   */
  #noteKey({ offset, key }: BatchRecord, { kind, isHeld }: UnfinishedRecords): boolean | undefined {
    const { state } = this.#of;
    if (state.rules.isOrderedByKey !== true || key === null) return false;
    const hash = keyHash(key);
    const hasEarlier = this.#keys.has(hash);
    this.#keys.add(hash);
    if (kind === 'running') return false;
    if (state.hasRead(offset, offset + 1)) return isHeld;
    return hasEarlier || this.#hasAllKeys ? hasEarlier : undefined;
  }

  /** Copies bytes out of a read, and counts them. */
  #copy(bytes: Uint8Array | null | undefined): Uint8Array | undefined {
    this.#bytes += bytes?.length ?? 0;
    return bytes ? new Uint8Array(bytes) : undefined;
  }

  #stateOf(kind: UnfinishedRecords['kind'], dueMs: number): ListedJob['state'] {
    if (kind === 'running') return kind;
    return dueMs > this.#wallMs ? 'delayed' : 'waiting';
  }

  #isWanted(state: ListedJob['state']): boolean {
    return this.#query.state === 'unspecified' || this.#query.state === state;
  }
}
