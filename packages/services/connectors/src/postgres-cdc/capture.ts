/** One run of the task: checks, the snapshot or its rest, then the stream, with checks and further snapshots in between. */

import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectRecord, SourceBatch } from '@moldau/connect';
import { PostgresDatabase } from '../sql/drivers/postgres.ts';
import type { CloseOnStop } from '../sql/until-stopped.ts';
import { type Change, ChangeReader } from './change-reader.ts';
import { heartbeatOf, recordMaker } from './envelope.ts';
import { type Cursor, offsetOf, type Position, type Progress } from './position.ts';
import { openReplication } from './replication-stream.ts';
import { type CaptureRules, type Context, dottedName } from './rules.ts';
import { readSystem } from './slot.ts';
import { SlotReader } from './slot-reader.ts';
import { emptyTables, Snapshot, type SnapshotOptions } from './snapshot.ts';
import { endWhenBlocking, virtualTransactionOf } from './snapshot-locks.ts';
import { applyFailover, firstProgress, type Session, storedProgress, WAITS_FOR_DATABASE } from './start.ts';
import { TableWatch } from './table-watch.ts';

/** Least time from a batch that is not full to the next. Without it each small transaction would be a batch. */
const LINGER_MS = 10;

/** Yields the batches of a connector until a connection fails or is closed. */
export async function* capture(context: Context, rules: CaptureRules, own: CloseOnStop): AsyncIterable<SourceBatch> {
  const replication = own(await openReplication(rules.server));
  const database = own(await PostgresDatabase.open(rules.server, {}));
  const system = await readSystem(replication);
  const watch = new TableWatch(database, context, rules, system.version);
  const session = { context, rules, database, replication, system, watch };
  try {
    const stored = await storedProgress(session);
    const start = stored ?? (await firstProgress(session));
    context.setNote(undefined);
    yield* new Run(session, own(new SlotReader(session, replication)), start, own).batches({
      isResumed: stored !== undefined,
    });
  } finally {
    context.setNote(undefined);
  }
}

class Run {
  readonly #session: Session;
  readonly #stream: SlotReader;
  readonly #reader: ChangeReader;
  readonly #recordsOf: (change: Change) => ConnectRecord[];
  /** The connections of the present snapshot. */
  readonly #connections: PostgresDatabase[] = [];
  #cursor: Cursor | undefined;
  #catchUp: Cursor | undefined;

