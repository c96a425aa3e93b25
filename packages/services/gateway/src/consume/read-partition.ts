/** Where a read of a partition begins, and the consumer for it. */
import { present } from '@moldau/base';
import { type Client, type Consumer, type Isolation, MoldauError, type PartitionName } from '@moldau/client';
import type { Position } from './position.ts';

export interface Reading extends PartitionName {
  readonly client: Client;
  readonly isolation: Isolation;
  readonly signal: AbortSignal;
}

export type Start = 'earliest' | 'latest' | Position | { readonly timestamp: number };

/** The offset at which a read begins, and the end of the partition at that time. */
interface Range {
  readonly start: number;
  readonly end: number;
}

const PREFETCH_BYTES = 256 * 1024;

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

export function consumerAt(
  { client, topic, partition, isolation, signal }: Reading,
  { offset, leaderEpoch }: Position,
  wantedBytes: number = Infinity,
): Consumer {
  const assignments = [{ topic, partition, from: BigInt(offset), leaderEpoch }];
  return client.consumer({ assignments, isolation, signal, prefetchBytes: Math.min(wantedBytes, PREFETCH_BYTES) });
}
