/**
 * Positions that outlive a request. After an unclean election or a restore, other records may have the offsets that were
 * read. The leader epoch of the record before a position lets the leader tell (KIP-320).
 */
import type { Call } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import { type Client, LogTruncatedError, MoldauError, type PartitionName } from '@moldau/client';

export interface Position {
  /** Of the next record. */
  readonly offset: number;
  /** Of the record before it; -1 if it is unknown. */
  readonly leaderEpoch: number;
}

/** Leader epochs are signed numbers of 32 bits. */
export const LEADER_EPOCH_MAX = 2 ** 31 - 1;

/** A probe needs one batch at most. */
const PROBE_BYTES = 1024;

/** Returns the leader epoch for a position; -1 if the record before it is deleted or corrupt. @throws MoldauError */
export async function epochBefore(client: Client, at: PartitionName & { offset: number }, call: Call): Promise<number> {
  const from = { ...at, offset: at.offset - 1, leaderEpoch: -1 };
  return await probe(client, from, at.offset, call);
}

/** Returns the offset from which the log has lost the records before a position; undefined if it has not. @throws MoldauError */
export async function truncationOf(
  client: Client,
  at: PartitionName & Position,
  call: Call,
): Promise<number | undefined> {
  const { topic, partition } = at;
  const options = { ...call, isolation: 'read-uncommitted' } as const;
  const [latest] = await client.admin().listOffsets([{ topic, partition, at: 'latest' }], options);
  // At the end of the log, a leader that agrees sends nothing. The last record then shows its epoch itself.
  const isAtEnd = Number(present(latest, 'the end of the log').offset) === at.offset;
  try {
    const epoch = await probe(client, isAtEnd ? { ...at, offset: at.offset - 1 } : at, at.offset, call);
    return isAtEnd && epoch > at.leaderEpoch ? at.offset - 1 : undefined;
  } catch (error) {
    if (error instanceof LogTruncatedError) return Number(error.divergentOffset);
    throw error;
  }
}

/** Reads until the leader has answered and `end` is reached. Returns the epoch of the last batch, or -1. */
async function probe(
  client: Client,
  { topic, partition, offset, leaderEpoch }: PartitionName & Position,
  end: number,
  call: Call,
): Promise<number> {
  const consumer = client.consumer({
    assignments: [{ topic, partition, from: BigInt(offset), leaderEpoch }],
    isolation: 'read-uncommitted',
    prefetchBytes: PROBE_BYTES,
    ...(call.signal && { signal: call.signal }),
  });
  let closing: Promise<void> | undefined;
  const timer = setTimeout(() => {
    closing = consumer.close();
  }, call.timeoutMs);
  try {
    for await (const progress of consumer.progress())
      if (progress.highWatermark >= 0n && progress.nextOffset >= end) return progress.leaderEpoch ?? -1;
  } catch (error) {
    // The leader compares the epochs first, so neither of these hides a truncation.
    if (error instanceof MoldauError && ['OFFSET_OUT_OF_RANGE', 'CORRUPT_MESSAGE'].includes(error.code)) return -1;
    throw error;
  } finally {
    clearTimeout(timer);
    await (closing ?? consumer.close());
  }
  const message = `the leader of partition ${partition} of topic ${topic} did not answer for offset ${offset} in time: try again`;
  throw new MoldauError('TIMED_OUT', message);
}
