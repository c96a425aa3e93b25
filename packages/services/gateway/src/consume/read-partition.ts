/** Reads a partition for one request. No state outlives the request, so any gateway can serve the next one. */
import { present } from '@moldau/base';
import { type Client, type Isolation, type Message, MoldauError, type PartitionName } from '@moldau/client';
import type { Page } from './page.ts';

export interface Reading extends PartitionName {
  readonly client: Client;
  readonly isolation: Isolation;
  readonly signal: AbortSignal;
}

export type Start = 'earliest' | 'latest' | number | { readonly timestamp: number };

/** The offset at which a read begins, and the end of the partition at that time. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

const PREFETCH_BYTES = 256 * 1024;
/** The consumer passes the markers of transactions without an event, so its position is looked at this often. */
const LOOK_MS = 20;
/** Time to read records that are there. */
const READ_MS_MAX = 20_000;

/** @throws MoldauError OFFSET_OUT_OF_RANGE, UNKNOWN_TOPIC_OR_PARTITION */
export async function rangeOf({ client, topic, partition, isolation, signal }: Reading, from: Start): Promise<Range> {
  const offsetAt = async (at: Exclude<Start, number>, seen = isolation): Promise<number> => {
    const [found] = await client.admin().listOffsets([{ topic, partition, at }], { isolation: seen, signal });
    return Number(present(found, 'the offset').offset);
  };
  const first = await offsetAt(typeof from === 'number' ? 'earliest' : from).catch((cause: unknown) => {
    // For the client a partition is an argument. Here it is a part of the path.
    const isMissing =
      cause instanceof MoldauError && cause.code === 'INVALID_ARGUMENT' && cause.partition === partition;
    throw isMissing ? new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', cause.message, { cause }) : cause;
  });
  const end = from === 'latest' ? first : await offsetAt('latest');
  if (typeof from !== 'number') return { start: first < 0 ? end : first, end };
  // Records of an open transaction lie between the two ends.
  const last = from <= end ? end : await offsetAt('latest', 'read-uncommitted');
  if (from >= first && from <= last) return { start: from, end };
  const message = `partition ${partition} of topic ${topic} can be read from the offsets ${first} to ${last}, not ${from}: use one of them, earliest or latest`;
  throw new MoldauError('OFFSET_OUT_OF_RANGE', message);
}

/** Yields the records from an offset on, until the signal aborts. @throws MoldauError */
export async function* batchesFrom(reading: Reading, offset: number): AsyncGenerator<readonly Message[]> {
  const consumer = consumerAt(reading, offset);
  try {
    for await (const { messages } of consumer.batches()) yield messages;
  } finally {
    await consumer.close();
  }
}

/**
 * Fills the page with the records up to the end of the range. If there are none, it waits for the next ones. Returns the
 * offset at which the next read continues. An abort of the signal only ends the wait.
 *
 * @throws MoldauError
 */
export async function fill(
  page: Page,
  reading: Reading,
  { start, end, waitMs }: Range & { readonly waitMs: number },
): Promise<number> {
  const { topic, partition, signal } = reading;
  if (start >= end && waitMs === 0) return start;
  const consumer = consumerAt(reading, start);
  const startMs = performance.now();
  let next = start;
  let isLate = false;
  let closing: Promise<void> | undefined;
  const look = (): void => {
    if (consumer.assignments().length > 0) next = Math.max(next, Number(consumer.position(topic, partition) ?? 0));
    const passedMs = performance.now() - startMs;
    isLate = next < end && passedMs >= Math.max(waitMs, READ_MS_MAX);
    if (isLate || (next >= end && (page.messages.length > 0 || passedMs >= waitMs))) closing = consumer.close();
    else timer = setTimeout(look, next >= end ? waitMs - passedMs : LOOK_MS);
  };
  let timer = setTimeout(look, LOOK_MS);
  try {
    for await (const { messages } of consumer.batches()) {
      page.add(messages);
      next = Number(present(page.messages.at(-1), 'the last record').offset) + 1;
      if (page.isFull || next >= end) break;
    }
  } catch (error) {
    // The next read meets the failure again, after the caller has got the records before it.
    if (!signal.aborted && page.messages.length === 0) throw error;
  } finally {
    clearTimeout(timer);
    await (closing ?? consumer.close());
  }
  if (isLate && next === start)
    throw new MoldauError('TIMED_OUT', 'the leader of the partition sent no records in time: try again');
  return next;
}

function consumerAt({ client, topic, partition, isolation, signal }: Reading, offset: number) {
  const assignments = [{ topic, partition, from: BigInt(offset) }];
  return client.consumer({ assignments, isolation, signal, prefetchBytes: PREFETCH_BYTES });
}
