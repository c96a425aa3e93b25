/** Asks a source by epochs alone whether it has lost records. This reads no record of the copy. */

import type { LeaderEpoch, Offset } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import type { DivergingEpoch, FailoverPoint } from '@moldau/proto';
import { BatchReader, EpochMismatch } from '../cluster/batch-reader.ts';
import { type Call, failureOf, hasCode, withDeadline } from '../cluster/call.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { epochSet, type StoredLink, savedSet } from './history-entries.ts';
import { agreedOffset, epochBefore } from './source-epochs.ts';

/** A partition under its id in the source, with the end and the last epoch of a copy. */
interface CopyEnd extends CopyPartition {
  readonly endOffset: Offset;
  readonly lastEpoch: LeaderEpoch;
}

/** By {@link partitionKey}. */
export interface Losses {
  /** The offsets from which copies differ from their source; 0 if that is unknown. */
  readonly offsets: ReadonlyMap<string, Offset>;
  readonly unanswered: ReadonlySet<string>;
}

/**
 * Returns the losses below failover points that a copier has noted, or that the source shows now.
 *
 * @param answered has the partitions whose leaders answer
 */
export async function findLosses(
  { source, target, name, store }: StoredLink & { readonly source: Client | undefined; readonly target: Client },
  {
    points,
    answered,
  }: {
    points: readonly Pick<FailoverPoint, 'topic' | 'topicId' | 'sourceTopicId' | 'endOffsets'>[];
    answered: ReadonlySet<string>;
  },
  call: Call,
): Promise<Losses> {
  const offsets = new Map<string, Offset>();
  const unanswered = new Set<string>();
  const ends = points.flatMap(({ topic, topicId, sourceTopicId, endOffsets }) => {
    const own = endOffsets.map((endOffset, partition) => {
      const epochs = store.members(epochSet(name, { topic, topicId, partition }));
      return { topic, topicId: sourceTopicId, partition, endOffset, epochs, lastEpoch: epochBefore(epochs, endOffset) };
    });
    for (const saved of store.members(savedSet(name, { topicId })).filter(({ lostOffset }) => lostOffset >= 0)) {
      const end = own[saved.partition];
      if (end?.endOffset === saved.endOffset && (saved.isRestoring || end.lastEpoch === saved.lastEpoch))
        offsets.set(partitionKey(end), saved.lostOffset);
    }
    return own;
  });
  if (source === undefined) return { offsets, unanswered };
  const reader = new BatchReader(partsOf(source));
  const asks = ends.map(async (end) => {
    const key = partitionKey(end);
    if (!answered.has(key) || offsets.has(key) || end.lastEpoch < 0) return;
    try {
      const diverging = await divergenceAt({ source, reader }, end, call);
      if (diverging === undefined) return;
      const { start } = await rangeOf(source, end, call);
      // A copy that has followed the source's start ends beyond its last epoch. Neither cluster has a record that differs.
      if (start >= end.endOffset && (await rangeOf(target, end, call)).start >= end.endOffset) return;
      const offset = agreedOffset(end.epochs, end.endOffset, diverging);
      offsets.set(key, isPlaced(offset, start) ? offset : 0);
    } catch (error) {
      failureOf(error, call.signal);
      unanswered.add(key);
    }
  });
  await Promise.all(asks).finally(() => reader.close());
  return { offsets, unanswered };
}

/** The source names its start as the end of each epoch that it has forgotten, so a loss there may begin earlier. */
export function isPlaced(lostOffset: Offset, sourceStart: Offset): boolean {
  return lostOffset > sourceStart;
}

/** Returns the source's answer if the epoch does not reach the end there. Deleted records count as equal. @throws MoldauError */
export async function divergenceAt(
  { source, reader }: { readonly source: Client; readonly reader: BatchReader },
  { endOffset, lastEpoch, ...at }: CopyEnd,
  call: Call,
): Promise<DivergingEpoch | undefined> {
  if (partsOf(source).metadata.leader(at.topic, at.partition)?.leaderEpoch === lastEpoch) return undefined;
  const subscription = reader.subscribe({ ...at, offset: endOffset, lastFetchedEpoch: lastEpoch, creditBytes: 1 });
  try {
    await withDeadline(source, call, (signal) => subscription.accepted(signal));
    return undefined;
  } catch (error) {
    if (error instanceof EpochMismatch) return error.diverging;
    if (hasCode(error, 'OFFSET_OUT_OF_RANGE') && (await rangeOf(source, at, call)).start >= endOffset) return undefined;
    throw error;
  } finally {
    subscription.close();
  }
}