  constructor(session: Session, stream: SlotReader, start: Omit<Progress, 'system'>, own: CloseOnStop) {
    this.#session = session;
    this.#stream = stream;
    this.#reader = new ChangeReader(stream, start.position, session);
    this.#recordsOf = recordMaker(session.context, session.rules);
    this.#cursor = start.cursor;
    this.#catchUp = start.catchUp;
    own({ close: () => this.#closeSnapshot() });
  }

  async *batches({ isResumed }: { isResumed: boolean }): AsyncIterable<SourceBatch> {
    const { rules, watch } = this.#session;
    if (isResumed) watch.resume(this.#catchUp);
    if (rules.snapshot === 'initial_only') return yield* this.#firstSnapshot();
    await applyFailover(this.#session);
    await this.#stream.start(this.#reader.position.lsn);
    if (isResumed) yield* this.#check(this.#reader.position, { cursor: this.#cursor });
    if (rules.snapshot === 'always' && this.#cursor === undefined && this.#catchUp === undefined) watch.markAllUnread();
    // A stored offset makes a later loss of the slot visible. It also brings a slot forward that fell back in a crash.
    yield this.#batchOf([]);
    yield* this.#firstSnapshot();
    yield* this.#readUnread();
    yield* this.#follow();
  }

  async *#follow(): AsyncIterable<SourceBatch> {
    const { rules, watch } = this.#session;
    const reader = this.#reader;
    for (let heartbeatDueMs = performance.now() + rules.heartbeat.intervalMs, { position } = reader; ; ) {
      const delivered = reader.position;
      const changes = await reader.read(rules.batchChangesMax);
      const isChecked = watch.isDue;
      if (isChecked) yield* this.#check(delivered);
      const isHeartbeat = performance.now() >= heartbeatDueMs;
      if (isHeartbeat) heartbeatDueMs = performance.now() + rules.heartbeat.intervalMs;
      if (isHeartbeat && rules.heartbeat.topic !== '') yield { records: [heartbeatOf(rules)] };
      if (changes.length > 0 || (isHeartbeat && reader.position !== position)) {
        position = reader.position;
        const nextMs = performance.now() + LINGER_MS;
        yield this.#batchOf(changes);
        const leftMs = nextMs - performance.now();
        if (changes.length < rules.batchChangesMax && leftMs > 0) await sleep(leftMs);
      }
      if (isChecked) yield* this.#readUnread();
    }
  }

  /** @param delivered the position before the changes that wait for this check */
  async *#check(delivered: Position, start?: { cursor: Cursor | undefined }): AsyncIterable<SourceBatch> {
    const { watch } = this.#session;
    const { unread } = watch;
    const failure = await watch.check(start);
    // A cursor holds only for the parts that were unread when it began.
    if (!isDeepStrictEqual(unread, watch.unread)) this.#catchUp = undefined;
    if (!watch.isStored) yield this.#batchOf([], delivered);
    if (failure !== undefined) throw failure;
    watch.passGaps(this.#reader.position.lsn);
  }

  async *#firstSnapshot(): AsyncIterable<SourceBatch> {
    const { context, rules } = this.#session;
    if (this.#cursor === undefined) return;
    const isLate = rules.snapshot === 'no_data';
    if (isLate) context.warn('snapshot', 'snapshot.mode has changed, but the snapshot that had begun is completed.');
    const isWanted = isLate ? rules.isCaptured : rules.isInSnapshot;
    const snapshot = await this.#takeSnapshot({ cursor: this.#cursor, isWanted });
    if (rules.snapshot !== 'initial_only')
      yield* this.#streamTo(snapshot.lsn, (changes) => snapshot.ofDeliveredRows(changes));
    for await (const { changes, cursor } of snapshot.pages(rules.batchChangesMax)) {
      this.#cursor = cursor;
      yield this.#batchOf(changes);
    }
    this.#cursor = undefined;
    yield this.#endSnapshot();
  }

  /** Reads rows that the stream did not bring. Their topics may have events already, so no change is left out. */
  async *#readUnread(): AsyncIterable<SourceBatch> {
    const { context, rules, database, watch } = this.#session;
    if (watch.unread.length === 0 && this.#catchUp === undefined) return;
    context.setNote(WAITS_FOR_DATABASE);
    watch.markRead(
      await emptyTables(
        database,
        watch.unread.flatMap(({ unread }) => unread),
      ),
    );
    const tables = new Map(watch.unread.map((table) => [table.oid, table]));
    if (tables.size > 0) {
      const snapshot = await this.#takeSnapshot({
        cursor: this.#catchUp ?? { table: 0 },
        isWanted: ({ oid, schema, name }) => tables.get(oid)?.name === name && tables.get(oid)?.schema === schema,
        partitionsOf(oid) {
          const { unread = [], stamps = {} } = tables.get(oid) ?? {};
          return unread.length < Object.keys(stamps).length ? unread : undefined;
        },
      });
      for (const table of snapshot.tables.filter(({ key }) => key.length === 0)) {
        context.warn(
          'repeated',
          `The table ${dottedName(table)} has no key, and was read late. Its topic may have some rows twice.`,
        );
      }
      yield* this.#streamTo(snapshot.lsn, async (changes) => changes);
      for await (const { changes, cursor } of snapshot.pages(rules.batchChangesMax)) {
        this.#catchUp = cursor;
        yield this.#batchOf(changes);
      }
      watch.markRead(snapshot.tables.flatMap(({ oid }) => tables.get(oid)?.unread ?? []));
    }
    this.#catchUp = undefined;
    yield this.#endSnapshot();
  }

  async *#streamTo(lsn: bigint, select: (changes: Change[]) => Promise<Change[]>): AsyncIterable<SourceBatch> {
    const { rules, watch } = this.#session;
    while (this.#reader.position.lsn < lsn) {
      const changes = await select(await this.#reader.read(rules.batchChangesMax, lsn));
      await watch.guard();
      if (changes.length > 0) yield this.#batchOf(changes);
    }
  }

  async #takeSnapshot(options: Omit<SnapshotOptions, 'publication' | 'warn'>): Promise<Snapshot> {
    const { context, rules, watch } = this.#session;
    context.setNote(WAITS_FOR_DATABASE);
    const keep = (connection: PostgresDatabase): PostgresDatabase => {
      this.#connections.push(connection);
      if (context.signal.aborted) this.#closeSnapshot();
      return connection;
    };
    const database = keep(await PostgresDatabase.open(rules.server, {}));
    const exporter = keep(await openReplication(rules.server));
    const snapshot = await Snapshot.take(database, exporter, {
      ...options,
      publication: rules.publication.name,
      warn: context.warn,
      async beforeLocks() {
        exporter.close();
        const watcher = keep(await PostgresDatabase.open(rules.server, {}));
        const end = (reason: Error): void => database.fail(reason);
        endWhenBlocking(watcher, await virtualTransactionOf(database), end).catch(end);
      },
    });
    for (const table of snapshot.tables) watch.notice(table);
    await watch.guard();
    // The view lacks a table that has another name just now.
    const seen = new Set(snapshot.tables.map(({ oid }) => oid));
    watch.forget((table) => table.oid >= options.cursor.table && options.isWanted(table) && !seen.has(table.oid));
    context.setNote('The task reads a snapshot. Changes follow after it.');
    context.logger.info('snapshot begins', { isResumed: options.cursor.table > 0, tables: snapshot.tables.length });
    return snapshot;
  }

  #endSnapshot(): SourceBatch {
    const { context } = this.#session;
    if (this.#connections.length > 0) context.logger.info('snapshot is read');
    this.#closeSnapshot();
    context.setNote(undefined);
    return this.#batchOf([]);
  }

  #closeSnapshot(): void {
    for (const connection of this.#connections.splice(0)) connection.close();
  }

  #batchOf(changes: readonly Change[], position = this.#reader.position): SourceBatch {
    const { rules, system, watch } = this.#session;
    const { first, others } = watch.takePages();
    // The stream of a standby passes to a new timeline without a word.
    const timeline = system.isStandby ? undefined : system.timeline;
    const offset = offsetOf({ system: system.id, timeline, position, cursor: this.#cursor, catchUp: this.#catchUp });
    return {
      records: changes.flatMap(this.#recordsOf),
      offsets: [{ partition: { server: rules.topicPrefix }, offset: { ...offset, ...first } }, ...others],
      ...(rules.snapshot !== 'initial_only' && { onCommitted: () => this.#stream.confirm(position.lsn) }),
    };
  }
}
