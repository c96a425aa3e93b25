/** Reads a partition for one request. No state outlives the request, so any gateway can serve the next one. */
import { present } from '@moldau/base';
import { type Client, type Isolation, type MessageBatch, MoldauError, type PartitionName } from '@moldau/client';
import type { Page } from './page.ts';
import type { Position } from './position.ts';

export interface Reading extends PartitionName {
  readonly client: Client;
  readonly isolation: Isolation;
  readonly signal: AbortSignal;
}

export type Start = 'earliest' | 'latest' | Position | { readonly timestamp: number };

/** The offset at which a read begins, and the end of the partition at that time. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

const PREFETCH_BYTES = 256 * 1024;
/** Time to read records that are there. */
const READ_MS_MAX = 20_000;

/** @throws MoldauError OFFSET_OUT_OF_RANGE, UNKNOWN_TOPIC_OR_PARTITION */
export async function rangeOf({ client, topic, partition, isolation, signal }: Reading, from: Start): Promise<Range> {
  const offsetAt = async (at: Exclude<Start, Position>, seen = isolation): Promise<number> => {
    const [found] = await client.admin().listOffsets([{ topic, partition, at }], { isolation: seen, signal });
    return Number(present(found, 'the offset').offset);
  };
  const first = await offsetAt(isPosition(from) ? 'earliest' : from).catch((cause: unknown) => {
    // For the client a partition is an argument. Here it is a part of the path.
    const isMissing =
      cause instanceof MoldauError && cause.code === 'INVALID_ARGUMENT' && cause.partition === partition;
    throw isMissing ? new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', cause.message, { cause }) : cause;
  });
  const end = from === 'latest' ? first : await offsetAt('latest');
  if (!isPosition(from)) return { start: first < 0 ? end : first, end };
  const { offset, leaderEpoch } = from;
  // With an epoch, the leader says where a log that has become shorter diverges.
  if (offset >= first && leaderEpoch >= 0) return { start: offset, end };
  // Records of an open transaction lie between the two ends.
  const last = offset <= end ? end : await offsetAt('latest', 'read-uncommitted');
  if (offset >= first && offset <= last) return { start: offset, end };
  const message = `partition ${partition} of topic ${topic} can be read from the offsets ${first} to ${last}, not ${offset}: use one of them, earliest or latest`;
  throw new MoldauError('OFFSET_OUT_OF_RANGE', message);
}

export function isPosition(start: Start): start is Position {
  return typeof start === 'object' && 'offset' in start;
}

/** Yields the records from a position on, until the signal aborts. @throws MoldauError */
export async function* batchesFrom(
  reading: Reading,
  from: Position,
): AsyncGenerator<MessageBatch<Uint8Array, Uint8Array>> {
  const consumer = consumerAt(reading, from);
  try {
    yield* consumer.batches();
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
  if (start >= end && waitMs === 0) return start;
  const consumer = consumerAt(reading, { offset: start, leaderEpoch: -1 });
  let next = start;
  let isWaitOver = false;
  let isLate = false;
  let closing: Promise<void> | undefined;
  const isDone = (): boolean => page.isFull || (next >= end && (page.messages.length > 0 || isWaitOver));
  const endWait = (): void => {
    isWaitOver = true;
    if (isDone()) closing = consumer.close();
  };
  const endRead = (): void => {
    isLate = next < end;
    closing = consumer.close();
  };
  const timers = [setTimeout(endWait, waitMs), setTimeout(endRead, Math.max(waitMs, READ_MS_MAX))];
  try {
    for await (const { messages, nextOffset } of consumer.progress()) {
      page.add(messages);
      // A full page may have taken only some of the messages.
      next = Number(page.isFull ? present(page.messages.at(-1), 'the last record').offset + 1n : nextOffset);
      if (isDone()) break;
    }
  } catch (error) {
    // The next read meets the failure again, after the caller has got the records before it.
    if (!reading.signal.aborted && page.messages.length === 0) throw error;
  } finally {
    for (const timer of timers) clearTimeout(timer);
    await (closing ?? consumer.close());
  }
  if (isLate && next === start)
    throw new MoldauError('TIMED_OUT', 'the leader of the partition sent no records in time: try again');
  return next;
}

function consumerAt({ client, topic, partition, isolation, signal }: Reading, { offset, leaderEpoch }: Position) {
  const assignments = [{ topic, partition, from: BigInt(offset), leaderEpoch }];
  return client.consumer({ assignments, isolation, signal, prefetchBytes: PREFETCH_BYTES });
}
