import { hash } from 'node:crypto';
import { JOB_GROUP, JOB_ID, OUTBOX_ID } from '@moldau/client/parts';
import type { ConnectRecord } from '@moldau/connect';
import { z } from 'zod';
import { bytesOf, type Cell } from '../sql/database.ts';

/** Selects the cells for {@link eventOf}. */
export const EVENT_COLUMNS =
  "id, position, topic, partition, timestamp_ms, encode(key, 'base64'), encode(value, 'base64'), headers";

const HEADERS = z.array(z.tuple([z.string(), z.base64().nullable()]));

/** What the relay remembers of a row. */
export interface RowFacts {
  readonly id: string;
  readonly position: string;
  readonly topic: string;
  /** The rows of a lane keep their order. It stands for topic and key, or else topic and partition. Any other row has its own. */
  readonly lane: string;
  /** The only queue of the topic that gets it; empty if all do. */
  readonly queue: string;
  readonly sizeBytes: number;
}

/** A row of an outbox as a record. */
export interface OutboxEvent extends ConnectRecord, RowFacts {
  readonly hasJobId: boolean;
  /** Why the row is no valid record. */
  readonly defect: string | undefined;
}

export function eventOf(row: readonly Cell[]): OutboxEvent {
  const [id, position, topic, partition, timestamp, key, value, headers] = row;
  const pairs = HEADERS.safeParse(JSON.parse(String(headers))).data;
  // A handler may have passed on the headers of another event.
  const own = (pairs ?? []).flatMap(([name, text]) => (name === OUTBOX_ID ? [] : { name, value: decoded(text) }));
  const hasJobId = own.some(({ name }) => name === JOB_ID);
  // The partition of a job comes from its id, and not from a wish for order.
  const keylessLane = partition === null || hasJobId ? String(id) : `${topic}:${partition}`;
  return {
    id: String(id),
    position: String(position),
    topic: String(topic),
    lane: key === null ? keylessLane : hash('sha256', `${topic} ${key}`, 'base64'),
    sizeBytes: bytesOf(row),
    hasJobId,
    queue: own.findLast(({ name }) => name === JOB_GROUP)?.value?.toString() ?? '',
    defect: pairs === undefined ? 'Its headers are no list of [NAME, BASE64].' : undefined,
    partition: partition === null ? undefined : Number(partition),
    timestamp: timestamp === null ? undefined : Number(timestamp),
    key: decoded(key),
    value: decoded(value),
    headers: [...own, { name: OUTBOX_ID, value: Buffer.from(String(id)) }],
  };
}

/** Returns the event without the header that the relay adds; undefined if it has none. */
export function withoutOutboxId(event: OutboxEvent): OutboxEvent | undefined {
  const { headers } = event;
  return headers?.at(-1)?.name === OUTBOX_ID ? { ...event, headers: headers.slice(0, -1) } : undefined;
}

function decoded(base64: Cell | undefined): Buffer | null {
  return typeof base64 === 'string' ? Buffer.from(base64, 'base64') : null;
}
