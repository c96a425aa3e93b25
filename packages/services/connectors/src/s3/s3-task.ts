import { getOrCreate } from '@moldau/base';
import { type PartitionName, partitionKey } from '@moldau/client';
import type { Origin, SinkContext, SinkRecord, SinkTask } from '@moldau/connect';
import { orRejected } from '../services/payload.ts';
import type { ObjectFormat, Row } from './object-format.ts';
import { extendSpan, hasOtherPartitioner, PartitionObjects, type Span } from './partition-objects.ts';
import type { Place } from './partitioner.ts';
import { type Store, shownName } from './store.ts';
import type { StoreConfig } from './store-settings.ts';

/** What a waiting record takes in memory besides its data. */
const ROW_OVERHEAD_BYTES = 64;
/** Folders of a partition whose objects a task knows. With more it uploads what it holds, and looks them up again. */
const FOLDERS_MAX = 1000;

type Context = SinkContext<StoreConfig & { readonly 'flush.size': number }>;

/** How records become objects. */
export interface ObjectRules<T> {
  readonly format: ObjectFormat<T>;
  /** Separates topic, partition and offset in a name. */
  readonly delimiter: string;
  /** Throws `DataError`. */
  placeOf(record: SinkRecord): Place;
  /** A digest of the settings by which `placeOf` chooses. Absent if it goes by the partition. */
  readonly partitioner?: string | undefined;
  /** Returns the time in ms for which an object that begins now may wait. It can be infinite. */
  ageMsMax(): number;
  /** Whether the waiting records are uploaded before the next one is added. */
  rotates?(places: { readonly first: Place; readonly next: Place }): boolean;
  tagsOf?(span: Span, recordCount: number): Record<string, string> | undefined;
}

/** The records of a partition that are not uploaded yet. */
interface Draft<T> {
  readonly start: bigint;
  readonly first: Place;
  readonly layout: string;
  readonly dueMs: number;
  /** One object for each folder. */
  readonly parts: Map<PartitionObjects, { readonly rows: T[]; span: Span }>;
  count: number;
  bytes: number;
}

/** Collects the records of each partition in memory, and uploads them together. */
export class S3Task<T> implements SinkTask {
  readonly #context: Context;
  readonly #store: Store;
  readonly #rules: ObjectRules<T>;
  /** By partition and folder. */
  readonly #objects = new Map<string, Map<string, PartitionObjects>>();
  readonly #drafts = new Map<string, Draft<T>>();
  readonly #checkedTopics = new Set<string>();
  #heldBytes = 0;

  constructor(context: Context, store: Store, rules: ObjectRules<T>) {
    this.#context = context;
    this.#store = store;
    this.#rules = rules;
  }

  async put(records: readonly SinkRecord[]): Promise<void> {
    const { config } = this.#context;
    const rules = this.#rules;
    for (const record of records) {
      const row = orRejected(this.#context, record, () => rules.format.row(record));
      const place = row && orRejected(this.#context, record, () => rules.placeOf(record));
      if (row === undefined || place === undefined) continue;
      const key = partitionKey(record.origin);
      const objects = await this.#objectsIn(place, record.origin);
      const state = await objects.find(record);
      if (!this.#checkedTopics.has(record.origin.topic)) await this.#checkPartitioner(record.origin.topic);
      if (state !== 'follows' && this.#drafts.get(key)?.parts.has(objects)) await this.#upload(key);
      const draft = this.#drafts.get(key);
      if (draft && rules.rotates?.({ first: draft.first, next: place })) await this.#upload(key);
      if (state === 'stored') continue;
      if (draft && draft.layout !== row.layout) await this.#upload(key);
      const { count, bytes } = this.#append(objects, record, row, place);
      if (count >= config['flush.size'] || bytes >= config['rotate.bytes']) await this.#upload(key);
      while (this.#heldBytes > config['buffer.bytes']) await this.#upload(this.#largest());
    }
    await this.#uploadOld();
  }

  async flush(ends: readonly Origin[]): Promise<readonly Origin[]> {
    await this.#uploadOld();
    return ends.map((end) => ({ ...end, offset: this.#drafts.get(partitionKey(end))?.start ?? end.offset }));
  }

  async revoked(partitions: readonly PartitionName[]): Promise<void> {
    for (const key of partitions.map(partitionKey)) {
      this.#objects.delete(key);
      this.#discard(key);
    }
  }

  async #objectsIn({ folder }: Place, origin: Origin): Promise<PartitionObjects> {
    const folders = getOrCreate(this.#objects, partitionKey(origin), () => new Map<string, PartitionObjects>());
    if (folders.size >= FOLDERS_MAX && !folders.has(folder)) {
      await this.#upload(partitionKey(origin));
      folders.clear();
    }
    return getOrCreate(folders, folder, () => {
      const { topic, partition } = origin;
      const name = [topic, partition, ''].join(this.#rules.delimiter);
      return new PartitionObjects(this.#store, this.#pathOf(`${topic}/${folder}`) + name, this.#rules);
    });
  }

  /** Looks at the first object of a topic. No chain leads to the folders of another partitioner. */
  async #checkPartitioner(topic: string): Promise<void> {
    this.#checkedTopics.add(topic);
    try {
      const { done, value: name } = await this.#store.names({ prefix: this.#pathOf(topic) }).next();
      if (done || !hasOtherPartitioner(await this.#store.metadata(name), this.#rules.partitioner)) return;
      const effect = 'Records that are read again can be stored twice. Change topics.dir, or move the old objects.';
      this.#context.warn(
        'partitioner',
        `The object ${shownName(name)} is of another partitioner or time zone. ${effect}`,
      );
    } catch (error) {
      // That object may have another owner or key, and no upload depends on it.
      this.#context.logger.warn('s3_sink.partitioner_not_checked', { topic, reason: String(error) });
    }
  }

  #pathOf(folder: string): string {
    return `/${this.#context.config['topics.dir']}/${folder}/`.replace(/\/+/g, '/').slice(1);
  }

  #append(objects: PartitionObjects, record: SinkRecord, { data, bytes, layout }: Row<T>, first: Place): Draft<T> {
    const draft = getOrCreate(this.#drafts, partitionKey(record.origin), (): Draft<T> => {
      const dueMs = performance.now() + this.#rules.ageMsMax();
      return { start: record.origin.offset, first, layout, dueMs, parts: new Map(), count: 0, bytes: 0 };
    });
    const part = getOrCreate(draft.parts, objects, () => ({ rows: [], span: extendSpan(undefined, record) }));
    part.rows.push(data);
    part.span = extendSpan(part.span, record);
    draft.count++;
    draft.bytes += bytes;
    this.#heldBytes += bytes + ROW_OVERHEAD_BYTES;
    return draft;
  }

  async #uploadOld(): Promise<void> {
    const nowMs = performance.now();
    for (const [key, { dueMs }] of this.#drafts) if (dueMs <= nowMs) await this.#upload(key);
    const waits = this.#drafts.size > 0 && this.#rules.ageMsMax() === Number.POSITIVE_INFINITY;
    this.#context.setNote(
      waits ? 'waiting for more records before an upload; see rotate.schedule.interval.ms' : undefined,
    );
  }

  async #upload(key: string): Promise<void> {
    this.#context.setNote(undefined);
    for (const [objects, { span, rows }] of this.#drafts.get(key)?.parts ?? [])
      await objects.add(span, await this.#rules.format.content(rows), this.#rules.tagsOf?.(span, rows.length));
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

function heldBytes({ bytes, count }: Draft<unknown>): number {
  return bytes + count * ROW_OVERHEAD_BYTES;
}
