import { assert, type Checksum, stringifiable } from '@moldau/base';
import type { JobIdCheck, Verdicts } from '@moldau/proto';
import {
  assignProducer,
  BATCH_HEADER_BYTES,
  BatchBuilder,
  type Codec,
  compress,
  DEFAULT_LEVELS,
  parseBatchHeader,
  type RecordData,
  readBatchRecords,
  withRecords,
} from '@moldau/records';
import { MoldauError } from '../base/errors.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { type EncodedRecord, type RecordMetadata, recordBytesMax } from '../records/record.ts';
import type { BufferPool } from './buffer-pool.ts';
import type { InFlightBatch } from './in-flight-batches.ts';

/** Settles the promise of one record. Undefined for a record from `enqueue`, unless it is traced. */
export type RecordSettlement =
  | {
      resolve(metadata: RecordMetadata, judged?: JudgedRecord): void;
      reject(error: unknown): void;
      readonly isEnqueued?: boolean;
    }
  | undefined;

/** What the acknowledgement of its batch says about a record with a condition. */
export interface JudgedRecord {
  readonly verdicts: Verdicts;
  /** The place of the record in its batch. */
  readonly index: number;
  /** Whether an earlier attempt of the batch may have been appended. */
  readonly isRepeated: boolean;
}

/** The first record of a chain is settled for all. */
const CHAINED: RecordSettlement = { resolve: () => undefined, reject: () => undefined };

/** Whether the record is from `enqueue`, so that the caller does not get its outcome. */
export function isUnawaited(settlement: RecordSettlement): boolean {
  return settlement === undefined || settlement.isEnqueued === true;
}

/** Producer id and epoch of a partition's sequence numbers. */
export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * Placeholder. Most batches get a sequence number before they are sent, which changes the checksum, so it is calculated
 * only then.
 */
const CHECKSUM_LATER: Checksum = { crc32c: () => 0 };
const NO_IDENTITY: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

/**
 * Batch of records for one partition. It gathers records, is closed, and is settled once. A batch that was split is
 * settled through its parts. A chain, which is a record with a condition and its `chained` records, is never divided.
 */
export class ProducerBatch implements InFlightBatch {
  readonly partition: number;
  readonly createdMs: number;
  readonly deadlineMs: number;
  readonly isTransactional: boolean;
  sequence = -1;
  ordinal = -1;
  maybeAppended = false;
  inFlight = false;
  attempts = 0;
  /** Number of those attempts that got no connection. */
  unsentAttempts = 0;
  lastError: MoldauError | undefined;
  /** The reasons of the records that the broker has rejected, by their index. */
  recordErrors: ReadonlyMap<number, MoldauError> | undefined;
  /** What the broker has said about the ids of jobs in its last response. */
  jobIds: JobIdCheck | undefined;
  /** What it has said about conditions. */
  verdicts: Verdicts | undefined;
  /** Whether a flush waits for this batch: it is then sent without linger. */
  urgent = false;
  readonly #pool: BufferPool | undefined;
  readonly #pooled: Uint8Array<ArrayBuffer> | undefined;
  readonly #builder: BatchBuilder;
  readonly #timestamps: number[] = [];
  readonly #settlements: RecordSettlement[] = [];
  readonly #onSettled: (batch: ProducerBatch, baseOffset: bigint, error: MoldauError | undefined) => void;
  #bytes: Uint8Array | undefined;
  /** Compressed form, which is sent. The uncompressed bytes are kept because the batch may have to be split. */
  #compressed: Uint8Array | undefined;
  #packing: 'not begun' | 'begun' | 'done' = 'not begun';
  #isStamped = false;
  /** The indexes of the records whose ids a broker checks. */
  #withIds: Set<number> | undefined;
  /** The length of each chain, by the index of its first record. */
  #chains: Map<number, number> | undefined;
  #chainedCount = 0;
  /** Whether another record has a timestamp that its caller has chosen. */
  #hasOwnTimestamps = false;
  #reservedBytes = 0;
  #settled = false;
  #parts: readonly ProducerBatch[] | undefined;

  constructor(
    partition: number,
    times: { readonly createdMs: number; readonly deadlineMs: number; readonly isTransactional: boolean },
    pool: BufferPool | undefined,
    onSettled: (batch: ProducerBatch, baseOffset: bigint, error: MoldauError | undefined) => void,
  ) {
    this.partition = partition;
    this.createdMs = times.createdMs;
    this.deadlineMs = times.deadlineMs;
    this.isTransactional = times.isTransactional;
    this.#pool = pool;
    this.#pooled = pool?.take();
    this.#builder = new BatchBuilder({ transactional: times.isTransactional, buffer: this.#pooled });
    this.#onSettled = onSettled;
  }

  get recordCount(): number {
    return this.#timestamps.length;
  }

  /** Number of parts into which it can be split at most. */
  get partCountMax(): number {
    return this.recordCount - this.#chainedCount;
  }

  get isSettled(): boolean {
    return this.#parts?.every((part) => part.isSettled) ?? this.#settled;
  }

