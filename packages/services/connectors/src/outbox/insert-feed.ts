/**
 * The inserts of an outbox in the order of their commits, from change capture.
 *
 * The table has exactly the events that wait, so a new slot and a scan make up for any slot. The feed drops its slot when that
 * cannot be read, and when the table or the publication has changed: PostgreSQL 18 silently leaves out what was inserted
 * without a publication, and older versions never get past it.
 */

import { assert } from '@moldau/base';
import type { OutboxTable } from '@moldau/client/parts';
import { type ConfigOf, configOf, RetriableError, type SourceBatch, type SourceContext } from '@moldau/connect';
import { z } from 'zod';
import { type DATABASE_FIELDS, serverOf } from '../postgres-cdc/database-fields.ts';
import { parseLsn } from '../postgres-cdc/position.ts';
import { openReplication } from '../postgres-cdc/replication-stream.ts';
import { dropSlot } from '../postgres-cdc/slot.ts';
import { postgresCdcSource } from '../postgres-cdc/source.ts';
import type { Database } from '../sql/database.ts';
import { PUBLICATION_STAMP, publicationOf, slotOf } from './table.ts';

/** Each topic of a batch costs a transaction, so a backlog is read in large batches. Change capture bounds their bytes. */
const BATCH_ROWS_MAX = 10_000;
/** Time in which the server notices that the stream of this task has ended. */
const RELEASE_MS_MAX = 5000;

const INSERT = z.object({
  after: z.object({ position: z.coerce.bigint(), id: z.string() }),
  source: z.object({ txId: z.number().nullable(), lsn: z.coerce.bigint() }),
});

export interface Insert {
  readonly id: string;
  readonly position: string;
  /** Null in a scan. */
  readonly txId: number | null;
  /** False if an earlier task may have published the row. */
  readonly isFresh: boolean;
}

type Context = SourceContext<ConfigOf<typeof DATABASE_FIELDS>>;

export class InsertFeed {
  readonly #context: Context;
  readonly #database: Database;
  readonly #table: OutboxTable;
  readonly #slot: string;
  readonly #closed = new AbortController();
  readonly #changes: AsyncIterator<SourceBatch>;
  /** The read that `next` has not returned yet. */
  #reading: Promise<IteratorResult<SourceBatch>> | undefined;
  #hasRead = false;
  /** Ends the wait of `next`. With `Promise.race`, the read of an idle database would keep the memory of each wait. */
  #wake: (() => void) | undefined;
  #stamp = '';
  #startLsn = 0n;

  /** It uses `database` only within its calls. */
  constructor(context: Context, database: Database, table: OutboxTable) {
    this.#context = context;
    this.#database = database;
    this.#table = table;
    this.#slot = slotOf(table, context.config['database.dbname']);
    const own = { ...context, signal: this.#closed.signal, config: this.#captureConfig() };
    this.#changes = postgresCdcSource.poll(own)[Symbol.asyncIterator]();
  }

  /** Drops a slot that is older than the table or the publication. */
  async *start(): AsyncIterable<SourceBatch> {
    const partition = { publication: publicationOf(this.#table) };
    const stored = this.#context.offset(partition)?.['stamp'];
    this.#stamp = await this.#readStamp();
    this.#startLsn = parseLsn(
      String((await this.#database.query({ sql: 'SELECT pg_current_wal_lsn()' })).rows[0]?.[0]),
    );
    if (stored === this.#stamp) return;
    if (stored !== undefined) await this.#dropSlot('The table or its publication has changed.');
    yield { records: [], offsets: [{ partition, offset: { stamp: this.#stamp } }] };
  }

  /** Returns the next batch, or undefined at `endMs` of `performance.now()`. */
  async next(endMs: number): Promise<{ readonly batch: SourceBatch; readonly inserts: Insert[] } | undefined> {
    this.#reading ??= this.#beginRead();
    await this.#untilRead(endMs);
    this.#closed.signal.throwIfAborted();
    if (!this.#hasRead) return undefined;
    const read = await this.#reading.catch((error: Error) => this.#fail(error));
    assert(read.done !== true, 'change capture ends only when it is closed');
    this.#reading = undefined;
    await this.#checkStamp();
    const inserts = read.value.records.map(({ value }) => {
      const { after, source } = INSERT.parse(value);
      return {
        id: after.id,
        position: String(after.position),
        txId: source.txId,
        isFresh: source.lsn >= this.#startLsn,
      };
    });
    return { batch: read.value, inserts };
  }

  close(): void {
    this.#closed.abort();
  }

  #beginRead(): Promise<IteratorResult<SourceBatch>> {
    const reading = this.#changes.next();
    const end = (): void => {
      this.#hasRead = true;
      this.#wake?.();
    };
    this.#hasRead = false;
    reading.then(end, end);
    return reading;
  }

  async #untilRead(endMs: number): Promise<void> {
    if (this.#hasRead) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = endMs === Infinity ? undefined : setTimeout(resolve, Math.max(0, endMs - performance.now()));
    this.#wake = resolve;
    await promise;
    clearTimeout(timer);
  }

  async #fail(cause: Error): Promise<never> {
    if (cause instanceof RetriableError) throw cause;
    await this.#checkStamp();
    // This throws if the login is at fault, and not the slot.
    (await openReplication(serverOf(this.#context.config))).close();
    if (!(await this.#dropSlot(cause.message))) throw cause;
    throw new RetriableError(`The slot ${this.#slot} could not be read, and is replaced. ${cause.message}`, { cause });
  }

  async #dropSlot(reason: string): Promise<boolean> {
    const hasExisted = await dropSlot(this.#database, this.#slot, RELEASE_MS_MAX);
    if (hasExisted)
      this.#context.warn(
        'replaced',
        `The task has dropped its slot to make a new one, which loses no event. ${reason}`,
      );
    return hasExisted;
  }

  async #checkStamp(): Promise<void> {
    if ((await this.#readStamp()) !== this.#stamp)
      throw new RetriableError('The table or its publication has changed. The task starts again with a new slot.');
  }

  async #readStamp(): Promise<string> {
    const [table, publication] = [this.#table.sql, publicationOf(this.#table)];
    const [row] = (await this.#database.query({ sql: PUBLICATION_STAMP, parameters: [table, publication] })).rows;
    if (row !== undefined) return String(row[0]);
    throw new RetriableError(
      `The task waits for a publication ${publication} with all inserts of ${table}. Run your migration, or npx moldau outbox create.`,
    );
  }

  #captureConfig(): Readonly<Record<string, unknown>> {
    const table = this.#table;
    return configOf(postgresCdcSource, {
      ...Object.fromEntries(Object.entries(this.#context.config).map(([name, value]) => [name, String(value)])),
      'topic.prefix': this.#slot,
      'slot.name': this.#slot,
      'publication.name': publicationOf(table),
      'publication.autocreate.mode': 'disabled',
      'table.include.list': `${table.schema}\\.${table.name}`,
      'skipped.operations': 'u,d,t',
      'snapshot.mode': 'when_needed',
      'max.batch.size': String(BATCH_ROWS_MAX),
    });
  }
}
