/**
 * Moves the rows of an outbox to their topics. Change capture tells which rows are new, and in which order. The table tells
 * whether a row still waits, and what it contains. A row that the cluster refuses stays there with the later rows of its key,
 * and is tried again, while all others go on.
 *
 * A row that its own transaction deletes would exist only in the WAL: it would be lost with the slot, and could not be
 * corrected. Polling alone would not see the order of commits. A row has the finished bytes of its record, so that no
 * converter can change them. Refusals are not written into the table: its columns and rights belong to the user's migrations.
 */

import type { OutboxTable } from '@moldau/client/parts';
import { RetriableError, type SourceBatch, type SourceContext } from '@moldau/connect';
import { stopAtGaps } from '../services/gap.ts';
import { type Database, PAGE_BYTES_MAX } from '../sql/database.ts';
import { Checkpoint } from './checkpoint.ts';
import { HeldRows, type Outcomes, type RowOutcome } from './held-rows.ts';
import type { Insert, InsertFeed } from './insert-feed.ts';
import type { OutboxEvent } from './outbox-event.ts';
import { OutboxRows } from './outbox-rows.ts';
import { Publisher } from './publisher.ts';
import { ROUND_ROWS_MAX } from './rounds.ts';

/** A held row takes about 500 bytes, and a task has 512 MiB by default. */
const HELD_ROWS_MAX = 100_000;
/** Causes of refusals that get a warning, besides the one in the note. */
const WARNINGS_MAX = 5;
/** Least time between two offsets of change capture, each of which is a transaction. */
const CHECKPOINT_GAP_MS = 1000;

interface RelayParts {
  readonly context: SourceContext<{ readonly 'accepted.gaps': readonly string[] }>;
  readonly database: Database;
  readonly table: OutboxTable;
  readonly feed: InsertFeed;
}

export class Relay {
  readonly #parts: RelayParts;
  readonly #rows: OutboxRows;
  readonly #publisher: Publisher;
  readonly #checkpoint = new Checkpoint();
  readonly #held = new HeldRows({
    batchRowsMax: ROUND_ROWS_MAX,
    batchBytesMax: PAGE_BYTES_MAX,
    rowsMax: HELD_ROWS_MAX,
  });

  constructor(parts: RelayParts) {
    this.#parts = parts;
    this.#rows = new OutboxRows(parts.context, parts.database, parts.table);
    this.#publisher = new Publisher(parts.context, this.#rows, parts.table);
  }

  async *batches(): AsyncIterable<SourceBatch> {
    const { feed } = this.#parts;
    const held = this.#held;
    await this.#publisher.recover();
    yield* feed.start();
    for (let checkpointMs = 0; !held.needsReplay; ) {
      const next = await feed.next(held.dueMs);
      if (next !== undefined) {
        yield* this.#publishNew(next.inserts);
        this.#checkpoint.add(next.batch);
      }
      yield* this.#publishHeld();
      this.#report();
      // Each topic may hold a batch beyond the limit.
      if (held.count > 2 * HELD_ROWS_MAX)
        throw new Error(
          `${held.count} rows of many topics are held up. Remove the cause, and restart the connector. ${held.refused()[0]?.reason}`,
        );
      // A batch without rows is a heartbeat, or the end of a scan.
      if (next?.inserts.length !== 0 && performance.now() < checkpointMs) continue;
      checkpointMs = performance.now() + CHECKPOINT_GAP_MS;
      const checkpoint = this.#checkpoint.take({ isHeld: !held.isEmpty });
      if (checkpoint === undefined) continue;
      const own = held.isEmpty ? this.#publisher.checkpointOffsets() : [];
      yield { ...checkpoint, offsets: [...(checkpoint.offsets ?? []), ...own] };
    }
    throw new RetriableError('The task starts again, to read the waiting rows for which it had no memory.');
  }

  async *#publishNew(inserts: readonly Insert[]): AsyncIterable<SourceBatch> {
    const found = await this.#rows.read(inserts);
    stopAtGaps(this.#parts.context, this.#publisher.unread.read(inserts, new Set(found.map(({ id }) => id))));
    const events = this.#held.admit(found);
    this.#held.settle(events, yield* this.#publisher.publish(this.#held.sendable(events)), performance.now());
  }

  async *#publishHeld(): AsyncIterable<SourceBatch> {
    const due = this.#held.takeDue(performance.now());
    const events = await this.#rows.read(due);
    const deleted = this.#warnOfDeleted(due, events).map((id): [string, RowOutcome] => [id, 'gone']);
    const outcomes: Outcomes = new Map([...deleted, ...(yield* this.#publisher.publish(events))]);
    this.#held.settle(due, outcomes, performance.now());
  }

  /** Returns the ids of the held rows that were not found. To delete such a row is the way to give it up. */
  #warnOfDeleted(wanted: readonly Pick<Insert, 'id' | 'position'>[], found: readonly OutboxEvent[]): string[] {
    const { context, table } = this.#parts;
    const ids = new Set(found.map(({ id }) => id));
    const deleted = wanted.filter(({ id }) => !ids.has(id));
    for (const { position } of deleted.slice(-1))
      context.warn('deleted', `The event at position ${position} was left out, because ${table.sql} no longer has it.`);
    return deleted.map(({ id }) => id);
  }

  #report(): void {
    const { context, table } = this.#parts;
    const held = this.#held;
    const [first, ...others] = held
      .refused()
      .map(
        ({ position, topic, reason }) =>
          `The row at position ${position} of ${table.sql} waits, with the later rows of its key. It was refused for the topic ${topic}: ${reason}`,
      );
    context.setObstacle(first);
    for (let at = 0; at < WARNINGS_MAX; at++) context.warn(`refused ${at}`, others[at]);
    context.setGauge('outbox_held_rows', held.count);
    const topics = held.overflowedTopics.join(', ') || undefined;
    context.warn(
      'overflow',
      topics && `All further rows for ${topics} wait too, because ${HELD_ROWS_MAX} rows were held up.`,
    );
    context.warn(
      'order',
      this.#checkpoint.isOverdue && !held.isEmpty
        ? 'The slot has passed the rows that wait, so that PostgreSQL can remove WAL. If the task restarts, it publishes the rows of the table in the order of their inserts.'
        : undefined,
    );
  }
}