  /** Size before compression. */
  get sizeBytes(): number {
    return this.#bytes?.length ?? this.#builder.sizeBytes;
  }

  /** Bytes that this batch occupies in the producer's buffer. */
  get reservedBytes(): number {
    return this.#reservedBytes;
  }

  /** Number of records from `enqueue`. */
  get unawaitedCount(): number {
    return this.#settlements.reduce((count, settlement) => count + (isUnawaited(settlement) ? 1 : 0), 0);
  }

  /** Whether it has jobs with ids, of which no broker has said whether they are duplicates. */
  get hasUnconfirmedIds(): boolean {
    return this.#withIds !== undefined && this.jobIds?.unknown.length !== 0;
  }

  fits(record: EncodedRecord, batchBytesMax: number): boolean {
    // All records of a batch with ids get the broker's time, which must not replace the timestamp of a neighbour.
    if (record.hasCheckedId ? this.#hasOwnTimestamps : record.hasOwnTimestamp && this.#withIds !== undefined)
      return false;
    return this.recordCount === 0 || this.#builder.sizeBytes + record.bytesMax <= batchBytesMax;
  }

  append(record: EncodedRecord, settlement: RecordSettlement): void {
    assert(this.#bytes === undefined, 'a closed batch accepts no records');
    this.#builder.append(record.data, record.timestamp);
    if (record.hasCheckedId) this.#withIds = (this.#withIds ?? new Set<number>()).add(this.recordCount);
    else if (record.hasOwnTimestamp) this.#hasOwnTimestamps = true;
    this.#timestamps.push(record.timestamp);
    this.#settlements.push(settlement);
    this.#reservedBytes += record.bytesMax;
    if (record.chained !== undefined) this.#appendChained(record.chained, record.timestamp);
  }

  #appendChained(chained: readonly RecordData[], timestamp: number): void {
    this.#chains = (this.#chains ?? new Map<number, number>()).set(this.recordCount - 1, 1 + chained.length);
    this.#chainedCount += chained.length;
    for (const data of chained) {
      this.#builder.append(data, timestamp);
      this.#timestamps.push(timestamp);
      this.#settlements.push(CHAINED);
    }
  }

  /** Returns the errors of rejected records, and the same errors for the other records of their chains. */
  withChains(errors: ReadonlyMap<number, MoldauError>): ReadonlyMap<number, MoldauError> {
    const all = new Map(errors);
    for (const [first, length] of this.#chains ?? []) {
      const indexes = Array.from({ length }, (_, step) => first + step);
      const error = indexes.map((index) => errors.get(index)).find(Boolean);
      if (error !== undefined) for (const index of indexes) all.set(index, error);
    }
    return all;
  }

  /** Whether {@link pack} is done. */
  get isPacked(): boolean {
    return this.#packing === 'done';
  }

  /**
   * Compresses a closed batch, once. The batch stays uncompressed if compression would not make it smaller. Returns
   * undefined if compression was started before.
   *
   * @throws Error by rejection if the codec fails; the batch then stays uncompressed
   */
  pack(ports: ClientPorts, codec: Codec): Promise<void> | undefined {
    if (this.#packing !== 'not begun') return undefined;
    this.#packing = 'begun';
    return this.#compress(ports, codec).finally(() => {
      this.#packing = 'done';
    });
  }

