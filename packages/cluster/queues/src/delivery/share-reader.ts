import { type Offset, RequestError } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import { allowsExpiredJobs } from '@moldau/metadata';
import { type BatchAt, batchEndOffset, splitBatches } from '@moldau/records';
import type { Partition } from '../broker-view.ts';
import type { ReadRecords } from '../delays/delayed-runs.ts';
import { readBatch } from '../delays/read-batch.ts';
import { type KeyedRecord, keyHash } from '../order/key-order.ts';
import type { UnfinishedRecords } from '../runs/unfinished-records.ts';
import type { SharePartition } from '../state/share-partition.ts';
import { Expiries, type ExpiringJob } from './expiries.ts';
import type { ShareContext } from './share-context.ts';
import type { ShareWarnings } from './share-warnings.ts';

/** Maximum bytes of one read, whatever the request allows. */
export const READ_BYTES_MAX: number = 1024 * 1024;

/** The batches of a read. */
export interface ReadBatches {
  readonly from: Offset;
  readonly read: ReadResult;
  readonly batches: readonly (BatchAt & { readonly part: Uint8Array })[];
}

/** The share partition for which the log is read. */
interface Owner {
  readonly groupId: string;
  readonly partition: Partition;
  readonly warnings: ShareWarnings;
  readonly isCommittedOnly: () => boolean;
  /** Called when the state has learnt of more records. */
  readonly onRead: () => void;
}

/** Reads the log for one share group, and tells its state which records exist, when they are due, and their keys. */
export class ShareReader {
  /** Mean size of a record in the last read. A member that wants few records must not cost a large read. */
  recordBytes: number = READ_BYTES_MAX;
  readonly #context: ShareContext;
  readonly #of: Owner;
  readonly #expiries = new Expiries();

  constructor(context: ShareContext, of: Owner) {
    this.#context = context;
    this.#of = of;
  }

  /** End of the records that the group may get. */
  get end(): Offset {
    const { partition, isCommittedOnly } = this.#of;
    return this.#context.broker.reads.readableEnd(partition, isCommittedOnly());
  }

  /**
   * Reads batches, and tells the state about their records.
   *
   * @param until batches that begin at this offset or later are left out
   */
  read(
    state: SharePartition,
    from: Offset,
    bytesMax: number,
    until: Offset = Infinity,
  ): ReadBatches | Promise<ReadBatches> {
    const { partition } = this.#of;
    const { history } = partition;
    const withAborted = this.#of.isCommittedOnly();
    const limits = { maxBytes: Math.min(bytesMax, READ_BYTES_MAX), end: this.end, minOneBatch: true, withAborted };
    const isInMemory = from >= history.memoryStart && !history.isEvicted(from);
    const read = isInMemory
      ? history.read(from, limits)
      : this.#context.broker.reads.readRemaining(partition, from, limits);
    return read instanceof Promise
      ? read.then((result) => this.#examine(state, { from, until }, result))
      : this.#examine(state, { from, until }, read);
  }

  /**
   * Reads a range into the state without delivering it. Later batches are left out, because they would cost runs.
   *
   * @throws RequestError
   */
  async readIntoState(
    state: SharePartition,
    { first: from, end }: { readonly first: Offset; readonly end: Offset },
  ): Promise<void> {
    let read: ReadResult;
    try {
      ({ read } = await this.read(state, from, end - from === 1 ? 1 : READ_BYTES_MAX, end));
    } catch (error) {
      const { code, message } = this.#context.broker.reads.fault(this.#of.partition, error);
      throw new RequestError(code, message, { cause: error });
    }
    read.release();
    if (read.bytes === 0)
      throw new RequestError('OFFSET_NOT_AVAILABLE', `the log has no batch at offset ${from} yet; try again`);
  }

  /** See {@link Expiries.ended}. */
  expired(offset: Offset): UnfinishedRecords | undefined {
    return this.#expiries.ended(offset);
  }

  /** Ends the expired jobs in batches that are about to be delivered. Returns whether there were any. */
  endExpired(state: SharePartition, batches: ReadBatches['batches']): boolean {
    const { clock, image } = this.#context.broker;
    if (!allowsExpiredJobs(image().features)) return false;
    const wallMs = clock.wallMs();
    return batches.filter(({ header }) => this.#expiries.end(state, header.baseOffset, wallMs)).length > 0;
  }

  #examine(
    state: SharePartition,
    { from, until }: Record<'from' | 'until', Offset>,
    read: ReadResult,
  ): ReadBatches | Promise<ReadBatches> {
    const { groupId, partition, warnings, onRead } = this.#of;
    // The read may have skipped deleted records. They must count as deleted, and not as a gap.
    state.logStartsAt(partition.history.startOffset ?? 0);
    const batches = read.parts.flatMap((part) => splitBatches(part).map((batch) => ({ ...batch, part })));
    const records = batches.reduce((sum, { header }) => sum + header.recordCount, 0);
    if (records > 0) this.recordBytes = Math.ceil(read.bytes / records);
    // The first batch stays, because it ends a gap of compaction.
    while (batches.length > 1 && (batches.at(-1)?.header.baseOffset ?? 0) >= until) batches.pop();
    const later: Promise<void>[] = [];
    const isNew = (offset: Offset): boolean => state.isNew(offset);
    const keys: (KeyedRecord[] | undefined)[] = [];
    const expiring: (ExpiringJob[] | undefined)[] = [];
    const times = batches.map((batch, index): readonly ReadRecords[] => {
      const end = batchEndOffset(batch.header);
      if (state.hasRead(batch.header.baseOffset, end)) return [];
      const keyed: KeyedRecord[] | undefined = state.rules.isOrderedByKey ? [] : undefined;
      keys[index] = keyed;
      if (isAborted(batch.header, read.aborted ?? [])) return [{ end, due: 'absent' }];
      const known = readBatch(this.#context.broker, batch.part, batch, {
        group: groupId,
        onKey: keyed && ((offset, key) => keyed.push({ offset, key: keyHash(key) })),
        onExpiry: (offset, expiresMs) => {
          expiring[index] ??= [];
          expiring[index].push({ offset, expiresMs });
        },
        onUnreadable: (delay) => {
          if (isNew(delay.offset)) warnings.unreadable(delay);
        },
      });
      if (!(known instanceof Promise)) return known;
      later.push(
        known.then((ready) => {
          times[index] = ready;
        }),
      );
      return [];
    });
    const noted = (): ReadBatches => {
      let next = from;
      for (const [index, { header }] of batches.entries()) {
        // Compaction leaves gaps between batches.
        state.read(next, [{ end: header.baseOffset, due: 'absent' }]);
        warnings.checkRetention(header, times[index] ?? [], isNew);
        state.read(header.baseOffset, times[index] ?? []);
        const keyed = keys[index];
        if (keyed !== undefined) state.readKeys({ first: next, end: batchEndOffset(header) }, keyed);
        next = batchEndOffset(header);
        const jobs = expiring[index];
        if (jobs !== undefined) this.#expiries.note(state, { first: header.baseOffset, end: next }, jobs);
      }
      onRead();
      return { from, read, batches };
    };
    return later.length === 0 ? noted() : Promise.all(later).then(noted);
  }
}
