import { getOrCreate } from '@moldau/base';
import { type PartitionName, partitionKey } from '@moldau/client';
import type { Origin, SinkContext, SinkRecord, SinkTask } from '@moldau/connect';
import { orRejected } from '../services/payload.ts';
import type { Bucket } from './bucket.ts';
import type { ObjectFormat, Row } from './object-format.ts';
import { extendSpan, PartitionObjects, type Span } from './partition-objects.ts';

/** What a waiting record takes in memory besides its data. */
const ROW_OVERHEAD_BYTES = 64;

export interface S3TaskConfig {
  readonly 'topics.dir': string;
  readonly 'flush.size': number;
  readonly 'rotate.bytes': number;
  readonly 'rotate.age.ms': number;
  readonly 'buffer.bytes': number;
}

/** An object that is not uploaded yet. */
interface Draft<T> {
  readonly objects: PartitionObjects;
  readonly layout: string;
  readonly openedMs: number;
  readonly rows: T[];
  span: Span;
  bytes: number;
}

/** Collects the records of each partition in memory, and uploads them as one object. */
export class S3Task<T> implements SinkTask {
  readonly #context: SinkContext<S3TaskConfig>;
  readonly #bucket: Bucket;
  readonly #format: ObjectFormat<T>;
  readonly #objects = new Map<string, PartitionObjects>();
  readonly #drafts = new Map<string, Draft<T>>();
  #heldBytes = 0;

  constructor(context: SinkContext<S3TaskConfig>, bucket: Bucket, format: ObjectFormat<T>) {
    this.#context = context;
    this.#bucket = bucket;
    this.#format = format;
  }

  async put(records: readonly SinkRecord[]): Promise<void> {
    const { config } = this.#context;
    for (const record of records) {
      const row = orRejected(this.#context, record, () => this.#format.row(record));
      if (row === undefined) continue;
      const key = partitionKey(record.origin);
      const create = (): PartitionObjects => new PartitionObjects(this.#bucket, config['topics.dir'], record.origin);
      const objects = getOrCreate(this.#objects, key, create);
      if (await objects.contains(record)) continue;
      if ((this.#drafts.get(key)?.layout ?? row.layout) !== row.layout) await this.#upload(key);
      const { rows, bytes } = this.#append(objects, record, row);
      if (rows.length >= config['flush.size'] || bytes >= config['rotate.bytes']) await this.#upload(key);
      while (this.#heldBytes > config['buffer.bytes']) await this.#upload(this.#largest());
    }
    await this.#uploadOld();
  }

  async flush(ends: readonly Origin[]): Promise<readonly Origin[]> {
    await this.#uploadOld();
    return ends.map((end) => ({ ...end, offset: this.#drafts.get(partitionKey(end))?.span.start ?? end.offset }));
  }

  async revoked(partitions: readonly PartitionName[]): Promise<void> {
    for (const key of partitions.map(partitionKey)) {
      this.#objects.delete(key);
      this.#discard(key);
    }
  }

  #append(objects: PartitionObjects, record: SinkRecord, { data, bytes, layout }: Row<T>): Draft<T> {
    const draft = getOrCreate(this.#drafts, partitionKey(record.origin), () => {
      return { objects, layout, openedMs: performance.now(), rows: [], span: extendSpan(undefined, record), bytes: 0 };
    });
    draft.rows.push(data);
    draft.span = extendSpan(draft.span, record);
    draft.bytes += bytes;
    this.#heldBytes += bytes + ROW_OVERHEAD_BYTES;
    return draft;
  }

  async #uploadOld(): Promise<void> {
    const dueMs = performance.now() - this.#context.config['rotate.age.ms'];
    for (const [key, { openedMs }] of this.#drafts) if (openedMs <= dueMs) await this.#upload(key);
  }

  async #upload(key: string): Promise<void> {
    const draft = this.#drafts.get(key);
    if (draft === undefined) return;
    await draft.objects.add(draft.span, await this.#format.content(draft.rows));
    // Only now, so that no flush after a failed upload reports its records as durable.
    this.#discard(key);
  }

  #discard(key: string): void {
    const draft = this.#drafts.get(key);
    if (draft !== undefined) this.#heldBytes -= heldBytes(draft);
    this.#drafts.delete(key);
  }

  #largest(): string {
    return [...this.#drafts].reduce((one, other) => (heldBytes(other[1]) > heldBytes(one[1]) ? other : one))[0];
  }
}

function heldBytes({ bytes, rows }: Draft<unknown>): number {
  return bytes + rows.length * ROW_OVERHEAD_BYTES;
}
