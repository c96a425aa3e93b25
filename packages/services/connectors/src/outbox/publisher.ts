/**
 * Publishes rows, one round at a time:
 *
 * 1. Commit their records in the cluster, together with an offset that lists their ids.
 * 2. Delete the rows.
 *
 * A task first repeats step 2 for the stored offset. So it never reads a row that is published, even if the stream or a scan
 * names it again. Brokers refuse a job with an id in a transaction, so it is sent before step 1, and its id drops a repetition.
 */

import { EventEmitter, once } from 'node:events';
import type { MoldauError } from '@moldau/client';
import type { OutboxTable } from '@moldau/client/parts';
import type { BatchRefusal, JsonObject, SourceBatch, SourceContext, SourceOffset } from '@moldau/connect';
import { z } from 'zod';
import type { Outcomes, Refusal, RowOutcome } from './held-rows.ts';
import { type OutboxEvent, withoutOutboxId } from './outbox-event.ts';
import { arrayOf, type OutboxRows } from './outbox-rows.ts';
import { roundsOf } from './rounds.ts';
import { StoppedLanes } from './stopped-lanes.ts';
import { UnreadInserts } from './unread-inserts.ts';

/** The offset of a round. It has ids and not positions, because a restored database uses positions again. */
const PUBLISHED = z.object({ ids: z.string(), last_read: z.string().optional() });

type Context = Pick<SourceContext<unknown>, 'offset' | 'signal'>;

export class Publisher {
  readonly unread: UnreadInserts;
  readonly #context: Context;
  readonly #rows: Pick<OutboxRows, 'delete'>;
  readonly #partition: JsonObject;
  /** The ids of the last round. */
  #ids: string;

  constructor(context: Context, rows: Pick<OutboxRows, 'delete'>, table: OutboxTable) {
    this.#context = context;
    this.#rows = rows;
    this.#partition = { published: `${table.schema}.${table.name}` };
    // A first task has no position of the stream either.
    const stored = PUBLISHED.parse(context.offset(this.#partition) ?? { ids: arrayOf([]), last_read: '' });
    this.#ids = stored.ids;
    this.unread = new UnreadInserts(table.sql, stored.last_read);
  }

  /** Deletes the rows that the last task has published. Without any it still shows a missing right. */
  async recover(): Promise<void> {
    await this.#rows.delete(this.#ids);
  }

  /** Returns the offsets that must be stored with a position of the stream that is behind all inserts that were read. */
  checkpointOffsets(): SourceOffset[] {
    return this.unread.noteCheckpoint() ? [this.#offsetOf(this.#ids)] : [];
  }

  /** Publishes each event, unless it or an earlier one of its lane is refused. */
  async *publish(given: readonly OutboxEvent[]): AsyncGenerator<SourceBatch, Outcomes> {
    const events = [...given];
    const outcomes = new Map<string, RowOutcome>();
    for (const { id, defect } of events)
      if (defect !== undefined) outcomes.set(id, { cause: 'defect', reason: defect });
    for (let open = sendable(events, outcomes); open.length > 0; open = sendable(events, outcomes)) {
      for (const round of roundsOf(open)) {
        const refusal = yield* this.#commit({ sent: round, listed: round });
        const stored = refusal?.areOthersStored === false ? [] : round.filter((event) => !refusal?.errors.has(event));
        for (const { id } of stored) outcomes.set(id, 'gone');
        if (refusal === undefined) continue;
        if (stored.length > 0) yield* this.#commit({ sent: [], listed: stored });
        for (const event of round) {
          const error = refusal.errors.get(event);
          // A row that a client of 0.2.0 has stored leaves no room for the header.
          const smaller = error?.code === 'MESSAGE_TOO_LARGE' ? withoutOutboxId(event) : undefined;
          if (smaller !== undefined) events[events.indexOf(event)] = smaller;
          else if (error !== undefined) outcomes.set(event.id, refusalOf(event, error));
        }
        // The later rounds may have rows that must wait now.
        break;
      }
    }
    return outcomes;
  }

  async *#commit({
    sent,
    listed,
  }: Record<'sent' | 'listed', readonly OutboxEvent[]>): AsyncGenerator<SourceBatch, BatchRefusal | undefined> {
    const ids = arrayOf(listed.map(({ id }) => id));
    const emitter = new EventEmitter();
    const ends: (BatchRefusal | undefined)[] = [];
    const end = (refusal?: BatchRefusal): void => {
      ends.push(refusal);
      emitter.emit('end');
    };
    yield {
      records: sent,
      hasJobIds: sent.some(({ hasJobId }) => hasJobId),
      offsets: [this.#offsetOf(ids)],
      onCommitted: () => this.#rows.delete(ids).then(() => end()),
      onRefused: end,
    };
    if (ends.length === 0) await once(emitter, 'end', { signal: this.#context.signal });
    if (ends[0] === undefined) this.#ids = ids;
    return ends[0];
  }

  #offsetOf(ids: string): SourceOffset {
    const { lastRead } = this.unread;
    return { partition: this.#partition, offset: { ids, ...(lastRead !== undefined && { last_read: lastRead }) } };
  }
}

/** Returns the events without an outcome that follow no refused one. */
function sendable(events: readonly OutboxEvent[], outcomes: Outcomes): OutboxEvent[] {
  const stopped = new StoppedLanes();
  return events.filter(
    (event) => outcomes.get(event.id) !== 'gone' && stopped.passes(event, { mustWait: outcomes.has(event.id) }),
  );
}

function refusalOf(event: OutboxEvent, { code, partition, message }: MoldauError): Refusal {
  // Without a key each attempt may go to another partition. Its cause must stay the same, or the probes would never slow down.
  const place = event.key ? partition : event.partition;
  return { cause: `${event.topic} ${place} ${code} ${event.queue}`, reason: message };
}
