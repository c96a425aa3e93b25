import { type AbortSignalLike, present } from '@moldau/base';
import {
  type Client,
  type CopyHistory,
  type Message,
  MoldauError,
  type PartitionName,
  partitionKey,
} from '@moldau/client';
import { Notifier } from './notifier.ts';

/** Position of a reader in a partition. `readLogs` advances it. */
export interface Cursor extends PartitionName {
  offset: bigint;
  /** Of the record before `offset`. With it, reading fails if the log has lost that record. */
  leaderEpoch?: number;
  end: bigint;
  /** With it, reading fails if the log has dropped tombstones that were not read. */
  readonly history?: CopyHistory;
}

/** Records of a partition, and the offset after them. Markers of transactions advance the offset without records. */
export interface Chunk<C> {
  readonly cursor: C;
  readonly messages: readonly Message[];
  readonly offset: bigint;
  readonly leaderEpoch: number;
}

/** The next chunk of a partition, while it is collected. */
interface Lane<C> extends Chunk<C> {
  readonly messages: Message[];
  offset: bigint;
  leaderEpoch: number;
}

const PREFETCH_BYTES = 4 * 1024 * 1024;
/** Large enough for efficient writes, and small enough not to hold up the running tasks. */
const CHUNK_BYTES = 1024 * 1024;
/** Memory of a decoded record besides its key and value. */
const MESSAGE_OVERHEAD_BYTES = 300;
/** Longest time for which records are collected. A task waits for a reader that ends. */
const COLLECT_MS = { end: 10, stop: 100 };

/** Returns the memory of decoded records. */
export function bytesOf(messages: readonly Message[]): number {
  let bytes = 0;
  for (const { key, value, headers } of messages) {
    bytes += MESSAGE_OVERHEAD_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
    for (const header of headers) bytes += MESSAGE_OVERHEAD_BYTES + (header.value?.length ?? 0);
  }
  return bytes;
}

/** Returns the number of offsets before the ends. */
export function lagOf(cursors: readonly Cursor[]): number {
  return cursors.reduce((sum, { offset, end }) => sum + Math.max(Number(end - offset), 0), 0);
}

/**
 * Yields committed records, and fetches further ones meanwhile. With `until: 'end'` it returns at the ends of the
 * cursors, so it waits for the transactions that are open below them. Otherwise the ends follow the partitions.
 *
 * @throws MoldauError, also ABORTED
 */
export async function* readLogs<C extends Cursor>(
  client: Client,
  cursors: readonly C[],
  { until, signal }: { readonly until: 'end' | 'stop'; readonly signal?: AbortSignalLike | undefined },
): AsyncGenerator<Chunk<C>> {
  const isDone = (): boolean => until === 'end' && lagOf(cursors) === 0;
  if (isDone()) return;
  const assignments = cursors.map(({ topic, partition, offset, leaderEpoch = -1 }) => ({
    topic,
    partition,
    from: offset,
    leaderEpoch,
  }));
  const histories = new Map(cursors.map((cursor) => [partitionKey(cursor), cursor.history]));
  const consumer = client.consumer({
    assignments,
    history: (partition) => histories.get(partitionKey(partition)),
    prefetchBytes: PREFETCH_BYTES,
    ...(signal && { signal }),
  });
  const notifier = new Notifier(client.ports.timers);
  const lanes = cursors.map((cursor): Lane<C> => ({ cursor, messages: [], offset: cursor.offset, leaderEpoch: -1 }));
  let bytes = 0;
  let room = Promise.withResolvers<void>();
  let advanced = Promise.withResolvers<void>();
  let failure: { readonly error: unknown } | undefined;
  const collect = async (): Promise<never> => {
    for await (const {
      topic,
      partition,
      messages,
      nextOffset,
      leaderEpoch = -1,
      highWatermark,
    } of consumer.progress()) {
      const found = lanes.find(({ cursor }) => cursor.topic === topic && cursor.partition === partition);
      const lane = present(found, 'an assigned partition');
      for (const message of messages) lane.messages.push(message);
      if (until === 'stop' && highWatermark > lane.cursor.end) lane.cursor.end = highWatermark;
      if (nextOffset > lane.offset) advanced.resolve();
      lane.offset = nextOffset;
      lane.leaderEpoch = leaderEpoch;
      bytes += bytesOf(messages);
      if (bytes < CHUNK_BYTES) continue;
      notifier.notify();
      await room.promise;
    }
    throw new MoldauError('CLOSED', 'the client is closed');
  };
  const take = (): Chunk<C>[] => {
    if (failure !== undefined) throw failure.error;
    bytes = 0;
    room.resolve();
    room = Promise.withResolvers();
    advanced = Promise.withResolvers();
    return lanes.flatMap(({ cursor, messages, offset, leaderEpoch }) =>
      offset > cursor.offset ? [{ cursor, messages: messages.splice(0), offset, leaderEpoch }] : [],
    );
  };
  try {
    collect().catch((error: unknown) => {
      failure = { error };
      advanced.resolve();
      notifier.notify();
    });
    while (!isDone()) {
      await advanced.promise;
      for (const chunk of await notifier.wait(COLLECT_MS[until], take)) {
        yield chunk;
        chunk.cursor.offset = chunk.offset;
        chunk.cursor.leaderEpoch = chunk.leaderEpoch;
      }
    }
  } finally {
    room.resolve();
    await consumer.close();
  }
}