  async #compress(ports: ClientPorts, codec: Codec): Promise<void> {
    const bytes = this.#finish();
    const records = await compress(ports, codec, bytes.subarray(BATCH_HEADER_BYTES), DEFAULT_LEVELS[codec]);
    if (BATCH_HEADER_BYTES + records.length >= bytes.length) return;
    this.#compressed = withRecords(bytes, records, codec, ports.checksum);
  }

  /**
   * Returns the bytes to send, with sequence numbers if there is an identity. The transport keeps the bytes, so each
   * further attempt gets a copy.
   */
  stamp(identity: ProducerIdentity | undefined, checksum: Checksum): Uint8Array {
    const packed = this.#compressed ?? this.#finish();
    const bytes = this.#isStamped ? packed.slice() : packed;
    this.#isStamped = true;
    const baseSequence = identity === undefined ? -1 : this.sequence;
    assignProducer(bytes, { ...(identity ?? NO_IDENTITY), baseSequence }, checksum);
    return bytes;
  }

  /**
   * Splits the batch into batches of at most this size, in order, each with at least one record. Returns the batch
   * itself if it is not larger or has only one record or chain. The promises of the records are then settled by the parts.
   */
  split(batchBytesMax: number): readonly ProducerBatch[] {
    assert(!this.#settled && !this.inFlight, 'a batch is split while it waits');
    if (this.partCountMax === 1 || this.sizeBytes <= batchBytesMax) return [this];
    const parts: ProducerBatch[] = [];
    let last = this.#part();
    for (const [index, record] of this.#records()) {
      if (!last.fits(record, batchBytesMax)) {
        parts.push(last);
        last = this.#part();
      }
      last.append(record, this.#settlements[index]);
    }
    return this.#splitInto(parts, last);
  }

  /**
   * Separates the records of {@link recordErrors} from the rest, which keep their order. The caller fails `refused`.
   * Without such records, the rest is the batch itself.
   */
  sift(): { readonly rest: ProducerBatch; readonly refused?: ProducerBatch } {
    assert(!this.#settled && !this.inFlight, 'a batch is sifted while it waits');
    if (this.recordErrors === undefined) return { rest: this };
    const rest = this.#part();
    const refused = this.#part();
    const errors = new Map<number, MoldauError>();
    for (const [index, record] of this.#records()) {
      const error = this.recordErrors.get(index);
      if (error !== undefined) errors.set(refused.recordCount, error);
      (error === undefined ? rest : refused).append(record, this.#settlements[index]);
    }
    assert(rest.recordCount > 0, 'a batch is sifted only if a part of it is rejected');
    refused.recordErrors = errors;
    this.#splitInto([refused], rest);
    return { rest, refused };
  }

  /** Returns the records with their indexes, as they were appended. */
  *#records(): Iterable<[number, EncodedRecord]> {
    const bytes = this.#finish();
    const { partition } = this;
    const records = readBatchRecords(bytes, parseBatchHeader(bytes));
    for (const [index, data] of records.entries()) {
      if (this.#settlements[index] === CHAINED) continue;
      const length = this.#chains?.get(index);
      const chained = length === undefined ? undefined : records.slice(index + 1, index + length);
      const bytesMax = [data, ...(chained ?? [])].reduce((sum, each) => sum + recordBytesMax(each), 0);
      yield [index, { data, timestamp: data.timestampMs, partition, chained, bytesMax }];
    }
  }

  /** Returns all parts. */
  #splitInto(others: readonly ProducerBatch[], last: ProducerBatch): readonly ProducerBatch[] {
    const parts = [...others, last];
    // The parts release exactly the bytes that were reserved, even if the caller changed a record's buffer in between.
    const counted = parts.reduce((sum, { reservedBytes }) => sum + reservedBytes, 0);
    last.#reservedBytes += this.#reservedBytes - counted;
    this.#parts = parts;
    this.#leavePool({ isReusable: false });
    return parts;
  }

  #part(): ProducerBatch {
    const part = new ProducerBatch(this.partition, this, this.#pool, this.#onSettled);
    part.attempts = this.attempts;
    part.unsentAttempts = this.unsentAttempts;
    part.lastError = this.lastError;
    return part;
  }

  #finish(): Uint8Array {
    this.#bytes ??= this.#builder.finish(CHECKSUM_LATER);
    return this.#bytes;
  }

  #leavePool({ isReusable }: { readonly isReusable: boolean }): void {
    if (this.#pooled === undefined) return;
    if (isReusable) this.#pool?.reuse(this.#pooled);
    else this.#pool?.abandon();
  }

  /** @param baseOffset offset of the first record, -1 if unknown */
  succeed(baseOffset: number): void {
    assert(!this.#settled, 'a batch is settled once');
    this.#settled = true;
    // After a retry, the first attempt may still wait in the socket of another broker.
    this.#leavePool({ isReusable: this.attempts === 1 });
    for (const index of this.jobIds?.unknown ?? []) this.#withIds?.delete(index);
    const firsts = this.jobIds && new Map(this.jobIds.duplicates.map(({ index, firstOffset }) => [index, firstOffset]));
    const { verdicts, maybeAppended: isRepeated } = this;
    for (let index = 0; index < this.#settlements.length; index++) {
      const first = firsts?.get(index);
      const offset = baseOffset < 0 ? -1n : BigInt(first ?? baseOffset + index);
      const settlement = this.#settlements[index];
      if (settlement === undefined) continue;
      const { partition } = this;
      const timestamp = this.#timestamps[index] ?? 0;
      if (firsts !== undefined && this.#withIds?.has(index))
        settlement.resolve(stringifiable({ partition, offset, timestamp, duplicate: first !== undefined }));
      else if (verdicts === undefined) settlement.resolve(stringifiable({ partition, offset, timestamp }));
      else settlement.resolve(stringifiable({ partition, offset, timestamp }), { verdicts, index, isRepeated });
    }
    this.#onSettled(this, BigInt(baseOffset), undefined);
  }

  fail(error: MoldauError): void {
    assert(!this.#settled, 'a batch is settled once');
    this.#settled = true;
    this.#leavePool({ isReusable: false });
    // In a transaction the other records fail with those that the broker has named. Their cause tells them apart.
    const [cause] = this.isTransactional ? (this.recordErrors?.values() ?? []) : [];
    const ofOthers = cause === undefined ? error : new MoldauError(error.code, error.message, { ...error, cause });
    for (const [index, settlement] of this.#settlements.entries())
      settlement?.reject(this.recordErrors?.get(index) ?? ofOthers);
    this.#onSettled(this, -1n, error);
  }
}
