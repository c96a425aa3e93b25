/** One run of the task: checks, the snapshot or its rest, then the stream. */

import { setTimeout as sleep } from 'node:timers/promises';
import { DataError, type JsonObject, type SourceBatch, type SourceContext, stringifyJson } from '@moldau/connect';
import type { TableName } from '../sql/database.ts';
import { PostgresDatabase } from '../sql/drivers/postgres.ts';
import type { Server } from '../sql/server.ts';
import type { CloseOnStop } from '../sql/until-stopped.ts';
import { type Change, ChangeReader } from './change-reader.ts';
import { type EnvelopeRules, Envelopes } from './envelope.ts';
import { type Cursor, offsetOf, type Progress, progressOf } from './position.ts';
import { ensurePublication, type PublicationRules } from './publication.ts';
import { ReplicationStream } from './replication-stream.ts';
import { checkSlot, checkSystem, ensureSlot } from './slot.ts';
import { Snapshot } from './snapshot.ts';
import type { Table } from './table.ts';

/** Wait after a batch that is not full. Without it each small transaction would be a batch. */
const LINGER_MS = 10;

export interface CaptureRules extends EnvelopeRules {
  readonly server: Server;
  readonly slot: string;
  readonly publication: Pick<PublicationRules, 'name' | 'mode'>;
  readonly hasSnapshot: boolean;
  readonly skipped: readonly string[];
  readonly batchChangesMax: number;
  readonly heartbeatMs: number;
  readonly isCaptured: (table: TableName) => boolean;
}

type Context = Omit<SourceContext<unknown>, 'config'>;

/** Yields the batches of a connector until a connection fails or is closed. */
export async function* capture(context: Context, rules: CaptureRules, own: CloseOnStop): AsyncIterable<SourceBatch> {
  const { server, slot, isCaptured, batchChangesMax } = rules;
  const { logger } = context;
  const publication = rules.publication.name;
  const partition: JsonObject = { server: rules.topicPrefix };
  const offset = context.offset(partition);
  const stored = offset && progressOf(offset);

  const database = own(await PostgresDatabase.open(server, {}));
  const replication = own(await PostgresDatabase.open(server, { isReplication: true }));
  const system = await checkSystem(replication, stored);
  if (stored !== undefined) await checkSlot(database, slot, stored);
  await ensurePublication(database, { ...rules.publication, isCaptured, isFirstStart: stored === undefined }, logger);
  const start: Progress = stored ?? {
    system,
    position: { lsn: await ensureSlot(database, slot), changes: 0 },
    cursor: rules.hasSnapshot ? { table: 0 } : undefined,
  };
  const stream = new ReplicationStream(replication);
  await stream.start({ slot, publication, lsn: start.position.lsn, silenceMsMax: server.queryTimeoutMs });
  // Until now another client could move the slot.
  await checkSlot(database, slot, start);

  const reader = new ChangeReader(stream, { catalog: database, position: start.position, isCaptured });
  const recordsOf = recordMaker(context, rules);
  const batchOf = (changes: readonly Change[], cursor: Cursor | undefined): SourceBatch => {
    const { position } = reader;
    return {
      records: changes.flatMap(recordsOf),
      offsets: [{ partition, offset: offsetOf({ system, position, cursor }) }],
      onCommitted: () => stream.confirm(position.lsn),
    };
  };
  // A stored offset makes a later loss of the slot visible. It also brings a slot forward that fell back in a crash.
  yield batchOf([], start.cursor);

  if (start.cursor !== undefined) {
    const exporter = own(await PostgresDatabase.open(server, { isReplication: true }));
    const snapshot = await Snapshot.take(database, exporter, { publication, cursor: start.cursor, isCaptured, logger });
    exporter.close();
    logger.info('snapshot begins', { isResumed: start.cursor.table > 0 });
    while (reader.position.lsn < snapshot.lsn) {
      const changes = await snapshot.ofDeliveredRows(await reader.read(batchChangesMax, snapshot.lsn));
      if (changes.length > 0) yield batchOf(changes, start.cursor);
    }
    for await (const { changes, cursor } of snapshot.pages(batchChangesMax)) yield batchOf(changes, cursor);
    yield batchOf([], undefined);
    logger.info('snapshot is read');
  }

  for (let last = { position: reader.position, timeMs: performance.now() }; ; ) {
    const changes = await reader.read(batchChangesMax);
    const isHeartbeatDue = reader.position !== last.position && performance.now() - last.timeMs >= rules.heartbeatMs;
    if (changes.length === 0 && !isHeartbeatDue) continue;
    last = { position: reader.position, timeMs: performance.now() };
    yield batchOf(changes, undefined);
    if (changes.length < batchChangesMax) await sleep(LINGER_MS);
  }
}

function recordMaker(context: Context, rules: CaptureRules): (change: Change) => SourceBatch['records'] {
  const byTable = new WeakMap<Table, Envelopes>();
  return (change) => {
    const { op, table, before, after } = change;
    if (rules.skipped.includes(op)) return [];
    const envelopes = byTable.get(table) ?? new Envelopes(table, rules);
    byTable.set(table, envelopes);
    try {
      return envelopes.recordsOf(change);
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      const cells = table.columns
        .map(({ name }, at) => [name, (after ?? before)?.[at] ?? null] as const)
        .filter(([name]) => rules.isColumnWanted(`${table.schema}.${table.name}.${name}`));
      context.reject(stringifyJson({ op, schema: table.schema, table: table.name, row: new Map(cells) }), error);
      return [];
    }
  };
}
